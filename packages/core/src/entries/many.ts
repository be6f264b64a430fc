export { findOutboxes, type FindOutboxesOptions } from '../relay/many/find-outboxes.ts'
export type { ListedOutbox, OutboxChange, RelayManyOptions } from '../relay/many/many-options.ts'
export { type ManyHealth, type ManyRelays, relayMany } from '../relay/many/relay-many.ts'
