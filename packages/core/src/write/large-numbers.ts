// Writers in SQL, Go and Java put ids of 64 bits into JSON as numbers, and a JavaScript number is exact only up to 2^53.
import { inspect } from 'node:util'
import { pointerStep } from '../contract/errors.ts'
import { settled, type Pausable } from '../kit/without-pause.ts'
import { type StandardSchema, validate, type Validation } from './standard-schema.ts'

/** Returns false if every whole number of a JSON text is exact. Such a text needs no reviver, which makes the parser nine times slower. */
export function mayHaveLargeNumber(json: string): boolean {
  return /(?<!["\d.])\d{16}/.test(json)
}

/** Parses JSON. A whole number becomes a BigInt if a number would print other digits, so a number that JavaScript has written stays one. */
export function parseJson(json: string): unknown {
  if (!mayHaveLargeNumber(json)) return JSON.parse(json)
  return JSON.parse(json, (_, value: unknown, { source = '' }: { readonly source?: string } = {}) =>
    /^-?\d{16,}$/.test(source) && digitsOf(value as number) !== source ? BigInt(source) : value,
  )
}

/** From 1e21 on, `String` uses an exponent, whereas `jsonb` writes out the zeros. */
function digitsOf(value: number | bigint): string {
  return value < 1e21 && value > -1e21 ? String(value) : value.toLocaleString('en', { useGrouping: false })
}

/** Returns JSON in which a BigInt is a number with all its digits. */
export function exactJson(payload: unknown): string {
  const json = JSON as JSON & { rawJSON(text: string): unknown }
  return JSON.stringify(payload, (_, value: unknown) =>
    typeof value === 'bigint' ? json.rawJSON(String(value)) : value,
  )
}

const tooLarge = 'is too large for a JavaScript number; read it with z.coerce.string() or z.coerce.bigint()'

/**
 * Validates a JSON text that has whole numbers above 2^53. The schema gets the payload of `parseJson`, with two corrections:
 *
 * - A number that prints unchanged becomes a BigInt where the schema refuses it, or turns it into other digits:
 *   `BigInt(1533947986218845200)` is 1533947986218845184. It is not a BigInt from the start, because a schema with a fallback, such as
 *   `z.number().catch(0)`, would then drop the numbers that JavaScript has written.
 * - For the same reason, a payload is refused if the schema drops a BigInt in whose place it would have kept a number.
 */
export function* validateWithLargeNumbers(schema: StandardSchema, json: string): Pausable<Validation> {
  const first = yield* settled(validate(schema, parseJson(json)))
  const refused = new Set(first.kind === 'invalid' ? first.problems.map(({ path }) => path) : [])
  const shown = digitsIn(first)
  const large = new Map<string, number | bigint>()
  const payload = mapLargeNumbers(parseJson(json), '/payload', (value, path) => {
    large.set(path, value)
    const digits = digitsOf(value)
    const isChanged = String(BigInt(value)) !== digits && shown.has(unsigned(BigInt(value)))
    return isChanged || isAtOrBelow(path, refused) ? BigInt(digits) : value
  })
  const second = yield* settled(validate(schema, payload))
  // A schema such as `z.number().transform(BigInt)` takes only the number.
  const result = second.kind !== 'valid' && first.kind === 'valid' ? first : second
  if (result.kind === 'threw') return result
  if (result.kind === 'invalid') {
    const problems = result.problems.map(({ path, message }) => ({
      path,
      message: large.has(path) ? `${message} (it ${tooLarge})` : message,
    }))
    return { kind: 'invalid', problems }
  }
  const [kept, keptIfRounded] = [digitsIn(result), digitsIn(yield* settled(validate(schema, JSON.parse(json))))]
  const problems = [...large].flatMap(([path, value]) => {
    const rounded = unsigned(Number(value))
    return keptIfRounded.has(rounded) && !kept.has(rounded) && !kept.has(unsigned(value))
      ? { path, message: tooLarge }
      : []
  })
  return problems.length === 0 ? result : { kind: 'invalid', problems }
}

const unsigned = (value: number | bigint): string => String(value).replace('-', '')

/** Returns the long runs of digits that the result of a schema shows, in whatever objects, maps or texts it has put them. */
function digitsIn(validation: Validation): Set<string> {
  const whole = { depth: null, maxArrayLength: null, maxStringLength: null }
  return new Set(validation.kind === 'valid' ? inspect(validation.value, whole).match(/\d{16,}/g) : [])
}

function isAtOrBelow(path: string, fields: ReadonlySet<string>): boolean {
  return path !== '' && (fields.has(path) || isAtOrBelow(path.slice(0, path.lastIndexOf('/')), fields))
}

/** Replaces each whole number above 2^53 of a parsed value in its place. `path` is the JSON Pointer of the value. */
function mapLargeNumbers(
  value: unknown,
  path: string,
  replace: (value: number | bigint, path: string) => unknown,
): unknown {
  if (typeof value === 'bigint' || (Number.isInteger(value) && !Number.isSafeInteger(value)))
    return replace(value as number | bigint, path)
  if (typeof value === 'object' && value !== null)
    for (const [name, member] of Object.entries(value))
      Reflect.set(value, name, mapLargeNumbers(member, `${path}/${pointerStep(name)}`, replace))
  return value
}
