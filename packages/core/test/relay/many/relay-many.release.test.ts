import { describe, expect, it } from 'vitest'
import type { ListedOutbox } from '../../../src/entries/many.ts'
import { overview } from '../../../src/entries/watch.ts'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { manyFixture } from '../../support/many-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const idle = { idleMs: 50 }

describe('many outboxes with one process', () => {
  it('share one connection while they are idle, and publish what is written then', async () => {
    await using fixture = await manyFixture()
    const schemas = ['a', 'b', 'c', 'd', 'e']
    await fixture.create(...schemas)
    await fixture.insert('a', 'early')
    const relays = await fixture.serve({ outboxes: fixture.listed(...schemas), ...idle })
    await fixture.when(() => fixture.delivered.includes('early'))
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    await expect.poll(() => fixture.connections()).toBe(1)
    for (const schema of schemas) await fixture.insert(schema, `late ${schema}`)
    await fixture.when(() => fixture.delivered.length === 6)
    expect(fixture.delivered.toSorted()).toEqual(['early', 'late a', 'late b', 'late c', 'late d', 'late e'])
    expect(relays.health()).toMatchObject({ state: 'running', live: true, outboxes: 5, unavailable: [] })
    expect(fixture.changes).toEqual([])
  })

  it('share a rate limit, and tell the publisher where each event comes from', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a', 'b')
    for (const schema of ['a', 'b']) await fixture.insert(schema, schema)
    const sent: unknown[] = []
    const publisher = testPublisher(
      (run) => {
        sent.push(...run.map(({ outbox }) => outbox))
        return { acknowledged: run.length }
      },
      { destination: ({ outbox }) => `to ${String(outbox)}` },
    )
    const outboxes = fixture.listed('a', 'b').map((each) => ({ ...each, name: `tenant ${String(each.schema)}` }))
    const relays = await fixture.serve({ outboxes, publisher, maxPerSecond: { orders: 0.01 } })
    const waiting = (): number[] => Object.values(relays.health().relays).map((relay) => relay.waitingKeys.destination)
    await fixture.when(() => sent.length > 1 || (sent.length === 1 && waiting().includes(1)))
    expect(sent).toEqual([expect.stringMatching(/^tenant [ab]$/)])
  })

  it('have a rate limit each, on request', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a', 'b')
    for (const schema of ['a', 'b']) await fixture.insert(schema, schema)
    await fixture.serve({ outboxes: fixture.listed('a', 'b'), maxPerSecond: 0.01, maxPerSecondScope: 'each' })
    await expect.poll(() => fixture.delivered.toSorted()).toEqual(['a', 'b'])
  })

  it('follow the list', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a', 'b')
    let list: readonly ListedOutbox[] = fixture.listed('a')
    const relays = await fixture.serve({ outboxes: () => list, refreshMs: 100 })
    await fixture.insert('a', 'one')
    await fixture.when(() => fixture.delivered.includes('one'))
    list = fixture.listed('b')
    await fixture.insert('b', 'two')
    await fixture.when(() => fixture.delivered.includes('two'))
    await expect.poll(async () => (await fixture.pool.query('select from a.relays')).rowCount).toBe(0)
    expect(Object.keys(relays.health().relays)).toEqual(['b'])
  })

  it('stay as they are while the list cannot be read', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    let list: () => readonly ListedOutbox[] = () => fixture.listed('a')
    const relays = await fixture.serve({ outboxes: () => list(), refreshMs: 100 })
    list = () => {
      throw new Error('no list')
    }
    await fixture.when(() => fixture.changes.length === 1)
    expect(fixture.changes).toMatchObject([{ outbox: undefined, ok: false, cause: { message: 'no list' } }])
    await fixture.insert('a', 'one')
    await fixture.when(() => fixture.delivered.includes('one'))
    expect(relays.health()).toMatchObject({ outboxes: 1, list: { ok: false } })
    list = () => fixture.listed('a')
    await fixture.when(() => fixture.changes.length === 2)
    expect(relays.health().list.ok).toBe(true)
  })
})

