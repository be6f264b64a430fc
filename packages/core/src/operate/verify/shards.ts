import { OutboxError } from '../../contract/errors.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import {
  checkOptions,
  listOption,
  objectOption,
  type OptionRule,
  refuseProblems,
  required,
  schemaOption,
  textOption,
} from '../../kit/option-table.ts'
import { reasonOf } from '../../kit/reason-of.ts'
import { partsOf, type WatchedOutbox, watchedTable } from '../watched-outbox.ts'
import { askEnd, type End, onOneConnection } from './read-ends.ts'
import { databaseIdentityStatement } from './shards.sql.ts'

/** One of several outboxes, or one of the inboxes of a consumer. */
export interface Shard extends Required<WatchedOutbox> {
  /** What reports and errors call it, such as `eu`. */
  readonly name: string
}

/** All outboxes that send events to one consumer, and all inboxes of that consumer. */
export interface ConsumerShards {
  readonly outboxes: readonly Shard[]
  readonly inboxes: readonly Shard[]
  /** Outboxes whose events you want to leave out. They are read only to recognise their events in the inboxes. */
  readonly otherOutboxes?: readonly Shard[]
}

/** The outbox and the inbox of `verifyConsumer` and `repairConsumer` have no names. */
export interface ShardEnd extends End {
  readonly name?: string
}

export type ShardEnds = Readonly<Record<keyof ConsumerShards, readonly ShardEnd[]>>

const shardList = listOption(objectOption())
const maybeEmpty: OptionRule = { check: (value) => (Array.isArray(value) ? undefined : 'must be a list') }
const shardTable = { ...watchedTable, schema: required(schemaOption()), name: required(textOption({ maxBytes: 255 })) }

/** @throws OutboxError OPTIONS_INVALID */
export function endsOf(caller: string, shards: ConsumerShards): ShardEnds {
  checkOptions(caller, shards, {
    outboxes: required(shardList),
    inboxes: required(shardList),
    otherOutboxes: maybeEmpty,
  })
  const { outboxes, inboxes, otherOutboxes = [] } = shards
  for (const [path, list] of Object.entries({ outboxes: [...outboxes, ...otherOutboxes], inboxes })) {
    for (const shard of list) checkOptions(caller, shard, shardTable)
    const twice = list.map(({ name }) => name).find((name, index, names) => names.indexOf(name) !== index)
    if (twice !== undefined)
      refuseProblems(caller, [{ path, message: `must have different names, but two are called ${twice}` }])
  }
  const endOf = (shard: Shard): ShardEnd => ({ ...partsOf(shard), name: shard.name })
  return { outboxes: outboxes.map(endOf), inboxes: inboxes.map(endOf), otherOutboxes: otherOutboxes.map(endOf) }
}

/** Opens one connection for each client of `ends`. `work` gets a function that puts an end on its connection. */
export function onKeptConnections<T>(
  ends: readonly ShardEnd[],
  work: (keep: (end: ShardEnd) => ShardEnd) => Promise<T>,
): Promise<T> {
  const kept = new Map<SqlConnector, SqlConnector>()
  function open([client, ...rest]: readonly SqlConnector[]): Promise<T> {
    if (client === undefined) return work((end) => ({ ...end, client: kept.get(end.client) ?? end.client }))
    return onOneConnection(client, (connector) => {
      kept.set(client, connector)
      return open(rest)
    })
  }
  return open([...new Set(ends.map(({ client }) => client))])
}

/**
 * Asks the first question of each outbox or each inbox in turn. An error says which of them has failed.
 *
 * It refuses two names for the same tables. One address is wrong then, and the events of the database that was meant would seem lost.
 */
export async function askEach<T>(
  side: 'outbox' | 'inbox',
  ends: readonly ShardEnd[],
  ask: (end: ShardEnd) => Promise<T>,
): Promise<T[]> {
  const answers: T[] = []
  const seen = new Map<string, string | undefined>()
  for (const end of ends)
    try {
      answers.push(await ask(end))
      if (ends.length === 1) continue
      const identity = JSON.stringify([await askEnd(end, databaseIdentityStatement), end.names.schema])
      const twin = seen.get(identity)
      if (twin !== undefined)
        throw new OutboxError(
          'OPTIONS_INVALID',
          `It has the same database and schema as the ${side} ${twin}. Check both addresses.`,
        )
      seen.set(identity, end.name)
    } catch (cause) {
      if (end.name === undefined || end.signal?.aborted === true) throw cause
      const where = `The ${side} ${end.name} cannot be used.`
      throw cause instanceof OutboxError
        ? new OutboxError(cause.code, `${where} ${cause.message}`, { cause })
        : new Error(`${where} ${reasonOf(cause)}`, { cause })
    }
  return answers
}
