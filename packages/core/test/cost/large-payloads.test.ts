import { describe, expect, it } from 'vitest'
import { createOutbox, fromPg, type OutboxEvent, type Statement } from '../../src/index.ts'
import { type Around, aroundStatements, purposeOf } from '../support/around-statements.ts'
import { consumerFixture, message } from '../support/consumer-fixture.ts'
import { gate } from '../support/gate.ts'
import { type Answer, insertEvents, outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'
import { countedDatabase } from './counted-database.ts'

const mebibyte = 1024 * 1024

/** Each payload is the number of its event, filled up with spaces. In a new outbox, that number is also the event's id. */
const large = (bytes: number, keys: number) => ({
  key: `n % ${String(keys)}`,
  payload: `convert_to(rpad(n::text, ${String(bytes)}), 'UTF8')`,
})
const isWhole = ({ id, payload }: OutboxEvent, bytes: number): boolean =>
  Buffer.from(payload ?? []).toString() === id.padEnd(bytes)
const loadedIds = (statement: Statement): readonly string[] =>
  purposeOf(statement) === 'load' ? (statement.values[0] as string[]) : []
const fixtureWith = (around: Around, answer?: Answer) =>
  outboxFixture(answer, { alter: (client) => aroundStatements(client, around) })

describe('a relay that drains 2,000 events of 5 KB takes at most 200 round trips', () => {
  it.each([
    ['with a key for each event', 2000, 1000],
    ['with 20 keys', 20, 1000],
    ['with one key', 1, 1000],
    ['with 20 keys, to a publisher that takes one event in each call', 20, 1],
    ['with one key, to a publisher that takes one event in each call', 1, 1],
  ])('%s', async (_, keys, maxRun) => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 2000, large(5000, keys))
    await using database = await countedDatabase(fixture.url)
    const whole = new Set<string>()
    const usual = testPublisher((events) => {
      for (const event of events) if (isWhole(event, 5000)) whole.add(event.id)
      return { acknowledged: events.length }
    })
    const publisher = { ...usual, capabilities: { ...usual.capabilities, maxRun } }
    await using outbox = createOutbox({ client: fromPg(database.pool) })
    // A busy machine must not add polls by the clock.
    await outbox.relay({ publisher, pollMinMs: 1000 }).drain()
    expect(whole.size).toBe(2000)
    expect(database.takeTraffic().roundTrips).toBeLessThanOrEqual(200)
  })
})

describe('a consumer with a backlog of 300 events of 5 KB loads their payloads with at most 30 statements', () => {
  it.each([1, 5, 15, 300])('with %i keys', async (keys) => {
    await using fixture = await consumerFixture()
    await fixture.pool.query(`insert into inbox_billing.events (topic, key, payload)
      select 'orders', ${Object.values(large(5000, keys)).join()} from generate_series(1, 300) n order by n`)
    let loads = 0
    const client = aroundStatements(fromPg(fixture.pool), (statement, run) => {
      loads += Number(purposeOf(statement) === 'load')
      return run()
    })
    const seen: boolean[] = []
    await fixture.replica({ client, handlers: { orders: (event) => void seen.push(isWhole(event, 5000)) } }).drain()
    expect(seen).toEqual(Array.from({ length: 300 }, () => true))
    expect(loads).toBeLessThanOrEqual(30)
  })
})

describe('the payloads in the memory of a relay', () => {
  it.each([
    ['1 MiB', mebibyte, 40],
    ['20 KB', 20_000, 1000],
  ])(
    'stay within maxInFlightBytes, and no statement loads more than 1 MiB of payloads of %s',
    async (_, size, events) => {
      const maxInFlightBytes = 8 * mebibyte
      const most = { inStatement: 0, inMemory: 0 }
      let inMemory = 0
      const broker = gate()
      await using fixture = await fixtureWith(
        (statement, run) => {
          const bytes = loadedIds(statement).length * size
          inMemory += bytes
          most.inStatement = Math.max(most.inStatement, bytes)
          most.inMemory = Math.max(most.inMemory, inMemory)
          return run()
        },
        async () => {
          await broker.opened
          inMemory -= size
          return undefined
        },
      )
      await insertEvents(fixture.pool, events, large(size, events))
      await using relay = fixture.relay({ maxInFlightBytes })
      await relay.start()
      // One destination gets half of the limit.
      await fixture.when(() => inMemory > maxInFlightBytes / 2 - size)
      await fixture.polled()
      broker.open()
      await relay.drain()
      expect(fixture.events.filter((event) => isWhole(event, size))).toHaveLength(events)
      expect(most.inStatement).toBeLessThanOrEqual(mebibyte)
      expect(most.inMemory).toBeLessThanOrEqual(maxInFlightBytes / 2 + maxInFlightBytes / 16)
    },
  )
})

describe('a payload that cannot be read', () => {
  it.each([
    ['shares a statement with other keys', {}],
    ['is loaded ahead of its turn', { maxInFlight: 1 }],
  ])('delays only its own key when it %s', async (_, options) => {
    let isBroken = true
    const failed: (readonly string[])[] = []
    await using fixture = await fixtureWith((statement, run, connection) => {
      if (!isBroken || !loadedIds(statement).includes('10')) return run()
      failed.push(loadedIds(statement))
      return connection.run({ text: 'select 1 / 0', values: [] })
    })
    await insertEvents(fixture.pool, 40, large(5000, 20))
    await using relay = fixture.relay({ maxAttempts: 1, ...options })
    await relay.start()
    // The key of the bad payload has the events 10 and 30, and must be the only one that ever waits for a retry.
    let mostWaiting = 0
    await fixture.when(() => {
      mostWaiting = Math.max(mostWaiting, relay.health().waitingKeys.uncounted)
      return mostWaiting > 1 || (mostWaiting === 1 && fixture.events.length === 38)
    })
    expect(mostWaiting).toBe(1)
    expect(failed[0]?.length).toBeGreaterThan(2)
    expect(fixture.events.filter(({ key }) => key === '10')).toEqual([])
    isBroken = false
    await fixture.deliveries(40)
    expect(fixture.events.slice(38).map(({ id }) => id)).toEqual(['10', '30'])
    expect(fixture.events.every((event) => isWhole(event, 5000))).toBe(true)
    expect(relay.counts().failedAttempts).toBe(0)
  })
})

it('a handler does not get a payload that was erased after it had been loaded ahead', async () => {
  const [entered, release] = [gate(), gate()]
  const sizes: (number | undefined)[] = []
  const loaded: string[] = []
  await using fixture = await consumerFixture()
  const client = aroundStatements(fromPg(fixture.pool), (statement, run) => {
    loaded.push(...loadedIds(statement))
    return run()
  })
  const replica = await fixture.started({
    client,
    handlers: {
      async orders({ payload }) {
        sizes.push(payload?.byteLength)
        entered.open()
        await release.opened
      },
    },
  })
  const messages = ['a1', 'a2', 'a3'].map((label) => message(label, { payload: Buffer.alloc(5000) }))
  await replica.store(messages)
  await entered.opened
  expect(loaded).toEqual(['1', '2', '3'])
  await replica
    .operator({ actor: 'jane' })
    .erase({ ids: ['2'], status: 'pending' }, { reason: 'The customer has asked for it.' })
  const polls = (): number => fixture.signals.filter(({ kind }) => kind === 'found').length
  const before = polls()
  await fixture.when(() => polls() >= before + 2)
  release.open()
  await replica.drain()
  expect(sizes.filter((size) => size !== undefined)).toEqual([5000, 5000])
})
