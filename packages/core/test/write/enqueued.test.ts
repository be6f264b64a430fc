import pg from 'pg'
import { afterAll, beforeEach, expect, expectTypeOf, it } from 'vitest'
import { z } from 'zod'
import { deliver, enqueued } from '../../src/entries/testing.ts'
import { createOutbox, defineEvents, fromPg, type OutboxFor, readJson } from '../../src/index.ts'
import { freshOutbox } from '../support/fresh-outbox.ts'

const pool = new pg.Pool({ connectionString: await freshOutbox() })
const client = fromPg(pool)
const date = z.date().or(z.string()).pipe(z.coerce.date())
const events = defineEvents(
  {
    placed: { schema: z.object({ id: z.int(), at: date }), key: ({ id }) => id },
    deleted: { schema: z.object({ id: z.int() }).nullable(), key: ({ id }) => id },
  },
  { topic: 'orders' },
)
const outbox: OutboxFor<typeof client, typeof events> = createOutbox({ client, events })
const plain = createOutbox({ client })
const [at, later] = [new Date('2027-01-08'), new Date('2999-01-01T00:00:00.123Z')]

beforeEach(() => pool.query('delete from outbox.events'))
afterAll(() => Promise.all([outbox.close(), plain.close()]).then(() => pool.end()))

it('returns the events oldest first, with typed payloads and the time of a scheduled event', async () => {
  const [first] = await outbox.transaction((tx) =>
    outbox.enqueue(tx, [
      { type: 'placed', payload: { id: 7, at }, headers: { tenant: 'a' } },
      { type: 'deleted', payload: null, key: 7, availableAt: later },
    ]),
  )
  expect(await enqueued(outbox)).toEqual([
    {
      eventId: first?.eventId,
      topic: 'orders',
      key: '7',
      type: 'placed',
      name: 'placed',
      payload: { id: 7, at },
      headers: { tenant: 'a' },
      contentType: 'application/json',
      availableAt: null,
    },
    expect.objectContaining({ type: 'deleted', payload: null, availableAt: later }),
  ])
  const placed = await enqueued(outbox, { type: 'placed' })
  expectTypeOf(placed.map(({ payload }) => payload)).toEqualTypeOf<{ id: number; at: Date }[]>()
  expect(placed).toHaveLength(1)
  expect((await enqueued(outbox)).flatMap((event) => (event.type === 'placed' ? event.payload.at : []))).toEqual([at])
})

it.each([
  [{}, [...Array(12).keys()]],
  [{ topic: 'orders', key: 1 }, [1, 7]],
  [{ key: null, type: 'late' }, [8, 11]],
  [{ topic: 'order' }, []],
])('with the filter %j returns only the events that have all its values', async (filter, payloads) => {
  const all = Array.from({ length: 12 }, (_, n) => ({
    topic: n % 2 === 1 ? 'orders' : 'users',
    key: n % 3 === 2 ? null : n % 3,
    type: n < 6 ? 'early' : 'late',
    payload: n,
  }))
  await plain.transaction((tx) => plain.enqueue(tx, all))
  expect((await enqueued(plain, filter)).map(({ payload }) => payload)).toEqual(payloads)
})

it('sees the events of a transaction that it is given, before their commit', async () => {
  await plain.transaction(async (tx) => {
    await plain.enqueue(tx, { topic: 'orders', key: 7, payload: Buffer.from([0, 255]) })
    expect([await enqueued(plain, {}, tx), await enqueued(plain)]).toMatchObject([
      [{ payload: Buffer.from([0, 255]) }],
      [],
    ])
  })
})

it('deliver takes each event with its stored bytes, also from SQL and for a consumer with other definitions', async () => {
  await outbox.transaction((tx) =>
    outbox.enqueue(tx, [
      { type: 'placed', payload: { id: 7, at }, delayMs: 60_000 },
      { type: 'deleted', payload: null, key: 7 },
    ]),
  )
  const seen: unknown[] = []
  const note = ({ eventId, key, payload }: { eventId: string; key: string | null; payload: unknown }) =>
    void seen.push({ eventId, key, payload })
  const typed = await enqueued(outbox)
  for (const event of [...typed, ...(await enqueued(plain))])
    await deliver({ client, events, handlers: { placed: note, deleted: note } }, event)
  expect(seen).toEqual([...typed, ...typed].map(({ eventId, key, payload }) => ({ eventId, key, payload })))

  await pool.query(`select outbox.enqueue('posts', '1', '{"id": 1533947986218845197}')`)
  for (const event of await enqueued(plain, { topic: 'posts' }))
    await deliver({ client, handlers: { posts: (given) => void seen.push(readJson(given)) } }, event)
  expect(seen.at(-1)).toEqual({ id: 1533947986218845197n })
})

it.each([
  ['a mistyped filter', () => enqueued(plain, { tpoic: 'orders' } as never), 'OPTIONS_INVALID'],
  ['a key that is no key', () => enqueued(plain, { key: 0.5 }), 'OPTIONS_INVALID'],
  ['a client in the place of the outbox', () => enqueued(client as never), 'OPTIONS_INVALID'],
  ['an outbox without tables', () => enqueued(createOutbox({ client, schema: 'other' })), 'SCHEMA_MISSING'],
])('refuses %s', async (_, call, code) => {
  await expect(call()).rejects.toMatchObject({ code })
})
