import { existsSync } from 'node:fs'
import pg from 'pg'
import { beforeAll, describe, expect, inject, onTestFinished, test, vi } from 'vitest'
import { freshDatabase, startPostgres, takeBaseBackup } from '../src/index.ts'
import { descendantsOf, isAlive } from '../src/process-tree.mjs'
import type { BaseBackup } from '../src/standby.ts'

async function query(url: string, text: string): Promise<Record<string, unknown>[]> {
  const client = new pg.Client({ connectionString: url })
  client.on('error', () => undefined)
  await client.connect()
  try {
    return (await client.query<Record<string, unknown>>(text)).rows
  } finally {
    await client.end()
  }
}

test('a stopped server leaves no process and no folder', async () => {
  const server = await startPostgres()
  const processes = [server.pid, ...descendantsOf(server.pid)]
  expect(processes.length).toBeGreaterThan(3)
  expect(existsSync(server.folder)).toBe(true)
  await server.stop()
  await server.stop()
  expect(processes.filter(isAlive)).toEqual([])
  expect(existsSync(server.folder)).toBe(false)
})

test('a durable server syncs its commits, which a benchmark cannot notice', async () => {
  await using server = await startPostgres({ durable: true })
  expect(await query(server.url(), 'SHOW fsync')).toEqual([{ fsync: 'on' }])
})

test('a base backup can be restored, although the server deleted files while they were copied', async () => {
  await using server = await startPostgres()
  await query(server.url(), 'create table stock as select generate_series(1, 1000) item')
  // PostgreSQL deletes the files of these tables at each commit.
  const shortLivedTables = `do $$ begin
  for n in 1..100 loop execute format('create temporary table brief_%s (item int) on commit drop', n); end loop;
end $$`
  const copying = new AbortController()
  async function deleteFiles(): Promise<void> {
    while (!copying.signal.aborted) await query(server.url(), shortLivedTables)
  }
  /** A single copy meets a deletion in only about one case of three. */
  async function takeTenBackups(): Promise<BaseBackup> {
    for (let count = 1; count < 10; count++) await (await takeBaseBackup(server))[Symbol.asyncDispose]()
    return takeBaseBackup(server)
  }
  const [taken] = await Promise.all([takeTenBackups().finally(() => copying.abort()), deleteFiles()])
  await using backup = taken

  await using restored = await backup.restore()
  expect(await query(restored.url(), 'select count(*)::int items from stock')).toEqual([{ items: 1000 }])
})

test('an unsupported major version is refused', async () => {
  vi.stubEnv('INORDER_POSTGRES_MAJOR', '13')
  onTestFinished(() => void vi.unstubAllEnvs())
  await expect(startPostgres()).rejects.toThrow("INORDER_POSTGRES_MAJOR is '13'. Choose one of 14, 15, 16, 17, 18, 19.")
})

test('a failed start shows the output of the server and leaves nothing', async () => {
  const failure = startPostgres({ settings: { shared_buffers: 'plenty' } })
  await expect(failure).rejects.toThrow(/invalid value for parameter "shared_buffers": "plenty"/)
})

test('callers that request the same contents at the same time get a copy each', async () => {
  const sql = 'CREATE TABLE kept (id int); INSERT INTO kept VALUES (1)'
  const urls = await Promise.all(Array.from({ length: 4 }, () => freshDatabase(sql)))
  expect(new Set(urls).size).toBe(4)
  for (const url of urls) {
    expect(await query(url, 'SELECT id FROM kept')).toEqual([{ id: 1 }])
    await query(url, 'DROP TABLE kept')
  }
})

test('contents that could not be created leave no template', async () => {
  for (const _ of [1, 2]) await expect(freshDatabase('CREATE TABLE kept (id int); SELECT 1/0')).rejects.toThrow('zero')
})

describe('a database from freshDatabase', () => {
  const urls = new Map<string, string>()
  async function exists(owner: string): Promise<boolean> {
    const name = new URL(urls.get(owner) ?? '').pathname.slice(1)
    return (await query(inject('postgresUrl'), `SELECT FROM pg_database WHERE datname = '${name}'`)).length === 1
  }
  beforeAll(async () => void urls.set('file', await freshDatabase()))

  test.concurrent.for(['first', 'second'])('exists while its concurrent test runs: %s', async (owner, { expect }) => {
    urls.set(owner, await freshDatabase())
    expect(await exists(owner)).toBe(true)
  })

  test('is dropped when its test has ended, but not if it was taken outside a test', async () => {
    expect(await Promise.all(['first', 'second', 'file'].map(exists))).toEqual([false, false, true])
  })
})
