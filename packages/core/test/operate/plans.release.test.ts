import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { purgeInboxStatement } from '../../src/consumer/processed-events.sql.ts'
import type { Statement } from '../../src/index.ts'
import {
  absentEventsStatement,
  lanesOfEventsStatement,
  overtakenLanesStatement,
  overtakenRows,
} from '../../src/operate/actions/collect-events.sql.ts'
import {
  countLaterPublishedStatement,
  countReleasedStatement,
  deletedWithSqlStatement,
  laterRows,
  oldestTriedStatement,
} from '../../src/operate/actions/consequences.sql.ts'
import {
  discardStatement,
  eraseInInboxStatement,
  eraseStatement,
  requeueStatement,
  rescheduleStatement,
} from '../../src/operate/actions/event-actions.sql.ts'
import { orderingStateStatement } from '../../src/operate/actions/set-ordering.sql.ts'
import { stampLanesStatement, type TakeParameters } from '../../src/operate/actions/take-events.sql.ts'
import type { EventCriteria } from '../../src/operate/filter.sql.ts'
import { collectGivenStatement, type CollectPath, collectStatement } from '../../src/operate/inspect/collect.sql.ts'
import { countEventsStatement, estimatePublishedStatement } from '../../src/operate/inspect/count-events.sql.ts'
import { createKeyIndexSql } from '../../src/operate/inspect/key-index.sql.ts'
import { inboxKinds } from '../../src/postgres/migrations/inbox-0003-kinds.ts'
import { countPurgeableStatement, maxPurge, purgeStatement } from '../../src/postgres/retention/purge.sql.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'
import type { Plan, PlanSession } from '../plans/explain.ts'
import { type Expectation, pages, problemsOf } from '../plans/gate.ts'
import { floodCases, readingCases } from './reading-cases.ts'
import { fill, type PlanDatabase, planDatabase } from '../plans/plan-database.ts'

const names = namesOf('outbox')
/** Rows in each state, and events that one statement changes. */
const backlog = 20_000
const batch = 1000
const looked = 10_000

const all: EventCriteria = {
  statuses: ['pending', 'scheduled', 'held', 'failed', 'published'],
  topic: 'orders',
  key: null,
  lane: null,
  type: null,
  cause: null,
  outcome: 'rejected',
  failedAfter: null,
  failedBefore: null,
  createdAfter: null,
  createdBefore: null,
  publishedFrom: null,
  publishedTo: null,
  only: [],
}

interface Ids {
  readonly failed: readonly string[]
  readonly pending: readonly string[]
  readonly eventIds: readonly string[]
  readonly lanes: readonly string[]
  readonly first: string
}

interface Case {
  readonly statement: (ids: Ids) => Statement
  readonly expected: Expectation
}

function take(ids: readonly string[], changes: Partial<EventCriteria> = {}): TakeParameters {
  const audit = { action: randomUUID(), actor: 'jane', verb: 'test', filter: '{}' }
  return { criteria: { ...all, outcome: null, ...changes }, ids, shut: [], audit }
}

/** Each row that is looked at is one page, and the last failure of it three more. */
const stretch = (index: string): Expectation => ({
  indexes: { e: index },
  buffers: pages({ scans: looked, rows: looked }),
})
const collect =
  (path: CollectPath): Case['statement'] =>
  () =>
    collectStatement(names, path)(all, [null, null])
/** Each id is looked up to lock its row and again to change it, and its failures besides. */
const changed: Expectation = { indexes: { e: 'events_pkey' }, buffers: pages({ scans: 4 * batch, written: batch }) }

