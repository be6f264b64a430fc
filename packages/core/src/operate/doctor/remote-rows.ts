import type { Names } from '../../postgres/schema/names.ts'
import {
  readRemoteRows,
  remoteRowsRemedy,
  remoteRowsStatement,
  versionStatement,
} from '../../relay/start/remote-rows.sql.ts'
import { relayAccesses } from '../../relay/start/schema-access.sql.ts'
import type { Ask } from './ask.ts'
import { advice, type Found } from './finding.ts'

/** Asks for the version alone first, because another product may refuse the statement about the tables. */
export async function lookAtRemoteRows(ask: Ask, names: Names): Promise<Found[]> {
  const product = readRemoteRows(names, await ask(versionStatement))
  const tables = remoteRowsStatement(names, relayAccesses({ retainPublishedMs: 0 }))
  const remote = product.length > 0 ? product : readRemoteRows(names, await ask(tables))
  return remote.map(({ kind, name, what }) => ({
    severity: 'error',
    what: `${what} Relays refuse to start.`,
    evidence: { kind, name },
    fix: advice(remoteRowsRemedy),
  }))
}
