import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readBacklog } from '../../../src/entries/watch.ts'
import { fromPg, type LineFacts, type Row, type Statement } from '../../../src/index.ts'
import { countReleasedStatement, readReleased } from '../../../src/operate/actions/consequences.sql.ts'
import { countEventsStatement, readCounted } from '../../../src/operate/inspect/count-events.sql.ts'
import { lineFactsStatement, readFacts } from '../../../src/operate/inspect/event-facts.sql.ts'
import { readBlockedKeys, stoppedLanesStatement } from '../../../src/operate/inspect/stopped-lanes.sql.ts'
import { firstLane, lastLane, slotCount } from '../../../src/postgres/schema/lane.ts'
import {
  firstEventsStatement,
  readFirstEvents,
  readKeyPages,
  readKeysStatement,
} from '../../../src/relay/read/read-keys.sql.ts'
import { insert, type OutboxDatabase, outboxDatabase } from '../../support/outbox-database.ts'

/** The first event of a key in each state, and whether it blocks the second one. */
const cases = [
  { first: 'ready', blocks: false, change: 'attempts = 1' },
  { first: 'retrying', blocks: true, change: "attempts = 1, available_at = now() + interval '1 hour'" },
  { first: 'due for its retry', blocks: true, change: "attempts = 1, available_at = now() - interval '1 hour'" },
  { first: 'held', blocks: true, change: "status = 'held', failed_at = now()" },
  { first: 'scheduled', blocks: false, change: "status = 'scheduled', available_at = now() + interval '1 hour'" },
  { first: 'failed', blocks: false, change: "status = 'failed', failed_at = now()" },
  { first: 'published', blocks: false, change: "status = 'published', published_at = now()" },
]

let database: OutboxDatabase
const keys = new Map<string, { readonly lane: string; readonly ids: readonly [string, string] }>()
beforeAll(async () => {
  database = await outboxDatabase()
  for (const { first, change } of cases) {
    const { id, lane } = await insert(database.pool, 'key', 'first', first)
    const second = await insert(database.pool, 'key', 'second', first)
    await database.pool.query(`update outbox.events set ${change} where id = $1`, [id])
    keys.set(first, { lane, ids: [id, second.id] })
  }
})
afterAll(() => database[Symbol.asyncDispose]())

async function rowsOf(statement: Statement): Promise<readonly Row[]> {
  return (await database.session.run(statement)).rows
}

describe('a key', () => {
  it.each(cases)('whose first event is $first is blocked for every statement: $blocks', async ({ first, blocks }) => {
    const { names } = database
    const { lane, ids } = keys.get(first) ?? { lane: '0', ids: ['0', '0'] }
    const [page] = readKeyPages(await rowsOf(readKeysStatement(names)([lane], 10, null)))
    const sweep = readFirstEvents(
      await rowsOf(firstEventsStatement(names)(firstLane(0), lastLane(slotCount - 1), cases.length)),
    )
    const counted = readCounted(await rowsOf(countEventsStatement(names)(100)))
    const released = readReleased(await rowsOf(countReleasedStatement(names)([ids[0]])))
    const [around] = readFacts<LineFacts>(await rowsOf(lineFactsStatement(names)({ lane, id: ids[1], topic: first })))
    const listed = readBlockedKeys(await rowsOf(stoppedLanesStatement(names)(first, 10)))
    expect({
      read: page?.waitsMs !== null,
      swept: sweep.find((event) => event.lane === lane)?.waits,
      counted: counted.rows.some(({ topic, state }) => topic === first && state === 'blocked'),
      released: released.events === 1,
      explained: around?.stop?.id === ids[0],
      listed: listed.keys.some(({ blockedBy }) => blockedBy.id === ids[0]),
    }).toEqual({
      read: blocks,
      swept: blocks,
      counted: blocks,
      released: blocks,
      explained: blocks,
      listed: blocks,
    })
  })

  it('counts as blocked in the backlog as often', async () => {
    const backlog = await readBacklog({ client: fromPg(database.pool) })
    expect(backlog?.events.blocked).toBe(cases.filter(({ blocks }) => blocks).length)
  })
})
