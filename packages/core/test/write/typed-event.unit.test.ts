import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import type { OutboxError } from '../../src/contract/errors.ts'
import { defineEvents, type EventRegistry } from '../../src/write/event-registry.ts'
import type { NewEvent } from '../../src/write/insert-events.sql.ts'
import { checkEvents } from '../../src/write/check-events.ts'
import type { EventInput, EventLimits } from '../../src/write/validate-event.ts'
import { shop } from '../support/shop-events.ts'

const limits: EventLimits = { maxPayloadBytes: 1000, serialize: undefined }

async function written(input: Partial<EventInput>, registry: EventRegistry = shop, with_ = limits): Promise<NewEvent> {
  const [event] = await checkEvents([input as EventInput], with_, registry)
  if (event === undefined) throw new Error('nothing was checked')
  return event
}

async function refused(input: object, registry: EventRegistry = shop, with_ = limits): Promise<OutboxError> {
  return Promise.try(checkEvents, [input as EventInput], with_, registry).then(
    () => expect.fail('it was not refused'),
    (error: unknown) => error as OutboxError,
  )
}

const pathsOf = async (...given: Parameters<typeof refused>): Promise<string[]> =>
  (await refused(...given)).problems.map(({ path }) => path)

/** A schema written by hand, as any library may have it. */
const hand = (validate: (value: unknown) => unknown): EventRegistry =>
  defineEvents({ t: { schema: { '~standard': { version: 1, vendor: 'hand', validate } } as never, key: () => null } })

describe('an event of a registry', () => {
  it('gets its topic and key from the registry', async () => {
    expect(await written({ type: 'order.placed', payload: { id: 'o-1', total: 5 } })).toMatchObject({
      topic: 'orders',
      type: 'order.placed',
      key: 'o-1',
    })
    expect(await written({ type: 'stock', payload: { item: 'pen', left: 1 } })).toMatchObject({
      topic: 'stock',
      type: 'stock',
      key: null,
    })
  })

  it('may be named by its topic where the registry sets no other', async () => {
    expect(await written({ topic: 'stock', payload: { item: 'pen', left: 1 } })).toMatchObject({
      topic: 'stock',
      type: null,
    })
    expect(await pathsOf({ topic: 'order.placed', payload: { id: 'a' } })).toEqual(['/topic'])
  })

  it('is stored as its schema returns it: with defaults, trimmed, and without unknown fields', async () => {
    const { payload } = await written({ type: 'order.placed', payload: { id: 'a', note: ' hi ', password: 'x' } })
    expect(Buffer.from(payload ?? []).toString()).toBe('{"id":"a","total":0,"note":"hi"}')
  })

  it('keeps headers, id, delay and ordering of the call', async () => {
    const eventId = 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6'
    const more = { eventId, headers: { a: '1' }, delayMs: 5, ordering: 'total' as const }
    expect(await written({ type: 'order.placed', payload: { id: 'a' }, ...more })).toMatchObject({
      eventId,
      headers: '{"a":"1"}',
      delayMs: 5,
      ordering: 'total',
    })
  })

  it('needs an explicit key for a tombstone, which has no payload to take it from', async () => {
    expect(await written({ topic: 'profiles', key: 'u-1', payload: null })).toMatchObject({ key: 'u-1', payload: null })
    expect(await pathsOf({ topic: 'profiles', payload: null })).toEqual(['/key'])
    expect(await pathsOf({ topic: 'stock', key: 'a', payload: null })).toEqual(['/payload'])
  })

  it.each<[string, object, string[]]>([
    [
      'has a payload that the schema refuses',
      { type: 'order.paid', payload: { by: 'gold' } },
      ['/payload/order', '/payload/by'],
    ],
    ['has no payload', { type: 'order.placed' }, ['/payload']],
    [
      'has an explicit key although the registry sets it',
      { type: 'order.placed', key: 'a', payload: { id: 'a' } },
      ['/key'],
    ],
    ['goes to another topic', { type: 'order.placed', topic: 'bills', payload: { id: 'a' } }, ['/topic']],
    ['is not registered', { type: 'order.payd', topic: 'orders', payload: {} }, ['/type']],
    ['has the name of an inherited member', { type: 'constructor', payload: {} }, ['/type']],
    ['has an unknown field', { type: 'order.placed', payload: { id: 'a' }, kye: 1 }, ['/kye']],
    ['is too large', { type: 'order.placed', payload: { id: 'x'.repeat(1025) } }, ['/key', '/payload']],
  ])('is refused when it %s', async (_, input, paths) => {
    expect(await pathsOf(input)).toEqual(paths)
  })

  it('is refused when it is not an object', async () => {
    for (const nothing of [null, undefined, 'order.placed', 1]) expect(await pathsOf(nothing as never)).toEqual([''])
  })

  it('is refused with all others of its call, each by its position', async () => {
    const good = { type: 'order.placed', payload: { id: 'a' } }
    const error: OutboxError = await Promise.try(
      checkEvents,
      [good, { type: 'nope' }, good, { type: 'order.placed', payload: { id: 1 } }] as never,
      limits,
      shop,
    ).then(
      () => expect.fail('it was not refused'),
      (reason: unknown) => reason as OutboxError,
    )
    expect(error.problems.map(({ path, index }) => [index, path])).toEqual([
      [1, '/type'],
      [3, '/payload/id'],
    ])
  })
})

