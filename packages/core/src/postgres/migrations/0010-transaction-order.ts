import { commitOrderFunctionSql, type Renumbering } from './0009-commit-order.ts'
import type { Migration } from './migration.ts'

/**
 * - A row with its own `created_at` never causes a move. It moves only behind a usual row of its transaction and its key, which it
 *   would otherwise pass.
 * - One statement renumbers a large import for less than a statement for each row. SQL promises no order for the rows of an update, so
 *   if the new ids come out in another order, the loop renumbers them again.
 */
export const inOrderOfTransaction: Renumbering = (events) => ({
  variables: `  overtaken bigint[];\n  moving bigint;`,
  steps: `  overtaken := array(
    with own as materialized (
      select e.id, e.lane, e.created_at = now() is_usual from ${events} e where e.id between new.id and last_id and e.xid = new.xid)
    select id from (
      select own.id, bool_or(own.is_usual) over (partition by own.lane order by own.id) moves from own where (own.lane in (select unnest(array(
        select e.lane from ${events} e
        where e.id between new.id and last_id and (e.lane in (select unnest(array(select lane from own where is_usual)))) is true
        group by e.lane
        having min(e.id) filter (where e.xid = new.xid and e.created_at = now() and e.status = 'pending')
          < max(e.id) filter (where e.xid <> new.xid))))) is true) of_overtaken_keys
    where moves order by id);
  if cardinality(overtaken) > 100 then
    with moved as (
      update ${events} e set id = default from unnest(overtaken) given(id)
      where e.id = given.id and e.id between overtaken[1] and last_id returning given.id old_id, e.id new_id)
    select array_agg(new_id order by old_id) into overtaken from moved;
    if overtaken is null or overtaken = array(select unnest(overtaken) order by 1) then
      return null;
    end if;
  end if;
  foreach moving in array overtaken loop
    update ${events} set id = default where id = moving;
  end loop;`,
})

/** The events of one transaction keep their order, also if one of them has its own `created_at`. The step locks no table. */
export const transactionOrder: Migration = {
  name: '0010-transaction-order',
  statements: (names) => commitOrderFunctionSql(names, inOrderOfTransaction),
}
