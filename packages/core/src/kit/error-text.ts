import { causeSeparator, errorStart } from './innermost-cause.ts'
import { reasonOf, withCauses } from './reason-of.ts'
import { redactForeign } from '../contract/redact.ts'

/** Longest stored text. PostgreSQL could store more, but longer texts rarely explain more. */
const maxCharacters = 2000

/** How much of each message is read: a broker may echo a whole payload, and the search for secrets takes time. */
const maxRead = 4 * maxCharacters

interface Part {
  /** Name and code, with their colon; empty for a value that is not an error. */
  readonly start: string
  readonly message: string
}

/**
 * The text of a failure: always storable, without secrets, with each cause once. The errors around the innermost cause
 * are cut first.
 */
export function errorText(error: unknown, characters: number = maxCharacters): string {
  const parts = withoutRepeats(withCauses(error).map(describe).flatMap(apartFromStatement)).map(textOfPart)
  const innermost = parts.pop() ?? ''
  if (parts.length === 0) return cut(innermost || 'unknown error', characters)
  const room = characters - causeSeparator.length
  const outer = cut(parts.join(causeSeparator), Math.max(Math.floor(room / 3), room - lengthOf(innermost)))
  return outer + causeSeparator + cut(innermost, room - lengthOf(outer))
}

/** The same for the message of an error alone, for a sentence that has no use for its name and its causes. */
export function messageText(error: unknown): string {
  return errorText(reasonOf(error))
}

/** Knex, MikroORM and Prisma put the statement before the cause, in one message of an error with a code. MikroORM includes its values. */
function apartFromStatement({ start, message }: Part): Part[] {
  const [, statement, cause] =
    /^((?:select|insert|update|delete|with) .*) - (.+)$/is.exec(message) ??
    /^\n(Invalid `.*)\n([^\n]+)$/s.exec(message) ??
    []
  if (statement === undefined || cause === undefined || !start.includes('[')) return [{ start, message }]
  return [
    { start: '', message: statement.trimEnd().replace(/'(?:[^']|'')*'/g, "'***'") },
    { start, message: cause },
  ]
}

/** Many errors quote their cause. The innermost message moves out of such quotes, so that it decides the group. */
function withoutRepeats(chain: readonly Part[]): Part[] {
  const [outermost, ...causes] = chain
  const innermost = causes.pop()
  if (outermost === undefined || innermost === undefined) return [...chain]
  const outer = [outermost]
  for (const cause of causes) if (!outer.some(({ message }) => message.includes(cause.message))) outer.push(cause)
  // `advised` appends its advice to the error of the server, and makes that advice the cause.
  if (outer.at(-1)?.message.endsWith(`. ${innermost.message}`) === true) return outer
  return [
    ...outer
      .map(({ start, message }) => ({ start, message: withoutQuote(message, innermost.message) }))
      .filter(({ message }) => message !== ''),
    innermost,
  ]
}

/** Removes a quote that begins the message or follows a colon, and that ends with a clause. */
function withoutQuote(message: string, quote: string): string {
  const whole = `: ${message}`
  const at = whole.lastIndexOf(`: ${quote}`)
  const after = whole.slice(at + 2 + quote.length)
  if (at === -1 || !/^([.:;] |\.?$)/.test(after)) return message
  return (whole.slice(0, at) + after).slice(2)
}

/** Readers find a cause by its start. So every cause gets one, and no message may look like two. */
function textOfPart({ start, message }: Part, depth: number): string {
  const text = redactForeign(start + message)
    .toWellFormed()
    .replaceAll('\0', '\uFFFD')
    .replace(new RegExp(`${causeSeparator}(?=${errorStart})`, 'g'), causeSeparator.trimEnd())
  return depth === 0 || new RegExp(`^${errorStart}`).test(text) ? text : `Cause: ${text}`
}

/** Cuts out of the middle, on whole characters: a long message may end with its cause. */
function cut(text: string, characters: number): string {
  const all = Array.from(text)
  if (all.length <= characters) return text
  const end = Math.floor(characters / 3)
  return `${all.slice(0, characters - end - 1).join('')}…${all.slice(-end).join('')}`
}

function lengthOf(text: string): number {
  return Array.from(text).length
}

function describe(value: unknown): Part {
  try {
    const code = value instanceof Error && 'code' in value && typeof value.code === 'string' ? ` [${value.code}]` : ''
    const text = textOf(value)
    return {
      start: value instanceof Error ? `${value.name}${code}: ` : '',
      message: text.length <= maxRead ? text : `${text.slice(0, maxRead / 2)}…${text.slice(-maxRead / 2)}`,
    }
  } catch {
    return { start: '', message: 'an error that cannot be shown' }
  }
}

function textOf(value: unknown): string {
  if (typeof value === 'function') return 'a function'
  return typeof value === 'object' && !(value instanceof Error) ? textOfObject(value) : reasonOf(value)
}

/** `toJSON` may return nothing, so JSON.stringify can return undefined, whatever its type says. */
function textOfObject(value: object | null): string {
  const text: unknown = JSON.stringify(value)
  return typeof text === 'string' ? text : 'an error without a text'
}
