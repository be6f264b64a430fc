import { type Names, quoteBody, quoteLiteral } from '../schema/names.ts'
import type { Migration } from './migration.ts'

/**
 * Stores how long each relay group keeps its published events. It neither locks nor reads `events`.
 *
 * - A separate table, because relays of earlier versions delete and rewrite the rows of `group_topics`.
 * - Roles have their rights by table. They get those that match their rights on `group_topics`, so that no relay or
 *   operator needs a new grant.
 * - It begins with what registered relays report. Otherwise the first relay without `retainPublishedMs` could delete
 *   what a stopped relay of an earlier version kept. Those relays report their default as 7 days.
 */
export const retentions: Migration = {
  name: '0006-retentions',
  statements: (names: Names) => [
    `create table ${names.table('retentions')} (
  relay_group text collate "C" not null,
  topic text collate "C" not null,
  retain_ms float8 check (retain_ms >= 0),
  purged_scope text,
  purged_to timestamptz,
  primary key (relay_group, topic)
)`,
    `insert into ${names.table('retentions')} (relay_group, topic, retain_ms)
select relay_group, coalesce(t.topic, ''), nullif(max(coalesce(r.state ->> 'retainPublishedMs', 'Infinity')::float8), 604800000)
from ${names.table('group_topics')} t join ${names.table('relays')} r using (relay_group)
where r.state -> 'retainPublishedMs' is not null group by 1, 2 on conflict do nothing`,
    `do ${quoteBody(`declare
  granted record;
begin
  for granted in
    select distinct case acl.grantee when 0 then 'public' else acl.grantee::regrole::text end grantee,
      case acl.privilege_type when 'SELECT' then 'select' else 'select, insert, update' end rights
    from pg_class c join pg_attribute a on a.attrelid = c.oid,
      aclexplode(coalesce(c.relacl, acldefault('r', c.relowner)) || a.attacl) acl
    where c.oid = ${quoteLiteral(names.table('group_topics'))}::regclass and acl.privilege_type in ('SELECT', 'INSERT')
  loop
    execute format('grant %s on %s to %s', granted.rights, ${quoteLiteral(names.table('retentions'))}, granted.grantee);
  end loop;
end`)}`,
  ],
  again: (names: Names) =>
    retentions.statements(names).map((text) => text.replace(/^create table /, 'create table if not exists ')),
}
