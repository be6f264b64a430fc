/**
 * The guard that would report the difference. It decides what the `names` of an exception are:
 *
 * - `tests` runs the tests of the latest release. A name is the whole title of a failure, as `npm run nightly -- released` prints it.
 * - `surface` compares the latest release with today's sources. A name is one of its entries, such as `exit code of inorder status`.
 * - `grants` uses the grants that each release documented. A name is an operator action.
 */
export type Guard = 'tests' | 'surface' | 'grants'

/** A difference from a release that is allowed. Each of its names must excuse a failure, or its guard fails. */
export type Exception = {
  readonly release: string
  readonly names: readonly string[]
  readonly reason: string
} & (
  | { readonly kind: 'corrected wrong result' | 'security fix'; readonly guard: Guard }
  | {
      /** A list of migrations has one more name, or a description of the schema shows what that migration has changed. */
      readonly kind: 'new migration'
      readonly guard: 'tests'
    }
  | {
      /** Only a text for people has changed, or an inner text that a test matches, such as the SQL of a statement. */
      readonly kind: 'wording'
      readonly guard: 'tests'
      /** The test of today that still checks the same behaviour: its path in the repository, and its title in the source. */
      readonly checkedBy: { readonly file: string; readonly title: string }
    }
)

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