const cases: Readonly<Record<string, Case>> = {
  'collect failed': { statement: collect('failed'), expected: stretch('failed') },
  'collect undated': { statement: collect('undated'), expected: stretch('failed') },
  'collect pending': { statement: collect('in-line'), expected: stretch('lane') },
  'collect waiting': { statement: collect('waiting'), expected: stretch('waiting') },
  'collect published': { statement: collect('published'), expected: stretch('published') },
  'collect held': { statement: collect('held'), expected: stretch('held') },
  'collect arrived': { statement: collect('arrived'), expected: stretch('arrival') },
  'collect due': { statement: collect('due'), expected: stretch('waiting') },
  'collect published without a time': { statement: collect('published-undated'), expected: stretch('published') },
  'collect a key': {
    statement: () => collectStatement(names, 'key')({ ...all, key: 'failed-7' }, [null, null]),
    expected: { indexes: { e: 'key_history' }, buffers: pages({ scans: 2, rows: 2 }) },
  },
  'count later published of a key': {
    statement: ({ first, failed }) => countLaterPublishedStatement(names, 'failed-7')(first, failed),
    expected: { indexes: { keyHistory: 'key_history' }, buffers: pages({ scans: 1, rows: 1 }) },
  },
  'collect ids': {
    statement: ({ failed }) => collectGivenStatement(names, 'id')(all, failed),
    expected: { indexes: { e: 'events_pkey' }, buffers: pages({ scans: 2 * batch, rows: batch }) },
  },
  'collect event ids': {
    statement: ({ eventIds }) => collectGivenStatement(names, 'event_id')(all, eventIds),
    // With the same indexes, PostgreSQL 14 reads up to 9.1 pages for each id.
    expected: { indexes: { e: 'events_event_id_key' }, buffers: pages({ scans: 2 * batch, rows: 2 * batch }) },
  },
  requeue: {
    statement: ({ failed }) => requeueStatement(names)(take(failed, { statuses: ['failed', 'held'] })),
    expected: changed,
  },
  discard: {
    statement: ({ failed }) => discardStatement(names)(take(failed, { statuses: ['failed'] })),
    expected: changed,
  },
  'reschedule to now': {
    statement: ({ pending }) => rescheduleStatement(names)(take(pending, { only: ['waiting'] }), null),
    expected: changed,
  },
  'reschedule to later': {
    statement: ({ pending }) => rescheduleStatement(names)(take(pending), '2030-01-01T00:00:00Z'),
    expected: changed,
  },
  stamp: {
    statement: ({ lanes }) => stampLanesStatement(names)({ lanes, after: lanes.map(() => '-1') }),
    expected: {
      indexes: { behind: 'lane', e: 'events_pkey' },
      buffers: pages({ scans: 3 * batch, rows: batch, written: batch }),
    },
  },
  'count later published': {
    statement: ({ first, failed }) => countLaterPublishedStatement(names)(first, failed),
    expected: { indexes: { events: 'events_pkey' }, buffers: pages({ rows: laterRows }) },
  },
  'look for a deletion with SQL': {
    statement: ({ first }) => deletedWithSqlStatement(names, first),
    expected: { indexes: { events: 'events_pkey', p: 'published' }, buffers: pages({ scans: 3, rows: backlog }) },
  },
  'find overtaken lanes': {
    statement: ({ first, failed, lanes }) =>
      overtakenLanesStatement(names)(first, { lanes, ids: failed.slice(0, lanes.length) }, failed),
    expected: { indexes: { events: 'events_pkey' }, buffers: pages({ rows: overtakenRows }) },
  },
  'lanes of events': {
    statement: ({ failed }) => lanesOfEventsStatement(names)(failed),
    expected: { indexes: { events: 'events_pkey' }, buffers: pages({ scans: batch, rows: batch }) },
  },
  'oldest tried': {
    statement: ({ failed }) => oldestTriedStatement(names, failed),
    expected: { indexes: { events: 'events_pkey' }, buffers: pages({ scans: batch, rows: batch }) },
  },
  'absent events': {
    statement: ({ failed }) => absentEventsStatement(names, 'id', failed),
    expected: { indexes: { events: 'events_pkey' }, buffers: pages({ scans: batch, rows: batch }) },
  },
  erase: {
    statement: ({ failed }) => eraseStatement(names)(take(failed, { statuses: ['failed'] })),
    expected: changed,
  },
  'erase in an inbox': {
    statement: ({ failed }) => eraseInInboxStatement(names)(take(failed, { statuses: ['failed'] })),
    expected: changed,
  },
  'count released': {
    statement: ({ pending }) => countReleasedStatement(names)(pending),
    expected: { indexes: { e: 'events_pkey', behind: 'lane' }, buffers: pages({ scans: 2 * batch, rows: batch }) },
  },
  purge: {
    statement: () => purgeStatement(names)({ retainMs: 0, isExcept: true, topics: [] }, batch),
    expected: {
      indexes: { events: 'published', taken: 'events_pkey', e: 'events_pkey' },
      buffers: pages({ scans: 3 * batch, rows: batch, written: batch }),
    },
  },
  'purge behind events that another topic keeps': {
    statement: () => purgeStatement(names)({ retainMs: 0, isExcept: false, topics: ['mails'] }, batch),
    expected: {
      indexes: { events: 'published', taken: 'events_pkey', e: 'events_pkey' },
      buffers: pages({ rows: maxPurge }),
    },
  },
  'count what can be purged': {
    statement: () => countPurgeableStatement(names)({ retainMs: 0, isExcept: true, topics: [] }, batch),
    expected: { indexes: { events: 'published' }, buffers: pages({ rows: batch }) },
  },
  'count events': {
    statement: () => countEventsStatement(names)(looked),
    expected: {
      indexes: { unpublished: 'lane', waiting: 'waiting', held: 'held', ended: 'failed', oldest: 'arrival' },
      buffers: pages({ scans: 4, rows: 3 * looked + 1000 }),
    },
  },
  'estimate published': {
    statement: () => estimatePublishedStatement(names),
    // Chance takes each page or leaves it: of 1,600 it takes more than 160 too many in one of 30,000 at most.
    expected: { indexes: {}, buffers: pages({ rows: 1600 + 160 }) },
  },
  'ordering state': {
    statement: () => orderingStateStatement(names),
    expected: { indexes: { unpublished: 'lane', waiting: 'waiting' }, buffers: pages({ scans: 2, rows: 2 }) },
  },
  ...readingCases(all),
}

