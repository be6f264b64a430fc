import { prime } from '../../postgres/migrations/0003-prime.ts'
import { type PlanFacts, type PlannerSetting, resetSettingSql } from './plans.sql.ts'
import { unlessPagesSql, vacuumSql } from './repair-schema.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { advice, type Found, sql } from './finding.ts'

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
      ? sql(unlessPagesSql(names, prime.again?.(names) ?? []), vacuumSql(names, 'events'))
      : resets.length > 0
        ? sql(...resets)
        : advice(`Reset ${elsewhere.map(({ name }) => name).join(', ')} for the roles that run relays.`)
  return [
    {
      severity: 'error',
      what: `PostgreSQL would read the whole event table each time it runs these statements of Inorder: ${bad.map(({ statement }) => statement).join(', ')}.`,
      evidence: {
        statements: bad.map(({ statement }) => statement),
        indexes: [...new Set(bad.flatMap(({ plan }) => plan.indexes))],
        plannerSettings: settings.map(({ name, value, source }) => `${name} = ${value} (${source})`),
      },
      fix,
    },
  ]
}
