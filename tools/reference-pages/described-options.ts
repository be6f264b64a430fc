import type { OptionTable } from '@inorder/core/adapter'
import { inboxPurgeTable, inboxTable } from '../../packages/core/src/consume/inbox.ts'
import { consumerTable } from '../../packages/core/src/consumer/consumer-options.ts'
import { diagnoseTable, limitTable } from '../../packages/core/src/diagnose/diagnose-options.ts'
import { handlerTable } from '../../packages/core/src/handlers/handler-publisher.ts'
import { listedTable, manyTable } from '../../packages/core/src/many/many-options.ts'
import { migrateTable } from '../../packages/core/src/migrations/migrate.ts'
import { countsTable } from '../../packages/core/src/operate/counts.ts'
import { verifyConsumerTable } from '../../packages/core/src/operate/delivery/verify-consumer.ts'
import { contentTable } from '../../packages/core/src/operate/explain-event.ts'
import { failuresTable } from '../../packages/core/src/operate/failures.ts'
import { followTable } from '../../packages/core/src/operate/follow.ts'
import { pauseTable } from '../../packages/core/src/operate/holds.ts'
import { blockedKeysTable, pageTable } from '../../packages/core/src/operate/lists.ts'
import { operatorTable } from '../../packages/core/src/operate/operator.ts'
import { purgeTable } from '../../packages/core/src/operate/purge.ts'
import { readingTable } from '../../packages/core/src/operate/reading.ts'
import { recentTable } from '../../packages/core/src/operate/recent.ts'
import { recoverTable } from '../../packages/core/src/operate/recover.ts'
import { setOrderingTable } from '../../packages/core/src/operate/set-ordering.ts'
import { verbTable } from '../../packages/core/src/operate/verb-options.ts'
import { verifyTable } from '../../packages/core/src/operate/verify.ts'
import { outboxTable, relayTable } from '../../packages/core/src/options.ts'
import { enqueueTable } from '../../packages/core/src/write/enqueue.ts'
import { httpPublisherTable } from '../../packages/relay-http/src/options.ts'
import { kafkaPublisherTable } from '../../packages/relay-kafka/src/options.ts'
import { kafkaReaderTable } from '../../packages/relay-kafka/src/reader.ts'
import { kafkaReceiverTable } from '../../packages/relay-kafka/src/receiver.ts'
import { memoryBrokerTable } from '../../packages/relay-memory/src/broker.ts'
import { memoryPublisherTable } from '../../packages/relay-memory/src/publisher.ts'
import { rabbitMqPublisherTable, rabbitMqReaderTable } from '../../packages/relay-rabbitmq/src/options.ts'
import { rabbitMqReceiverTable } from '../../packages/relay-rabbitmq/src/receiver-options.ts'
import { redisPublisherTable } from '../../packages/relay-redis-streams/src/options.ts'
import { redisReaderTable } from '../../packages/relay-redis-streams/src/reader.ts'
import { redisReceiverTable } from '../../packages/relay-redis-streams/src/receiver-options.ts'
import { sqsPublisherTable, sqsReceiverTable } from '../../packages/relay-sqs-fifo/src/options.ts'
import { snsPublisherTable } from '../../packages/relay-sqs-fifo/src/sns/publisher.ts'
import { telemetryTable } from '../../packages/telemetry/src/options.ts'

export interface Described {
  readonly title: string
  readonly text: string
  readonly file: string
  readonly interface: string
  /** The options that most programs set. They come first. */
  readonly usual?: readonly string[]
  /** Absent if no row has a default. */
  readonly table?: OptionTable
}

const core = 'packages/core/src'
const http = 'packages/relay-http/src'
const many = `${core}/many/many-options.ts`

