import { inboxPurgeTable, inboxTable } from '../../packages/core/src/consumer/process-once.ts'
import { consumerTable } from '../../packages/core/src/consumer/consumer-options.ts'
import { diagnoseTable, limitTable } from '../../packages/core/src/operate/doctor/diagnose-options.ts'
import { handlerTable } from '../../packages/core/src/consumer/handle/handler-publisher.ts'
import { listedTable, manyTable } from '../../packages/core/src/relay/many/many-options.ts'
import { migrateTable } from '../../packages/core/src/postgres/migrations/migrate.ts'
import { countsTable } from '../../packages/core/src/operate/inspect/counts.ts'
import { backfillTable } from '../../packages/core/src/operate/backfill/backfill-options.ts'
import { repairShardsTable, repairTable } from '../../packages/core/src/operate/repair/repair-options.ts'
import { verifyConsumerTable } from '../../packages/core/src/operate/verify/verify-consumer.ts'
import { contentTable } from '../../packages/core/src/operate/why/explain-event.ts'
import { failuresTable } from '../../packages/core/src/operate/inspect/failures.ts'
import { followTable } from '../../packages/core/src/operate/inspect/follow.ts'
import { pauseTable } from '../../packages/core/src/operate/actions/pause.ts'
import { blockedKeysTable, pageTable } from '../../packages/core/src/operate/inspect/lists.ts'
import { operatorTable } from '../../packages/core/src/operate/operator.ts'
import { purgeTable } from '../../packages/core/src/operate/actions/purge.ts'
import { readingTable } from '../../packages/core/src/operate/reading.ts'
import { recentTable } from '../../packages/core/src/operate/inspect/recent.ts'
import { recoverTable } from '../../packages/core/src/operate/actions/recover.ts'
import { setOrderingTable } from '../../packages/core/src/operate/actions/set-ordering.ts'
import { verbTable } from '../../packages/core/src/operate/actions/action-options.ts'
import { verifyTable } from '../../packages/core/src/operate/verify/verify.ts'
import { outboxTable } from '../../packages/core/src/write/outbox-options.ts'
import { relayTable } from '../../packages/core/src/relay/relay-options.ts'
import { enqueueTable } from '../../packages/core/src/write/enqueue.ts'
import type { Described } from './read-options.ts'

