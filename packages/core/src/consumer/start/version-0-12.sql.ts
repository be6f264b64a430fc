import { youngIds } from '../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { unnamedOrigin } from '../../postgres/schema/origin.sql.ts'

/**
 * Builds `Version012Facts` for the topic $1. A backfill from an outbox of version 0.12 covers only the messages without an origin, and
 * counts before the first of them has had its turn.
 */
export function version012FactsSql(names: Names): string {
  const schema = names.quotedSchema
  const starts = `select from ${schema}.starts where topic = $1::text`
  return `jsonb_build_object('wasNeverLate', exists (select from ${schema}.record where not joined_late),
  'hasEarlierPast', exists (select from ${schema}.record where has_earlier_past),
  'firstCreatedAt', (select date_part('epoch', min(first_created_at)) * 1000 from ${schema}.received_kinds where topic = $1::text),
  'hasYoungTopic', exists (select from ${schema}.starts join ${schema}.origins using (topic, origin)
    where has_first and not waits and reason not in ('backfill', 'startAt') and coalesce(substring(origin from '^[0-9]+')::numeric, 0) <= ${String(youngIds)}
      and topic in (select topic from ${schema}.received_kinds where first_at = (select min(first_at) from ${schema}.received_kinds))),
  'waitsForUnnamed', exists (${starts} and waits and origin = '${unnamedOrigin}') and not exists (select from ${schema}.covered where topic = $1::text),
  'waitsForSome', exists (${starts} and waits),
  'handlesSome', exists (${starts} and not waits and reason <> 'startAt'),
  'hasUndecidedFirst', exists (select from ${schema}.origins where topic = $1::text and origin = '${unnamedOrigin}' and has_first)
    and not exists (${starts} and origin = '${unnamedOrigin}'),
  'handlesUnnamed', exists (${starts} and not waits and reason <> 'startAt' and origin = '${unnamedOrigin}')
    or exists (select from ${schema}.covered where topic = $1::text having bool_and(origin = '${unnamedOrigin}')))`
}
