import type pg from 'pg'
import { type EraseFilter, fromPg, type VerbOptions } from '../../src/index.ts'
import { eraseStatement } from '../../src/operate/actions/event-actions.sql.ts'
import { runVerb } from '../../src/operate/actions/run-action.ts'
import { eraseRules, readFilter } from '../../src/operate/filter.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'

/**
 * Erases events of an outbox in any state, as an operator of version 0.12 can. The current `erase` refuses pending and scheduled events,
 * but a relay must cope with them for as long as that version may run beside it.
 */
export async function eraseUnpublished(
  pool: pg.Pool,
  filter: EraseFilter,
  options: VerbOptions = {},
  names = namesOf('outbox'),
): Promise<void> {
  const read = readFilter('erase', filter, eraseRules)
  const criteria = { ...read.criteria, only: [...read.criteria.only, 'not erased' as const] }
  await runVerb(
    { client: fromPg(pool), names, wake: () => undefined, actor: 'version 0.12', statementTimeoutMs: 3_600_000 },
    { name: 'erase', filter: { ...read, criteria }, effect: 'empties', statement: eraseStatement(names) },
    options,
  )
}
