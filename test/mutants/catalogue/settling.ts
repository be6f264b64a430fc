import type { Mutant } from '../mutant.ts'

const matched =
  '((e.id, e.event_id, greatest(e.attempts, 0), e.requeues) in (select * from unnest($5::bigint[], $6::uuid[], $7::int[], $8::int[]))) is true'
const unnested = 'unnest($5::bigint[], $6::uuid[], $7::int[], $8::int[]) u(id, event_id, attempts, requeues)'

/** Mutants of how outcomes are stored. */
export const settling: readonly Mutant[] = [
  {
    name: 'acknowledged-whatever-the-attempts',
    promise: 'P2',
    breaks: 'A late acknowledgement swallows the retry for which the rest of the key waits.',
    text: matched,
    becomes: `((e.id, e.event_id, e.requeues) in (select id, event_id, requeues from ${unnested})) is true`,
    test: 'writes nothing for an event with a failure counted since',
  },
  {
    name: 'acknowledged-whatever-the-requeues',
    promise: 'P2',
    breaks: 'A requeued event is marked as published by an outcome from before the requeue.',
    text: matched,
    becomes: `((e.id, e.event_id, e.attempts) in (select id, event_id, attempts from ${unnested})) is true`,
    test: 'writes nothing for an event that was requeued since',
  },
  {
    name: 'acknowledged-by-id-alone',
    promise: 'P2',
    breaks: 'After a failover another event with the same id is marked as published.',
    text: matched,
    becomes: `((e.id, e.requeues, e.attempts) in (select id, requeues, attempts from ${unnested})) is true`,
    test: 'marks no other event that reuses the same id',
    testFile: 'acknowledge.test.ts',
  },
  {
    name: 'acknowledgement-waits-for-locks',
    promise: 'P4',
    breaks: 'One row that another session has locked delays the outcomes of all other keys.',
    text: "set_config('lock_timeout', '${String(lockTimeoutMs)}', true)",
    becomes: "set_config('lock_timeout', '0', true)",
    test: 'ends an acknowledgement soon, without a write',
  },
  {
    name: 'failure-counted-twice',
    promise: 'P5',
    breaks: 'A failure whose answer got lost is counted again.',
    text: 'and locked.requeues = given.requeues and locked.attempts = given.attempts\n',
    becomes: 'and locked.requeues = given.requeues\n',
    test: 'counts a failure once, however often it arrives',
  },
  {
    name: 'failure-of-a-former-owner',
    promise: 'P5',
    breaks: 'A relay that lost its slot spends attempts of events that belong to another one.',
    text: 'and (given.error is null or ((locked.lane >> 56) + 128)::int = any(array(select slot from owned_slots)))',
    becomes: '',
    test: 'counts no failure for a slot that is not owned under the same epoch',
  },
  {
    name: 'acknowledgement-of-a-former-owner-dropped',
    promise: 'copies',
    breaks: 'Events that a relay published before it lost its slot are published again.',
    text: 'and (given.error is null or ((locked.lane >> 56)',
    becomes: 'and (false or ((locked.lane >> 56)',
    test: 'stores an acknowledgement whichever relay owns the slot',
  },
  {
    name: 'settle-waits-for-locks',
    promise: 'P4',
    breaks: 'One row that another session has locked delays the outcomes of all other keys.',
    text: 'from given)) order by e.id for update skip locked)',
    becomes: 'from given)) order by e.id for update)',
    test: 'is skipped by settle',
  },
  {
    name: 'locked-row-taken-for-settled',
    promise: 'copies',
    breaks: 'The outcome of an event that another session had locked is never stored.',
    text: 'entries.filter(({ id }) => settled.locked.has(id))',
    becomes: '[]',
    test: 'a locked event delays only itself',
  },
  {
    name: 'deleted-row-treated-as-locked',
    promise: 'P2',
    breaks: 'A key waits forever for a deleted row.',
    text: 'select array_agg(e.id) from ${events} e where e.id = any(array(select id from given except select id from locked_events))',
    becomes: 'select array(select id from given except select id from locked_events)',
    test: 'of an event that the broker is rejecting leaves its key running',
  },
  {
    name: 'failure-not-signalled',
    promise: 'P2',
    breaks: 'An event fails, the answer gets lost, and `onFailed` is not called.',
    text: 'from counted union all select id from counted_before) ended',
    becomes: 'from counted) ended',
    test: 'signals a failed event exactly once',
  },
]
