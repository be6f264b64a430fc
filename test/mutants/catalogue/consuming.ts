import { at, core, type Mutant, type NamedTest } from '../mutant.ts'

const transaction = core('consumer/handle/handler-transaction.ts')
const claim = core('consumer/handle/claim-for-handler.sql.ts')
const store = core('consumer/receive/store-events.sql.ts')
const effects = (title: string): NamedTest => at('consumer/handle/effects.test.ts', title)
const receiving = (title: string): NamedTest => at('consumer/receive/receiving.test.ts', title)
const duplicates = (title: string): NamedTest => at('consumer/receive/duplicates.test.ts', title)
const skips = (title: string): NamedTest => at('consumer/handle/skips.test.ts', title)

const mutants: readonly Omit<Mutant, 'promise'>[] = [
  {
    name: 'claim-of-a-handled-event',
    breaks: 'An event that another replica has handled takes effect again.',
    file: claim,
    text: "and e.status in ('pending', '') and",
    becomes: 'and',
    test: effects('runs no handler for an event that another replica has handled since it was read'),
  },
  {
    name: 'handler-without-its-claim',
    breaks: 'A handler runs although its claim has failed.',
    file: transaction,
    text: 'rows.length < handlers.length',
    becomes: 'rows.length < 0',
    test: effects('runs no handler for an event that another replica has handled since it was read'),
  },
  {
    name: 'no-timeout-at-the-server',
    breaks: 'A frozen replica keeps the locks of its handlers.',
    file: claim,
    text: "set_config('idle_in_transaction_session_timeout', $5::text, true), ",
    becomes: '',
    test: effects('gives the server timeouts that end with the transaction'),
  },
  {
    name: 'late-handler-keeps-its-session',
    breaks: 'A handler that outlives its timeout writes without a transaction.',
    file: core('postgres/clients/guard-pg.ts'),
    text: 'const real = client as { query: Call }',
    becomes: 'const real = client as { query: Call }; scope = { ...scope, isOver: () => false }',
    test: effects('lets no statement of a handler take effect after its timeout'),
  },
  {
    name: 'stored-in-the-order-of-arrival',
    breaks: 'Replicas that store the same events deadlock.',
    file: store,
    text: 'coalesce(key, event_id::text) end collate "C", position',
    becomes: 'topic end, position',
    test: receiving('has no deadlock when replicas store the same keys in opposite orders'),
  },
  {
    name: 'discarded-id-forgotten',
    breaks: 'A duplicate of a discarded event takes effect, out of order.',
    file: core('postgres/migrations/inbox.ts'),
    text: "old.status <> 'published'",
    becomes: 'false',
    test: receiving('drops a duplicate of a discarded event until the retention ends'),
  },
  {
    name: 'batch-lost-in-an-outage',
    breaks: 'A batch is acknowledged although the database was away.',
    file: core('consumer/receive/receiving.ts'),
    text: 'await sleep(retryPauseMs(faults++), signal)',
    becomes: 'return',
    test: receiving('keeps a batch while the database is away, and spends no attempt'),
  },
  {
    name: 'skip-never-refused',
    breaks: 'An event is skipped although a replica with its handler has just started.',
    file: core('relay/settle/settle.sql.ts'),
    text: "` and not ${hasHandlerSql(names, 'any')}`",
    becomes: "''",
    test: skips('waits with its key if that replica has started since the last heartbeat'),
  },
  {
    name: 'key-continues-after-a-refused-skip',
    breaks: 'The next event of a key overtakes one whose skip the table has refused.',
    file: core('relay/engine.ts'),
    text: 'return skipped.length < skips.length',
    becomes: 'return false',
    test: skips('waits with its key if that replica has started since the last heartbeat'),
  },
  {
    name: 'skip-without-its-mark',
    breaks: 'Only the trigger for earlier releases marks a skip, with a second write of its row.',
    file: core('relay/settle/settle.sql.ts'),
    text: "', failed_at = clock_timestamp()'",
    becomes: "', failed_at = null'",
    test: skips('is marked by the statement that skips it, without the trigger for earlier releases'),
  },
  {
    name: 'no-second-id',
    breaks: 'An event with the id of another event is dropped as a duplicate.',
    file: store,
    text: 'from compared where is_same is not true',
    becomes: 'from compared where is_same is null',
    test: duplicates('handles an event whose id belongs to one that has not committed yet, or was discarded'),
  },
  {
    name: 'old-message-not-held',
    breaks: 'An old message takes effect again after its event was purged.',
    file: store,
    text: 'where t.topic = given.topic and',
    becomes: 'where false and',
    test: duplicates('holds an old message that it may have purged'),
  },
]

/** Mutants of the way from a broker to an effect. */
export const consuming: readonly Mutant[] = mutants.map((mutant) => ({
  ...mutant,
  promise: 'P9',
  control: effects('runs again after a requeue, and its key follows in order'),
}))