describe('a schema', () => {
  it('may be asynchronous', async () => {
    const registry = defineEvents({
      t: { schema: z.object({ id: z.string().refine(async (id) => id !== 'taken') }), key: ({ id }) => id },
    })
    expect(await written({ type: 't', payload: { id: 'free' } }, registry)).toMatchObject({ key: 'free' })
    expect(await pathsOf({ type: 't', payload: { id: 'taken' } }, registry)).toEqual(['/payload/id'])
  })

  it.each<[string, (value: unknown) => unknown]>([
    [
      'throws',
      () => {
        throw new RangeError('no')
      },
    ],
    ['rejects', () => Promise.reject(new RangeError('no'))],
    ['answers nothing', () => undefined],
  ])('that %s is distinguished from an invalid payload', async (_, validate) => {
    const error = await refused({ type: 't', payload: 1 }, hand(validate))
    expect(error).toMatchObject({ code: 'EVENT_INVALID', problems: [{ path: '/payload', index: 0 }] })
    expect(error.cause).toBeInstanceOf(Error)
  })

  it('reports a path inside a list, and one whose name has a slash', async () => {
    const issues = [{ message: 'a', path: ['list', 0, { key: 'a/b~c' }] }, { message: 'b' }]
    expect(
      await pathsOf(
        { type: 't', payload: 1 },
        hand(() => ({ issues })),
      ),
    ).toEqual(['/payload/list/0/a~1b~0c', '/payload'])
  })

  it.each<[string, EventRegistry, unknown]>([
    [
      'a date that JSON turns into text',
      defineEvents({ t: { schema: z.object({ at: z.date() }), key: () => null } }),
      { at: new Date() },
    ],
    [
      'a text that becomes a number',
      defineEvents({ t: { schema: z.string().transform(Number), key: () => null } }),
      '5',
    ],
    [
      'a text that grows with each parse',
      defineEvents({ t: { schema: z.string().transform((text) => `${text}!`), key: () => null } }),
      'a',
    ],
  ])('that cannot read its own result is refused before anything is stored: %s', async (_, registry, payload) => {
    const error = await refused({ type: 't', payload }, registry)
    expect(error.problems).toEqual([
      {
        path: expect.stringMatching(/^\/payload/) as string,
        message: expect.stringContaining('read back') as string,
        index: 0,
      },
    ])
  })

  it.each<[string, EventRegistry, unknown, string]>([
    [
      'a date parsed from text',
      defineEvents({ t: { schema: z.coerce.date(), key: () => null } }),
      new Date(0),
      '"1970-01-01T00:00:00.000Z"',
    ],
    [
      'an optional field that is undefined',
      defineEvents({ t: { schema: z.object({ a: z.string().optional() }), key: () => null } }),
      { a: undefined },
      '{}',
    ],
  ])('that can read its own result is accepted: %s', async (_, registry, payload, text) => {
    expect(Buffer.from((await written({ type: 't', payload }, registry)).payload ?? []).toString()).toBe(text)
  })

  it('that fills in a field is accepted, although its second result has another order of fields', async () => {
    const schema = z
      .object({ currency: z.string().optional(), total: z.int() })
      .transform((order) => ({ ...order, currency: order.currency ?? 'EUR' }))
    const registry = defineEvents({ t: { schema, key: () => null } })
    const event = await written({ type: 't', payload: { total: 25 } }, registry)
    expect((await registry.decode(event)).payload).toEqual({ total: 25, currency: 'EUR' })
  })

  it('that turns euros into cents is refused beside a serializer too, which may add a field', async () => {
    const registryOf = (total: z.ZodType<number, number>) =>
      defineEvents({ placed: { schema: z.object({ total }), key: () => null } })
    let sentAt = 0
    const serialize = (payload: unknown): string => JSON.stringify({ ...(payload as object), sentAt: sentAt++ })
    const [event, options] = [
      { type: 'placed', payload: { total: 25 } },
      { ...limits, serialize },
    ]
    await written(event, registryOf(z.number()), options)
    const error = await refused(event, registryOf(z.number().transform((euros) => 100 * euros)), options)
    expect(error.message).toContain('schema of placed changes its own result')
  })

  it('of bytes receives them unchanged', async () => {
    const registry = defineEvents({ t: { schema: z.instanceof(Uint8Array), key: (bytes) => String(bytes.byteLength) } })
    expect(await written({ type: 't', payload: new Uint8Array([0, 255]) }, registry)).toMatchObject({
      key: '2',
      payload: new Uint8Array([0, 255]),
      contentType: 'application/octet-stream',
    })
  })

  it('receives the payload as the serializer and its parser produce it', async () => {
    const schema = z.object({ at: z.date() })
    const parse = (bytes: Uint8Array): unknown => ({ at: new Date(Number(Buffer.from(bytes).toString().slice(1))) })
    const registry = defineEvents({ t: { schema, key: () => null } }, { parse })
    let salt = 0
    // Like an encryption, it never makes the same bytes twice.
    const serialize = (payload: unknown): string =>
      `${String(salt++ % 10)}${String((payload as { at: Date }).at.getTime())}`
    await written({ type: 't', payload: { at: new Date(5) } }, registry, { ...limits, serialize })
    const silly = { ...limits, serialize: () => 'x?' }
    expect(await pathsOf({ type: 't', payload: { at: new Date(5) } }, registry, silly)).toEqual(['/payload/at'])
  })
})

