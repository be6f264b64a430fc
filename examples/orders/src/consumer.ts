import { fromPg } from '@inorder/core'
import { type ConsumerHandlers, type ConsumerSignal, createConsumer } from '@inorder/core/consumer'
import type { ConsumerName } from './brokers/broker.ts'
import { chosenBroker } from './brokers/choose.ts'
import { consumerOptions } from './contract.ts'
import { openPool, type Tx } from './database.ts'
import { events, type Schemas } from './events.ts'
import { page } from './page.ts'
import type { Stop } from './run-process.ts'
import { oneLine } from './settings.ts'

export type Handlers = ConsumerHandlers<Tx, Schemas>

/** A consumer on the database of its service, with the agreed limits. It pages when an event is held, and logs its signals. */
export async function startConsumer(name: ConsumerName, handlers: Handlers): Promise<Stop> {
  const receiver = chosenBroker().receiver(name)
  // Ten connections for handlers, and six for the consumer itself.
  const pool = await openPool(name, name, 16)
  const consumer = createConsumer({
    ...consumerOptions,
    name,
    client: fromPg(pool),
    receiver,
    events,
    // An event without a handler would wait for one. A handler of null ignores its type.
    handlers,
    onFailed({ id, key, attempts }, cause) {
      page(`row ${id} of ${name} (order ${key ?? ''}) is held after ${attempts} attempts: ${oneLine(cause)}`)
    },
    onSignal(signal) {
      const line = lineOf(signal)
      if (line !== undefined) console.log(line)
    },
  })
  await consumer.migrate()
  await consumer.start()
  return async () => {
    await consumer.stop()
    await pool.end()
  }
}

/** The log lines for the consumer's operator. */
function lineOf(signal: ConsumerSignal): string | undefined {
  if (signal.kind === 'notice') return `${signal.what} ${signal.fix}`
  if (signal.kind === 'received') return signal.duplicates > 0 ? `dropped duplicates: ${signal.duplicates}` : undefined
  if (signal.kind === 'receiver')
    return `the receiver is ${signal.status}${signal.cause === undefined ? '' : `: ${oneLine(signal.cause)}`}`
  if (signal.kind === 'database')
    return signal.ok ? 'the database is back' : `the database is away: ${oneLine(signal.cause)}`
  if (signal.kind !== 'published') return undefined
  // A consumer "publishes" one event at a time, to the handler that `destination` names.
  const what = `${signal.destination} of ${signal.events[0]?.key ?? ''}`
  return signal.failure === undefined
    ? `processed ${what}`
    : `could not process ${what}: ${oneLine(signal.failure.cause)}`
}
