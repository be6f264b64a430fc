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
      'packages/cli/test/small-questions.test.ts: ten times the history costs at most twice the buffers > with the index that the doctor prints > for requeue --key broken --only-in-order --dry-run --json',
    ],
    kind: 'corrected wrong result',
    reason:
      'That failed event is older than the retention, so the outbox cannot show that no later event has overtaken it.',
  },
  ...(
    [
      [
        'changes',
        'a command that changes events > names the ids that do not exist, apart from events that it does not apply to',
        'names the ids that were not found, apart from events that it does not apply to',
      ],
      [
        'changes',
        'event shows the headers of an event, or its payload byte for byte',
        'event shows the headers of an event, or its payload byte for byte',
      ],
      [
        'cli',
        'the output > of why is a state, what to do, and the event, with ids as text in JSON',
        'of why is a state, what to do, and the event, with ids as text in JSON',
      ],
    ] as const
  ).map(([name, released, title]): Exception => {
    const file = `packages/cli/test/${name}.test.ts`
    return {
      release: '9b33c40a',
      guard: 'tests',
      names: [`${file}: ${released}`],
      kind: 'wording',
      reason:
        'An event that "was not found" may exist at the broker, so the tools no longer say that it does not exist.',
      checkedBy: { file, title },
    }
  }),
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
