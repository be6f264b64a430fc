import { Socket } from 'node:net'
import { createOutbox, fromDrizzle, fromPg, type Relay, type SqlClient } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import { publisherFor, receiverFor } from '@inorder/harness-brokers'
import { sql } from 'drizzle-orm'
import { drizzle, type NodePgDatabase } from 'drizzle-orm/node-postgres'
import pg from 'pg'
import { consumerName } from '../effects/tables.ts'
import type { FromMember, MemberOrders, ToMember } from './members.ts'

// One copy of an application, with a relay and a consumer. All their options have the defaults.

liveWithParent()
const { name, databaseUrl, broker, topic, proxyPorts, library } = readOrders() as MemberOrders
const tell = (message: FromMember): void => void tellParent(message)

// Kafka and SQS tell their clients where to connect. So no address can lead one process through its own proxies, and the socket has to.
const connect = Reflect.get(Socket.prototype, 'connect')
Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
  // `net.connect` passes its arguments as one array.
  const args: unknown[] = Array.isArray(given[0]) ? given[0] : given
  const target = args[0] as number | { readonly port: number }
  const via = (port: number): number => proxyPorts[port] ?? port
  args[0] = typeof target === 'object' ? { ...target, port: via(target.port) } : via(target)
  return Reflect.apply(connect, this, given) as Socket
}

let handlers: 'work' | 'throw' = 'work'
process.on('message', (message: ToMember) => {
  if ('handlers' in message) ({ handlers } = message)
  else void replaceRelay(message.newRelayAt)
})

function clientOf(connectionString: string): SqlClient<unknown, unknown> {
  const pool = new pg.Pool({ connectionString, max: 20, connectionTimeoutMillis: 5000 }).on('error', () => undefined)
  return library === 'drizzle' ? fromDrizzle(drizzle(pool)) : fromPg(pool)
}

async function startRelay(client: SqlClient<unknown, unknown>): Promise<Relay> {
  const started = createOutbox({ client }).relay({
    publisher: await publisherFor(broker),
    onSignal(signal) {
      if (signal.kind === 'slots') tell({ kind: 'note', what: `has ${signal.owned} slots of the outbox` })
    },
  })
  await started.start()
  return started
}

async function replaceRelay(port: number): Promise<void> {
  await relay.stop()
  relay = await startRelay(clientOf(Object.assign(new URL(databaseUrl), { port }).href))
}

const client = clientOf(databaseUrl)
const consumer = createConsumer({
  name: consumerName,
  client,
  receiver: await receiverFor(broker, [topic], 'default'),
  handlers: {
    async [topic]({ eventId }, { tx }) {
      const session = library === 'drizzle' ? (tx as NodePgDatabase) : drizzle({ client: tx as pg.PoolClient })
      await session.execute(sql`insert into effects (event_id, replica) values (${eventId}, ${name})`)
      if (handlers === 'throw') throw new Error('PAYMENTS_URL is not set')
    },
  },
  onSignal(signal) {
    if (signal.kind === 'received') tell({ kind: 'received' })
    if (signal.kind === 'slots') tell({ kind: 'note', what: `has ${signal.owned} slots of the inbox` })
  },
})
await consumer.migrate()
await consumer.start()
let relay = await startRelay(client)
await tellParent({ kind: 'started' })
