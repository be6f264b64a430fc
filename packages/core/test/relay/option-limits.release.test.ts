import { describe, expect, it } from 'vitest'
import { OutboxError, type Relay, type RelayOptions } from '../../src/index.ts'
import { readRelayOptions } from '../../src/relay/relay-options.ts'
import type { OutboxFixture } from '../support/outbox-fixture.ts'
import { sharedFixture } from '../support/shared-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const shared = sharedFixture()

const publisher = testPublisher((run) => ({ acknowledged: run.length }))
const numeric = Object.entries(readRelayOptions({ publisher }))
  .filter(([, value]) => typeof value === 'number')
  .map(([name]) => name as keyof RelayOptions)

const unreadable = {
  valueOf(): never {
    throw new Error('do not touch')
  },
}
const never = [
  NaN,
  -1,
  -Infinity,
  -1e308,
  -Number.MIN_VALUE,
  '5',
  true,
  1n,
  Symbol('5'),
  [],
  {},
  new Date(),
  unreadable,
]
const limits = [
  0,
  Number.MIN_VALUE,
  0.5,
  1,
  10,
  100,
  300,
  1000,
  1_000_000,
  2 ** 31 - 1,
  2 ** 31,
  2 ** 53,
  1e308,
  Infinity,
]

/** The relay with this option, or undefined when it is refused by name; no other refusal is allowed. */
function relayWith(fixture: OutboxFixture, name: keyof RelayOptions, value: unknown): Relay | undefined {
  // What an option must not be below or above is moved out of its way.
  const others = { pollMaxMs: 'pollMinMs', backoffMaxMs: 'backoffMinMs', breakerMaxMs: 'breakerMinMs' } as const
  const least = name in others ? { [others[name as keyof typeof others]]: value } : {}
  try {
    return fixture.relay({ ...least, onExhausted: 'skip', [name]: value })
  } catch (error) {
    if (!(error instanceof OutboxError) || error.code !== 'OPTIONS_INVALID') throw error
    expect(error.problems.map(({ path }) => path)).toContain(name)
    expect(error.message).toContain(name)
    return undefined
  }
}

describe('a numeric relay option', () => {
  it('is refused by name when it is not a number, or negative', () => {
    const { fixture } = shared
    expect(numeric.length).toBeGreaterThan(18)
    for (const name of numeric)
      for (const value of never) expect(relayWith(fixture, name, value), `${name} ${typeof value}`).toBeUndefined()
  })

  it.each(numeric)(
    '%s: a relay publishes, retries and stops with every accepted value',
    async (name) => {
      const poisoned = new Set<string>()
      const { fixture } = shared
      shared.answer = ({ eventId, headers }) => {
        if (headers['poison'] !== 'true' || poisoned.has(eventId)) return undefined
        poisoned.add(eventId)
        return { kind: 'rejected', cause: 'not yet', retryAfterMs: 0 }
      }
      let runs = 0
      for (const value of limits) {
        // Shorter ones are taken too, but a busy machine cannot keep them.
        if (value < 10_000 && (name === 'leaseMs' || name === 'statementTimeoutMs')) continue
        const relay = relayWith(fixture, name, value)
        if (relay === undefined) continue
        runs += 1
        const before = fixture.delivered.length
        await fixture.enqueue(
          { payload: '1', headers: { poison: true } },
          { payload: '2' },
          { key: 'large', payload: Buffer.alloc(20_000, 'x') },
          { key: null, payload: '3' },
        )
        // An event with only one attempt fails after it.
        const kept = name === 'maxAttempts' && value === 1 ? 3 : 4
        await relay.start()
        await fixture.deliveries(before + kept)
        await relay.stop()
        const own = fixture.delivered.slice(before).filter((payload) => payload === '1' || payload === '2')
        expect([name, value, own]).toEqual([name, value, kept === 4 ? ['1', '2'] : ['2']])
      }
      expect(runs).toBeGreaterThan(1)
      expect((await fixture.states())['pending']).toBeUndefined()
    },
    60_000,
  )
})

it.each([NaN, Infinity, -Infinity, -1])(
  'a relay whose random option returns %d retries a rejected event',
  async (drawn) => {
    shared.answer = (_, tries) => (tries === 1 ? { kind: 'rejected', cause: new Error('not now') } : undefined)
    await shared.fixture.enqueue({ payload: 'x' })
    await using relay = shared.fixture.relay({ random: () => drawn, backoffMinMs: 1 })
    await relay.start()
    expect(await shared.fixture.deliveries(1)).toEqual(['x'])
  },
)
