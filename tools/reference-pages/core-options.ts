import { inboxPurgeTable, inboxTable } from '../../packages/core/src/consume/inbox.ts'
import { consumerTable } from '../../packages/core/src/consumer/consumer-options.ts'
import { diagnoseTable, limitTable } from '../../packages/core/src/diagnose/diagnose-options.ts'
import { handlerTable } from '../../packages/core/src/handlers/handler-publisher.ts'
import { listedTable, manyTable } from '../../packages/core/src/many/many-options.ts'
import { migrateTable } from '../../packages/core/src/migrations/migrate.ts'
import { countsTable } from '../../packages/core/src/operate/counts.ts'
import { verifyConsumerTable } from '../../packages/core/src/operate/delivery/verify-consumer.ts'
import { contentTable } from '../../packages/core/src/operate/explain-event.ts'
import { failuresTable } from '../../packages/core/src/operate/failures.ts'
import { followTable } from '../../packages/core/src/operate/follow.ts'
import { pauseTable } from '../../packages/core/src/operate/holds.ts'
import { blockedKeysTable, pageTable } from '../../packages/core/src/operate/lists.ts'
import { operatorTable } from '../../packages/core/src/operate/operator.ts'
import { purgeTable } from '../../packages/core/src/operate/purge.ts'
import { readingTable } from '../../packages/core/src/operate/reading.ts'
import { recentTable } from '../../packages/core/src/operate/recent.ts'
import { recoverTable } from '../../packages/core/src/operate/recover.ts'
import { setOrderingTable } from '../../packages/core/src/operate/set-ordering.ts'
import { verbTable } from '../../packages/core/src/operate/verb-options.ts'
import { verifyTable } from '../../packages/core/src/operate/verify.ts'
import { outboxTable, relayTable } from '../../packages/core/src/options.ts'
import { enqueueTable } from '../../packages/core/src/write/enqueue.ts'
import type { Described } from './read-options.ts'

const core = 'packages/core/src'
const many = `${core}/many/many-options.ts`

