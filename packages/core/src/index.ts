// The public surface. Nothing else of this package may be imported from outside.

// For every application
export { createOutbox, type Outbox, type OutboxFor } from './outbox.ts'
export { type Closable, closeOnSignal } from './contract/close-on-signal.ts'
export type { OutboxOptions, RelayOptions, RetryRules } from './options.ts'
export {
  type ClientOf,
  fromPg,
  type PgClient,
  type PgConnection,
  type PgPool,
  type PgPoolClient,
  type PgQuery,
  type PgResult,
} from './clients/from-pg.ts'
export {
  fromPostgresJs,
  type PostgresJs,
  type PostgresJsTransaction,
  type PostgresJsTransactionOf,
} from './clients/from-postgres-js.ts'
export type { PostgresJsFactory, PostgresJsSession } from './clients/postgres-js-session.ts'
export { fromPrisma, type PrismaDb, type PrismaTransaction, type PrismaTransactionOf } from './clients/from-prisma.ts'
export type { Prisma8Db, Prisma8Transaction } from './clients/prisma-8-transactions.ts'
export {
  type DrizzleDb,
  type DrizzleTransaction,
  type DrizzleTransactionOf,
  fromDrizzle,
} from './clients/from-drizzle.ts'
export { fromKysely, type KyselyDb, type KyselyTransaction, type KyselyTransactionOf } from './clients/from-kysely.ts'
export { fromKnex, type KnexDb, type KnexTransactionOf } from './clients/from-knex.ts'
export type { KnexQuery, KnexTransaction } from './clients/knex-session.ts'
export {
  fromTypeOrm,
  type TypeOrmDataSource,
  type TypeOrmDb,
  type TypeOrmEntityManager,
  type TypeOrmManagerOf,
  type TypeOrmQueryRunner,
} from './clients/from-typeorm.ts'
export { fromMikroOrm, type MikroOrmEntityManager } from './clients/from-mikro-orm.ts'
export {
  fromSequelize,
  type SequelizeDb,
  type SequelizeTransaction,
  type SequelizeTransactionOf,
} from './clients/from-sequelize.ts'
export { OutboxError, type OutboxErrorCode, type Problem } from './contract/errors.ts'

// Writing
export type { Enqueued, EnqueueOptions } from './write/enqueue.ts'
export type { InputFor, TypedInput } from './write/typed-event.ts'
export type { EventInput } from './write/validate-event.ts'
export type { MigrateOptions, MigrationResult } from './migrations/migrate.ts'
export { createMigrator, type Migrator, type MigratorOptions } from './migrations/migrator.ts'
export type { SchemaKind } from './migrations/schema-kind.ts'

// Naming events once, for writing and for consuming
export {
  type DecodedEvent,
  defineEvents,
  type DefineEventsOptions,
  type DefinitionsOf,
  type EncodedEvent,
  type EventDefinition,
  type EventRegistry,
  type EventSchemas,
  type Keyed,
  type NamedEvent,
  type Parse,
  readJson,
  type SchemasOf,
} from './contract/event-registry.ts'
export type { InputOf, OutputOf, StandardIssue, StandardResult, StandardSchema } from './contract/standard-schema.ts'

// Publishing
export {
  type Relay,
  relayChannel,
  type RelayCounts,
  type RelayHealth,
  type RelayMessage,
  type RetrySchedule,
  retrySchedule,
  type RetryWait,
  samplerChannel,
} from './relay/index.ts'
export type { RelaySignal, SignalEvent } from './contract/signals.ts'
export { type EventKey, type OutboxEvent, type Ordering, type Serialize, wireNames } from './contract/event.ts'
export type {
  Answering,
  Failure,
  FailureKind,
  Finding,
  Health,
  Publisher,
  PublisherCapabilities,
  PublisherDefaults,
  PublishMany,
  Receipt,
  Rejection,
  RunResult,
} from './contract/publisher.ts'

// Consuming
export { createInbox, type Inbox, type InboxOptions, type InboxPurgeOptions, type Processed } from './consume/inbox.ts'
export type { Claim } from './storage/consume/processed-events.ts'

// Operating
export type { Operator, OperatorOptions } from './operate/operator.ts'
export type { EventKind, HandlerSet } from './contract/handler-set.ts'
export type { Logger } from './contract/logger.ts'
export type {
  CommonFilter,
  DiscardFilter,
  EraseFilter,
  FailedFilter,
  FailureFilter,
  ListFilter,
  ReplayFilter,
  RequeueFilter,
  RescheduleFilter,
  SkippedFilter,
} from './operate/filter.ts'
export type { RequeueOptions, VerbOptions, VerbProgress, VerbReport } from './operate/verb-options.ts'
export type { ReplayReport, RescheduleOptions } from './operate/verbs.ts'
export type {
  PauseOptions,
  PauseReport,
  ResumeOptions,
} from './operate/holds.ts'
export type { Count, Counts, CountsOptions, StateCounts } from './operate/counts.ts'
export type { RelayRetention } from './contract/retention.ts'
export type { PurgeOptions, PurgeReport, PurgeRetention } from './operate/purge.ts'
export type { KeyProof, ProofTotals } from './operate/order-proof.ts'
export type { VerifyOptions, VerifyProgress, VerifyReport } from './operate/verify.ts'
export type { OrderingReport, SetOrderingOptions } from './operate/set-ordering.ts'
export type { FailuresOptions } from './operate/failures.ts'
export type { BlockedKeysOptions, Page, PageOptions } from './operate/lists.ts'
export type { ReadingOptions } from './operate/reading.ts'
export type { RecoverEnd, RecoverOptions, RecoverProgress, RecoverReport, RecoverTarget } from './operate/recover.ts'
export type { WhyState } from './health/why-answer.ts'
export type { Why, WhyFacts, WhyVerdict } from './operate/why.ts'
export type {
  BrokerBacklog,
  ReceiverState,
  ReceiverStatus,
  RelayState,
  UnavailableDestination,
  UncountedTries,
} from './contract/relay-state.ts'
export type {
  DiscardFacts,
  EventFacts,
  EventReference,
  FailureFacts,
  LineFacts,
  OwnerFacts,
  PauseFacts,
} from './storage/operate/event-facts.ts'
export type { FailureGroup, FailureGroups } from './storage/operate/failure-groups.ts'
export type { EventContent } from './storage/operate/event-facts.ts'
export type { ContentOptions, ContentReference } from './operate/explain-event.ts'
export type { AuditFacts } from './storage/operate/audit.ts'
export type { RelayFacts } from './storage/operate/list-relays.ts'
export type { BlockedKey, BlockedKeys } from './storage/operate/stopped-lanes.ts'
export type { PauseTarget } from './storage/operate/hold-lane.ts'
export type * from './operate/old-names.ts'
export type { DuplicateRisk } from './operate/consequence.ts'
export type { LaterPublished, Released } from './storage/operate/consequences.ts'

// What adapters and clients of databases give to an application. Their tools are in `@inorder/core/adapter`.
export type { Arrival, DeliveredEvent, DestinationReader } from './contract/destination-reader.ts'
export type {
  BrokerMessage,
  CountWaiting,
  ReceivedMessage,
  Receiver,
  ReceiverContext,
  WaitingMessages,
} from './contract/receiver.ts'
export { readWireHeaders, type WireEvent } from './contract/wire.ts'
export type {
  Row,
  RowSet,
  SqlClient,
  SqlConnection,
  SqlConnector,
  SqlSession,
  Statement,
  TransactionFor,
} from './contract/sql-client.ts'
export * from './contract/moved-to-the-kit.ts'
