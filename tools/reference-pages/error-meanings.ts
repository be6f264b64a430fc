import type { OutboxErrorCode } from '@inorder/core'

/** What each error code means and what to do, as Markdown. */
export const errorMeanings: Readonly<Record<OutboxErrorCode, { readonly happened: string; readonly fix: string }>> = {
  OPTIONS_INVALID: {
    happened:
      'Options, a filter or an argument have invalid values or unknown names, as in “createOutbox: pollMs is not an option; the options are …”. Nothing was created or changed. Or the address, the login or the pool is wrong in a way that waiting cannot fix.',
    fix: '`problems` names each one and what it must be. You also get this code if [a pool is too small](../manual/7-go-to-production.md#pool-size). For a connection, the message names [the part to change](database.md#when-a-connection-fails).',
  },
  FILTER_EMPTY: {
    happened: 'An operator action got an empty filter, which would select every event.',
    fix: "Name the events, such as `{ topic: 'orders' }`.",
  },
  EVENT_INVALID: {
    happened:
      'An event has an invalid field, or a value that JSON cannot carry, such as a `BigInt`, a `Map` or `NaN`. `enqueue` sent no SQL, so it wrote none of the events and the transaction is still usable.',
    fix: "`problems` has the event's position (`index`) and the field (`path`). Pass bytes that are not JSON as a `Uint8Array`. If you use `defineEvents`, the event may not fit its schema.",
  },
  EVENT_ID_CONFLICT: {
    happened: 'Your event id belongs to an event with another topic, key, type or payload. Nothing was written.',
    fix: "If the request is a repetition, its event exists already, so roll back. A request that creates a row gets another generated id each time, so [store its idempotency key in a unique column](../manual/4-publish.md#if-the-request-creates-a-row) instead of `eventId`. For a request that changes an existing row, keep values such as the current time out of the payload. Only a new event may get a new id. If the id comes from a broker and alone identifies the event, pass `{ onDuplicate: 'ignore' }`.",
  },
  EVENT_CRASHED: {
    happened:
      'This event was in flight in [several crashes](failures.md#when-a-process-or-the-database-fails) of a relay process, so the relay treats it as their cause and the event failed. `onFailed` gets this error as `cause`, and `last_error` of the event has it.',
    fix: 'Find out what ended those processes, such as a lack of memory. Then [requeue or discard](../how-to/alerts.md#outboxeventfailed) the event.',
  },
  NOT_IN_TRANSACTION: {
    happened:
      '`enqueue` got a client without an open transaction, or whose transaction has ended. The event could not commit together with the business rows. `outbox.transaction` also throws this code if it cannot commit, for example because a cursor is still open.',
    fix: 'Call and await `enqueue` inside `outbox.transaction`, or between your BEGIN and COMMIT. Close your cursors and streams before the transaction ends. If the error names an extension of Prisma, see [Tenants and `$extends`](../manual/6-your-database-library.md#tenants-and-extends).',
  },
  NOT_A_TRANSACTION: {
    happened:
      'The first argument of `enqueue` can never be a transaction: a pool, a connection of another library, or nothing.',
    fix: 'Pass the transaction object that your [library](../manual/6-your-database-library.md) gives to its callback.',
  },
  SCHEMA_MISSING: {
    happened: 'This schema of this database has no outbox, or no inbox if the error comes from a consumer.',
    fix: 'Check the option `schema` and the database. Then call `migrate()` on the outbox or the consumer, or run the SQL that `npx @inorder/cli migrate sql --missing` prints with your migration tool, in one transaction.',
  },
  SCHEMA_BEHIND: {
    happened: 'The schema lacks migrations that this code needs.',
    fix: 'Run `outbox.migrate()`, or `consumer.migrate()` for an inbox. With [your own migration tool](../manual/6-your-database-library.md#create-and-migrate-the-tables), run the SQL that `npx @inorder/cli migrate sql --missing` prints. Old code works with the newer schema, so migrate before you deploy.',
  },
  SCHEMA_CHANGED: {
    happened: `The outbox was moved from another server, and one of two things differs:

- This server hashes keys differently, so the new events of a key could overtake its pending events.
- The event id sequence is behind the table, so new events would overtake pending ones.`,
    fix: 'If the hash differs, publish all pending events on the old server, and then create a new outbox on this server. If the sequence is behind, stop your writers, and run the SQL that `npx @inorder/cli doctor` prints. [Upgrade PostgreSQL](../topics/upgrade.md#upgrade-postgresql) shows how to copy the sequence.',
  },
  SCHEMA_TAKEN: {
    happened:
      'The outbox needs a name that a table, view or index of yours already has. Or the inbox of a consumer needs the name of an outbox that is in use. `migrate` changed nothing.',
    fix: 'Choose another schema with the option [`schema`](options.md#createoutbox), or rename the existing object. Give a consumer another name.',
  },
  SCHEMA_DENIED: {
    happened:
      "The role of a relay or a consumer lacks rights on a table. Or it lacks [the rights to wait for a synchronous standby](../../SECURITY.md#rights-of-roles), which `processOnce` also needs for a duplicate. If a role may not migrate, this is the `cause` of the server's error 42501.",
    fix: 'Run the statements in the message as the owner of the schema, or as an administrator. The rights for the standby need a superuser.',
  },
  SCHEMA_HIDDEN: {
    happened: "Row-level security may hide rows from the relay's role. The relay would never publish them.",
    fix: 'Give the role BYPASSRLS, or a policy for all rows. The message has the statement.',
  },
  SCHEMA_REMOTE: {
    happened:
      'Rows of the outbox are not on the server that the relay is connected to, so the relay could skip events. The message names the cause: a table that Citus manages, a foreign table, or a server that is not PostgreSQL.',
    fix: 'Give each server its own outbox in ordinary tables, and connect a relay to each: [several servers](../topics/beyond-one-server.md#shards).',
  },
  QUEUE_UNSAFE: {
    happened:
      'A consumer did not start, or a relay did not publish, because a setting of the broker could lose or reorder events. Or the group of a relay has another broker.',
    fix: 'Change the setting that the message names, or `accept` its risk. The README of each adapter describes the settings that it refuses. [A relay with another broker](../topics/run-a-relay.md#a-relay-with-another-broker) prints the statement that allows its broker.',
  },
  TOPICS_OVERLAP: {
    happened:
      'Another live relay group publishes one of these topics, and each event must have one publisher. Or a live relay of this group has another kind of publisher. Or you asked for total order while several groups publish.',
    fix: 'Give the groups separate topics, or the same name: [several groups](../topics/run-a-relay.md#publish-to-several-brokers). To replace a publisher, stop its relays first. A killed relay counts until its lease expires.',
  },
  NOT_DRAINED: {
    happened:
      'You tried to change the ordering of the outbox while events are pending or scheduled. They keep their old mode, so they would have no order with newer events. Or keys are paused, which works only under the ordering `key`.',
    fix: 'Let the outbox drain and resume its keys first, or pass `force` if that does not matter.',
  },
  TABLE_BUSY: {
    happened:
      'A migration or a change of the ordering did not get its lock, because other transactions used the table the whole time.',
    fix: 'Look for a long transaction with `npx @inorder/cli doctor`, then call again.',
  },
  DATABASE_UNREACHABLE: {
    happened:
      'There was no connection or no answer in time, or the server is read-only because it is a replica or failing over. Waiting can help.',
    fix: "A running relay continues automatically when the database is back, and `health()` shows its state. A transaction whose connection broke during its COMMIT may have committed, so repeat it only if [it enqueues its event only once](../manual/4-publish.md#enqueue-an-event-only-once). Repeat any other call. If the address is that of a replica, use the primary's.",
  },
  RELAY_STATE: {
    happened: 'A relay was started twice, or used after it was closed.',
    fix: 'Stop a relay before you start it again, or create a new one with `outbox.relay(…)`.',
  },
  STATEMENT_TIMEOUT: {
    happened:
      'An operator query (`why`, `blockedKeys`, `failures`, `events`, `relays`, `audit`) took longer than `statementTimeoutMs`, or one batch of an operator action did. These statements read a bounded number of rows, so the server is overloaded or another session has locked a table. The statement that timed out changed nothing. Earlier batches are in the audit.',
    fix: "Check the server's activity, or allow more time. Repeat the call to process the rest.",
  },
}
