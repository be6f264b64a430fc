import { canHandle, handlerIn, kindText } from '../../../contract/handler-set.ts'
import type { Row, SqlSession } from '../../../contract/sql-client.ts'
import { reasonOf } from '../../../kit/reason-of.ts'
import { named } from '../../../kit/wording.ts'
import { defaultMaxPayloadBytes } from '../../../write/outbox-options.ts'
import { mostKeyBytes } from '../../../write/validate-event.ts'
import type { Backfill } from '../backfill-parts.ts'
import { refusalIn, refuse } from '../refuse.ts'
import { columnsStatement, type Copy } from './copies.sql.ts'

const knownColumns = 'key, type and payload, and optionally headers'

export async function columnsOf(snapshot: SqlSession, query: string): Promise<string[]> {
  const columns = (await explainingQuery(snapshot).run(columnsStatement(query))).rows.map(
    ([name]: Row) => name as string,
  )
  const unknown = columns.filter((name) => !['key', 'type', 'payload', 'headers'].includes(name))
  if (unknown.length > 0)
    refuse(`The query returns ${named('column', unknown)}, which no event has.`, `Return only ${knownColumns}.`)
  return columns
}

export const sameKeys = (topic: string): string =>
  `Return the text that the events of ${topic} have as their key, or live events can overtake the rows.`

export function checkRow({ topic, key, payload }: Copy): void {
  if (key === null) refuse('The query returns a row whose key is null.', sameKeys(topic))
  if (Buffer.byteLength(key) > mostKeyBytes)
    refuse(`The query returns a key of more than ${String(mostKeyBytes)} bytes.`, sameKeys(topic))
  if (payload === null) refuse('The query returns a row whose payload is null.', 'Give every row a payload.')
  if (Buffer.byteLength(payload) > defaultMaxPayloadBytes)
    refuse(
      `The query returns a payload of ${String(Buffer.byteLength(payload))} bytes, which is more than the ${String(defaultMaxPayloadBytes)} bytes of maxPayloadBytes.`,
      'Leave out large columns, or return several rows for such a key.',
    )
}

/** Each type of a query needs a named handler, because `otherwise` or `null` would let a typo pass. Of the outbox's types, one is enough. */
export function checkHandlers({ topic, query, replicas }: Backfill, types: readonly (string | null)[]): void {
  const lacking = types
    .map((type) => ({ topic, type }))
    .filter((kind) =>
      replicas.some((set) => (query === undefined ? !canHandle(set, kind) : handlerIn(set, kind) === undefined)),
    )
  if (lacking[0] !== undefined && (query !== undefined || lacking.length === types.length))
    refuse(
      `The consumer has no handler for events of ${kindText(lacking[0]).slice(0, 300)}.`,
      'Check its spelling, or deploy a handler with that name to every replica.',
    )
}

export function explainingQuery(session: SqlSession): SqlSession {
  return {
    run: (statement) =>
      session.run(statement).catch((error: unknown) => {
        const refusal = refusalIn(error)
        if (refusal === undefined) throw error
        const next = `Give one query for the producer's database that returns the columns ${knownColumns}.`
        return refuse(`The query failed: ${reasonOf(refusal)}.`, next, undefined, refusal)
      }),
  }
}
