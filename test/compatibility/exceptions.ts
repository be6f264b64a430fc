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
    release: '961128e0',
    guard: 'tests',
    names: ['packages/cli/test/golden/doctor.txt: wording'],
    kind: 'wording',
    checkedBy: { file: 'packages/cli/test/golden.test.ts', title: 'keeps its wording' },
    reason: 'The doctor said that relays can reach their brokers, even if no relay was running.',
  },
  {
    release: '961128e0',
    guard: 'tests',
    names: [
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > says that events in flight are not judged, in its last line too',
    ],
    kind: 'wording',
    checkedBy: {
      file: 'packages/cli/test/verify-consumers.test.ts',
      title: 'says that events in flight are not judged, in its last line too',
    },
    reason: 'The last line says what was not judged, and does not ask for another run.',
  },
  {
    release: '961128e0',
    guard: 'tests',
    names: [
      'packages/dashboard/test/shards.test.ts: a dashboard of three outboxes and a consumer with two inboxes > names the shard in the command of ~outbox~us/event?id=1',
    ],
    kind: 'wording',
    checkedBy: { file: 'packages/dashboard/test/shards.test.ts', title: 'names the shard in the command of %s' },
    reason:
      'The advice for a published event has no `verify` without a consumer, because a reader may empty its queue.',
  },
]

export function exceptionsOf(commit: string, guard: Guard): Exception[] {
  return exceptions.filter((each) => each.release === commit && each.guard === guard)
}

/**
 * Version 0.2 changed these types before the compiler guarded them. Restoring one would break programs of 0.2, so
 * docs/topics/upgrade.md tells users what to change. Do not add to this list.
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