let database: PlanDatabase
let session: PlanSession
let ids: Ids

async function openSession(): Promise<void> {
  session = await database.session()
  const nothing: Ids = { failed: [], pending: [], eventIds: [], lanes: [], first: '0' }
  for (const [number, { statement }] of Object.values(cases).entries())
    await session.prepare(`verb_${number}`, statement(nothing))
}

/** A thousand of each, spread over all of them. */
async function idsOf(where: string): Promise<{ id: string; event_id: string; lane: string }[]> {
  const { rows } = await database.outbox.pool.query<{ id: string; event_id: string; lane: string }>(
    `select id, event_id, lane from outbox.events where ${where} and id % ${backlog / batch} = 0 order by id limit ${batch}`,
  )
  return rows
}

function sequentialTables(plan: Plan): string[] {
  const found = plan.text.matchAll(/"Node Type": "Seq Scan"[^[\]{}]*"Relation Name": "(\w+)"/g)
  return [...found]
    .map(([, table = '']) => table)
    .filter((table) => ['events', 'failures', 'processed_events'].includes(table))
}

beforeAll(async () => {
  database = await planDatabase()
  await database.outbox.pool.query(createKeyIndexSql(names))
  await openSession()
  const { pool } = database.outbox
  await fill(pool, backlog, "'published-' || n", { status: "'published'", published_at: "now() - n * interval '1 ms'" })
  await fill(pool, backlog, "'failed-' || n", {
    status: "'failed'",
    failed_at: "now() - n * interval '1 ms'",
    last_error: "'no'",
  })
  await fill(pool, backlog, "'waiting-' || n", { attempts: '1', available_at: "now() + interval '1 day'" })
  await fill(pool, backlog, "'line-' || n")
  await pool.query(
    `insert into outbox.failures (event, at, requeues, attempt, relay, outcome, error) select id, now(), 0, 1, 'r', 'rejected', 'no' from outbox.events where status = 'failed'`,
  )
  await pool.query(
    `insert into outbox.processed_events (consumer, event_id, processed_at) select 'c' || n % 10, gen_random_uuid(), now() - n * interval '1 s' from generate_series(1, ${backlog}) n`,
  )
  const [failed, pending, line] = [
    await idsOf("status = 'failed'"),
    await idsOf('attempts = 1'),
    await idsOf("key like 'line-%'"),
  ]
  ids = {
    failed: failed.map(({ id }) => id),
    pending: pending.map(({ id }) => id),
    eventIds: failed.map(({ event_id }) => event_id),
    lanes: line.map(({ lane }) => lane),
    first: '1',
  }
})
afterAll(() => database[Symbol.asyncDispose]())

