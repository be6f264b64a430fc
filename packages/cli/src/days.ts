import { InvalidArgumentError } from 'commander'
import { numberOf } from './times.ts'

export const dayMs = 86_400_000

/** Days, including fractions. Core accepts up to a hundred years. */
export function parseDays(text: string): number {
  const days = numberOf(text)
  if (!(days >= 0 && days <= 36_500)) throw new InvalidArgumentError('It must be a number of days from 0 to 36500.')
  return days
}
