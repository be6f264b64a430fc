import { isBackfilledSql, isWaitingPauseSql } from '../schema/backfill-marks.sql.ts'
import type { Names } from '../schema/names.ts'
import { migratedAtSql, unnamedOrigin } from '../schema/origin.sql.ts'
import { privateTrigger } from './inbox-0004-record.ts'

// This is the part of `inbox-0007-origin` that serves version 0.12: what it has stored, and its replicas during a rollout.

/** Takes over the topics and the waits that version 0.12 has stored, and drops its triggers for the wait. */
export function takeOverVersion012(names: Names): string[] {
  const schema = names.quotedSchema
  return [
    `insert into ${schema}.origins (topic, origin, has_first)
select topic, '${unnamedOrigin}', false from (select topic from ${schema}.received_kinds union select topic from ${schema}.purged_topics) known
where not exists (select from ${schema}.origins where topic = known.topic)`,
    `insert into ${schema}.starts (topic, origin, waits, reason, decided_at)
select topic, '${unnamedOrigin}', true, 'version 0.12', held_at from ${names.table('holds')} where ${isWaitingPauseSql} on conflict do nothing`,
    ...['await_backfill', 'end_needless_wait', 'choose_start'].map(
      (name) => `drop function if exists ${schema}.${name} cascade`,
    ),
  ]
}

/**
 * A replica of version 0.12 cannot wait in a migrated inbox. So its heartbeats fail while a topic waits for which it has a handler, and
 * while its consumer has never begun, because the first message may have to wait. Version 0.12 decides only at its first message, so a replica
 * that has merely run has not begun.
 *
 * A wait that version 0.12 has stored keeps its pause until the last lease of that version has ended. It then continues in `starts`.
 *
 * ROLLOUT 0.12: A later migration can drop this trigger, and the unused function `drop_covered`. It must then delete those pauses itself.
 */
export function refuseOldReplicas(names: Names): string[] {
  const [schema, holds, relays] = [names.quotedSchema, names.table('holds'), names.table('relays')]
  const isOld = (handlers: string): string => `not ${handlers} ? 'decidesStart'`
  const hasBegun = `exists (select from ${schema}.received_kinds where first_at < ${migratedAtSql(names)}
      union all select from ${schema}.record where not joined_late
      union all select from ${schema}.starts where not waits union all select from ${schema}.covered)`
  const hasHandler = `coalesce(new.state #> array['handlers', 'named', k.type], new.state #> array['handlers', 'named', k.topic],
    new.state #> '{handlers,otherwise}') = 'true'`
  return privateTrigger(
    names,
    'refuse_old_replicas',
    `after update of state on ${relays} for each row when (new.state -> 'handlers' is not null)`,
    `if new.state -> 'handlers' ? 'decidesStart' then
    delete from ${holds} where topic in (select topic from ${holds} where ${isWaitingPauseSql} for update skip locked)
      and not exists (select from ${relays} where expires_at > clock_timestamp() and ${isOld("state -> 'handlers'")});
    if found then update ${names.table('settings')} set holds_version = holds_version + 1; end if;
  elsif not ${hasBegun}
    or exists (select from ${schema}.starts s join ${schema}.received_kinds k using (topic)
      where waits and ${hasHandler} and not ${isBackfilledSql(names, 's.topic', 's.origin')}) then
    raise 'This consumer is new or waits for a backfill, and its inbox has been migrated by a later version. Version 0.12 could begin in the middle of its keys there, so upgrade @inorder/core';
  end if;`,
  )
}
