import pg from 'pg'
import { afterAll, describe, expect, expectTypeOf, it } from 'vitest'
import { z } from 'zod'
import { createOutbox, defineEvents, type Enqueued, fromPg, type OutboxEvent, type PgClient } from '../../src/index.ts'
import { freshOutbox } from '../support/fresh-outbox.ts'
import { gate } from '../support/gate.ts'
import { shop } from '../support/shop-events.ts'
import { testPublisher } from '../support/test-publisher.ts'

const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 12 })
const outbox = createOutbox({ client: fromPg(pool), events: shop })
afterAll(async () => {
  await outbox.close()
  await pool.end()
})

async function rows(): Promise<unknown[]> {
  const { rows: found } = await pool.query<object>('select topic, type, key from outbox.events order by id')
  return found
}

describe('with a registry', () => {
  it('an event enqueued by its type is decoded by consumers, with the key of the registry', async () => {
    const received: OutboxEvent[] = []
    const publisher = testPublisher((run) => {
      received.push(...run)
      return { acknowledged: run.length }
    })
    await outbox.transaction(pool, async (tx) => {
      await outbox.enqueue(tx, { type: 'order.placed', payload: { id: 'o-1', note: ' hi ' }, headers: { a: 'b' } })
      await outbox.enqueue(tx, [
        { type: 'order.paid', payload: { order: 'o-1', by: 'card' } },
        { topic: 'profiles', key: 'u-1', payload: null },
      ])
    })
    await outbox.relay({ publisher }).drain()
    expect(received.map(({ topic, type, key }) => [topic, type, key]).toSorted()).toEqual([
      ['orders', 'order.paid', 'o-1'],
      ['orders', 'order.placed', 'o-1'],
      ['profiles', null, 'u-1'],
    ])
    const decoded = await Promise.all(received.map((event) => shop.decode(event)))
    const placed = decoded.find((event) => event.name === 'order.placed')
    expect(placed).toMatchObject({ payload: { id: 'o-1', total: 0, note: 'hi' }, headers: { a: 'b' } })
    expect(decoded.find((event) => event.name === 'order.paid')?.payload).toEqual({ order: 'o-1', by: 'card' })
    expect(decoded.find((event) => event.name === 'profiles')?.payload).toBeNull()
  })

  it('an invalid payload is refused before any SQL, so the transaction stays usable', async () => {
    const before = await rows()
    await outbox.transaction(pool, async (tx) => {
      const statements: string[] = []
      const watched: PgClient = {
        query(config) {
          statements.push(config.text)
          return tx.query(config) as never
        },
      }
      const bad = { type: 'order.placed', payload: { id: '' } } as const
      await expect(outbox.enqueue(watched, [{ ...bad, payload: { id: 'fine' } }, bad])).rejects.toMatchObject({
        code: 'EVENT_INVALID',
        problems: [{ path: '/payload/id', index: 1 }],
      })
      expect(statements).toEqual([])
      await tx.query('select 1')
    })
    expect(await rows()).toEqual(before)
  })

  it('a transaction that ends while a schema validates gets no event, and none is written outside it', async () => {
    const { opened, open } = gate()
    const slow = z.string().refine(async () => {
      await opened
      return true
    })
    const slowly = createOutbox({
      client: fromPg(pool),
      events: defineEvents({ slow: { schema: slow, key: () => null } }),
    })
    const client = await pool.connect()
    await client.query('begin')
    const enqueued = slowly.enqueue(client, { type: 'slow', payload: 'x' })
    await client.query('commit')
    open()
    await expect(enqueued).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    client.release()
    await slowly.close()
    expect(await rows()).not.toContainEqual(expect.objectContaining({ topic: 'slow' }))
  })

  it('events written in plain SQL are decoded by their topic', async () => {
    await pool.query(`select outbox.enqueue('stock', payload => '{"item": "pen", "left": 2}')`)
    const { rows: events } = await pool.query<{ topic: string; type: null; payload: Buffer; content_type: string }>(
      `select topic, type, payload, content_type from outbox.events where topic = 'stock'`,
    )
    const [event] = events
    if (event === undefined) throw new Error('nothing was enqueued')
    expect(await shop.decode({ ...event, contentType: event.content_type })).toMatchObject({
      name: 'stock',
      payload: { item: 'pen', left: 2 },
    })
  })
})

