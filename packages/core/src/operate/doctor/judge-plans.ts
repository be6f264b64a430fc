import { consumerOfSchema, inlineCommand } from '../../kit/printed-command.ts'
import { prime } from '../../postgres/migrations/0003-prime.ts'
import { type PlanFacts, type PlannerSetting, resetSettingSql } from './plans.sql.ts'
import { unlessPagesSql, vacuumSql } from './repair-schema.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { advice, cautiousSql, type Found, sql } from './finding.ts'

/** The current plan of a relay's statement. */
export interface HotPlan {
  readonly statement: string
  readonly plan: PlanFacts
}

/** Statements that would read a big table completely, and the likely cause. */
export function judgePlans(names: Names, plans: readonly HotPlan[], settings: readonly PlannerSetting[]): Found[] {
  const bad = plans.filter(({ plan }) => plan.sequential.includes('events'))
  if (bad.length === 0) return []
  const resets = settings.map(resetSettingSql).filter((text) => text !== undefined)
  const elsewhere = settings.filter((setting) => resetSettingSql(setting) === undefined)
  const fix =
    settings.length === 0
      ? cautiousSql(aboutPriming(names), unlessPagesSql(names, prime.again?.(names) ?? []), vacuumSql(names, 'events'))
      : resets.length > 0
        ? sql(...resets)
        : advice(`Reset ${elsewhere.map(({ name }) => name).join(', ')} for the roles that run relays.`)
  return [
    {
      severity: 'error',
      what: `${settings.length === 0 ? 'The event table looks nearly empty to PostgreSQL, as after a restore from a dump. So' : 'Because of a planner setting,'} PostgreSQL would read the whole table for some statements of Inorder, which become slow as it grows.`,
      evidence: {
        statements: bad.map(({ statement }) => statement),
        indexes: [...new Set(bad.flatMap(({ plan }) => plan.indexes))],
        plannerSettings: settings.map(({ name, value, source }) => `${name} = ${value} (${source})`),
      },
      fix,
    },
  ]
}

function aboutPriming({ schema }: Names): string {
  const consumer = consumerOfSchema(schema)
  const verify =
    consumer === undefined ? '`verify` for each consumer' : inlineCommand(undefined, 'verify', { consumer })
  return `The SQL for this check corrects the estimate with temporary rows, and changes none of your events. If you have restored this database, also run ${verify}.`
}
