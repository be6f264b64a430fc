import { once } from 'node:events'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeEach, expect, expectTypeOf, it } from 'vitest'
import { z } from 'zod'
import { type HandlersFor, permanent } from '../../../src/entries/consumer.ts'
import {
  createOutbox,
  defineEvents,
  fromPg,
  type NamedEvent,
  type Outbox,
  type OutboxFor,
  readJson,
  type SchemasOf,
} from '../../../src/index.ts'
import { deliver } from '../../../src/entries/testing.ts'

const pool = new pg.Pool({ connectionString: await freshDatabase('create table invoices (key text, total int)') })
const client = fromPg(pool)
const order = z.object({ id: z.number(), total: z.number().default(5) })
const events = defineEvents(
  {
    placed: { schema: order, key: ({ id }) => id },
    deleted: { schema: order.nullable(), key: ({ id }) => id },
    dated: { schema: z.object({ at: z.date() }), key: () => 'a' },
  },
  { topic: 'orders' },
)
const handlers: HandlersFor<typeof client, typeof events> = {
  placed: ({ key, payload }, { tx }) => tx.query('insert into invoices values ($1, $2)', [key.trim(), payload.total]),
}
const placed = { type: 'placed', payload: { id: 7 } } as const
const invoices = async (): Promise<unknown[]> => (await pool.query<object>('table invoices')).rows

beforeEach(() => pool.query('delete from invoices'))
afterAll(() => pool.end())

it('commits what a handler writes, with a typed payload or with JSON', async () => {
  await deliver({ client, events, handlers }, placed)
  const plain: HandlersFor<typeof client> = {
    orders: (event, { tx }) => tx.query('insert into invoices values ($1, $2)', [event.key, readJson<number>(event)]),
  }
  await deliver({ client, handlers: plain }, { topic: 'orders', key: 9007199254740993n, payload: 6 })
  expect(await invoices()).toEqual([
    { key: '7', total: 5 },
    { key: '9007199254740993', total: 6 },
  ])
})

it.each<[string, (typeof handlers)['placed']]>([
  ['no customer', () => Promise.reject(new TypeError('no customer'))],
  ['no stock', () => Promise.reject(permanent(new Error('no stock')))],
  ['COMMIT', (_, { tx }) => tx.query('commit')],
  ['handlerTimeoutMs. If your handlers compute, lower concurrency', (_, { signal }) => once(signal, 'abort')],
  ['read event.payload', (event) => readJson(event as never)],
  ['not JSON', () => readJson({ payload: Buffer.from('<a/>') })],
])('rolls back, and rejects with "%s"', async (text, fail) => {
  const failing: typeof handlers = {
    async placed(event, context) {
      await handlers.placed?.(event, context)
      await fail?.(event, context)
    },
  }
  const options = { client, events, handlers: failing, handlerTimeoutMs: 2000 }
  await Promise.all([{}, { rollBack: true }].map((end) => expect(deliver(options, placed, end)).rejects.toThrow(text)))
  expect(await invoices()).toEqual([])
})

it('with rollBack, leaves only what a handler has written through the pool', async () => {
  const mistaken: typeof handlers = {
    async placed(event, context) {
      await handlers.placed?.(event, context)
      await pool.query(`insert into invoices values ('outside', 1)`)
    },
  }
  await deliver({ client, events, handlers: mistaken }, placed, { rollBack: true })
  expect(await invoices()).toEqual([{ key: 'outside', total: 1 }])
})

it.each([{ rollback: true }, { rollBack: 'yes' }, true])(
  'refuses the third argument %j, and runs no handler',
  async (end) => {
    await expect(deliver({ client, events, handlers }, placed, end as never)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
    })
    expect(await invoices()).toEqual([])
  },
)

it.each([
  ['would keep this event of type deleted waiting', { ...placed, type: 'deleted' }],
  ['2^53', { ...placed, payload: { id: 2 ** 53 } }],
  ['z.coerce.date()', { type: 'dated', payload: { at: new Date() } }],
  ['its content type is text/plain', { ...placed, contentType: 'text/plain' }],
] as const)('refuses an event, and says "%s"', async (text, input) => {
  await expect(deliver({ client, events, handlers }, input)).rejects.toThrow(text)
})

it('resolves without an effect for an event that the consumer ignores', async () => {
  await deliver({ client, events, handlers: { placed: null }, otherwise: () => expect.unreachable() }, placed)
  await deliver({ client, events, handlers, otherwise: null }, { ...placed, type: 'deleted' })
  expect(await invoices()).toEqual([])
})

it('has types that other files can name', () => {
  const _unordered = defineEvents({ placed: { schema: order, key: ({ id }) => (id > 0 ? id : null) } })
  expectTypeOf<NamedEvent<SchemasOf<typeof _unordered>, 'placed'>['key']>().toEqualTypeOf<string | null>()
  expectTypeOf<NamedEvent<SchemasOf<typeof events>, 'deleted'>['key']>().toEqualTypeOf<string | null>()
  expectTypeOf(createOutbox({ client, events })).toEqualTypeOf<OutboxFor<typeof client, typeof events>>()
  const outbox: Outbox = createOutbox({ client })
  expect(() => outbox.relay({} as never)).toThrow(/^outbox\.relay: /)
})
