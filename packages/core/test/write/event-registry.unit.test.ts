import { inspect } from 'node:util'
import { type } from 'arktype'
import * as v from 'valibot'
import { describe, expect, expectTypeOf, it } from 'vitest'
import { z } from 'zod'
import { OutboxError } from '../../src/contract/errors.ts'
import type { OutboxEvent } from '../../src/contract/event.ts'
import { type DecodedEvent, defineEvents, type EventRegistry } from '../../src/write/event-registry.ts'
import { shop } from '../support/shop-events.ts'

type SchemasOf<Registry> = Registry extends EventRegistry<infer Schemas> ? Schemas : never

const json = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value))

/** A schema written by hand, as any library may have it. */
const schema = (validate: (value: unknown) => unknown): never =>
  ({ '~standard': { version: 1, vendor: 'hand', validate } }) as never

async function refusal(work: Promise<unknown>): Promise<OutboxError> {
  const error: unknown = await work.catch((reason: unknown) => reason)
  if (!(error instanceof OutboxError)) throw new Error(`refused with ${String(error)}`)
  expect(error.code).toBe('EVENT_INVALID')
  return error
}

describe('decode', () => {
  it("returns the payload from the schema of the event's type", async () => {
    const event = { topic: 'orders', type: 'order.placed', payload: json({ id: 'a', secret: 1 }), other: true }
    expect(await shop.decode(event)).toEqual({ ...event, name: 'order.placed', payload: { id: 'a', total: 0 } })
  })

  it('uses the topic when the type is missing or not registered', async () => {
    const payload = json({ item: 'pen', left: 3 })
    for (const event of [{ topic: 'stock' }, { topic: 'stock', type: null }, { topic: 'stock', type: 'stock.counted' }])
      expect(await shop.decode({ ...event, payload })).toMatchObject({
        name: 'stock',
        payload: { item: 'pen', left: 3 },
      })
  })

  it('accepts a tombstone only where the schema does', async () => {
    expect(await shop.decode({ topic: 'profiles', payload: null })).toMatchObject({ name: 'profiles', payload: null })
    const error = await refusal(shop.decode({ topic: 'stock', payload: null }))
    expect(error.message).toContain('it is a tombstone')
    expect(error.problems).toEqual([{ path: '/payload', message: expect.stringContaining('null') as string }])
  })

  it('refuses a payload with the path of every issue and the id of the event', async () => {
    const eventId = 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6'
    const error = await refusal(
      shop.decode({ topic: 'orders', type: 'order.paid', payload: json({ order: 1, by: 'gold' }), eventId }),
    )
    expect(error.message).toContain(eventId)
    expect(error.problems.map(({ path }) => path)).toEqual(['/payload/order', '/payload/by'])
    expect(error.cause).toBeUndefined()
  })

  it.each([
    ['has neither a registered type nor a registered topic', { topic: 'x', type: 'y', payload: json({}) }, '/type'],
    ['has the name of an inherited member', { topic: 'toString', type: '__proto__', payload: json({}) }, '/type'],
    ['is not JSON', { topic: 'stock', payload: Buffer.from('{') }, '/payload'],
    ['is not UTF-8', { topic: 'stock', payload: Buffer.from([0x22, 0xff, 0x22]) }, '/payload'],
    [
      'has another content type than JSON',
      { topic: 'profiles', payload: json({ user: 'a' }), contentType: 'image/png' },
      '/payload/user',
    ],
  ])('refuses an event that %s', async (_, event, path) => {
    const error = await refusal(shop.decode(event))
    expect(error.problems.map((problem) => problem.path)).toEqual([path])
    expect(error.cause).toBeUndefined()
  })

  it('waits for an asynchronous schema, and keeps the error that one threw', async () => {
    const registry = defineEvents({
      later: { schema: z.string().refine((text) => Promise.resolve(text !== 'bad')), key: () => null },
      broken: {
        schema: schema(() => {
          throw new RangeError('the schema is broken')
        }),
        key: () => null,
      },
    })
    expect(await registry.decode({ topic: 'later', payload: json('good') })).toMatchObject({ payload: 'good' })
    expect((await refusal(registry.decode({ topic: 'later', payload: json('bad') }))).problems).toHaveLength(1)
    expect((await refusal(registry.decode({ topic: 'broken', payload: json(1) }))).cause).toBeInstanceOf(RangeError)
  })

  it('uses the parser of the application, and keeps its error', async () => {
    const parse = (bytes: Uint8Array, contentType: string): unknown => {
      if (bytes.byteLength === 0) throw new RangeError('empty')
      return [contentType, bytes.byteLength]
    }
    const registry = defineEvents({ t: { schema: schema((value) => ({ value })), key: () => null } }, { parse })
    expect(await registry.decode({ topic: 't', payload: new Uint8Array(3), contentType: 'x/y' })).toMatchObject({
      payload: ['x/y', 3],
    })
    expect((await refusal(registry.decode({ topic: 't', payload: new Uint8Array() }))).cause).toBeInstanceOf(RangeError)
  })

  it('has types by event name', () => {
    type Decoded = DecodedEvent<SchemasOf<typeof shop>, OutboxEvent>
    expectTypeOf((event: OutboxEvent) => shop.decode(event)).returns.resolves.toEqualTypeOf<Decoded>()
    expectTypeOf<Decoded['name']>().toEqualTypeOf<'order.placed' | 'order.paid' | 'stock' | 'profiles'>()
    expectTypeOf<Extract<Decoded, { name: 'order.placed' }>['payload']>().toEqualTypeOf<{
      id: string
      total: number
      note?: string | undefined
    }>()
    expectTypeOf<Extract<Decoded, { name: 'order.paid' }>['payload']['by']>().toEqualTypeOf<'card' | 'cash'>()
    expectTypeOf<Extract<Decoded, { name: 'stock' }>['payload']['left']>().toEqualTypeOf<number>()
    expectTypeOf<Extract<Decoded, { name: 'profiles' }>['payload']>().toEqualTypeOf<{ user: string } | null>()
    expectTypeOf<Decoded['eventId']>().toEqualTypeOf<string>()
  })
})

