import { type } from 'arktype'
import * as fc from 'fast-check'
import * as v from 'valibot'
import { expect, it } from 'vitest'
import { z } from 'zod'
import { defineEvents, readJson, type StandardSchema } from '../../src/index.ts'
import { checkEvents, checkPlainEvents } from '../../src/write/check-events.ts'
import { mayHaveLargeNumber } from '../../src/write/large-numbers.ts'

/** A number rounds the first id. It prints the second id unchanged, although its value is another one. */
const [rounded, printsUnchanged] = ['1533947986218845197', '1533947986218845200']
const limits = { maxPayloadBytes: 1000, serialize: undefined }
const { rawJSON } = JSON as JSON & { rawJSON: (text: string) => unknown }

const eventsWith = (schema: StandardSchema) => defineEvents({ posts: { schema, key: () => null } })
const decode = async (schema: StandardSchema, json: string): Promise<unknown> =>
  (await eventsWith(schema).decode({ topic: 'posts', payload: Buffer.from(json) })).payload

it('every id of 64 bits reaches a schema and readJson with all its digits', async () => {
  const ids = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 64n })
  const printedIds = ids.map((id) => BigInt(String(Number(id))))
  const schema = z.object({ text: z.coerce.string(), list: z.array(z.coerce.bigint()) })
  await fc.assert(
    fc.property(fc.oneof(ids, printedIds), async (id) => {
      const json = `{"text": ${id},"list":[${id}]}`
      expect(await decode(schema, json)).toEqual({ text: String(id), list: [id] })
      expect(String(readJson<{ text: unknown }>({ payload: Buffer.from(json) }).text)).toBe(String(id))
    }),
    { seed: 1 },
  )
})

it.each<[string, StandardSchema]>([
  ['zod', z.object({ id: z.coerce.bigint(), 'a/b': z.array(z.number()) })],
  ['valibot', v.object({ id: v.bigint(), 'a/b': v.array(v.number()) })],
  ['arktype', type({ id: 'bigint', 'a/b': 'number[]' })],
])('with %s, a number from JavaScript stays a number beside an exact id', async (_, schema) => {
  const numbers = [2 ** 60, 1e21, 0.1 + 0.2, Number.MAX_SAFE_INTEGER]
  expect(await decode(schema, `{"id":${printsUnchanged},"a/b":${JSON.stringify(numbers)}}`)).toEqual({
    id: BigInt(printsUnchanged),
    'a/b': numbers,
  })
})

it.each<[string, StandardSchema]>([
  ['names only its first problem', v.config(v.array(v.number()), { abortEarly: true })],
  ['throws for a BigInt', z.array(z.any().transform((each: number) => each * 1))],
])('a schema that %s still gets the numbers that JavaScript has written', async (_, schema) => {
  expect(await decode(schema, JSON.stringify([2 ** 60, 2 ** 61]))).toEqual([2 ** 60, 2 ** 61])
})

it('a schema that needs a number is told how to read an id that would be rounded', async () => {
  const schema = z.object({ id: z.number(), other: z.bigint(), name: z.string() })
  await expect(decode(schema, `{"id":${rounded},"other":${printsUnchanged}}`)).rejects.toMatchObject({
    problems: [
      { path: '/payload/id', message: expect.stringMatching(/too large.*coerce\.string.*coerce\.bigint/) as string },
      { path: '/payload/name', message: expect.not.stringContaining('too large') as string },
    ],
  })
})

it.each<[string, StandardSchema]>([
  ['a random default', z.string().default(() => crypto.randomUUID())],
  [
    'a function',
    z
      .unknown()
      .optional()
      .transform(() => () => 1),
  ],
])('a schema refuses an id that it would drop, also if its result has %s', async (_, other) => {
  const schema = z.object({ at: z.number().catch(0), other: other as z.ZodType })
  await expect(decode(schema, `{"at":${rounded}}`)).rejects.toThrow('/payload/at is too large')
})

it('a schema may leave out a large id if its result changes by itself, and later changes back', async () => {
  for (let calls = 0; calls < 5; calls++) {
    let ticks = calls
    const schema = z.object({ isSampled: z.boolean().default(() => ticks++ % 5 === 0) })
    expect(await decode(schema, `{"id":${rounded}}`)).toHaveProperty('isSampled')
  }
})

const tolerant: [string, StandardSchema][] = [
  ['a fallback for the field', z.object({ at: z.number().catch(0) })],
  ['a fallback of valibot', v.object({ at: v.fallback(v.number(), 0) })],
  ['a fallback for the object', z.object({ at: z.number() }).catch({ at: 0 })],
  ['an older version without the field', z.union([z.object({ at: z.number() }), z.object({})])],
]

it.each<[string, StandardSchema]>([...tolerant, ['undeclared fields', z.looseObject({})]])(
  'a schema with %s keeps a number that JavaScript has written',
  async (_, schema) => {
    const payload = { at: 1736319305123 * 1e6 }
    expect(await decode(schema, JSON.stringify(payload))).toEqual(payload)
    expect(await checkEvents([{ topic: 'posts', payload } as never], limits, eventsWith(schema))).toHaveLength(1)
  },
)

