import { fromPg } from '@inorder/core'
import { diagnose } from '@inorder/core/doctor'
import { type PostgresServer, startPostgres } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { inorder } from './terminal.ts'

// Each question is put to two databases, of which the second has ten times the history. The events that the questions are about
// are older than that history, so a search from the newest event on would have to read everything.

/** `erase` reads a random sample of about 1,600 pages, so a much smaller table would leave no margin for that chance. */
const shortHistory = 12_000
const schemas = ['outbox', 'inbox_billing']
const beganMs = Date.now()
const minutesAgo = (minutes: number): string => new Date(beganMs - minutes * 60_000).toISOString()

let server: PostgresServer
let databases: { readonly url: string; readonly pool: pg.Pool }[]

async function databaseWith(history: number): Promise<(typeof databases)[number]> {
  const url = await server.createDatabase()
  const pool = new pg.Pool({ connectionString: url })
  for (const schema of schemas) {
    await inorder(['migrate', 'up', '--yes', '--url', url, '--schema', schema])
    const [longAgo, recently] = [`timestamptz '2020-01-01'`, `timestamptz '${minutesAgo(5)}'`]
    const skippedAt = schema === 'outbox' ? 'null' : longAgo
    await pool.query(`insert into ${schema}.events (event_id, topic, key, status, created_at, ready_at, published_at, failed_at)
      select md5(key || status)::uuid, 'orders', key, status, ${longAgo}, ${longAgo}, published_at, failed_at from (values
        ('stuck', 'held', null, ${longAgo}), ('stuck', 'pending', null, null), ('old', 'published', ${longAgo}, null),
        ('broken', 'failed', null, ${longAgo}), ('overtaken', 'failed', null, ${longAgo}), ('overtaken', 'published', ${longAgo}, null),
        ('late', 'published', ${recently}, null), ('unwanted', 'published', ${longAgo}, ${skippedAt})) old(key, status, published_at, failed_at);
      insert into ${schema}.events (event_id, topic, key, payload, status, created_at, ready_at, published_at)
      select lpad(to_hex(n), 32, '0')::uuid, 'orders', 'order-' || n, repeat('x', 300)::bytea, 'published', at, at, at
      from generate_series(1, ${history}) n, lateral (select timestamptz '${minutesAgo(0)}' - (${history} - n) * interval '3 s' as at) times;
      update ${schema}.events set created_at = now() where key = 'broken';
      analyze ${schema}.events`)
  }
  await pool.query('create extension pg_stat_statements')
  return { url, pool }
}

beforeAll(async () => {
  server = await startPostgres({ settings: { shared_preload_libraries: 'pg_stat_statements', autovacuum: 'off' } })
  databases = await Promise.all([shortHistory, 10 * shortHistory].map(databaseWith))
}, 120_000)

afterAll(async () => {
  await Promise.all(databases.map(({ pool }) => pool.end()))
  await server.stop()
})

const times: Readonly<Record<string, string>> = { TEN_MINUTES_AGO: minutesAgo(10) }

async function expectSameCost(question: string, answer: RegExp): Promise<void> {
  const buffers: number[] = []
  for (const { url, pool } of databases) {
    await pool.query('select pg_stat_statements_reset()')
    const { stdout, stderr } = await inorder([...question.split(' ').map((word) => times[word] ?? word), '--url', url])
    const { rows } = await pool.query<{ sum: string }>(
      'select sum(shared_blks_hit + shared_blks_read) from pg_stat_statements',
    )
    buffers.push(Number(rows[0]?.sum))
    expect.soft(stdout + stderr).toMatch(answer)
  }
  const [ofShort = 0, ofLong] = buffers
  console.log(`${question}: ${buffers.join(' and ')} buffers`)
  expect(ofLong).toBeLessThanOrEqual(2 * ofShort)
}

describe('ten times the history costs at most twice the buffers', () => {
  it.each([
    ['failed list', /overtaken.*broken.*stuck/s],
    ['failed list --schema inbox_billing', /overtaken.*broken.*stuck/s],
    ['events --status pending', /stuck/],
    ['events --key stuck --status pending held', /pending.*held/s],
    ['events --failed-before 2021-01-01', /overtaken.*broken.*stuck/s],
    ['events --published-from 2019-01-01 --published-to 2021-01-01', /unwanted.*overtaken.*old/s],
    ['verify --consumer billing --published-from TEN_MINUTES_AGO --json', /"handled":202\b/],
    ['erase --skipped --schema inbox_billing --dry-run --json', /"matched":1\b/],
    ['why stuck', /^held: .*--history|key stuck: 2 events/s],
  ])('for %s', expectSameCost)

  describe('with the index that the doctor prints', () => {
    beforeAll(async () => {
      const client = fromPg(databases[1]?.pool as pg.Pool)
      for (const schema of schemas) {
        const notes = async () =>
          (await diagnose({ client, schema })).findings.filter(({ evidence }) => 'index' in evidence)
        const found = await notes()
        expect(found).toMatchObject([{ severity: 'info' }])
        for (const { pool } of databases) await pool.query(found[0]?.fix?.lines[0] ?? '')
        expect(await notes()).toEqual([])
      }
      // An inbox from an earlier release has no record of the events that it stored before its migration.
      for (const { pool } of databases)
        await pool.query('update inbox_billing.record set has_earlier_past = true, last_earlier_id = 1e9')
    })

    it.each([
      ['why stuck', /key stuck: 2 events/],
      ['why old', /key old: 1 event/],
      ['why old --consumer billing', /handled by billing/],
      ['why stuck --consumer billing', /billing: .*held/],
      ['why overtaken --json', /"laterPublished":\{"events":1,"keys":1,"atLeast":false/],
      ['why no-such-key', /no event with this key/i],
      ['events --key overtaken --schema inbox_billing', /handled.*failed/s],
      ['replay --topic orders --key old --dry-run --json', /"matched":1\b/],
      ['erase --topic orders --key stuck --dry-run --json', /"skipped":2\b/],
      ['requeue --key broken --dry-run --json', /"matched":1,"leftOut":0/],
      ['requeue --key overtaken --dry-run --json', /"matched":0,"leftOut":1/],
    ])('for %s', expectSameCost)
  })
})