describe('defineEvents', () => {
  it('infers the payload type of a key function from its schema', () => {
    const registry = defineEvents({
      a: { schema: z.object({ x: z.coerce.number() }), key: ({ x }) => x.toFixed() },
      b: { topic: 't', schema: z.string().nullable(), key: (text) => text.toUpperCase() },
    })
    expectTypeOf(registry).toExtend<EventRegistry>()
    expectTypeOf<keyof (typeof registry)['definitions']>().toEqualTypeOf<'a' | 'b'>()
    // @ts-expect-error a member that the payload does not have
    defineEvents({ a: { schema: z.object({ x: z.string() }), key: ({ y }) => String(y) } })
    // @ts-expect-error a key that is no text, number or null
    defineEvents({ a: { schema: z.object({ x: z.boolean() }), key: ({ x }) => x } })
    // @ts-expect-error a key that comes later
    defineEvents({ a: { schema: z.string(), key: () => Promise.resolve('x') } })
  })

  it('refuses all mistakes in one error', () => {
    const good = { schema: z.string(), key: () => null }
    const bad = {
      '': good,
      ['x'.repeat(256)]: good,
      noSchema: { key: () => null },
      noKey: { schema: z.string() },
      halfSchema: { schema: { '~standard': {} }, key: () => null },
      badTopic: { ...good, topic: '' },
      typo: { ...good, topik: 'orders' },
      nothing: null,
      topic: 'orders',
    }
    expect(() => defineEvents(bad as never, { pars: 1 } as never)).toThrow(
      expect.objectContaining({
        code: 'OPTIONS_INVALID',
        problems: [
          'pars',
          '',
          'x'.repeat(256),
          'noSchema.schema',
          'noKey.key',
          'halfSchema.schema',
          'badTopic.topic',
          'typo.topik',
          'nothing.options',
          'topic',
        ].map((path) => expect.objectContaining({ path }) as unknown),
      }),
    )
    expect(() => defineEvents(undefined as never)).toThrow(expect.objectContaining({ code: 'OPTIONS_INVALID' }))
  })
})

describe('the error for a payload', () => {
  const card = '{"card":"hunter2 hunter2"}'

  it.each<[string, unknown, string]>([
    ['that is not JSON', z.unknown(), '{"card": hunter2}'],
    ['that is not JSON from its start', z.unknown(), 'hunter2'],
    ['with a wrong type, from valibot', v.object({ card: v.number() }), card],
    ['that valibot changed first', v.object({ card: v.pipe(v.string(), v.toUpperCase(), v.email()) }), card],
    ['with a wrong number, from valibot', v.object({ card: v.string() }), '{"card":424242}'],
    ['with a wrong text, from arktype', type({ card: 'string.email' }), card],
    ['with two faults in a field, from arktype', type({ card: 'string.email > 50' }), card],
    ['with a wrong number, from arktype', type({ card: 'number < 5' }), '{"card":424242}'],
    [
      'that a refinement quotes',
      z.object({ card: z.string().refine(() => false, { error: ({ input }) => `${String(input)} is taken` }) }),
      card,
    ],
  ])('%s shows none of its content', async (_, given, text) => {
    const events = defineEvents({ cards: { schema: given as z.ZodString, key: () => null } })
    const error = await refusal(events.decode({ topic: 'cards', payload: Buffer.from(text) }))
    expect(inspect(error, { depth: 8 })).not.toMatch(/hunter2|424242/i)
  })

  it('keeps what the schema expects, and the length that it found', async () => {
    const events = defineEvents({ cards: { schema: v.pipe(v.string(), v.minLength(5)), key: () => null } })
    const { message } = await refusal(events.decode({ topic: 'cards', payload: json('abc') }))
    expect(message).toContain('Expected >=5 but received 3')
  })
})
