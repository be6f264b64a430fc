/** A difference from a release that is allowed. */
interface Exception {
  readonly release: string
  /** A name of its surface, the end of the title of one of its tests, or `grants for` an operator action. */
  readonly names: readonly string[]
  readonly kind: 'corrected wrong result' | 'security fix'
  readonly reason: string
}

const exceptions: readonly Exception[] = [
  {
    release: '03a5604',
    names: ['grants for erase'],
    kind: 'corrected wrong result',
    reason: 'Its own `erase` already failed with the documented grants, which lacked UPDATE on `failures`.',
  },
  {
    release: '03a5604',
    names: ['route / of the dashboard'],
    kind: 'security fix',
    reason: 'Without `authorize` it admitted every request from localhost, and so every visitor behind a proxy.',
  },
  {
    release: 'c042da9e',
    names: ['golden.test.ts: inorder migrate status'],
    kind: 'corrected wrong result',
    reason: 'It approved schemas that a consumer refuses. Its JSON adds `kind` and `refusals`.',
  },
  {
    release: 'c042da9e',
    names: ['makes an outbox of any other schema, which a consumer can still migrate'],
    kind: 'corrected wrong result',
    reason: '`migrate up` reported success for `inbox_NAME`, and made a schema on which its consumer did not start.',
  },
  {
    release: 'c042da9e',
    names: ['is refused by a relay, and an outbox or a missing schema by a consumer'],
    kind: 'corrected wrong result',
    reason: 'An inbox reported skipped events as handled. The step `inbox-0002` records them.',
  },
  {
    release: 'c042da9e',
    names: ['total', 'none'].map((ordering) => `refuse a key under the ordering ${ordering}, unless events choose key`),
    kind: 'corrected wrong result',
    reason: '`pause` refused a pause that stops later events, and that 03a5604 accepted. It now warns.',
  },
  {
    release: 'c042da9e',
    names: ['a relay without onSignal warns once that it cannot connect to its broker'],
    kind: 'corrected wrong result',
    reason: 'A relay logged only the first fault of each kind, without its outbox. The log has new texts.',
  },
  {
    release: '04af1c61',
    names: [
      'says that there may be more blocked keys behind 10,000 unreadable messages',
      'is refused by a relay, and an outbox or a missing schema by a consumer',
    ],
    kind: 'corrected wrong result',
    reason:
      'Unreadable messages hid held events. Readers now find them, and `migrate` also lists the optional step `inbox-0003`.',
  },
  {
    release: '04af1c61',
    names: ['is logged with event, key, cause and stack: at the first attempt, and when the event is held'],
    kind: 'corrected wrong result',
    reason:
      "In the producer's shell, the logged command advised a second inbox. It now names the consumer, and the text names the handler and the attempt. No field has changed.",
  },
  {
    release: '04af1c61',
    names: ['shows what blocks keys and who holds vacuum back, even when counting times out'],
    kind: 'corrected wrong result',
    reason:
      'The metrics had their own statement, which disagreed with the counts. This test recognises that statement by its text.',
  },
  {
    release: '04af1c61',
    names: ['health', 'why 3'].map((line) => `golden.test.ts: inorder ${line}`),
    kind: 'corrected wrong result',
    reason:
      'Advice did not work as printed: a shell takes the #2 of "requeue #2" for a comment, and a plain discard does not find a retrying event. Advice now has whole commands with event ids. A held key also seemed blocked only since its last attempt.',
  },
  {
    release: '04af1c61',
    names: ['prints a replay of exactly the missing events, and its effect on the order'],
    kind: 'corrected wrong result',
    reason:
      'The printed replay gave other consumers events from before their start. `verify` now prints a repair, and `--missing-ids` is unchanged.',
  },
  {
    release: '04af1c61',
    names: ['consumer', 'relay'].map(
      (use) => `in inbox_billing the doctor prints and accepts exactly the rights of SECURITY.md for the use ${use}`,
    ),
    kind: 'corrected wrong result',
    reason:
      'With only these rights, a role that is created after inbox-0004 skips the events that a restore loses. It still consumes, but the doctor warns and prints one more grant.',
  },
  {
    release: '04af1c61',
    names: ['in inbox_billing the doctor prints and accepts exactly the rights of SECURITY.md for the use operator'],
    kind: 'corrected wrong result',
    reason:
      'Its own `verify` already needed SELECT on `processed_events`, which these rights lack. The doctor warns and prints that grant, with the same exit code.',
  },
  {
    release: '04af1c61',
    names: [
      ...['status', 'top --once', 'doctor --all'].map((line) => `golden.test.ts: inorder ${line}`),
      'of why describes the event with an id, and names the key that looks the same',
      'shows findings as a table, worst first, each with its fix; an error exits with 1',
      'a role without rights gets a pointer to the GRANT statements, and changes nothing',
      'does not answer for another key when a number is only a row id',
    ],
    kind: 'corrected wrong result',
    reason: 'A suggested command lacked the `--url` that the user had given, so it failed or went to another database.',
  },
]

export function exceptedIn(commit: string): string[] {
  return exceptions.flatMap(({ release, names }) => (release === commit ? names : []))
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
