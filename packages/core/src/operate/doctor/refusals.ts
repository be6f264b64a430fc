import { missingTablesStatement } from './describe-schema.sql.ts'
import { readSequencePlace, sequencePlaceStatement } from '../../relay/start/id-sequence.sql.ts'
import type { Check } from './checks.ts'
import { judgeMissingTable } from './judge-schema.ts'
import { judgePlace } from './judge-server.ts'
import { neededRights } from './needed-rights.ts'
import { lookAtRemoteRows } from './remote-rows.ts'

/**
 * The parts of the doctor's checks whose errors keep every relay or consumer from starting, although all steps ran. Rights
 * and row-level security are not among them, because they depend on the role.
 */
export const refusalChecks: readonly Omit<Check, 'well'>[] = [
  { id: 'remote-rows', look: ({ ask, names }) => lookAtRemoteRows(ask, names) },
  {
    id: 'schema-drift',
    async look({ ask, names, terms }) {
      const tables = neededRights('relay', terms).map(({ table }) => table)
      const missing = (await ask(missingTablesStatement(names, tables))).flat()
      return tables.filter((table) => missing.includes(table)).map((table) => judgeMissingTable(names, table))
    },
  },
  {
    id: 'id-sequence',
    look: async ({ ask, names }) =>
      judgePlace(names, 'events', readSequencePlace(await ask(sequencePlaceStatement(names, 'events')))),
  },
]
