export interface Described {
  readonly title: string
  readonly text: string
  readonly file: string
  readonly interface: string
}

const core = 'packages/core/src'
const http = 'packages/relay-http/src'
const many = `${core}/many/many-options.ts`

/** Interfaces of options that users pass to a factory or an operator action. */
export const described: readonly Described[] = [
  {
    title: 'createOutbox',
    text: 'An outbox: its schema and its PostgreSQL client.',
    file: `${core}/options.ts`,
    interface: 'OutboxOptions',
  },
  {
    title: 'outbox.relay',
    text: 'The relay that publishes events.',
    file: `${core}/options.ts`,
    interface: 'RelayOptions',
  },
  {
    title: 'relayMany',
    text: 'From `@inorder/core/many`: relays for many outboxes. It also takes the options of `outbox.relay`.',
    file: many,
    interface: 'RelayManyOptions',
  },
  { title: 'relayMany, outboxes', text: 'An outbox of the list.', file: many, interface: 'ListedOutbox' },
  {
    title: 'outbox.enqueue',
    text: 'The third argument.',
    file: `${core}/write/enqueue.ts`,
    interface: 'EnqueueOptions',
  },
  {
    title: 'createInbox',
    text: 'The duplicate filter of a consumer.',
    file: `${core}/consume/inbox.ts`,
    interface: 'InboxOptions',
  },
  {
    title: 'inbox.purge',
    text: 'Deletes old event ids of one consumer.',
    file: `${core}/consume/inbox.ts`,
    interface: 'InboxPurgeOptions',
  },
  {
    title: 'migrate',
    text: 'Of an outbox or an inbox: brings the schema up to date.',
    file: `${core}/migrations/migrate.ts`,
    interface: 'MigrateOptions',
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
  },
  {
    title: 'handlerPublisher',
    text: 'From `@inorder/core/handlers`, the second argument: handlers inside the process.',
    file: `${core}/handlers/handler-publisher.ts`,
    interface: 'HandlerPublisherOptions',
  },
  {
    title: 'outbox.operator',
    text: 'The operator for the audit log.',
    file: `${core}/operate/operator.ts`,
    interface: 'OperatorOptions',
  },
  {
    title: 'requeue, discard, reschedule, replay',
    text: 'Options of the operator actions that change events.',
    file: `${core}/operate/verb-options.ts`,
    interface: 'VerbOptions',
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
  },
  { title: 'pause', text: 'Pauses a topic or a key.', file: `${core}/operate/holds.ts`, interface: 'PauseOptions' },
  { title: 'counts', text: 'Counts events by state.', file: `${core}/operate/counts.ts`, interface: 'CountsOptions' },
  {
    title: 'why, relays',
    text: 'Queries that change nothing. The lists below take these options too.',
    file: `${core}/operate/reading.ts`,
    interface: 'ReadingOptions',
  },
  { title: 'events, audit', text: 'Lists in pages.', file: `${core}/operate/lists.ts`, interface: 'PageOptions' },
  {
    title: 'follow',
    text: 'Follows events as their state changes.',
    file: `${core}/operate/follow.ts`,
    interface: 'FollowOptions',
  },
  { title: 'recent', text: 'Counts recent events.', file: `${core}/operate/recent.ts`, interface: 'RecentOptions' },
  { title: 'blockedKeys', text: 'Blocked keys.', file: `${core}/operate/lists.ts`, interface: 'BlockedKeysOptions' },
  {
    title: 'content',
    text: 'The headers and the payload of an event.',
    file: `${core}/operate/explain-event.ts`,
    interface: 'ContentOptions',
  },
  {
    title: 'failures',
    text: 'Failed events by cause.',
    file: `${core}/operate/failures.ts`,
    interface: 'FailuresOptions',
  },
  {
    title: 'recover',
    text: 'Requeues a group of failed events step by step.',
    file: `${core}/operate/recover.ts`,
    interface: 'RecoverOptions',
  },
  {
    title: 'verify',
    text: 'Compares destinations with the outbox.',
    file: `${core}/operate/verify.ts`,
    interface: 'VerifyOptions',
  },
  {
    title: 'verifyConsumer',
    text: 'From `@inorder/core/watch`: compares an outbox with the inbox of a consumer.',
    file: `${core}/operate/delivery/verify-consumer.ts`,
    interface: 'VerifyConsumerOptions',
  },
  {
    title: 'setOrdering',
    text: 'Changes the ordering mode of the outbox.',
    file: `${core}/operate/set-ordering.ts`,
    interface: 'SetOrderingOptions',
  },
  {
    title: 'diagnose',
    text: 'From `@inorder/core/doctor`: finds faults of an outbox, its database and its brokers.',
    file: `${core}/diagnose/diagnose-options.ts`,
    interface: 'DiagnoseOptions',
  },
  {
    title: 'diagnose, limits',
    text: 'The limits above which a check reports a finding.',
    file: `${core}/diagnose/diagnose-options.ts`,
    interface: 'DiagnoseLimits',
  },
  {
    title: 'kafkaPublisher',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/options.ts',
    interface: 'PublisherOptions',
  },
  {
    title: 'kafkaReader',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/reader.ts',
    interface: 'ReaderOptions',
  },
  {
    title: 'kafkaReceiver',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/receiver.ts',
    interface: 'ReceiverOptions',
  },
  {
    title: 'sqsFifoPublisher',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoPublisherOptions',
  },
  {
    title: 'snsFifoPublisher',
    text: 'From `@inorder/relay-sqs-fifo/sns`. It also takes `format`, `binary`, `cloudEvents`, `maxRun` and `concurrency` of `sqsFifoPublisher`.',
    file: 'packages/relay-sqs-fifo/src/sns/publisher.ts',
    interface: 'SnsFifoPublisherOptions',
  },
  {
    title: 'sqsFifoReader',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoReaderOptions',
  },
  {
    title: 'sqsFifoReceiver',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoReceiverOptions',
  },
  {
    title: 'rabbitMqPublisher',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/options.ts',
    interface: 'RabbitMqPublisherOptions',
  },
  {
    title: 'rabbitMqReader',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/options.ts',
    interface: 'RabbitMqReaderOptions',
  },
  {
    title: 'rabbitMqReceiver',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/receiver-options.ts',
    interface: 'RabbitMqReceiverOptions',
  },
  {
    title: 'redisStreamsPublisher',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/options.ts',
    interface: 'RedisStreamsOptions',
  },
  {
    title: 'redisStreamsReader',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/reader.ts',
    interface: 'RedisStreamsReaderOptions',
  },
  {
    title: 'redisStreamsReceiver',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/receiver-options.ts',
    interface: 'RedisStreamsReceiverOptions',
  },
  {
    title: 'httpPublisher',
    text: 'From `@inorder/relay-http`.',
    file: `${http}/options.ts`,
    interface: 'HttpPublisherOptions',
  },
  { title: 'httpPublisher, endpoint', text: 'One receiver.', file: `${http}/endpoint.ts`, interface: 'HttpEndpoint' },
  {
    title: 'cloudEvents',
    text: 'The option of the publishers above that makes every event a CloudEvent, see [CloudEvents](../how-to/cloudevents.md).',
    file: `${core}/cloudevents/envelope.ts`,
    interface: 'CloudEventsOptions',
  },
  {
    title: 'memoryBroker',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/broker.ts',
    interface: 'MemoryBrokerOptions',
  },
  {
    title: 'memoryPublisher',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/publisher.ts',
    interface: 'MemoryPublisherOptions',
  },
  {
    title: 'memoryReceiver',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/receiver.ts',
    interface: 'MemoryReceiverOptions',
  },
  {
    title: 'createDashboard',
    text: 'From `@inorder/dashboard`, see [the dashboard](../how-to/use-the-dashboard.md).',
    file: 'packages/dashboard/src/options.ts',
    interface: 'DashboardOptions',
  },
  {
    title: 'InorderModule',
    text: 'The module for NestJS, `@inorder/nestjs`, see [its page](../how-to/use-nestjs.md).',
    file: 'packages/nestjs/src/options.ts',
    interface: 'InorderModuleOptions',
  },
  {
    title: 'InorderModule.forConsumer',
    text: 'A consumer in NestJS. Its `useFactory` returns the options of `createConsumer`.',
    file: 'packages/nestjs/src/options.ts',
    interface: 'InorderConsumerOptions',
  },
  {
    title: 'createTelemetry',
    text: 'OpenTelemetry for an outbox, `@inorder/telemetry`.',
    file: 'packages/telemetry/src/options.ts',
    interface: 'TelemetryOptions',
  },
  {
    title: 'telemetry.publisher',
    text: 'The second argument.',
    file: 'packages/telemetry/src/publisher.ts',
    interface: 'WrapOptions',
  },
  {
    title: 'readBacklog',
    text: 'Reads the backlog of an outbox, `@inorder/core/watch`.',
    file: `${core}/watch.ts`,
    interface: 'BacklogOptions',
  },
]
