/** The test of a fault: its file, and a part of its title. */
interface FaultTest {
  readonly path: string
  readonly title: string
}

/** A fault that no campaign injects, because it removes acknowledged events or affects single events. */
interface TestedFault {
  readonly fault: string
  /** By the adapter's name in the other tables, without adapters whose broker cannot have the fault. */
  readonly tests: Readonly<Record<string, FaultTest>>
}

const redis = 'packages/relay-redis-streams/test'
const kafka = 'packages/relay-kafka/test'
const rabbitMq = 'packages/relay-rabbitmq/test'
const sqs = 'packages/relay-sqs-fifo/test'
const relays = 'test/scenarios/brokers'

export const testedFaults: readonly TestedFault[] = [
  {
    fault: 'one event of a batch is refused: the events before it and those of other keys are stored',
    tests: {
      'Redis Streams': { path: `${redis}/refusals.test.ts`, title: 'a refusal inside a script keeps' },
      Kafka: { path: `${kafka}/faults.release.test.ts`, title: 'finds the one event that its topic refuses' },
      RabbitMQ: { path: `${rabbitMq}/message-refusals.ts`, title: 'one that is too large for the server fails' },
      'SQS FIFO': { path: `${sqs}/failures.release.test.ts`, title: 'alone: its neighbours are stored' },
    },
  },
  {
    fault: 'the destination is deleted and created again',
    tests: {
      'Redis Streams': {
        path: `${redis}/bad-settings.release.test.ts`,
        title: 'a stream that is deleted while events arrive',
      },
      Kafka: { path: `${kafka}/faults.release.test.ts`, title: 'a topic recreated with fewer partitions loses' },
      RabbitMQ: {
        path: `${relays}/rabbitmq.release.test.ts`,
        title: 'treats an exchange and a queue that are deleted',
      },
      'SQS FIFO': { path: `${sqs}/places.release.test.ts`, title: 'a queue that is deleted and recreated' },
    },
  },
  {
    fault: 'the user loses a permission',
    tests: {
      'Redis Streams': { path: `${redis}/refusals.test.ts`, title: 'a user who may no longer append' },
      Kafka: { path: `${kafka}/faults.release.test.ts`, title: 'never lets a batch pass as the repetition' },
      RabbitMQ: { path: `${rabbitMq}/message-refusals.ts`, title: 'a user without write permission is an outage' },
      'SQS FIFO': { path: `${sqs}/failures.release.test.ts`, title: 'a request that is answered %s (%i) is %s' },
    },
  },
  {
    fault: 'the broker is full, or accepts nothing for a while',
    tests: {
      'Redis Streams': { path: `${relays}/redis-outage.test.ts`, title: 'that is full costs no attempt' },
      Kafka: { path: `${relays}/outage.release.test.ts`, title: 'survive an outage of the broker' },
      RabbitMQ: { path: `${relays}/rabbitmq.release.test.ts`, title: 'sends nothing during an alarm of %s' },
      'SQS FIFO': { path: `${sqs}/failures.release.test.ts`, title: 'a request that is answered %s (%i) is %s' },
    },
  },
  {
    fault: 'a failover without waiting for replicas: the test counts the lost events, and a replay restores them',
    tests: {
      'Redis Streams': { path: `${relays}/redis-failover.release.test.ts`, title: 'may lose events acknowledged' },
    },
  },
  {
    fault: 'a failover when the publisher waits for replicas',
    tests: {
      'Redis Streams': { path: `${relays}/redis-failover.release.test.ts`, title: 'loses no event acknowledged with' },
      Kafka: { path: `${relays}/kafka-cluster.release.test.ts`, title: 'survive a killed leader' },
    },
  },
  {
    fault: 'the server closes a channel or a connection',
    tests: { RabbitMQ: { path: `${rabbitMq}/faults.release.test.ts`, title: 'never end the process' } },
  },
  {
    fault: 'a node with a quorum queue is restarted',
    tests: {
      RabbitMQ: { path: `${relays}/rabbitmq.release.test.ts`, title: 'survives a clean restart with a quorum queue' },
    },
  },
]
