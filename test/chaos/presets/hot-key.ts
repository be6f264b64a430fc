import type { Evidence } from '../evidence.ts'
import type { FixtureOptions } from '../fixture-options.ts'
import { none } from '../judge.ts'
import type { Preset } from '../preset.ts'
import { keepKilling } from './kill-relays.ts'

/** With `serializeWrites`, the two bulk transactions of a pair would wait for each other. */
const oneKey: Partial<FixtureOptions> = {
  writers: 2,
  hands: 16,
  topics: 1,
  keys: 1,
  total: 0,
  delayed: 0,
  openMs: 40,
  bulkPauseMs: 0,
}

/** All writers write to one key. Transactions that overlap have an order only if both update the row of that key. */
export const hotKey: Preset = {
  name: 'hot-key',
  about: '32 writers on one key, while relays are killed',
  fixture: oneKey,
  injectFaults: keepKilling,
}

/** The same with writers that update no common row, but wait for each other in `enqueue`, so that a key has the order of its commits. */
export const hotKeySerialized: Preset = {
  name: 'hot-key-serialized',
  about: 'the same with serializeWrites',
  fixture: { ...oneKey, serializeWrites: true },
  injectFaults: keepKilling,
  check: findCommitDisorder,
}

/** Events of one key whose first deliveries are not in the order in which the database committed their transactions. */
function findCommitDisorder({ transactions, bookings, arrivals }: Evidence): string[] {
  const committedAt = new Map<string, bigint>()
  for (const { tx, events } of transactions) {
    const booking = bookings.get(tx)
    if (booking === undefined) continue
    for (const { eventId, lane } of events) if (lane === 'a/k0') committedAt.set(eventId, booking.committedAt)
  }
  const firsts = [...new Set(arrivals.map(({ eventId }) => eventId))].filter((eventId) => committedAt.has(eventId))
  const at = (eventId: string | undefined): bigint => committedAt.get(eventId ?? '') ?? 0n
  return none(
    'delivered before one that was committed before',
    firsts.filter((eventId, index) => at(firsts[index + 1] ?? eventId) < at(eventId)),
  )
}
