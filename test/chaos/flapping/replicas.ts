import { fromPg, type Receiver } from '@inorder/core'
import { type ConsumerHandler, createConsumer } from '@inorder/core/consumer'
import { type BrokerAddress, receiverFor } from '@inorder/harness-brokers'
import { kafkaReceiver } from '@inorder/relay-kafka'
import pg from 'pg'
import type { Arrival } from '../duplicates.ts'
import { wallTime } from '../faults.ts'
import { relayHeader } from '../faulty-publisher.ts'
import { fingerprintOf } from '../payload.ts'
import { kafkaAt, urlAt } from './plain-clients.ts'

/** A case with a consumer writes only to the first topic of the mix. */
const topic = 'a'

function receiverAt(address: BrokerAddress, port: number): Promise<Receiver> {
  if (address.kind === 'kafka') return Promise.resolve(kafkaReceiver({ config: kafkaAt(port), topic }))
  const moved = address.kind === 'sqs' ? { endpoint: urlAt(address.endpoint, port) } : { url: urlAt(address.url, port) }
  return receiverFor({ ...address, ...moved }, [topic], 'default')
}

const handle: ConsumerHandler<pg.ClientBase> = ({ eventId, payload, headers }, { tx }) =>
  tx.query('insert into effects (event_id, payload, relay, at) values ($1, $2, $3, $4)', [
    eventId,
    fingerprintOf(payload),
    headers[relayHeader],
    wallTime(),
  ])

/**
 * Starts two replicas of a consumer with the default options, which reach the broker through the proxy at this port. Resolves with a function
 * that reads their effects. That table has no unique constraint, so nothing hides a doubled effect.
 */
export async function startReplicas(
  open: AsyncDisposableStack,
  {
    databaseUrl,
    address,
    port,
  }: { readonly databaseUrl: string; readonly address: BrokerAddress; readonly port: number },
): Promise<() => Promise<Arrival[]>> {
  function openPool(): pg.Pool {
    const pool = new pg.Pool({ connectionString: databaseUrl, max: 20 }).on('error', () => undefined)
    open.defer(() => pool.end())
    return pool
  }
  const db = openPool()
  await db.query('create table effects (number bigserial, event_id uuid, payload text, relay text, at bigint)')
  for (let replica = 0; replica < 2; replica++) {
    const [client, receiver] = [fromPg(openPool()), await receiverAt(address, port)]
    const handlers = { [topic]: handle }
    const consumer = open.use(createConsumer({ name: 'chaos', client, receiver, handlers, onSignal: () => undefined }))
    await consumer.migrate()
    await consumer.start()
  }
  return async () => {
    const { rows } = await db.query<Omit<Arrival, 'at'> & { at: string }>(
      'select event_id "eventId", payload, relay, at from effects order by number',
    )
    return rows.map((row) => ({ ...row, at: BigInt(row.at) }))
  }
}
