/** What a table is for and what its columns hold, in the order of the page. Every column needs an entry. */
export type TableMeanings = Readonly<
  Record<string, { readonly text: string; readonly columns: Readonly<Record<string, string>> }>
>

export const tableMeanings: TableMeanings = {
  events: {
    text: 'The outbox: one row for each event. Writers insert rows, relays publish them and store the outcomes.',
    columns: {
      id: 'Position, assigned at INSERT, and again at the commit if another transaction of the lane has committed first. Relays publish the events of a lane in this order. To identify an event, use `event_id`.',
      event_id:
        'Identifies the event. Retries and replays keep it, so consumers can drop duplicates by it. The default begins with the time at which it was made.',
      topic: 'Topic, 1 to 255 bytes.',
      key: 'Key, at most 1,024 bytes. Events without a key have no order.',
      ordering: 'Ordering mode: `key`, `total` or `none`. Set when the event is written.',
      lane: 'Hash of what the event is ordered by. Relays publish the events of a lane in order. Two keys with the same hash share a lane and wait for each other.',
      type: 'Type for consumers, at most 255 bytes.',
      payload: 'The bytes as enqueued. Null is a tombstone.',
      content_type: 'Media type of the payload.',
      headers: 'Object whose values are strings.',
      status: '`scheduled`, `pending`, `held`, `published` or `failed`.',
      attempts: 'Counted failures since the event was written or last requeued.',
      requeues: 'How often an operator requeued it.',
      xid: 'The transaction that last wrote, requeued, rescheduled or unblocked it. Polls find new events by it.',
      available_at: 'When a scheduled event becomes pending, or when a failed one is retried.',
      ready_at: 'When it was written, became due or was requeued. The age of the backlog counts from here.',
      created_at: 'When the transaction that enqueued it began.',
      published_at: 'When a relay stored its acknowledgement.',
      failed_at: 'When it became `failed` or `held`. A `published` event has it only if an inbox skipped it.',
      last_error: 'Error of its last failure.',
    },
  },
  relays: {
    text: 'Running relays and their leases.',
    columns: {
      id: 'Id of the relay.',
      relay_group: 'Its relay group.',
      host: 'Host it runs on.',
      pid: 'Its process id.',
      version: 'Its version of Inorder.',
      started_at: 'When it started.',
      expires_at: 'When its lease ends, by the database clock.',
      renewals: 'How often it renewed its lease. 0 again while it waits for slow calls in a stop.',
      state: 'What it reported with its last heartbeat: attempts, publisher, unavailable destinations.',
    },
  },
  group_topics: {
    text: 'Which topics a relay group publishes.',
    columns: { relay_group: 'The relay group.', topic: 'One of its topics. Null means all topics.' },
  },
  beginnings: {
    text: 'Where and when each topic began in this outbox. Every message carries that as its [origin](../topics/backfill.md#several-outboxes). An inbox does not have this table.',
    columns: {
      topic: 'The topic.',
      first_id:
        'The `id` of the first event that a relay has sent. It is 0 if the topic had events before the migration `0011-beginnings`.',
      began_at: 'When a relay was about to send that event, or when that migration ran.',
    },
  },
  brokers: {
    text: 'The brokers to which each relay group has published in the last 30 days. A relay [with another broker](../topics/run-a-relay.md#a-relay-with-another-broker) publishes nothing. An inbox does not have this table.',
    columns: {
      relay_group: 'The relay group.',
      hosts: 'The host names of the broker, without ports, joined by commas.',
      id: 'The id of the broker. It is empty if the broker has not told it.',
      seen_at: 'When a relay last stored this row, which it does once in every lease.',
      seen_by: 'That relay. It is null in a row that a person has inserted.',
      seen_on:
        'The start of the database server and the name of the database at that time, which tell a copy of the database from the original.',
    },
  },
  retentions: {
    text: 'How long each relay group keeps its published events. The rows stay when the group stops.',
    columns: {
      relay_group: 'The relay group.',
      topic: 'A topic that it publishes or has published. The empty text means all topics.',
      retain_ms: 'Its `retainPublishedMs`. Null means the default.',
      purged_scope: 'Hash of the topics for which `purged_to` holds.',
      purged_to:
        'Relays look for expired events only after this time. Null until they have read past many kept events.',
    },
  },
  slots: {
    text: 'The slots of each relay group. A relay publishes only the lanes of slots that it owns.',
    columns: {
      relay_group: 'The relay group.',
      slot: '0 to 255. A lane never changes its slot.',
      owner: 'The relay that owns it. Null if none does.',
      epoch: 'How often its owner changed.',
      released_at: 'When its last owner released it.',
      crashes: 'Relay processes that died while they owned it. Reset when a relay has owned it for a whole lease.',
      suspect: 'Event that may have crashed those relays. It is published alone.',
      suspicions: 'For each suspect, how often a relay died while it was in flight.',
    },
  },
  holds: {
    text: 'Topics and keys that an operator paused.',
    columns: {
      topic: 'The paused topic. Null for a key.',
      lane: 'Lane of the paused key. Null for a topic.',
      lane_topic: 'Topic of that key.',
      lane_key: 'The paused key.',
      reason: 'Reason that the operator gave.',
      held_by: 'Who paused it.',
      held_at: 'When it was paused.',
    },
  },
  failures: {
    text: 'Every counted failure. Requeuing an event keeps its failures.',
    columns: {
      event: '`id` of the event.',
      at: 'When it failed.',
      requeues: 'How often the event had been requeued by then.',
      attempt: 'Number of the attempt.',
      relay: 'The relay that made the attempt.',
      outcome: '`rejected`, `permanent` or `unknown`.',
      error: 'Text of the error. Its stack may follow, after a line `Stack:`.',
    },
  },
  processed_events: {
    text: 'The event ids of `processOnce`.',
    columns: {
      consumer: 'Name of the consumer.',
      event_id: 'An event that it has processed.',
      processed_at: 'When it processed the event.',
    },
  },
  audit: {
    text: 'Log of operator actions. Each transaction of an action adds a row. Rows are never changed.',
    columns: {
      id: 'Position.',
      action: 'Id of the action. All of its rows share it.',
      at: 'When it ran.',
      actor: 'Who ran it.',
      verb: 'Name of the action.',
      filter: 'Which events it selected.',
      affected: 'How many events it changed.',
      detail: 'Details; for `discard` the ids of the deleted events.',
    },
  },
  settings: {
    text: 'One row with the settings of the outbox.',
    columns: {
      only_row: 'Limits the table to one row.',
      version: 'Version of the schema.',
      ordering: 'Ordering mode of events that do not set their own.',
      holds_version: 'Rises when an operator changes events or pauses, so that relays drop their copies.',
      serialize_writes: 'Whether the function `enqueue` makes writers of a key wait for each other.',
      hash_check: 'Hash of a fixed text. It shows whether this server hashes like the one that created the outbox.',
    },
  },
  migrations: {
    text: 'Migrations that have run.',
    columns: { name: 'Name of the migration.', applied_at: 'When it ran.' },
  },
}