describe('a key function', () => {
  const keyed = (key: () => unknown): EventRegistry =>
    defineEvents({ t: { schema: z.object({}), key: key as () => null } })

  it('that throws is distinguished from an invalid event', async () => {
    const broken = keyed(() => {
      throw new RangeError('no')
    })
    const error = await refused({ type: 't', payload: {} }, broken)
    expect(error).toMatchObject({ code: 'EVENT_INVALID', problems: [{ path: '/key', index: 0 }] })
    expect(error.cause).toBeInstanceOf(RangeError)
  })

  it.each([undefined, 5.5, {}, Promise.resolve('a')])(
    'must return text, a whole number or null, not %s',
    async (key) => {
      expect(
        await pathsOf(
          { type: 't', payload: {} },
          keyed(() => key),
        ),
      ).toEqual(['/key'])
    },
  )

  it('may return an invalid key, which is refused as usual', async () => {
    expect(
      await pathsOf(
        { type: 't', payload: {} },
        keyed(() => 'a\0'),
      ),
    ).toEqual(['/key'])
    expect(
      (
        await written(
          { type: 't', payload: {} },
          keyed(() => ''),
        )
      ).key,
    ).toBe('')
  })
})

it('stores each payload as it was at the call, even if the caller changes it before it awaits the result', async () => {
  const schema = z.object({ id: z.string(), step: z.number(), details: z.unknown() })
  const registry = defineEvents({ changed: { schema, key: ({ id }) => id } })
  const payload = { id: 'order-1', step: 1, details: { step: 1 } }
  const input = { type: 'changed', payload } as EventInput
  const checking = checkEvents([input, input], limits, registry)
  payload.step = payload.details.step = 2
  const stored = (await checking).map((event) => Buffer.from(event.payload ?? []).toString())
  expect(stored).toEqual(Array(2).fill('{"id":"order-1","step":1,"details":{"step":1}}'))
})