it('two processes with the same outboxes publish each event once and in order, while their relays come and go', async () => {
  await using fixture = await manyFixture()
  await fixture.create('a', 'b')
  for (let process = 0; process < 2; process++) await fixture.serve({ outboxes: fixture.listed('a', 'b'), idleMs: 0 })
  const written = Array.from({ length: 60 }, (_, n) => String(n))
  for (const payload of written) {
    await fixture.insert('a', `a${payload}`)
    await fixture.insert('b', `b${payload}`)
    // Every tenth time the relays have time to stop.
    if (payload.endsWith('9')) await fixture.when(() => fixture.delivered.includes(`b${payload}`))
  }
  await fixture.when(() => fixture.delivered.length >= 120)
  for (const schema of ['a', 'b'])
    expect(fixture.delivered.filter((each) => each.startsWith(schema))).toEqual(written.map((each) => schema + each))
})

describe('an idle outbox', () => {
  it('is woken by the notification of another process', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    // Only a notification can wake it in time.
    const relays = await fixture.serve({ outboxes: fixture.listed('a'), idleMs: 0, pollMaxMs: 3_600_000 })
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    await using outbox = createOutbox({ client: fromPg(fixture.pool), schema: 'a' })
    await outbox.transaction(fixture.pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: null, payload: 1 }))
    await fixture.when(() => fixture.delivered.includes('1'))
  })

  it.each([
    ['a wake-up', { pollMaxMs: 3_600_000 }],
    ['the search', { listen: false }],
  ])('takes only the slots that %s shows events in, and its share once it is busy', async (_, options) => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    await using outbox = createOutbox({ client: fromPg(fixture.pool), schema: 'a' })
    const write = (keys: number[]): Promise<unknown> =>
      outbox.transaction(fixture.pool, (tx) =>
        outbox.enqueue(
          tx,
          keys.map((key) => ({ topic: 'orders', key: String(key), payload: key })),
        ),
      )
    const taken = async (): Promise<unknown> =>
      (await fixture.pool.query('select from a.slots where epoch > 0')).rowCount
    await write([1])
    // No heartbeat comes by itself, and the relay does not stop.
    await fixture.serve({ outboxes: fixture.listed('a'), leaseMs: 3_600_000, idleMs: 3_600_000, ...options })
    await fixture.when(() => fixture.delivered.length === 1)
    await write([2])
    await fixture.when(() => fixture.delivered.length === 2)
    expect(await taken()).toBe(2)
    expect((await overview({ client: fromPg(fixture.pool), schema: 'a' })).verdict.problems).toEqual([])
    await write(Array.from({ length: 40 }, (_key, key) => key))
    await fixture.when(() => fixture.delivered.length === 42)
    expect(await taken()).toBe(256)
  })

  it('publishes a scheduled event when it is due', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    const relays = await fixture.serve({ outboxes: fixture.listed('a'), ...idle })
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    await fixture.pool.query(
      `insert into a.events (topic, payload, status, available_at) values ('orders', 'later', 'scheduled', now() + interval '1 s')`,
    )
    await fixture.when(() => fixture.delivered.includes('later'))
  })

  it('stops its relay although a longer wish keeps expired events', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    await fixture.pool.query(
      `insert into a.retentions values ('retired', 'orders', 'Infinity');
       insert into a.events (topic, payload, status, published_at) values ('orders', 'old', 'published', now() - interval '1 day'), ('orders', 'new', 'pending', null)`,
    )
    const relays = await fixture.serve({ outboxes: fixture.listed('a'), ...idle, retainPublishedMs: 1000 })
    await fixture.when(() => fixture.delivered.includes('new'))
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    expect((await fixture.pool.query('select from a.events')).rowCount).toBe(2)
  })

  it('gets a relay for expired events before the alert about them fires', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a', 'b')
    for (const [schema, age] of Object.entries({ a: '7 days 40 min', b: '7 days 1 min' }))
      await fixture.pool.query(
        `insert into ${schema}.events (topic, payload, status, published_at) values ('orders', 'old', 'published', now() - interval '${age}')`,
      )
    let polls = 0
    const relays = await fixture.serve({
      outboxes: fixture.listed('a', 'b'),
      ...idle,
      onSignal({ kind }, outbox) {
        if (kind === 'found' && outbox === 'a') polls += 1
      },
    })
    await expect.poll(() => polls).toBeGreaterThan(15)
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual(['a'])
  })

  it('keeps its relay until published events past their retention are deleted', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a')
    await fixture.pool.query(
      `insert into a.events (topic, payload, status, published_at) values ('orders', 'old', 'published', now() - interval '1 day')`,
    )
    const relays = await fixture.serve({ outboxes: fixture.listed('a'), ...idle, retainPublishedMs: 1000 })
    await expect.poll(async () => (await fixture.pool.query('select from a.events')).rowCount).toBe(0)
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
  })
})
