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
    release: 'f9aab752',
    guard: 'tests',
    names: ['A=1\nB: 2', 'A=1\nB="2', Buffer.from('# für\nB=ü', 'latin1')].map(
      (file) =>
        `packages/cli/test/cli.test.ts: a configuration > in a .env file is refused with its wrong line: ${JSON.stringify(file)}`,
    ),
    kind: 'corrected wrong result',
    reason: 'Applications can read these files, and the refused lines set no variable of Inorder.',
  },
  {
    release: 'f9aab752',
    guard: 'tests',
    names: [
      'packages/cli/test/verify-consumers.test.ts: verify with a consumer > says that events in flight are not judged, in its last line too',
    ],
    kind: 'wording',
    reason: '"Nothing wrong so far" sounded like a result, although the events had not been judged.',
    checkedBy: {
      file: 'packages/cli/test/verify-consumers.test.ts',
      title: 'says that events in flight are not judged, in its last line too',
    },
  },
  {
    release: 'f9aab752',
    guard: 'tests',
    names: ['A consumer has stopped', 'An event is missing'].map(
      (incident) => `test/scenarios/whole-path/runbook.test.ts: the incident '${incident}' goes as the manual shows`,
    ),
    kind: 'wording',
    reason:
      'The advice for a stopped consumer begins with its condition, and the last line of `verify` names the topics that it left out.',
    checkedBy: {
      file: 'test/scenarios/whole-path/runbook.test.ts',
      title: 'the incident $heading goes as the manual shows',
    },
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
