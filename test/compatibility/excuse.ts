import type { Exception } from './exceptions.ts'

/** A difference from a release that a guard has found. */
export interface Failure {
  readonly name: string
  /** Whether a change of wording can cause it. That is false if other values differ too, or if a file does not load. */
  readonly mayBeWording?: boolean
}

/** Whether the differences in this report of vitest have no number, boolean or missing value. An exit code is such a number. */
export function showsOnlyTexts(report: string): boolean {
  return !/^[-+] +("[^"]*": )?(-?[\d.]+n?|true|false|null|undefined),?$/m.test(report)
}

/** Returns the failures that no exception excuses, and the names in the exceptions that belong to no failure. */
export function excuse<Found extends Failure>(
  failures: readonly Found[],
  exceptions: readonly Exception[],
): { breaks: Found[]; unused: string[] } {
  const entries = exceptions.flatMap(({ names, kind }) => names.map((name) => ({ name, kind })))
  const fits = ({ name, kind }: (typeof entries)[number], failure: Failure): boolean =>
    name === failure.name && (kind !== 'wording' || failure.mayBeWording === true)
  return {
    breaks: failures.filter((failure) => !entries.some((entry) => fits(entry, failure))),
    unused: entries.map(({ name }) => name).filter((name) => !failures.some((failure) => failure.name === name)),
  }
}
