import type { Row, Statement } from '../../contract/sql-client.ts'
import { withoutFlushSql } from '../../postgres/connection/session.sql.ts'
import { type Names, quoteBody, quoteLiteral } from '../../postgres/schema/names.ts'
import type { Broker, KnownBroker } from './judge-broker.ts'

/** No copy has this value, whether it comes from a dump, a template, a snapshot or a branch. */
const thisDatabaseSql = `concat(extract(epoch from pg_postmaster_start_time()), ' ', current_database())`

/**
 * Lists the brokers of a group, the latest first. Parameters: $1 relay group, $2 this relay. Reads `brokers` and `relays`. Locks: none.
 *
 * A relay that does not store its broker, as one of version 0.12, does not count as a user of any. `seen_by` stands in until a relay's heartbeat has told.
 */
export function knownBrokersStatement(names: Names, group: string, relay: string): Statement {
  const text = `select hosts, id, extract(epoch from seen_at) * 1000, seen_on = ${thisDatabaseSql},
  exists (select from ${names.table('relays')} r where r.relay_group = $1::text and r.id <> $2::text and r.expires_at > clock_timestamp()
    and coalesce(r.state ->> 'storesBroker' = 'true', r.id = b.seen_by)), seen_by is null
from ${names.table('brokers')} b where relay_group = $1::text order by seen_at desc`
  return { text, values: [group, relay] }
}

export function readKnownBrokers(rows: readonly Row[]): KnownBroker[] {
  return rows.map(([hosts, id, seenAtMs, isOfThisDatabase, isInUse, isAllowed]) => ({
    hosts: hosts as string,
    id: id as string,
    seenAtMs: Number(seenAtMs),
    isOfThisDatabase: isOfThisDatabase === 't',
    isInUse: isInUse === 't',
    isAllowed: isAllowed === 't',
  }))
}

/**
 * Stores the broker of a relay, and forgets other brokers that are replaced or were not seen for 30 days.
 *
 * Parameters: $1 relay group, $2 relay, $3 hosts, $4 id, $5 the hosts of the replaced brokers. Locks: those rows, skipping locked old ones.
 */
export function storeBrokerStatement(
  names: Names,
  group: string,
  relay: string,
  { hosts, id }: Broker,
  replaced: readonly string[] = [],
): Statement {
  const brokers = names.table('brokers')
  const text = `with forgotten as (delete from ${brokers} where (relay_group, hosts, id) in (
  select relay_group, hosts, id from ${brokers} where relay_group = $1::text and (hosts, id) <> ($3::text, $4::text)
    and (hosts = any($5::text[]) or seen_at < now() - interval '30 days') for update skip locked))
insert into ${brokers} (relay_group, seen_by, hosts, id, seen_on) select $1::text, $2::text, $3::text, $4::text, ${thisDatabaseSql} where ${withoutFlushSql}
on conflict (relay_group, hosts, id) do update set seen_at = excluded.seen_at, seen_by = excluded.seen_by, seen_on = excluded.seen_on`
  return { text, values: [group, relay, hosts, id, replaced] }
}

const valuesSql = (group: string, { hosts, id }: Broker): string => [group, hosts, id].map(quoteLiteral).join(', ')

/** The SQL with which a person lets a group publish to another broker. */
export function allowBrokerSql(names: Names, group: string, own: Broker): string {
  return `insert into ${names.table('brokers')} values (${valuesSql(group, own)}) on conflict do nothing;`
}

/** The same for all outboxes of a database that its role may change, because `relayMany` starts the relay of an idle outbox only later. */
export function allowBrokerEverywhereSql(group: string, own: Broker): string {
  const tables = `select c.oid from pg_class c join pg_attribute on attrelid = c.oid where relname = 'brokers' and attname = 'relay_group' and has_table_privilege(c.oid, 'insert')`
  const insert = `format('insert into %s values (%L, %L, %L) on conflict do nothing', t, ${valuesSql(group, own)})`
  return `do ${quoteBody(`declare t regclass; begin for t in ${tables} loop execute ${insert}; end loop; end`)};`
}
