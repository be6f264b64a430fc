// Writers in SQL, Go and Java put ids of 64 bits into JSON as numbers, and a JavaScript number is exact only up to 2^53.
import { inspect } from 'node:util'
import { pointerStep, type Problem } from '../contract/errors.ts'
import { settled, type Pausable } from '../kit/without-pause.ts'
import { type StandardSchema, validate, type Validation } from './standard-schema.ts'

/** A number of JSON with 16 or more digits before its point. A text can look like that too, as in `"card: 4111111111111111"`. */
const longNumber = /(?:^|[:,[])\s*-?\d{16}/

/** Returns false if every whole number of a JSON text is exact. Such a text needs no reviver, which makes the parser nine times slower. */
export function mayHaveLargeNumber(json: string): boolean {
  // The first test spares nearly all payloads the removal of their texts.
  return longNumber.test(json) && longNumber.test(json.replaceAll(/\\./g, '').replaceAll(/"[^"]*"/g, ''))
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
    const isChanged = String(BigInt(value)) !== digits && shown.has(String(BigInt(value)).replace('-', ''))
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
  const used = result === first ? parseJson(json) : payload
  let problems = yield* findDropped(schema, used, result.value)
  // A random default with few values can look like a drop by chance, but not eight times in a row.
  for (let looks = 1; looks < 8 && problems.length > 0; looks++)
    problems = yield* findDropped(schema, used, result.value)
  return problems.length === 0 ? result : { kind: 'invalid', problems }
}

/** A payload with more fields of BigInts than this has some of them tried together, so that the validations stay few. */
const mostTrials = 16

/** No schema can turn this into a text or a number. */
const unusable = (): unknown => Object.create(null)

/** Lists the fields of BigInts that give the same result as an unusable value, but another result as numbers. */
function* findDropped(schema: StandardSchema, payload: unknown, result: unknown): Pausable<Problem[]> {
  const fieldOf = (path: string): string => path.replace(/\/\d+(?=\/|$)/g, '/*')
  const examples = new Map<string, string>()
  mapLargeNumbers(payload, '/payload', (value, path) => {
    if (typeof value === 'bigint') examples.getOrInsert(fieldOf(path), path)
    return value
  })
  const tried: { paths: string[]; ifUnusable: string[]; ifNumber: string[] }[] = []
  for (const trial of Map.groupBy(examples, (_, index) => index % mostTrials).values()) {
    const fields = new Map(trial)
    const changed = (replace: (value: bigint) => unknown): unknown =>
      mapLargeNumbers(payload, '/payload', (value, path) =>
        typeof value === 'bigint' && fields.has(fieldOf(path)) ? replace(value) : value,
      )
    const ifUnusable = yield* linesOfResult(schema, changed(unusable))
    const ifNumber = ifUnusable && (yield* linesOfResult(schema, changed(Number)))
    if (ifUnusable && ifNumber) tried.push({ paths: [...fields.values()], ifUnusable, ifNumber })
  }
  if (tried.length === 0) return []
  // A line that has changed by itself, such as one with a random id or the current time, says nothing.
  const [first, last] = [linesOf(result), (yield* linesOfResult(schema, payload)) ?? []]
  const isSame = (lines: readonly string[]): boolean =>
    lines.length === first.length && first.every((line, index) => line === lines[index] || line !== last[index])
  return tried
    .filter(({ ifUnusable, ifNumber }) => isSame(ifUnusable) && !isSame(ifNumber))
    .flatMap(({ paths }) => paths.map((path) => ({ path, message: tooLarge })))
}

/** Shows all of a value, in whatever objects or maps a schema has put it, with one line for each member. */
function linesOf(value: unknown): string[] {
  return inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null, compact: false }).split('\n')
}

/** Returns undefined if the schema refuses the payload. */
function* linesOfResult(schema: StandardSchema, payload: unknown): Pausable<string[] | undefined> {
  const validation = yield* settled(validate(schema, payload))
  return validation.kind === 'valid' ? linesOf(validation.value) : undefined
}

/** Returns the long runs of digits that the result of a schema shows. */
function digitsIn(validation: Validation): Set<string> {
  return new Set(
    validation.kind === 'valid'
      ? linesOf(validation.value)
          .join()
          .match(/\d{16,}/g)
      : [],
  )
}

function isAtOrBelow(path: string, fields: ReadonlySet<string>): boolean {
  return path !== '' && (fields.has(path) || isAtOrBelow(path.slice(0, path.lastIndexOf('/')), fields))
}

/** Returns a copy of a parsed value, in which each whole number above 2^53 is replaced. `path` is the JSON Pointer of the value. */
function mapLargeNumbers(
  value: unknown,
  path: string,
  replace: (value: number | bigint, path: string) => unknown,
): unknown {
  if (typeof value === 'bigint' || (Number.isInteger(value) && !Number.isSafeInteger(value)))
    return replace(value as number | bigint, path)
  if (typeof value !== 'object' || value === null) return value
  const mapped = (member: unknown, name: string | number): unknown =>
    mapLargeNumbers(member, `${path}/${pointerStep(String(name))}`, replace)
  if (Array.isArray(value)) return value.map(mapped)
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, mapped(member, name)]))
}