export const coreOptions: readonly Described[] = [
  {
    title: 'createOutbox',
    text: 'Creates the outbox, to which your application writes events. Import it from `@inorder/core`.',
    interface: 'OutboxOptions',
    table: outboxTable,
    usual: ['client', 'schema', 'events', 'logger'],
  },
  {
    title: 'Fields of an event',
    text: 'The event that you pass to `outbox.enqueue(tx, event)` has these fields. If the outbox has the option `events`, pass `type` and `payload`, and leave out `topic` and `key`: they come from the definition of the type.',
    interface: 'EventInput',
  },
  {
    title: 'defineEvents',
    text: '`defineEvents(types, options)` defines your [typed events](../manual/4-publish.md#define-your-events). Import it from `@inorder/core`. The options in its second argument apply to all types.',
    interface: 'DefineEventsOptions',
  },
  {
    title: 'defineEvents, types',
    text: 'The first argument of `defineEvents` maps the name of each type, such as `order.placed`, to an object with these fields.',
    interface: 'EventDefinition',
  },
  {
    title: 'outbox.relay',
    text: 'Creates a relay, which reads committed events from the outbox and publishes them to your broker. A publisher can bring its own defaults for retries, timeouts and `maxInFlight`. The tables show these defaults for the built-in publishers.',
    interface: 'RelayOptions',
    table: relayTable,
    usual: ['publisher', 'onExhausted', 'maxAttempts', 'onFailed', 'retainPublishedMs'],
  },
  {
    title: 'relayMany',
    text: 'Runs the relays of many outboxes in one process. Import it from `@inorder/core/many`. It also takes the options of [`outbox.relay`](#outboxrelay).',
    interface: 'RelayManyOptions',
    table: manyTable,
  },
  {
    title: 'relayMany, outboxes',
    text: 'Each entry in the list `outboxes` has these fields.',
    interface: 'ListedOutbox',
    table: listedTable,
  },
  {
    title: 'outbox.enqueue',
    text: '`outbox.enqueue(tx, event, options)` writes an event in your transaction. Its third argument has one option.',
    interface: 'EnqueueOptions',
    table: enqueueTable,
  },
  {
    title: 'createInbox',
    text: 'If you read from the broker with your own loop, `createInbox` gives you the function `processOnce`, which drops duplicate events. Despite its name, it is unrelated to the inbox of `createConsumer`.',
    interface: 'InboxOptions',
    table: inboxTable,
  },
  {
    title: 'inbox.purge',
    text: 'Deletes old event ids that `processOnce` has stored.',
    interface: 'InboxPurgeOptions',
    table: inboxPurgeTable,
  },
  {
    title: 'migrate',
    text: 'The method `migrate` creates the tables, or brings them up to date. The results of `createOutbox`, `createConsumer` and `createInbox` all have it.',
    interface: 'MigrateOptions',
    table: migrateTable,
  },
  {
    title: 'createMigrator',
    text: 'Migrates an outbox or an inbox from a script that runs no relay or consumer.',
    interface: 'MigratorOptions',
  },
  {
    title: 'createConsumer',
    text: 'Creates a consumer, which stores messages from your broker in its inbox and runs your handlers. Import it from `@inorder/core/consumer`.',
    interface: 'ConsumerOptions',
    table: consumerTable,
    usual: ['name', 'client', 'receiver', 'handlers', 'events', 'logger'],
  },
  {
    title: 'handlerPublisher',
    text: '`handlerPublisher(handlers, options)` lets a relay call your functions instead of a broker. Import it from `@inorder/core/handlers`.',
    interface: 'HandlerPublisherOptions',
    table: handlerTable,
  },
  {
    title: 'outbox.operator',
    text: 'Returns an operator: an object with methods that inspect and repair the outbox, such as `requeue` and `pause`.',
    interface: 'OperatorOptions',
    table: operatorTable,
  },
  {
    title: 'requeue, discard, reschedule, replay',
    text: 'These methods of the operator, and `erase`, take the following options as their second argument.',
    interface: 'VerbOptions',
    table: verbTable,
  },
  {
    title: 'requeue',
    text: '`operator.requeue` gives dead letters new attempts. Like `operator.replay`, it has one option in addition to [the common options](#requeue-discard-reschedule-replay).',
    interface: 'RequeueOptions',
  },
  {
    title: 'reschedule',
    text: '`operator.reschedule` changes when waiting events are published. It has one option in addition to [the common options](#requeue-discard-reschedule-replay).',
    interface: 'RescheduleOptions',
  },
  {
    title: 'purge',
    text: '`operator.purge` deletes old published events. Running relays already do this for you.',
    interface: 'PurgeOptions',
    table: purgeTable,
  },
  {
    title: 'pause',
    text: '`operator.pause` stops the publishing of a topic or a key until you call `operator.resume`.',
    interface: 'PauseOptions',
    table: pauseTable,
  },
  {
    title: 'counts',
    text: '`operator.counts` counts the events in each state. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'CountsOptions',
    table: countsTable,
  },
  {
    title: 'why, relays',
    text: '`operator.why` explains the state of an event, and `operator.relays` lists the relays.',
    interface: 'ReadingOptions',
    table: readingTable,
  },
  {
    title: 'events, audit',
    text: '`operator.events` lists events, and `operator.audit` lists the audit log, one page at a time. Both also take [`statementTimeoutMs`](#why-relays).',
    interface: 'PageOptions',
    table: pageTable,
  },
  {
    title: 'follow',
    text: 'Reports events as their state changes, in a `for await` loop. Import it from `@inorder/core/watch`. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'FollowOptions',
    table: followTable,
  },
  {
    title: 'recent',
    text: 'Counts the events of the last seconds or minutes. Import it from `@inorder/core/watch`. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'RecentOptions',
    table: recentTable,
  },
  {
    title: 'blockedKeys',
    text: '`operator.blockedKeys` lists the keys whose events have to wait, for example behind a held event. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'BlockedKeysOptions',
    table: blockedKeysTable,
  },
  {
    title: 'content',
    text: '`operator.content` returns the headers and the payload of an event. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'ContentOptions',
    table: contentTable,
  },
  {
    title: 'failures',
    text: '`operator.failures` groups the failed events by their error. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'FailuresOptions',
    table: failuresTable,
  },
  {
    title: 'recover',
    text: '`operator.recover` requeues a group of failed events in growing steps, and waits for the result of each step. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'RecoverOptions',
    table: recoverTable,
  },
  {
    title: 'verify',
    text: '`operator.verify` compares the messages at the broker with the outbox. It reads them with a reader, such as [`kafkaReader`](#kafkareader).',
    interface: 'VerifyOptions',
    table: verifyTable,
  },
  {
    title: 'verifyConsumer',
    text: 'Compares an outbox with the inbox of a consumer, to find events that were never handled, or were handled out of order. Import it from `@inorder/core/watch`. `verifyShards` has the same options, and takes several outboxes and inboxes as [`repairShards`](#repairshards) does. It also takes [`statementTimeoutMs`](#why-relays).',
    interface: 'VerifyConsumerOptions',
    table: verifyConsumerTable,
  },
  {
    title: 'backfillConsumer',
    text: 'Gives one consumer the past of a topic, like the command [`backfill`](../topics/backfill.md). Import it from `@inorder/core/consumer`. Its first two arguments are the outbox and the inbox, each as `{ client, schema }`.',
    interface: 'BackfillOptions',
    table: backfillTable,
  },
  {
    title: 'repairConsumer',
    text: 'Copies the events that a consumer lacks from the outbox into its inbox, like the command [`repair`](why-verify-repair.md#what-repair-does). Import it from `@inorder/core/consumer`. Its first two arguments are the outbox and the inbox, each as `{ client, schema }`.',
    interface: 'RepairOptions',
    table: repairTable,
  },
  {
    title: 'repairShards',
    text: 'Works like [`repairConsumer`](#repairconsumer) for [several outboxes or inboxes](../topics/beyond-one-server.md#verify-and-repair-shards), and takes its options too. Its first argument is `{ outboxes, inboxes }`. Each outbox is `{ client, schema, label }`, and each inbox is `{ client, consumer, label }`.',
    interface: 'RepairShardsOptions',
    table: repairShardsTable,
  },
  {
    title: 'setOrdering',
    text: '`operator.setOrdering` changes the [ordering mode](../manual/2-how-it-works.md#what-stays-in-order) of the outbox.',
    interface: 'SetOrderingOptions',
    table: setOrderingTable,
  },
  {
    title: 'diagnose',
    text: 'Runs the checks of [`npx @inorder/cli doctor`](doctor.md) from your code. Import it from `@inorder/core/doctor`.',
    interface: 'DiagnoseOptions',
    table: diagnoseTable,
  },
  {
    title: 'diagnose, limits',
    text: 'The option `limits` of `diagnose` has these fields.',
    interface: 'DiagnoseLimits',
    table: limitTable,
  },
  {
    title: 'readBacklog',
    text: 'Measures the backlog of an outbox, for your own monitoring. Import it from `@inorder/core/watch`. It also takes `client` and `schema`, as `createOutbox` does, and [`statementTimeoutMs`](#why-relays).',
    interface: 'BacklogOptions',
  },
]
