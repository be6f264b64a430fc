import type { RelaySignal } from '../../contract/signals.ts'
import { loadPayloadsStatement, readPayloads } from '../read/event-row.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { Session } from '../../postgres/connection/session.ts'

/**
 * Reads payloads that did not come with their rows. Undefined when the database is unreachable, which is signalled
 * once.
 */
export type LoadPayloads = (ids: readonly string[]) => Promise<ReadonlyMap<string, Uint8Array> | undefined>

export function createPayloadLoader(session: Session, names: Names, emit: (signal: RelaySignal) => void): LoadPayloads {
  const statement = loadPayloadsStatement(names)
  return async (ids) => {
    try {
      const payloads = readPayloads((await session.run(statement(ids))).rows)
      emit({ kind: 'database', use: 'load', ok: true, cause: undefined })
      return payloads
    } catch (cause) {
      emit({ kind: 'database', use: 'load', ok: false, cause })
      return undefined
    }
  }
}
