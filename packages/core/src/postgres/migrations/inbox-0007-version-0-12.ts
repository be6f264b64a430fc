import { isBackfilledSql, isWaitingPauseSql } from '../schema/backfill-marks.sql.ts'
import type { Names } from '../schema/names.ts'
import { unnamedOrigin } from '../schema/origin.sql.ts'
import { privateTrigger } from './inbox-0004-record.ts'
import { afterEachKind, guessLateJoinSql } from './inbox-0006-backfill.ts'

// This is the part of `inbox-0007-origin` that serves version 0.12: what it has stored, and its replicas during a rollout.
//
// While that version runs, its own triggers decide whether a topic waits, and store a wait as a pause. When only newer replicas are
// left, such a wait continues in `starts`.
//
// ROLLOUT 0.12: A later migration can drop the functions `await_backfill`, `end_needless_wait`, `choose_start`, `drop_covered`,
// `await_backfill_if_old` and `refuse_old_replicas`. It must then move those pauses to `starts` itself.

const isOld = (handlers: string): string => `not ${handlers} ? 'decidesStart'`

/**
 * Takes over the topics that version 0.12 has stored, and keeps its guess for each transaction that begins while that version is deployed.
 * `hasLetBegin` relies on that. If a consumer has begun with a newer version and needed no backfill, then a rollback does not make it late.
 */
export function takeOverVersion012(names: Names): string[] {
  const schema = names.quotedSchema
  return [
    `insert into ${schema}.origins (topic, origin, has_first)
select topic, '${unnamedOrigin}', false from (select topic from ${schema}.received_kinds union select topic from ${schema}.purged_topics) known
where not exists (select from ${schema}.origins where topic = known.topic)`,
    // The condition is not in a WHEN clause, because that would run with the rights of whoever owns `record_kinds`.
    ...privateTrigger(
      names,
      'await_backfill',
      afterEachKind(names),
      `if not (exists (select from ${schema}.deployments where coalesce(until, now()) >= now() and ${isOld('handlers')})
    and (exists (select from ${schema}.record where joined_late)
      or not exists (select from ${schema}.starts where not waits and reason <> 'backfill'))) then return null; end if;
  ${guessLateJoinSql(names)}`,
      'await_backfill_if_old',
    ),
  ]
}

/**
 * A replica of version 0.12 does not read `starts`. So its heartbeats fail while a topic waits there for which it has a handler, and
 * while the inbox has had events of an outbox about which neither version has decided. The heartbeat of a newer replica takes over the pauses of that version.
 */
export function refuseOldReplicas(names: Names): string[] {
  const [schema, holds, relays] = [names.quotedSchema, names.table('holds'), names.table('relays')]
  const isUndecided = `not exists (select from ${schema}.record where joined_at is not null or joined_late is not null
      union all select from ${schema}.starts where not waits union all select from ${schema}.covered)
    and exists (select from (select outbox_id from ${names.table('events')} order by id desc limit 1000) newest where outbox_id is not null
      union all select from ${schema}.origins where origin <> '${unnamedOrigin}')`
  const hasHandler = `coalesce(new.state #> array['handlers', 'named', k.type], new.state #> array['handlers', 'named', k.topic],
    new.state #> '{handlers,otherwise}') = 'true'`
  return privateTrigger(
    names,
    'refuse_old_replicas',
    `after update of state on ${relays} for each row when (new.state -> 'handlers' is not null)`,
    `if new.state -> 'handlers' ? 'decidesStart' then
    with ended as (delete from ${holds} where topic in (select topic from ${holds} where ${isWaitingPauseSql} for update skip locked)
      and not exists (select from ${relays} where expires_at > clock_timestamp() and ${isOld("state -> 'handlers'")}) returning topic, held_at),
    continued as (insert into ${schema}.starts (topic, origin, waits, reason, decided_at)
      select distinct topic, origin, true, 'version 0.12', held_at from ended join ${schema}.origins using (topic) on conflict do nothing)
    update ${names.table('settings')} set holds_version = holds_version + 1 where exists (table ended);
  elsif ${isUndecided}
    or exists (select from ${schema}.starts s join ${schema}.received_kinds k using (topic)
      where waits and ${hasHandler} and not ${isBackfilledSql(names, 's.topic', 's.origin')}) then
    raise 'This consumer waits for a backfill in a later version, or has not yet begun there. Version 0.12 could begin in the middle of its keys, so upgrade @inorder/core';
  end if;`,
  )
}