/** Interfaces of options that users pass to a factory or an operator action. */
export const described: readonly Described[] = [
  {
    title: 'createOutbox',
    text: 'An outbox: its schema and its PostgreSQL client.',
    file: `${core}/options.ts`,
    interface: 'OutboxOptions',
    table: outboxTable,
    usual: ['client', 'schema', 'events', 'logger'],
  },
  {
    title: 'outbox.relay',
    text: 'The relay that publishes events.',
    file: `${core}/options.ts`,
    interface: 'RelayOptions',
    table: relayTable,
    usual: ['publisher', 'onExhausted', 'maxAttempts', 'onFailed', 'retainPublishedMs'],
  },
  {
    title: 'relayMany',
    text: 'From `@inorder/core/many`: relays for many outboxes. It also takes the options of `outbox.relay`.',
    file: many,
    interface: 'RelayManyOptions',
    table: manyTable,
  },
  {
    title: 'relayMany, outboxes',
    text: 'An outbox of the list.',
    file: many,
    interface: 'ListedOutbox',
    table: listedTable,
  },
  {
    title: 'outbox.enqueue',
    text: 'The third argument.',
    file: `${core}/write/enqueue.ts`,
    interface: 'EnqueueOptions',
    table: enqueueTable,
  },
  {
    title: 'createInbox',
    text: 'The duplicate filter of a consumer.',
    file: `${core}/consume/inbox.ts`,
    interface: 'InboxOptions',
    table: inboxTable,
  },
  {
    title: 'inbox.purge',
    text: 'Deletes old event ids of one consumer.',
    file: `${core}/consume/inbox.ts`,
    interface: 'InboxPurgeOptions',
    table: inboxPurgeTable,
  },
  {
    title: 'migrate',
    text: 'Of an outbox or an inbox: brings the schema up to date.',
    file: `${core}/migrations/migrate.ts`,
    interface: 'MigrateOptions',
    table: migrateTable,
  },
  {
    title: 'createMigrator',
    text: 'Migrates an outbox or an inbox, without a relay or a consumer.',
    file: `${core}/migrations/migrator.ts`,
    interface: 'MigratorOptions',
  },
  {
    title: 'createConsumer',
    text: 'From `@inorder/core/consumer`: applies each event once, in the order of its key.',
    file: `${core}/consumer/consumer-options.ts`,
    interface: 'ConsumerOptions',
    table: consumerTable,
    usual: ['name', 'client', 'receiver', 'handlers', 'events', 'logger'],
  },
  {
    title: 'handlerPublisher',
    text: 'From `@inorder/core/handlers`, the second argument: handlers inside the process.',
    file: `${core}/handlers/handler-publisher.ts`,
    interface: 'HandlerPublisherOptions',
    table: handlerTable,
  },
  {
    title: 'outbox.operator',
    text: 'The operator for the audit log.',
    file: `${core}/operate/operator.ts`,
    interface: 'OperatorOptions',
    table: operatorTable,
  },
  {
    title: 'requeue, discard, reschedule, replay',
    text: 'Options of the operator actions that change events.',
    file: `${core}/operate/verb-options.ts`,
    interface: 'VerbOptions',
    table: verbTable,
  },
  {
    title: 'requeue',
    text: 'One more option of this action.',
    file: `${core}/operate/verb-options.ts`,
    interface: 'RequeueOptions',
  },
  {
    title: 'purge',
    text: 'Deletes published events whose retention has expired.',
    file: `${core}/operate/purge.ts`,
    interface: 'PurgeOptions',
    table: purgeTable,
  },
  {
    title: 'pause',
    text: 'Pauses a topic or a key.',
    file: `${core}/operate/holds.ts`,
    interface: 'PauseOptions',
    table: pauseTable,
  },
  {
    title: 'counts',
    text: 'Counts events by state.',
    file: `${core}/operate/counts.ts`,
    interface: 'CountsOptions',
    table: countsTable,
  },
  {
    title: 'why, relays',
    text: 'Queries that change nothing. The lists below take these options too.',
    file: `${core}/operate/reading.ts`,
    interface: 'ReadingOptions',
    table: readingTable,
  },
  {
    title: 'events, audit',
    text: 'Lists in pages.',
    file: `${core}/operate/lists.ts`,
    interface: 'PageOptions',
    table: pageTable,
  },
  {
    title: 'follow',
    text: 'Follows events as their state changes.',
    file: `${core}/operate/follow.ts`,
    interface: 'FollowOptions',
    table: followTable,
  },
  {
    title: 'recent',
    text: 'Counts recent events.',
    file: `${core}/operate/recent.ts`,
    interface: 'RecentOptions',
    table: recentTable,
  },
  {
    title: 'blockedKeys',
    text: 'Blocked keys.',
    file: `${core}/operate/lists.ts`,
    interface: 'BlockedKeysOptions',
    table: blockedKeysTable,
  },
  {
    title: 'content',
    text: 'The headers and the payload of an event.',
    file: `${core}/operate/explain-event.ts`,
    interface: 'ContentOptions',
    table: contentTable,
  },
  {
    title: 'failures',
    text: 'Failed events by cause.',
    file: `${core}/operate/failures.ts`,
    interface: 'FailuresOptions',
    table: failuresTable,
  },
  {
    title: 'recover',
    text: 'Requeues a group of failed events step by step.',
    file: `${core}/operate/recover.ts`,
    interface: 'RecoverOptions',
    table: recoverTable,
  },
  {
    title: 'verify',
    text: 'Compares destinations with the outbox.',
    file: `${core}/operate/verify.ts`,
    interface: 'VerifyOptions',
    table: verifyTable,
  },
  {
    title: 'verifyConsumer',
    text: 'From `@inorder/core/watch`: compares an outbox with the inbox of a consumer.',
    file: `${core}/operate/delivery/verify-consumer.ts`,
    interface: 'VerifyConsumerOptions',
    table: verifyConsumerTable,
  },
  {
    title: 'setOrdering',
    text: 'Changes the ordering mode of the outbox.',
    file: `${core}/operate/set-ordering.ts`,
    interface: 'SetOrderingOptions',
    table: setOrderingTable,
  },
  {
    title: 'diagnose',
    text: 'From `@inorder/core/doctor`: finds faults of an outbox, its database and its brokers.',
    file: `${core}/diagnose/diagnose-options.ts`,
    interface: 'DiagnoseOptions',
    table: diagnoseTable,
  },
  {
    title: 'diagnose, limits',
    text: 'The limits above which a check reports a finding.',
    file: `${core}/diagnose/diagnose-options.ts`,
    interface: 'DiagnoseLimits',
    table: limitTable,
  },
  {
    title: 'kafkaPublisher',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/options.ts',
    interface: 'PublisherOptions',
    table: kafkaPublisherTable,
  },
  {
    title: 'kafkaReader',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/reader.ts',
    interface: 'ReaderOptions',
    table: kafkaReaderTable,
  },
  {
    title: 'kafkaReceiver',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/receiver.ts',
    interface: 'ReceiverOptions',
    table: kafkaReceiverTable,
  },
  {
    title: 'sqsFifoPublisher',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoPublisherOptions',
    table: sqsPublisherTable,
  },
  {
    title: 'snsFifoPublisher',
    text: 'From `@inorder/relay-sqs-fifo/sns`. It also takes `format`, `binary`, `cloudEvents`, `maxRun` and `concurrency` of `sqsFifoPublisher`.',
    file: 'packages/relay-sqs-fifo/src/sns/publisher.ts',
    interface: 'SnsFifoPublisherOptions',
    table: snsPublisherTable,
  },
  {
    title: 'sqsFifoReader',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoReaderOptions',
  },
  {
    title: 'sqsFifoReceiver',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoReceiverOptions',
    table: sqsReceiverTable,
  },
  {
    title: 'rabbitMqPublisher',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/options.ts',
    interface: 'RabbitMqPublisherOptions',
    table: rabbitMqPublisherTable,
  },
  {
    title: 'rabbitMqReader',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/options.ts',
    interface: 'RabbitMqReaderOptions',
    table: rabbitMqReaderTable,
  },
  {
    title: 'rabbitMqReceiver',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/receiver-options.ts',
    interface: 'RabbitMqReceiverOptions',
    table: rabbitMqReceiverTable,
  },
  {
    title: 'redisStreamsPublisher',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/options.ts',
    interface: 'RedisStreamsOptions',
    table: redisPublisherTable,
  },
  {
    title: 'redisStreamsReader',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/reader.ts',
    interface: 'RedisStreamsReaderOptions',
    table: redisReaderTable,
  },
  {
    title: 'redisStreamsReceiver',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/receiver-options.ts',
    interface: 'RedisStreamsReceiverOptions',
    table: redisReceiverTable,
  },
  {
    title: 'httpPublisher',
    text: 'From `@inorder/relay-http`.',
    file: `${http}/options.ts`,
    interface: 'HttpPublisherOptions',
    table: httpPublisherTable,
  },
  { title: 'httpPublisher, endpoint', text: 'One receiver.', file: `${http}/endpoint.ts`, interface: 'HttpEndpoint' },
  {
    title: 'cloudEvents',
    text: 'The option of the publishers above that makes every event a CloudEvent, see [CloudEvents](messages.md#cloudevents).',
    file: `${core}/cloudevents/envelope.ts`,
    interface: 'CloudEventsOptions',
  },
  {
    title: 'memoryBroker',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/broker.ts',
    interface: 'MemoryBrokerOptions',
    table: memoryBrokerTable,
  },
  {
    title: 'memoryPublisher',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/publisher.ts',
    interface: 'MemoryPublisherOptions',
    table: memoryPublisherTable,
  },
  {
    title: 'memoryReceiver',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/receiver.ts',
    interface: 'MemoryReceiverOptions',
  },
  {
    title: 'createDashboard',
    text: 'From `@inorder/dashboard`, see [the dashboard](../how-to/use-the-dashboard.md).',
    file: 'packages/dashboard/src/options.ts',
    interface: 'DashboardOptions',
  },
  {
    title: 'InorderModule',
    text: 'The module for NestJS, `@inorder/nestjs`, see [its page](../how-to/use-nestjs.md).',
    file: 'packages/nestjs/src/options.ts',
    interface: 'InorderModuleOptions',
  },
  {
    title: 'InorderModule.forConsumer',
    text: 'A consumer in NestJS. Its `useFactory` returns the options of `createConsumer`.',
    file: 'packages/nestjs/src/options.ts',
    interface: 'InorderConsumerOptions',
  },
  {
    title: 'createTelemetry',
    text: 'OpenTelemetry for an outbox, `@inorder/telemetry`.',
    file: 'packages/telemetry/src/options.ts',
    interface: 'TelemetryOptions',
    table: telemetryTable,
  },
  {
    title: 'telemetry.publisher',
    text: 'The second argument.',
    file: 'packages/telemetry/src/publisher.ts',
    interface: 'WrapOptions',
  },
  {
    title: 'readBacklog',
    text: 'Reads the backlog of an outbox, `@inorder/core/watch`.',
    file: `${core}/watch.ts`,
    interface: 'BacklogOptions',
  },
]