function everyVerbKeepsItsPlan(): void {
  it.each(['unnamed', 'generic'] as const)(
    'the plan of every operator statement reads only what it needs, %s',
    async (planning) => {
      const found: Record<string, string[]> = {}
      for (const [number, [name, { statement, expected }]] of Object.entries(cases).entries()) {
        const plan = await session.explain(`verb_${number}`, statement(ids), planning)
        // Operators switch JIT off, so the estimate does not matter. A list of event ids may be looked up as a bitmap, as one
        // of row ids may. A generic plan keeps the filter's lookup of the first event of a key, which only a list runs.
        const allowed = ['e is read through a bitmap of events_event_id_key', 'head is read through lane']
        const problems = [...problemsOf({ ...plan, cost: 0 }, expected), ...sequentialTables(plan)].filter(
          (problem) => !allowed.includes(problem),
        )
        if (problems.length > 0) found[name] = [...problems, plan.text]
      }
      expect(found).toEqual({})
    },
  )

  it('purging the inbox of a consumer uses its index', async () => {
    const plan = await session.explain(
      '',
      purgeInboxStatement(names)({ consumer: 'c3', retentionMs: 0, limit: batch }),
      'unnamed',
    )
    expect(sequentialTables(plan)).toEqual([])
    expect(plan.text).toContain('"processed"')
    expect(plan.buffers).toBeLessThan(pages({ scans: batch, rows: 2 * batch }))
  })
}

describe('every statement of an operator', () => {
  describe('with the statistics and plans of an empty table', everyVerbKeepsItsPlan)

  describe('with fresh statistics', () => {
    beforeAll(async () => {
      await database.outbox.pool.query('analyze')
      await openSession()
    })
    everyVerbKeepsItsPlan()
  })
})

const kinds = {
  'held events': "'orders', null, 'held'",
  'failed events': "'orders', null, 'failed'",
  'unreadable messages': "'inorder.unreadable', null, 'held'",
  'reports of damage': "'inorder.unreadable', 'inorder.damage', 'held'",
}

it.each(Object.entries(kinds))('no statement of an inbox reads through a flood of %s', async (_, flood) => {
  await using flooded = await planDatabase()
  const { pool } = flooded.outbox
  for (const text of inboxKinds.statements(names)) await pool.query(text)
  const add = (kind: string, rows: number): Promise<unknown> =>
    pool.query(
      `insert into outbox.events (topic, type, status, failed_at) select ${kind}, clock_timestamp() from generate_series(1, ${rows})`,
    )
  await fill(pool, backlog, "'published-' || n", { status: "'published'", published_at: 'now()' })
  await fill(pool, 5, "'line-' || n")
  for (const kind of Object.values(kinds)) await add(kind, 1)
  const planner = await flooded.session()
  await flooded.analyze()
  await add(flood, backlog)
  for (const statistics of ['from before the flood', 'fresh']) {
    for (const [name, [statement, rows]] of Object.entries(floodCases)) {
      const plan = await planner.explain('', statement, 'unnamed')
      expect
        .soft(plan.rows, `${name}, with statistics that are ${statistics}, through ${JSON.stringify(plan.indexes)}`)
        .toBeLessThan(rows + 50)
    }
    await flooded.analyze()
  }
})
