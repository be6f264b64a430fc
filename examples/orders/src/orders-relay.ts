import type { Publisher, Relay, RelaySignal } from '@inorder/core'
import { relayOptions } from './contract.ts'
import type { OrdersOutbox } from './events.ts'
import { page } from './page.ts'
import { oneLine } from './settings.ts'

/** The relay with the agreed limits. It pages when a row is failed, and logs its signals. */
export function createOrdersRelay(outbox: Pick<OrdersOutbox, 'relay'>, publisher: Publisher): Relay {
  return outbox.relay({
    ...relayOptions,
    publisher,
    onFailed({ id, key, attempts }, cause) {
      page(`row ${id} (order ${key ?? ''}) is failed after ${attempts} attempts: ${oneLine(cause)}`)
    },
    onSignal(signal) {
      const line = lineOf(signal)
      if (line !== undefined) console.log(line)
    },
  })
}

/** The log lines for the relay's operator. */
function lineOf(signal: RelaySignal): string | undefined {
  if (signal.kind === 'slots') return `owns ${signal.owned} of 256 slots`
  if (signal.kind === 'breaker')
    return signal.open ? `the broker is unavailable: ${oneLine(signal.cause)}` : 'the broker is back'
  if (signal.kind === 'database')
    return signal.ok ? 'the database is back' : `the database is away: ${oneLine(signal.cause)}`
  if (signal.kind !== 'published') return undefined
  const { events, acknowledged, failure } = signal
  const rows = events.slice(0, acknowledged).map(({ id }) => id)
  const taken = rows.length === 0 ? [] : [`the broker has row ${rows.join(', ')}`]
  const stopped = events[acknowledged]
  const refused =
    failure === undefined || failure.kind === 'unavailable' || stopped === undefined
      ? []
      : [`row ${stopped.id} was not taken (${failure.kind}): ${oneLine(failure.cause)}`]
  return taken.length + refused.length === 0 ? undefined : [...taken, ...refused].join('; ')
}