it.each(tolerant)('a schema with %s refuses an id that it would drop', async (_, schema) => {
  await expect(decode(schema, `{"at":${rounded}}`)).rejects.toThrow('/payload/at is too large')
})

it.each<[string, StandardSchema, string]>([
  ['has more than 21 digits', z.number().catch(0), '1234567890123456789012'],
  [
    'it would turn into a date',
    z
      .number()
      .transform((ns) => new Date(ns / 1e6))
      .nullable()
      .catch(null),
    rounded,
  ],
  ['it tests for its type', z.unknown().transform((ns) => (typeof ns === 'number' ? ns / 1e6 : null)), rounded],
])(
  'a schema refuses a number that it would drop, also one that %s or that another field keeps',
  async (_, at, digits) => {
    await expect(
      decode(z.object({ id: z.coerce.string(), at }), `{"id":${digits},"at":${digits}}`),
    ).rejects.toMatchObject({
      problems: [{ path: '/payload/at', message: expect.stringContaining('too large') as string }],
    })
  },
)

it('a schema may keep only a part of an id, or add a value that changes with each call', async () => {
  const shard = z.coerce.bigint().transform((id) => id % 3n)
  for (let id = BigInt(rounded); id < BigInt(rounded) + 3n; id++) expect(await decode(shard, String(id))).toBe(id % 3n)
  for (let calls = 0; calls < 6; calls++) {
    let ticks = calls
    const schema = z.object({ at: z.number().default(() => Math.floor(ticks++ / 6)) })
    expect(await decode(schema, `{"id":${rounded}}`)).toHaveProperty('at')
  }
})

it('a schema that turns a number from JavaScript into a BigInt itself gets the number', async () => {
  expect(await decode(z.number().transform(BigInt), String(2 ** 60))).toBe(2n ** 60n)
})

it('a schema may leave out a field with a large id', async () => {
  expect(await decode(z.object({ name: z.string() }), `{"id":${rounded},"name":"a"}`)).toEqual({ name: 'a' })
})

it('an id stays exact in a union, beside a number from JavaScript, and in a text that the schema makes of it', async () => {
  const fields = { id: z.coerce.bigint().transform((id) => `post-${id}`), at: z.number() }
  const schema = z.union([z.object(fields), z.string()])
  expect(await decode(schema, `{"id":-${printsUnchanged},"at":${2 ** 60}}`)).toEqual({
    id: `post--${printsUnchanged}`,
    at: 2 ** 60,
  })
})

it('a huge number from JavaScript stays a number after jsonb has written out its zeros', async () => {
  const json = '[602000000000000000000000,10000000000000000000000]'
  expect([readJson({ payload: Buffer.from(json) }), await decode(z.array(z.number()), json)]).toEqual([
    [6.02e23, 1e22],
    [6.02e23, 1e22],
  ])
  expect(await decode(z.array(z.coerce.bigint()), json)).toEqual([602n * 10n ** 21n, 10n ** 22n])
})

it('z.coerce.number() gets the nearest number', async () => {
  expect(await decode(z.coerce.number(), rounded)).toBe(Number(rounded))
})

it('readJson leaves texts, fractions and the numbers from JavaScript as they are', () => {
  const value = [rounded, `id ${rounded}`, 0.1 + 0.2, 2 ** 60, -(2 ** 60), 1e21]
  expect(readJson({ payload: Buffer.from(JSON.stringify(value)) })).toEqual(value)
})

it.each([
  ['a number from JavaScript', 2 ** 60, String(2 ** 60)],
  ['the result of JSON.rawJSON', rawJSON(rounded), rounded],
])('enqueue accepts %s in a field without a type', async (_, value, digits) => {
  const events = eventsWith(z.record(z.string(), z.unknown()))
  const [event] = await checkEvents([{ topic: 'posts', payload: { value } } as never], limits, events)
  expect(String(event?.payload)).toBe(`{"value":${digits}}`)
})

it('enqueue tells a handler that passes a large id on how to keep it', () => {
  const payload = readJson({ payload: Buffer.from(`{"id":${rounded}}`) })
  expect(() => checkPlainEvents([{ topic: 'posts', key: null, payload }], limits)).toThrow(
    'JSON.rawJSON(String(value))',
  )
})

it('only a number takes the slow path, and no text with many digits does', async () => {
  const digits = '4111111111111111'
  const text = fc.string({ unit: fc.constantFrom(digits, 'DE', '"', '\\', ':', ',', '[', ' ', '-', '\n') })
  await fc.assert(
    fc.property(text, text, fc.constantFrom(0, 2), (name, value, indent) => {
      const json = (last: number): string => JSON.stringify({ [name]: value, list: [value, last], value }, null, indent)
      expect(mayHaveLargeNumber(json(0.4111111111111111))).toBe(false)
      expect(mayHaveLargeNumber(json(-Number(digits)))).toBe(true)
    }),
    { seed: 1, examples: [['iban', 'DE89370400440532013000', 0]] },
  )
  expect(mayHaveLargeNumber(digits)).toBe(true)
})
