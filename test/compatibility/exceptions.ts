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
    release: '25247fff',
    guard: 'tests',
    names: ['packages/relay-http/test/deliveries.test.ts: a delivery > by TLS needs a certificate that is trusted'],
    kind: 'wording',
    checkedBy: {
      file: 'packages/relay-http/test/deliveries.test.ts',
      title: 'by TLS needs a certificate that is trusted',
    },
    reason: 'The advice was `tls.ca`, which removes the public authorities for all other endpoints.',
  },
  {
    release: '25247fff',
    guard: 'tests',
    names: [
      'packages/cli/test/golden/migrate-status.json.txt: JSON [0].applied',
      'packages/cli/test/golden/migrate-status.txt: wording',
      'packages/core/test/postgres/migrations/locks-and-rights.test.ts: the optional steps of an inbox get one try while a backup holds its table, and run later',
      'test/docs/sql-samples.test.ts: the page about the schema matches the migrations',
    ],
    kind: 'new migration',
    reason: 'The applied migrations now end with `0008-less-wal`, which changes the default of `event_id`.',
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
