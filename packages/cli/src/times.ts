import { InvalidArgumentError } from 'commander'

const iso = /^\d{4}-\d\d-\d\d(T\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d))?$/

/**
 * A time without ambiguity: a date is its beginning in UTC. JavaScript would parse `7` as a day in 2001, and a time
 * without a zone as local time.
 */
export function parseTime(text: string): Date {
  const given = new Date(iso.test(text) ? text : Number.NaN)
  if (Number.isNaN(given.getTime()))
    throw new InvalidArgumentError('It must be a time like 2026-01-31T12:00:00Z, or a day like 2026-01-31.')
  // JavaScript reads 30 February as 2 March.
  const day = text.slice(0, 10)
  if (!new Date(day).toISOString().startsWith(day)) throw new InvalidArgumentError(`The day ${day} does not exist.`)
  return given
}

/** The same, or `now`. */
export function parseTimeOrNow(text: string): Date | 'now' {
  return text === 'now' ? 'now' : parseTime(text)
}

/** A decimal number, or NaN. `Number` also reads an empty text as 0, and `0x10` as 16. */
export function numberOf(text: string): number {
  return /^\s*[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?\s*$/i.test(text) ? Number(text) : Number.NaN
}

/** The same for whole numbers, in which `5.000` may be meant as five thousand. */
function wholeNumberOf(text: string): number {
  const given = /\.\d{3}\s*$/.test(text) ? Number.NaN : numberOf(text)
  return Number.isSafeInteger(given) ? given : Number.NaN
}

/** A whole number from 1. */
export function parseCount(text: string): number {
  const given = wholeNumberOf(text)
  if (!(given >= 1)) throw new InvalidArgumentError('It must be a whole number from 1.')
  return given
}

/** A time limit, in ms. */
export const parseGrace: (text: string) => number = milliseconds(0)

/** The time limit of a statement, in ms. */
export const parseTimeout: (text: string) => number = milliseconds(1)

/** Time between two samples, in ms. */
export const parseInterval: (text: string) => number = milliseconds(100)

function milliseconds(min: number): (text: string) => number {
  return (text) => {
    const given = wholeNumberOf(text)
    if (!(given >= min && given <= 3_600_000))
      throw new InvalidArgumentError(`It must be a whole number of milliseconds from ${min} to 3600000.`)
    return given
  }
}
