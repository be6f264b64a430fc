// Writers in SQL, Go and Java put ids of 64 bits into JSON as numbers, and a JavaScript number is exact only up to 2^53.
import { pointerStep } from '../contract/errors.ts'
import { type StandardSchema, validate, type Validation } from './standard-schema.ts'

/** Returns false if every whole number of a JSON text is exact. Such a text needs no reviver, which makes the parser nine times slower. */
export function mayHaveLargeNumber(json: string): boolean {
  return /(?<!["\d.])\d{16}/.test(json)
}

/** Parses JSON. A whole number becomes a BigInt if a number would print other digits, so a number that JavaScript has written stays one. */
export function parseJson(json: string): unknown {
  return mayHaveLargeNumber(json)
    ? parseWithBigInts(json, (value, digits) => String(value) !== digits)
    : JSON.parse(json)
}

function parseWithBigInts(json: string, needsBigInt: (value: unknown, digits: string) => boolean): unknown {
  return JSON.parse(json, (_, value: unknown, { source = '' }: { readonly source?: string } = {}) =>
    /^-?\d{16,}$/.test(source) && needsBigInt(value, source) ? BigInt(source) : value,
  )
}

/** Returns JSON in which a BigInt is a number with all its digits. */
export function exactJson(payload: unknown): string {
  const json = JSON as JSON & { rawJSON(text: string): unknown }
  return JSON.stringify(payload, (_, value: unknown) =>
    typeof value === 'bigint' ? json.rawJSON(String(value)) : value,
  )
}

const tooLarge = ' (the number is too large for JavaScript; read it with z.coerce.string() or z.coerce.bigint())'

/**
 * Validates a JSON text, in which the schema gets each whole number above 2^53 as a BigInt. A number would not do even if it prints the
 * same digits: `BigInt(1533947986218845200)` is 1533947986218845184. But JavaScript may have written such a number for `z.number()`, so
 * it becomes a number in each field that the schema refuses. The last try is for a schema that names only its first problem.
 */
export async function validateWithLargeNumbers(schema: StandardSchema, json: string): Promise<Validation> {
  const parse = (): unknown => parseWithBigInts(json, (value) => !Number.isSafeInteger(value))
  const first = await validate(schema, parse())
  if (first.kind === 'valid') return first
  const refused = new Set(first.kind === 'invalid' ? first.problems.map(({ path }) => path) : ['/payload'])
  const large = new Set<string>()
  const payload = mapBigInts(parse(), '/payload', (value, path) => {
    large.add(path)
    return isAtOrBelow(path, refused) && String(Number(value)) === String(value) ? Number(value) : value
  })
  const second = await validate(schema, payload)
  if (second.kind === 'valid') return second
  const last = await validate(schema, parseJson(json))
  if (last.kind === 'valid' || second.kind === 'threw') return last
  const problems = second.problems.map(({ path, message }) => ({
    path,
    message: message + (large.has(path) ? tooLarge : ''),
  }))
  return { kind: 'invalid', problems }
}

function isAtOrBelow(path: string, fields: ReadonlySet<string>): boolean {
  return path !== '' && (fields.has(path) || isAtOrBelow(path.slice(0, path.lastIndexOf('/')), fields))
}

/** Replaces each BigInt of a parsed value in its place. `path` is the JSON Pointer of the value. */
function mapBigInts(value: unknown, path: string, replace: (value: bigint, path: string) => unknown): unknown {
  if (typeof value === 'bigint') return replace(value, path)
  if (typeof value === 'object' && value !== null)
    for (const [name, member] of Object.entries(value))
      Reflect.set(value, name, mapBigInts(member, `${path}/${pointerStep(name)}`, replace))
  return value
}
