import { createHash } from 'node:crypto'
import { errorSummary } from '../../kit/innermost-cause.ts'

// No list can say which part of an error is a name from the code, and which is a value from an event. So the failed events decide:
//
// 1. Errors have the same shape if they differ only in words that may be values. Such a word is quoted, has a digit, or has a capital
//    after a small letter.
// 2. Within a shape, such a word is a name if the events repeat a few spellings of it. Names divide the shape into groups.
//
// Both rules are about the innermost cause. If a handler or an adapter has wrapped it, the shape of that outermost message counts as one
// more such word. So a few different messages divide a group, but a message that has the name of each customer does not.
//
// A fingerprint is the hash of a shape. If the shape has names, their positions and their hash follow. So a fingerprint selects the same
// events after other groups have been requeued.

/** A name has at most this many spellings, and there are at least twice as many events as spellings. */
const mostSpellings = 5

/** A few stray errors must not merge large causes. So a name may have more spellings, if the commonest five have this share of the events. */
const withStrays = { spellings: 20, share: 0.9 }

/** Only the beginning of an error decides. The positions of the values must fit into the bits of a number. */
const mostOfAShape = { characters: 160, values: 48 }

/** An apostrophe inside a word neither begins nor ends a quotation. The cut of a long error may have removed the closing mark. A slash ends a word. */
const opening = String.raw`(?<![\p{L}\p{N}])['"\x60]`
const words = new RegExp(String.raw`(${opening}).*?(?:\1(?![\p{L}\p{N}])|$)|(?:(?!${opening})[^\s/])+/?|/`, 'gsu')
const mayBeValue = /^['"`]|\p{N}|\p{Ll}\p{Lu}/u

interface ErrorParts {
  readonly shape: string
  readonly values: readonly string[]
}

function partsOf(cause: string): ErrorParts {
  const { outermost, innermost } = errorSummary(cause)
  const { shape, values } = partsOfMessage(innermost)
  if (outermost === undefined) return { shape, values }
  return { shape: `< ${shape}`, values: [...values, partsOfMessage(outermost).shape] }
}

function partsOfMessage(message: string): ErrorParts {
  const values: string[] = []
  let shape = ''
  for (const word of message.match(words) ?? []) {
    if (shape.length >= mostOfAShape.characters || values.length === mostOfAShape.values) break
    const isValue = mayBeValue.test(word)
    if (isValue) values.push(word)
    shape += isValue ? '\0 ' : `${word} `
  }
  return { shape, values }
}

const hash = (text: string, digits: number): string => createHash('sha256').update(text).digest('hex').slice(0, digits)

/** `names` has one bit for each position. */
const namesIn = ({ values }: ErrorParts, names: number): string =>
  values.filter((_, position) => Math.floor(names / 2 ** position) % 2 === 1).join('\0')

function fingerprint(parts: ErrorParts, names: number): string {
  const ofShape = hash(parts.shape, 12)
  return names === 0 ? ofShape : `${ofShape}-${names.toString(36)}-${hash(namesIn(parts, names), 8)}`
}

function isName(events: readonly ErrorParts[], position: number): boolean {
  const counts = new Map<string | undefined, number>()
  for (const { values } of events)
    if (counts.set(values[position], (counts.get(values[position]) ?? 0) + 1).size > withStrays.spellings) return false
  const commonest = [...counts.values()].sort((a, b) => b - a).slice(0, mostSpellings)
  return 2 * counts.size <= events.length && commonest.reduce((a, b) => a + b) >= withStrays.share * events.length
}

/** Returns the fingerprint of each of these errors, of which each stands for one event. Pure. */
export function fingerprintsOf(causes: readonly string[]): string[] {
  const known = new Map<string, ErrorParts>()
  const all = causes.map((cause) => known.getOrInsertComputed(cause, partsOf))
  const found = new Map<ErrorParts, string>()
  for (const events of Map.groupBy(all, ({ shape }) => shape).values()) {
    const different = [...new Set(events)]
    let names = 0
    for (const position of (events[0] as ErrorParts).values.keys()) if (isName(events, position)) names += 2 ** position
    for (const group of Map.groupBy(different, (parts) => namesIn(parts, names)).values()) {
      const text = fingerprint(group[0] as ErrorParts, names)
      for (const parts of group) found.set(parts, text)
    }
  }
  return all.map((parts) => found.get(parts) as string)
}

/** Whether an error belongs to the group with this fingerprint. Pure. */
export function isInGroup(group: string, cause: string): boolean {
  return fingerprint(partsOf(cause), Number.parseInt(group.split('-')[1] ?? '0', 36)) === group
}
