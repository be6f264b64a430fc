import type { Names } from '../../postgres/schema/names.ts'
import { unnamedOrigin } from '../../postgres/schema/origin.sql.ts'

/**
 * Builds `Version012Facts` for the topic $1. A backfill from an outbox of version 0.12 covers only the messages without an origin, and
 * counts before the first of them has had its turn.
 */
export function version012FactsSql({ quotedSchema: schema }: Names): string {
  const starts = `select from ${schema}.starts where topic = $1::text`
  return `jsonb_build_object('wasNeverLate', exists (select from ${schema}.record where not joined_late),
  'hasEarlierPast', exists (select from ${schema}.record where has_earlier_past),
  'firstCreatedAt', (select date_part('epoch', min(first_created_at)) * 1000 from ${schema}.received_kinds where topic = $1::text),
  'waitsForSome', exists (${starts} and waits),
  'handlesSome', exists (${starts} and not waits and reason <> 'startAt'),
  'hasUndecidedFirst', exists (select from ${schema}.origins where topic = $1::text and origin = '${unnamedOrigin}' and has_first)
    and not exists (${starts} and origin = '${unnamedOrigin}'),
  'handlesUnnamed', exists (${starts} and not waits and reason <> 'startAt' and origin = '${unnamedOrigin}')
    or exists (select from ${schema}.covered where topic = $1::text having bool_and(origin = '${unnamedOrigin}')))`
}