describe('types that may need one topic', () => {
  interface Case {
    readonly names: readonly string[]
    /** The topic in the definition of each type. */
    readonly own?: readonly string[]
    readonly options?: { topic: string }
    readonly inCall?: { topic: string }
    readonly key?: string | null
  }
  const names = ['order.placed', 'order.paid']

  /** Writes each type through two outboxes that share their definitions. */
  async function write({ names, own = [], options, inCall, key = '7' }: Case): Promise<string[]> {
    const lines: string[] = []
    const logger = { warn: (line: string) => lines.push(line), error: (line: string) => lines.push(line) }
    const definition = (topic: string | undefined) => ({ schema: z.int(), key: () => key, ...(topic && { topic }) })
    const events = defineEvents(Object.fromEntries(names.map((name, at) => [name, definition(own[at])])), options)
    const inputs = names.map((type) => ({ type, payload: 1, ...inCall }))
    for (let round = 0; round < 2; round++) {
      await using writer = createOutbox({ client: fromPg(pool), events, logger })
      await writer.transaction((tx) => writer.enqueue(tx, inputs))
    }
    return lines
  }

  it('get the topic of defineEvents, unless they set their own', async () => {
    await write({ names: ['user.created', ...names], own: ['users'], options: { topic: 'orders' } })
    expect((await rows()).slice(-3)).toMatchObject([{ topic: 'users' }, { topic: 'orders' }, { topic: 'orders' }])
  })

  it.each<Case>([
    { names },
    { names, own: ['orders'] },
    { names: ['order.placed', 'order.item.added'] },
    { names: ['OrderPlaced', 'OrderPaid'] },
    { names: ['ORDER_PLACED', 'ORDER_PAID'] },
    { names: ['order-placed', 'order:paid'] },
    { names: ['com.shop.order.placed.v1', 'com.shop.order.paid.v2'] },
  ])('cause one notice if only the default separates them: %j', async (given) => {
    const lines = await write(given)
    expect(lines).toEqual([expect.stringContaining('same topic and key')])
    for (const name of given.names) expect(lines[0]).toContain(name)
  })

  it.each<Case>([
    { names, options: { topic: 'orders' } },
    { names, inCall: { topic: 'orders' } },
    { names, own: names },
    { names, own: ['order.paid'] },
    { names, key: null },
    { names: ['orders', 'users'] },
    { names: ['order.placed', 'orderbook.opened'] },
    { names: ['com.shop.order.placed', 'com.shop.user.created'] },
  ])('cause no notice if they share a topic, are unrelated or are separate on purpose: %j', async (given) => {
    expect(await write(given)).toEqual([])
  })
})

describe('the types of enqueue', () => {
  type Tx = PgClient
  // Never called, only compiled.
  const typed = (tx: Tx): Promise<unknown>[] => [
    outbox.enqueue(tx, { type: 'order.placed', payload: { id: 'a' } }),
    outbox.enqueue(tx, { type: 'order.placed', topic: 'orders', payload: { id: 'a', total: 1 }, delayMs: 5 }),
    outbox.enqueue(tx, { topic: 'profiles', payload: null, key: 'u' }),
    outbox.enqueue(tx, { type: 'profiles', payload: { user: 'u' } }),
    // @ts-expect-error not registered
    outbox.enqueue(tx, { type: 'order.payd', payload: { id: 'a' } }),
    // @ts-expect-error the payload of another event
    outbox.enqueue(tx, { type: 'order.paid', payload: { id: 'a' } }),
    // @ts-expect-error a value that the schema does not take
    outbox.enqueue(tx, { type: 'order.paid', payload: { order: 'a', by: 'gold' } }),
    // @ts-expect-error the key comes from the registry
    outbox.enqueue(tx, { type: 'order.placed', key: 'a', payload: { id: 'a' } }),
    // @ts-expect-error this one has no tombstones
    outbox.enqueue(tx, { type: 'order.placed', key: 'a', payload: null }),
    // @ts-expect-error a tombstone names its key
    outbox.enqueue(tx, { type: 'profiles', payload: null }),
    // @ts-expect-error no payload at all
    outbox.enqueue(tx, { type: 'order.placed' }),
    outbox.enqueue(tx, [
      { type: 'order.placed', payload: { id: 'a' } },
      // @ts-expect-error one bad event in a list
      { type: 'stock', payload: {} },
    ]),
    // @ts-expect-error no such option
    outbox.enqueue(tx, { type: 'order.placed', payload: { id: 'a' } }, { onDuplicate: 'replace' }),
  ]

  it('are those of the registry, or of any event without one', () => {
    expectTypeOf(typed).returns.toEqualTypeOf<Promise<unknown>[]>()
    const untyped = createOutbox({ client: fromPg(pool) })
    const any = (tx: Tx) => untyped.enqueue(tx, { topic: 'x', key: 'y', payload: new Map() })
    expectTypeOf(any).returns.toEqualTypeOf<Promise<Enqueued>>()
    // @ts-expect-error without a registry the key is named by the call
    const keyless = (tx: Tx) => untyped.enqueue(tx, { topic: 'x', payload: 1 })
    expectTypeOf(keyless).toBeFunction()
  })
})
