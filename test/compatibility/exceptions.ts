import type { Exception, Guard } from './excuse.ts'

export const exceptions: readonly Exception[] = [
  {
    release: '03a5604',
    guard: 'grants',
    names: ['erase'],
    kind: 'corrected wrong result',
    reason: 'Its own `erase` already failed with the documented grants, which lacked UPDATE on `failures`.',
  },
  {
    release: '9b33c40a',
    guard: 'tests',
    names: [
      'packages/core/test/relay/schedule/breaker.unit.test.ts: an unavailable destination > is probed less and less often, up to the longest pause',
    ],
    kind: 'corrected wrong result',
    reason:
      'With pauses that only doubled, an endpoint that came and went could miss every probe. The two limits of a pause still hold.',
  },
]

export function exceptionsOf(commit: string, guard: Guard): Exception[] {
  return exceptions.filter((each) => each.release === commit && each.guard === guard)
}

/**
 * Version 0.2 changed these types before the compiler guarded them. Restoring one would break programs of 0.2, so
 * the changelog of core tells users what to change. Do not add to this list.
 */
export const brokenTypes: Readonly<Record<string, readonly string[]>> = {
  c042da9e: [
    ...['reading ConsumerOptions.db', 'reading ConsumerOptions.receiver', 'reading InorderModuleOptions.db'],
    ...['reading HandlersOf', 'reading InputFor.key', 'reading TypedPayload'],
    ...['providing MigrationStatus.kind', 'providing MigrationStatus.refusals', 'providing Vocabulary.word'],
    // This type has the same words as before. It is listed because its released formula is applied to today's `WhyState`.
    'providing WhyVerdict',
  ],
}