export const coreOptions: readonly Described[] = [
  {
    title: 'createOutbox',
    text: 'An outbox: its schema and its PostgreSQL client.',
    file: `${core}/options.ts`,
    interface: 'OutboxOptions',
    table: outboxTable,
    usual: ['client', 'schema', 'events', 'logger'],
  },
  {
    title: 'outbox.relay',
    text: 'The relay that publishes events.',
    file: `${core}/options.ts`,
    interface: 'RelayOptions',
    table: relayTable,
    usual: ['publisher', 'onExhausted', 'maxAttempts', 'onFailed', 'retainPublishedMs'],
  },
  {
    title: 'relayMany',
    text: 'From `@inorder/core/many`: relays for many outboxes. It also takes the options of `outbox.relay`.',
    file: many,
    interface: 'RelayManyOptions',
    table: manyTable,
  },
  {
    title: 'relayMany, outboxes',
    text: 'An outbox of the list.',
    file: many,
    interface: 'ListedOutbox',
    table: listedTable,
  },
  {
    title: 'outbox.enqueue',
    text: 'The third argument.',
    file: `${core}/write/enqueue.ts`,
    interface: 'EnqueueOptions',
    table: enqueueTable,
  },
  {
    title: 'createInbox',
    text: 'The duplicate filter of a consumer.',
    file: `${core}/consume/inbox.ts`,
    interface: 'InboxOptions',
    table: inboxTable,
  },
  {
    title: 'inbox.purge',
    text: 'Deletes old event ids of one consumer.',
    file: `${core}/consume/inbox.ts`,
    interface: 'InboxPurgeOptions',
    table: inboxPurgeTable,
  },
  {
    title: 'migrate',
    text: 'Of an outbox or an inbox: brings the schema up to date.',
    file: `${core}/migrations/migrate.ts`,
    interface: 'MigrateOptions',
    table: migrateTable,
  },
  {
    title: 'createMigrator',
    text: 'Migrates an outbox or an inbox, without a relay or a consumer.',
    file: `${core}/migrations/migrator.ts`,
    interface: 'MigratorOptions',
  },
  {
    title: 'createConsumer',
    text: 'From `@inorder/core/consumer`: applies each event once, in the order of its key.',
    file: `${core}/consumer/consumer-options.ts`,
    interface: 'ConsumerOptions',
    table: consumerTable,
    usual: ['name', 'client', 'receiver', 'handlers', 'events', 'logger'],
  },
  {
    title: 'handlerPublisher',
    text: 'From `@inorder/core/handlers`, the second argument: handlers inside the process.',
    file: `${core}/handlers/handler-publisher.ts`,
    interface: 'HandlerPublisherOptions',
    table: handlerTable,
  },
  {
    title: 'outbox.operator',
    text: 'The operator for the audit log.',
    file: `${core}/operate/operator.ts`,
    interface: 'OperatorOptions',
    table: operatorTable,
  },
  {
    title: 'requeue, discard, reschedule, replay',
    text: 'Options of the operator actions that change events.',
    file: `${core}/operate/verb-options.ts`,
    interface: 'VerbOptions',
    table: verbTable,
  },
  {
    title: 'requeue',
    text: 'One more option of this action.',
    file: `${core}/operate/verb-options.ts`,
    interface: 'RequeueOptions',
  },
  {
    title: 'purge',
    text: 'Deletes published events whose retention has expired.',
    file: `${core}/operate/purge.ts`,
    interface: 'PurgeOptions',
    table: purgeTable,
  },
  {
    title: 'pause',
    text: 'Pauses a topic or a key.',
    file: `${core}/operate/holds.ts`,
    interface: 'PauseOptions',
    table: pauseTable,
  },
  {
    title: 'counts',
    text: 'Counts events by state.',
    file: `${core}/operate/counts.ts`,
    interface: 'CountsOptions',
    table: countsTable,
  },
  {
    title: 'why, relays',
    text: 'Queries that change nothing. The lists below take these options too.',
    file: `${core}/operate/reading.ts`,
    interface: 'ReadingOptions',
    table: readingTable,
  },
  {
    title: 'events, audit',
    text: 'Lists in pages.',
    file: `${core}/operate/lists.ts`,
    interface: 'PageOptions',
    table: pageTable,
  },
  {
    title: 'follow',
    text: 'Follows events as their state changes.',
    file: `${core}/operate/follow.ts`,
    interface: 'FollowOptions',
    table: followTable,
  },
  {
    title: 'recent',
    text: 'Counts recent events.',
    file: `${core}/operate/recent.ts`,
    interface: 'RecentOptions',
    table: recentTable,
  },
  {
    title: 'blockedKeys',
    text: 'Blocked keys.',
    file: `${core}/operate/lists.ts`,
    interface: 'BlockedKeysOptions',
    table: blockedKeysTable,
  },
  {
    title: 'content',
    text: 'The headers and the payload of an event.',
    file: `${core}/operate/explain-event.ts`,
    interface: 'ContentOptions',
    table: contentTable,
  },
  {
    title: 'failures',
    text: 'Failed events by cause.',
    file: `${core}/operate/failures.ts`,
    interface: 'FailuresOptions',
    table: failuresTable,
  },
  {
    title: 'recover',
    text: 'Requeues a group of failed events step by step.',
    file: `${core}/operate/recover.ts`,
    interface: 'RecoverOptions',
    table: recoverTable,
  },
  {
    title: 'verify',
    text: 'Compares destinations with the outbox.',
    file: `${core}/operate/verify.ts`,
    interface: 'VerifyOptions',
    table: verifyTable,
  },
  {
    title: 'verifyConsumer',
    text: 'From `@inorder/core/watch`: compares an outbox with the inbox of a consumer.',
    file: `${core}/operate/delivery/verify-consumer.ts`,
    interface: 'VerifyConsumerOptions',
    table: verifyConsumerTable,
  },
  {
    title: 'setOrdering',
    text: 'Changes the ordering mode of the outbox.',
    file: `${core}/operate/set-ordering.ts`,
    interface: 'SetOrderingOptions',
    table: setOrderingTable,
  },
  {
    title: 'diagnose',
    text: 'From `@inorder/core/doctor`: finds faults of an outbox, its database and its brokers.',
    file: `${core}/diagnose/diagnose-options.ts`,
    interface: 'DiagnoseOptions',
    table: diagnoseTable,
  },
  {
    title: 'diagnose, limits',
    text: 'The limits above which a check reports a finding.',
    file: `${core}/diagnose/diagnose-options.ts`,
    interface: 'DiagnoseLimits',
    table: limitTable,
  },
  {
    title: 'readBacklog',
    text: 'Reads the backlog of an outbox, `@inorder/core/watch`.',
    file: `${core}/watch.ts`,
    interface: 'BacklogOptions',
  },
]
