import type { CitusNode } from '@inorder/harness'
import type { Change, CitusEvidence, Effect } from './judge.ts'
import { keys } from './writers.ts'

export const consumerName = 'billing'
export const inbox = `inbox_${consumerName}`

/**
 * All rows of a key are on one worker, because that is the case in which Citus commits in one phase. No constraint
 * refuses a doubled effect, and no lock makes a handler wait for the previous effect.
 */
export async function createTables(coordinator: CitusNode): Promise<void> {
  await coordinator.query(`
    create table orders (key text primary key, version int not null);
    create table changes (key text, version int, change_id text not null, primary key (key, version));
    create table effects (key text, turn int, change_id text not null, previous_id text, primary key (key, turn))`)
  for (const table of ['orders', 'changes', 'effects'])
    await coordinator.query(`select create_distributed_table($1, 'key')`, [table])
  await coordinator.query('insert into orders select unnest($1::text[]), 0', [keys])
}

export async function countRows(nodes: readonly CitusNode[], from: string): Promise<number> {
  const answers = await Promise.all(nodes.map((node) => node.query(`select from ${from}`)))
  return answers.flat().length
}

/** Counts the events of the outbox that are not yet both published and handled. */
export function countUnfinished(coordinator: CitusNode): Promise<number> {
  const handled = `select event_id from ${inbox}.events where status = 'published'`
  return countRows([coordinator], `outbox.events where status <> 'published' or event_id not in (${handled})`)
}

export async function readEvidence(coordinator: CitusNode): Promise<CitusEvidence> {
  const values = async (statement: string): Promise<string[]> =>
    (await coordinator.query<{ value: string }>(statement)).map(({ value }) => value)
  const atBothEnds = (statement: (schema: string) => string): Promise<string[]> =>
    values(['outbox', inbox].map(statement).join(' union all '))
  return {
    changes: await coordinator.query<Change>('select change_id as "changeId", key, version from changes'),
    events: await values('select type as value from outbox.events'),
    effects: await coordinator.query<Effect>(
      'select change_id as "changeId", key, previous_id as "previousId" from effects order by turn',
    ),
    attempts: await atBothEnds((schema) => `select split_part(error, E'\\n', 1) as value from ${schema}.failures`),
    unfinished: await atBothEnds(
      (schema) => `select status::text as value from ${schema}.events where status <> 'published'`,
    ),
  }
}
