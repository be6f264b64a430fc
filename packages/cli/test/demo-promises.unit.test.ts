import { expect, test } from 'vitest'
import { type Evidence, judge } from '../src/demo/promises.ts'

// The letter of an event is its key, and the digit its position.
const payload = Buffer.from('x')
const ledger = ['a1', 'a2', 'b1'].map((eventId) => ({
  eventId,
  key: eventId.charAt(0),
  position: Number(eventId.charAt(1)),
  payload,
}))
const published = {
  ledger,
  rolledBack: 0,
  deliveries: ledger,
  states: ledger.map(({ eventId }) => ({ eventId, status: 'published' })),
  verified: { gaps: 0, outOfOrder: 0 },
  departures: [],
  late: { others: 3, arrived: true },
  outage: { ms: 1000, waited: 1, attempts: 0, failed: 0 },
  poison: { key: 'a', ms: 500, rejections: 2, others: 1 },
} as unknown as Evidence

test.each([
  ['accepts keys that overtake each other', ['b1', 'a1', 'a2'], {}, true],
  ['fails for a lost effect', ['a1', 'a2'], { lost: 1 }, false],
  ['fails for a doubled effect', ['a1', 'a2', 'b1', 'a1'], { doubled: 1 }, false],
  ['fails for effects out of order', ['a2', 'b1', 'a1'], { outOfOrder: 1 }, false],
  ['fails for the effect of an event that was never committed', ['a1', 'a2', 'b1', 'c1'], {}, false],
])('the demo %s', (_, effects, found, ok) => {
  const counts = { applied: effects.length, lost: 0, doubled: 0, outOfOrder: 0, ...found }
  expect(judge({ ...published, effects })).toMatchObject({ ok, effects: counts })
})
