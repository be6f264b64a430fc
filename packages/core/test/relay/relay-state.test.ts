import { expect, it } from 'vitest'
import { relayState } from '../../src/relay/relay-state.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'

const parts = (destination: string, cause: unknown): Parameters<typeof relayState>[0] => ({
  settings: { maxAttempts: Infinity, retainPublishedMs: 1000 },
  samples: false,
  publisher: {},
  link: { state: 'ready', cause: undefined, downSince: undefined },
  breakers: { open: () => [{ destination, sinceMs: 1000, cause }] },
  rates: { reached: () => [{ destination: 'bills', perSecond: 10 }] },
  budget: { notices: () => [] },
  waiting: new Map(),
  inFlight: { keys: 2, events: 3 },
  uncounted: [],
  lines: new Map(),
})

it('describes briefly what a relay is doing', () => {
  const state = relayState(parts('orders', new Error('x'.repeat(1000))), 3500)
  expect(state).toMatchObject({ maxAttempts: null, publisher: 'ready', lanesInFlight: 2, eventsInFlight: 3 })
  expect(state.unavailable[0]).toMatchObject({ destination: 'orders', forMs: 2500 })
  expect(state.unavailable[0]?.cause).toHaveLength(300)
})

it.each([
  ['ready', undefined, 'orders', null],
  ['connecting', 3000, 'orders', 500],
  ['replacing', 3000, '*', 2500],
])('counts the outage of a publisher that is %s from its start', (state, downSince, destination, forMs) => {
  const link = { state, cause: undefined, downSince }
  expect(relayState({ ...parts(destination, 'down'), link }, 3500).publisherForMs).toBe(forMs)
})

it('forwards the warnings of its publisher, and survives a listener that throws', () => {
  const keys = { severity: 'warning', what: 'keys have moved', fix: 'pin the number' } as const
  const noticing = (notices: () => [typeof keys]): unknown =>
    relayState({ ...parts('orders', 'gone'), publisher: { notices } }, 3500).notices
  expect(noticing(() => [keys])).toEqual([keys])
  expect(
    noticing(() => {
      throw new Error('no')
    }),
  ).toMatchObject([{ what: expect.stringContaining('The notices of the publisher cannot be read') as string }])
})

it('a relay keeps its lease whatever a destination is called', async () => {
  const name = 'a\0b\ud800'
  const down = { kind: 'unavailable', destination: name, cause: new Error('gone') } as const
  await using fixture = await outboxFixture(() => down, { publisher: { destination: () => name } })
  const operator = fixture.outbox.operator({ actor: 'jane' })
  await fixture.enqueue({ payload: '1' })
  await using relay = fixture.relay({ leaseMs: 3000 })
  await relay.start()
  await expect
    .poll(async () => (await operator.relays())[0]?.state.unavailable?.[0]?.destination)
    .toBe('a\uFFFDb\uFFFD')
  expect(relay.health()).toMatchObject({ leaseHolds: true })
})

const missing = { kind: 'unavailable', destination: 'shop', cause: new Error('no exchange') } as const

it.each([
  ['a destination', 'discard', missing],
  ['a destination', 'pause', missing],
  ['the broker', 'discard', { kind: 'unavailable', cause: new Error('down') }],
] as const)('names the topics that wait for %s, and forgets the outage after a %s', async (_, action, failure) => {
  await using fixture = await outboxFixture(() => failure, { publisher: { destination: () => 'shop' } })
  const operator = fixture.outbox.operator({ actor: 'jane' })
  const unavailable = async (): Promise<unknown> => (await operator.relays())[0]?.state.unavailable
  await fixture.enqueue({ topic: 'orders', key: 'a', payload: '1' }, { topic: 'orders', key: 'b', payload: '2' })
  await using relay = fixture.relay({ leaseMs: 1500, breakerMinMs: 10, breakerMaxMs: 50 })
  await relay.start()
  await expect.poll(unavailable).toMatchObject([{ topics: ['orders'] }])
  if (action === 'pause') await operator.pause({ topic: 'orders' }, { reason: 'no exchange' })
  else await operator.discard({ topic: 'orders', status: 'pending' })
  await expect.poll(unavailable).toEqual([])
  expect(relay.health().unavailable).toEqual([])
  expect(await fixture.signal((signal) => signal.kind === 'breaker' && !signal.open)).toMatchObject({ unused: true })
})
