import { exceptionsOfTheTools } from './exceptions-of-the-tools.ts'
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
    release: 'bea39935',
    guard: 'tests',
    names: [
      ['from-pg', 'pg'],
      ['from-postgres-js', 'postgres.js 3'],
    ].map(
      ([file, library]) =>
        `packages/core/test/postgres/clients/${file}.test.ts: ${library}: with one statement of the application > a writer and a handler in a backlog take the round trips of their budget`,
    ),
    kind: 'corrected wrong result',
    reason:
      'The round trips that pg saved hid the claim from Pgpool-II, so handlers read old data. postgres.js 3 needs one more, without which a rollback counted as a commit.',
  },
  {
    release: 'bea39935',
    guard: 'tests',
    names: [
      'test/chaos/effects/short.test.ts: each event takes effect once and in order while relays, consumers, Redis and both databases fail',
    ],
    kind: 'corrected wrong result',
    reason:
      "It demands that some claims share a message with a COMMIT. Today's test plays the same campaign without that demand.",
  },
  ...exceptionsOfTheTools,
]

export function exceptionsOf(commit: string, guard: Guard): Exception[] {
  return exceptions.filter((each) => each.release === commit && each.guard === guard)
}

/**
 * Version 0.2 changed these types before the compiler guarded them. Restoring one would break programs of 0.2, so
 * docs/reference/older-releases.md tells users what to change. Do not add to this list.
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
