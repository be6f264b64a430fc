import type { CitusNode } from '@inorder/harness'
import type { Change, CitusEvidence, Effect } from './judge.ts'
import type { Layout } from './layouts.ts'
import { keys } from './writers.ts'

export const consumerName = 'billing'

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
  const counts = await readAll(nodes, `select count(*) as value from ${from}`)
  return counts.reduce((sum, count) => sum + Number(count), 0)
}

export async function countUnfinished({ outboxes, inbox }: Layout): Promise<number> {
  const written = await countRows(outboxes, 'outbox.events')
  const unpublished = await countRows(outboxes, `outbox.events where status <> 'published'`)
  const handled = await countRows([inbox], `inbox_${consumerName}.events where status = 'published'`)
  return unpublished + written - handled
}

export async function readEvidence(coordinator: CitusNode, { outboxes, inbox }: Layout): Promise<CitusEvidence> {
  const atBothEnds = async (statement: (schema: string) => string): Promise<string[]> => [
    ...(await readAll(outboxes, statement('outbox'))),
    ...(await readAll([inbox], statement(`inbox_${consumerName}`))),
  ]
  return {
    changes: await coordinator.query<Change>('select change_id as "changeId", key, version from changes'),
    events: await readAll(outboxes, 'select type as value from outbox.events'),
    effects: await coordinator.query<Effect>(
      'select change_id as "changeId", key, previous_id as "previousId" from effects order by turn',
    ),
    attempts: await atBothEnds((schema) => `select split_part(error, E'\\n', 1) as value from ${schema}.failures`),
    unfinished: await atBothEnds(
      (schema) => `select status as value from ${schema}.events where status <> 'published'`,
    ),
  }
}

async function readAll(nodes: readonly CitusNode[], statement: string): Promise<string[]> {
  const answers = await Promise.all(nodes.map((node) => node.query<{ value: string }>(statement)))
  return answers.flat().map(({ value }) => value)
}
