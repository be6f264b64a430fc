import { OutboxError } from '../../contract/errors.ts'
import type { SqlConnector } from '../../contract/sql-client.ts'
import { checkOptions, listOption, objectOption, refuseProblems, required } from '../../kit/option-table.ts'
import { reasonOf } from '../../kit/reason-of.ts'
import { placesOf, type WatchedPath } from '../path-places.ts'
import { partsOf, watchedTable } from '../watched-outbox.ts'
import { askEnd, type End, onOneConnection } from './read-ends.ts'
import { databaseIdentityStatement } from './shards.sql.ts'

/** One of several outboxes or inboxes. The two ends of `verifyConsumer` and `repairConsumer` have no labels. */
export interface ShardEnd extends End {
  readonly label?: string
}

export interface ShardEnds {
  readonly outboxes: readonly ShardEnd[]
  readonly inboxes: readonly ShardEnd[]
}

/** An error that says which outbox or inbox cannot be used, so that the command line need not read that out of the message. */
export interface ShardError extends Error {
  readonly shard: { readonly side: 'outbox' | 'inbox'; readonly label: string; readonly schema: string }
}

const pathTable = {
  outboxes: required(listOption(objectOption('client'))),
  inboxes: required(listOption(objectOption('client', 'consumer'))),
}

/** A place that is alone on its side needs no label, and then goes by its schema or its consumer. @throws OutboxError OPTIONS_INVALID */
export function endsOf(caller: string, path: WatchedPath): ShardEnds {
  checkOptions(caller, path, pathTable)
  const consumers = [...new Set(path.inboxes.map(({ consumer }) => consumer))]
  if (consumers.length > 1)
    refuseProblems(caller, [
      { path: 'inboxes', message: `must belong to one consumer, but belong to ${consumers.join(' and ')}` },
    ])
  const [{ label: only } = {}, ...others] = path.inboxes
  if (only !== undefined && others.length === 0)
    refuseProblems(caller, [
      {
        path: 'inboxes',
        message: `has only "${only}", so the events of other inboxes would look lost. List them all, or leave out the label if there is only one`,
      },
    ])
  const ends = placesOf(path).map(({ source, label, consumer }) => {
    checkOptions(caller, source, watchedTable)
    return { ...partsOf(source), label: label ?? consumer ?? source.schema }
  })
  return { outboxes: ends.slice(0, path.outboxes.length), inboxes: ends.slice(path.outboxes.length) }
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
 * It refuses two labels for the same tables. One address is wrong then, and the events of the database that was meant would seem lost.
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
          `It has the same database and schema as the ${side} "${twin}". Check both addresses.`,
        )
      seen.set(identity, end.label)
    } catch (cause) {
      if (end.label === undefined || end.signal?.aborted === true) throw cause
      const where = `The ${side} "${end.label}" cannot be used.`
      const error =
        cause instanceof OutboxError
          ? new OutboxError(cause.code, `${where} ${cause.message}`, { cause })
          : new Error(`${where} ${reasonOf(cause)}`, { cause })
      throw Object.assign(error, { shard: { side, label: end.label, schema: end.names.schema } }) satisfies ShardError
    }
  return answers
}
