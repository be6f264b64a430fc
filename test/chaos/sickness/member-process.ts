import { Socket } from 'node:net'
import { createOutbox, fromDrizzle, fromPg, type SqlClient } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import { publisherFor, receiverFor } from '@inorder/harness-brokers'
import { sql } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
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

let handlers: ToMember['handlers'] = 'work'
process.on('message', (message: ToMember) => ({ handlers } = message))

const pool = new pg.Pool({ connectionString: databaseUrl, max: 20, connectionTimeoutMillis: 5000 })
pool.on('error', () => undefined)
const db = drizzle(pool)
const client: SqlClient<unknown, unknown> = library === 'drizzle' ? fromDrizzle(db) : fromPg(pool)
const consumer = createConsumer({
  name: consumerName,
  client,
  receiver: await receiverFor(broker, [topic], 'default'),
  handlers: {
    async [topic]({ eventId }, { tx }) {
      const session = library === 'drizzle' ? (tx as typeof db) : drizzle({ client: tx as pg.PoolClient })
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
const relay = createOutbox({ client }).relay({
  publisher: await publisherFor(broker),
  onSignal(signal) {
    if (signal.kind === 'slots') tell({ kind: 'note', what: `has ${signal.owned} slots of the outbox` })
  },
})
await relay.start()
await tellParent({ kind: 'started' })
