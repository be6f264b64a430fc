import type { Mutant } from '../mutant.ts'

const mutants: readonly Omit<Mutant, 'promise'>[] = [
  {
    name: 'claim-of-a-handled-event',
    breaks: 'An event that another replica has handled takes effect again.',
    text: "and e.status in ('pending', '') and",
    becomes: 'and',
    test: 'runs no handler for an event that another replica has handled since it was read',
  },
  {
    name: 'handler-without-its-claim',
    breaks: 'A handler runs although its claim has failed.',
    text: 'rows.length < handlers.length',
    becomes: 'rows.length < 0',
    test: 'runs no handler for an event that another replica has handled since it was read',
  },
  {
    name: 'no-timeout-at-the-server',
    breaks: 'A frozen replica keeps the locks of its handlers.',
    text: "set_config('idle_in_transaction_session_timeout', $5::text, true), ",
    becomes: '',
    test: 'gives the server timeouts that end with the transaction',
  },
  {
    name: 'late-handler-keeps-its-session',
    breaks: 'A handler that outlives its timeout writes without a transaction.',
    text: 'const real = client as { query: Call }',
    becomes: 'const real = client as { query: Call }; scope = { ...scope, isOver: () => false }',
    test: 'lets no statement of a handler take effect after its timeout',
  },
  {
    name: 'stored-in-the-order-of-arrival',
    breaks: 'Replicas that store the same events deadlock.',
    text: 'coalesce(key, event_id::text) end collate "C", position',
    becomes: 'topic end, position',
    test: 'has no deadlock when replicas store the same keys in opposite orders',
  },
  {
    name: 'discarded-id-forgotten',
    breaks: 'A duplicate of a discarded event takes effect, out of order.',
    text: "old.status <> 'published'",
    becomes: 'false',
    test: 'drops a duplicate of a discarded event until the retention ends',
  },
  {
    name: 'batch-lost-in-an-outage',
    breaks: 'A batch is acknowledged although the database was away.',
    text: 'await sleep(retryPauseMs(faults++), signal)',
    becomes: 'return',
    test: 'keeps a batch while the database is away, and spends no attempt',
  },
  {
    name: 'skip-never-refused',
    breaks: 'An event is skipped although a replica with its handler has just started.',
    text: "` and not ${hasHandlerSql(names, 'any')}`",
    becomes: "''",
    test: 'waits with its key if that replica has started since the last heartbeat',
  },
  {
    name: 'key-continues-after-a-refused-skip',
    breaks: 'The next event of a key overtakes one whose skip the table has refused.',
    text: 'isChanged || isSkipRefused',
    becomes: 'isChanged',
    test: 'waits with its key if that replica has started since the last heartbeat',
  },
  {
    name: 'skip-without-its-mark',
    breaks: 'Only the trigger for earlier releases marks a skip, with a second write of its row.',
    text: '.change}, failed_at = clock_timestamp()',
    becomes: '.change}, failed_at = null',
    test: 'is marked by the statement that skips it, without the trigger for earlier releases',
  },
  {
    name: 'late-event-stays-behind',
    breaks: 'A replayed event waits behind the held event that needs it.',
    text: "requeues > 0 ? 'replay' : undefined",
    becomes: 'undefined',
    test: 'an event with a lower row id %s',
  },
  {
    name: 'moved-by-ids-alone',
    breaks: 'An event of a restored outbox overtakes older events of its key.',
    text: 'late.createdAtMs <= other.createdAtMs',
    becomes: 'true',
    test: 'an event with a lower row id %s',
  },
  {
    name: 'stored-during-a-move',
    breaks: 'A new event gets its id before the events that are moving behind a late event.',
    text: 'perform pg_advisory_xact_lock_shared(',
    becomes: 'perform (',
    test: 'a late event waits for the running handler of its key, which then %s, and a new event stays last',
  },
  {
    name: 'no-second-id',
    breaks: 'An event with the id of another event is dropped as a duplicate.',
    text: 'from compared where is_same is not true',
    becomes: 'from compared where is_same is null',
    test: 'handles an event whose id belongs to one that has not committed yet, or was discarded',
  },
  {
    name: 'old-message-not-held',
    breaks: 'An old message takes effect again after its event was purged.',
    text: 'where t.topic = given.topic and',
    becomes: 'where false and',
    test: 'holds an old message that it may have purged',
  },
]

/** Mutants of the way from a broker to an effect. */
export const consuming: readonly Mutant[] = mutants.map((mutant) => ({
  ...mutant,
  promise: 'P9',
  control: 'runs again after a requeue, and its key follows in order',
}))
