import { fileURLToPath } from 'node:url'
import { type DebeziumOptions, type Program, startDebezium, startGuarded } from '@inorder/harness'
import { repository } from '../build-packages.ts'
import { openClient } from '../server.ts'
import type { WriterOrders } from './orders.ts'

/** A way to carry events from PostgreSQL to Kafka. */
export interface Contender extends Pick<WriterOrders, 'tool' | 'checkout' | 'keepsRows'> {
  readonly name: string
  /** The lowest level of the WAL that it works with. */
  readonly walLevel: 'replica' | 'logical'
  /** The table that holds its events. */
  readonly table: string
  /** These statements run before the first event is written. */
  readonly setupSql: readonly string[]
  /** Returns the insert of an event. `key` and `payload` are SQL. */
  insertSql(topic: string, key: string, payload: string): string
  startRelay(url: string, broker: string): Promise<RelayProcess>
}

/** Inorder's relay, or a worker of Kafka Connect. */
export interface RelayProcess extends AsyncDisposable {
  readonly pid: number
  /** Sends SIGKILL, and starts a new process at once. */
  killAndRestart(): Promise<void>
  /** Says in a few words what has failed, as the tool itself reports it. */
  failure(): Promise<string>
  log(): string
}

const relayProgram = fileURLToPath(new URL('relay-process.mjs', import.meta.url))

function inorder(
  name: string,
  client: 'kafkajs' | 'platformatic',
  checkout: string,
  { keepsRows = true } = {},
): Contender {
  return {
    name,
    keepsRows,
    tool: 'inorder',
    checkout,
    walLevel: 'replica',
    table: 'outbox.events',
    // The writers' process migrates, so that another checkout gets its own schema.
    setupSql: [],
    insertSql: (topic, key, payload) =>
      `insert into outbox.events (event_id, topic, key, type, payload) values (uuidv7(), '${topic}', ${key}, 'order.placed', convert_to(${payload}, 'UTF8'))`,
    startRelay(url, broker) {
      const start = (): Program =>
        startGuarded([process.execPath, relayProgram, checkout, client, url, broker, ...(keepsRows ? [] : ['0'])])
      let relay = start()
      async function kill(): Promise<void> {
        relay.process.kill('SIGKILL')
        await relay.end
      }
      return Promise.resolve({
        get pid() {
          return relay.process.pid ?? Number.NaN
        },
        async killAndRestart() {
          await kill()
          relay = start()
        },
        async failure() {
          await using sql = await openClient(url)
          const { rowCount } = await sql.query("select from outbox.events where status = 'held'")
          return `${String(rowCount)} held`
        },
        log: () => relay.printed(),
        [Symbol.asyncDispose]: kill,
      })
    },
  }
}

const stringConverter = 'org.apache.kafka.connect.storage.StringConverter'

type Tuning = Pick<DebeziumOptions, 'javaOptions' | 'worker' | 'connector'>

/** These are the options of Kafka's start script, and the converter that the event router's manual gives for JSON. */
const defaults: Tuning = {
  javaOptions: [
    ...['-Xms256M', '-Xmx2G', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20', '-XX:InitiatingHeapOccupancyPercent=35'],
    ...['-XX:+ExplicitGCInvokesConcurrent', '-XX:MaxInlineLevel=15'],
  ],
  worker: {
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'value.converter.schemas.enable': 'false',
  },
  connector: { 'transforms.outbox.table.expand.json.payload': 'true' },
}

const tuned: Tuning = {
  javaOptions: ['-Xms256M', '-Xmx512M', '-XX:+UseSerialGC'],
  worker: {
    'value.converter': stringConverter,
    'plugin.discovery': 'service_load',
    'offset.flush.interval.ms': '1000',
    'producer.linger.ms': '0',
    'producer.batch.size': '262144',
  },
  connector: {
    'poll.interval.ms': '5',
    'max.batch.size': '4096',
    'max.queue.size': '16384',
    'extended.headers.enabled': 'false',
  },
}

const outboxRouter = {
  'topic.prefix': 'shop',
  'slot.name': 'outbox',
  'publication.name': 'outbox',
  'publication.autocreate.mode': 'disabled',
  'table.include.list': 'public.outbox',
  'snapshot.mode': 'no_data',
  transforms: 'outbox',
  'transforms.outbox.type': 'io.debezium.transforms.outbox.EventRouter',
  'transforms.outbox.route.topic.replacement': '${routedByValue}',
  'transforms.outbox.table.fields.additional.placement': 'type:header:eventType',
}

function debezium(name: string, { javaOptions, worker, connector }: Tuning, { keepsRows = true } = {}): Contender {
  return {
    name,
    keepsRows,
    tool: 'debezium',
    checkout: repository,
    walLevel: 'logical',
    table: 'outbox',
    setupSql: [
      'create table outbox (id uuid primary key, aggregatetype varchar(255) not null, aggregateid varchar(255) not null, type varchar(255) not null, payload jsonb)',
      'create publication outbox for table outbox',
      "select pg_create_logical_replication_slot('outbox', 'pgoutput')",
    ],
    insertSql: (topic, key, payload) =>
      `insert into outbox values (gen_random_uuid(), '${topic}', ${key}, 'order.placed', ${payload}::jsonb)`,
    async startRelay(url, broker) {
      const server = await startDebezium({
        url,
        broker,
        javaOptions,
        worker: { 'key.converter': stringConverter, ...worker },
        connector: { ...outboxRouter, ...connector },
      })
      return Object.assign(server, {
        killAndRestart: () => server.kill().then(() => server.restart()),
        async failure() {
          const { state = 'missing', trace = '' } = (await server.task()) ?? {}
          const cause = [...trace.matchAll(/Caused by: [\w.]+\.(\w+)/g)].at(-1)?.[1]
          return [`task ${state.toLowerCase()}`, ...(cause === undefined ? [] : [cause])].join(': ')
        },
      })
    },
  }
}

/** `other` is the checkout of `--also`. */
export function contendersWith(other: string | undefined): Contender[] {
  return [
    inorder('inorder kafkajs', 'kafkajs', repository),
    ...(other === undefined ? [] : [inorder('inorder kafkajs of --also', 'kafkajs', other)]),
    inorder('inorder platformatic', 'platformatic', repository),
    debezium('debezium defaults', defaults),
    debezium('debezium tuned', tuned),
  ]
}

/** These contenders keep no row of a published event. Debezium's event router ignores the deletes that it finds in the WAL. */
export const contendersWithoutRows: readonly Contender[] = [
  inorder('inorder kafkajs', 'kafkajs', repository, { keepsRows: false }),
  debezium('debezium tuned', tuned, { keepsRows: false }),
]
