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
    release: 'dd3b614a',
    guard: 'tests',
    names: [
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps a report of damage if it has compared only one topic',
    ],
    kind: 'corrected wrong result',
    reason:
      'That list has every topic of the consumer, so the comparison is complete, and the report can be dismissed.',
  },
  {
    release: 'dd3b614a',
    guard: 'tests',
    names: [
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps a report of damage if it has compared only one type',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps a report of damage if it has compared only one type, of which an event is missing',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps a report of damage if it has compared only a period',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps a report of damage if it has compared only one of the outboxes of a topic',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps a report of damage if it has compared no outbox of a quiet second topic',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > says that a report of damage may be about expired events if only a late event is missing',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > says that a report of damage may be about expired events if a newer event is missing',
    ],
    kind: 'wording',
    checkedBy: {
      file: 'packages/cli/test/verify-advice.test.ts',
      title: 'keeps a report of damage if it has compared %s',
    },
    reason: 'The advice about a report of damage is the last step, so it follows the result and any repair.',
  },
  {
    release: 'dd3b614a',
    guard: 'tests',
    names: [
      'packages/cli/test/verify-advice.test.ts: the advice of verify > pauses a stopped consumer before the repair if the broker may have older events than the outbox',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > keeps the filters, hides the password, and comes before the start of a stopped consumer',
      'packages/cli/test/verify-advice.test.ts: the advice of verify > begins with the migration for an inbox without a record',
    ],
    kind: 'wording',
    checkedBy: {
      file: 'packages/cli/test/verify-advice.test.ts',
      title: 'begins with the migration for an inbox without a record',
    },
    reason: '`verify` prints only the next step, and the later commands when it runs again.',
  },
  {
    release: 'dd3b614a',
    guard: 'tests',
    names: [
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > when damage is reported, and only late events are missing',
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > when damage is reported, and someone has moved the group since',
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > when damage is reported, someone has moved the group since, and a later loss has left a late event',
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > when a stopped consumer has a report of damage and unknown events, and its topics are named',
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > when the inbox was restored from a backup that is older than its first start',
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > prints a repair that keeps the order, and lets the operator choose what happens to late events',
    ],
    kind: 'wording',
    checkedBy: { file: 'packages/cli/test/verify-consumers.test.ts', title: 'when %s' },
    reason:
      'For late and unknown events, the advice offers a copy and a give-up instead of a recipe or a later period.',
  },
  {
    release: 'dd3b614a',
    guard: 'tests',
    names: ["test/scenarios/whole-path/runbook.test.ts: the incident 'An event is missing' goes as the manual shows"],
    kind: 'wording',
    checkedBy: {
      file: 'test/scenarios/whole-path/runbook.test.ts',
      title: 'the incident $heading goes as the manual shows',
    },
    reason: 'The sentence before the repair also says to verify again.',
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
