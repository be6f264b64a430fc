import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freshDatabase } from '@inorder/harness'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { failed, databaseFixture, type DatabaseFixture } from './database.ts'
import { inorder, objects } from './terminal.ts'

let fixture: DatabaseFixture
const cli: DatabaseFixture['cli'] = (...args) => fixture.cli(...args)

beforeEach(async () => {
  fixture = await databaseFixture()
  return async () => fixture.pool.end()
})

/** Writes down a relay that is alive. */
async function aliveRelay(): Promise<void> {
  await fixture.pool.query(
    `insert into outbox.relays (id, relay_group, host, pid, version, expires_at) values ('r', 'default', 'h', 1, '1', now() + interval '1 hour')`,
  )
  await fixture.pool.query(`insert into outbox.group_topics values ('default', null)`)
}

/** A server may show other findings to a test than to its neighbours: slots and sessions are of the whole server. */
const ours = (text: string): string[] =>
  text
    .split('\n')
    .filter((line) => !/(horizon|idle-transactions|prepared-transactions|replication-slots|durability)/.test(line))

describe('npx @inorder/cli doctor', () => {
  test('shows findings as a table, worst first, each with its fix; an error exits with 1', async () => {
    await fixture.pool.query('alter sequence outbox.events_id_seq cache 10')
    await fixture.insert(2, failed)
    const { code, stdout, stderr } = await cli('doctor')
    expect(code).toBe(1)
    expect(stderr).toBe('')
    const lines = ours(stdout)
    expect(lines[0]).toMatch(/^severity {2}check +finding$/)
    expect(lines[1]).toMatch(
      /^error {5}id-sequence +The sequence outbox\.events_id_seq does not number events in order: its cache is 10,/,
    )
    expect(lines[2]).toMatch(/^warning {3}relays +No relay is alive\.$/)
    expect(lines[3]).toMatch(/^warning {3}failed-events +2 events failed/)
    expect(stdout).toContain('alter table "outbox".events alter column id set cache 1 set increment by 1 set no cycle;')
    expect(stdout).toMatch(/^failed-events +command +npx @inorder\/cli failed groups --url \S+$/m)
    expect(stdout).toMatch(/\n\d+ checks: 1 error, \d+ warnings, \d+ notes?\.\n$/)
  })

  test('prints statements of several lines below the table, exactly as they must be run', async () => {
    await fixture.pool.query('drop function outbox.enqueue')
    const { code, stdout } = await cli('doctor')
    const [statements = ''] = /^-- .*;$/ms.exec(stdout) ?? []
    await fixture.pool.query(statements)
    expect([code, (await cli('doctor')).code]).toEqual([1, 0])
  })

  test('gives the same advice once', async () => {
    await aliveRelay()
    const unavailable = ['a', 'b'].map((destination) => ({ destination, forMs: 1, cause: 'the lookup failed' }))
    await fixture.pool.query('update outbox.relays set state = $1', [{ unavailable }])
    expect((await cli('doctor')).stdout.match(/Fix what the error names/g)).toHaveLength(1)
  })

  test('prints one object a line for scripts, with every check; a warning exits with 0', async () => {
    await fixture.insert(1, failed)
    await aliveRelay()
    const ended = await cli('doctor', '--json')
    expect(ended.code).toBe(0)
    const findings = objects(ended)
    expect(findings.find(({ id }) => id === 'failed-events')).toEqual({
      id: 'failed-events',
      severity: 'warning',
      what: '1 event failed, and its key continued without it.',
      evidence: { events: 1, topics: ['orders: 1'] },
      fix: { kind: 'command', lines: ['npx @inorder/cli failed groups'] },
    })
    expect(findings.find(({ id }) => id === 'relays')).toMatchObject({ severity: 'ok' })
  })

  test('--all includes passed checks', async () => {
    await aliveRelay()
    const { code, stdout } = await cli('doctor', '--all')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^ok +relays +A relay is alive\.$/m)
  })

  test('checks the given roles and inboxes', async () => {
    await fixture.insert(1, { status: `'published'`, published_at: `now() - interval '2 days'` })
    const ended = await cli('doctor', '--json', '--relay-role', 'no such role', '--inbox', 'billing=1')
    expect(ended.code).toBe(1)
    expect(objects(ended)).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ id: 'rights', severity: 'error', evidence: { role: 'no such role', use: 'relay' } }),
        expect.objectContaining({ id: 'inbox-retention', severity: 'warning' }),
      ]),
    )
    expect(await cli('doctor', '--inbox', 'billing')).toMatchObject({ code: 2 })
    expect(await cli('doctor', '--retain-days', 'x')).toMatchObject({ code: 2 })
  })

  test('checks the broker of the configuration, unless disabled', async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'inorder-doctor-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    writeFileSync(
      join(cwd, 'inorder.config.ts'),
      `const finding = { severity: 'error', what: 'the disk is full', fix: 'Buy another one' }
export default {
  url: ${JSON.stringify(fixture.url)},
  relay: {
    publisher: () => ({
      name: 'own',
      connect: async () => undefined,
      check: async () => ({ ok: false, findings: [finding] }),
      close: async () => undefined,
    }),
  },
}
`,
    )
    const asked = await inorder(['doctor'], { cwd })
    expect(asked.code).toBe(1)
    expect(asked.stdout).toMatch(/^error +publisher +own: the disk is full\.$/m)
    expect(asked.stdout).toMatch(/^publisher +advice +Buy another one$/m)
    expect((await inorder(['doctor', '--no-broker'], { cwd })).stdout).not.toContain('the disk is full')
  })
})

describe('npx @inorder/cli migrate status', () => {
  test('lists applied and missing steps, and exits with 1 when the schema is behind', async () => {
    const current = await cli('migrate', 'status')
    expect(current).toMatchObject({ code: 0, stderr: '' })
    expect(current.stdout).toMatch(/^step +state\n0001-tables +applied\n[\s\S]*\nThe schema is up to date\.\n$/)
    await fixture.pool.query(`delete from outbox.migrations where name = '0004-statistics'`)
    const behind = await cli('migrate', 'status')
    expect(behind.code).toBe(1)
    expect(behind.stdout).toMatch(/^0004-statistics +missing$/m)
    expect(behind.stdout).toContain('The schema is behind this version: npx @inorder/cli migrate up')
    expect(objects(await cli('migrate', 'status', '--json'))).toMatchObject([
      { state: 'behind', missing: ['0004-statistics'] },
    ])
  })

  test('reports a schema ahead of this version without failing', async () => {
    await fixture.pool.query(`insert into outbox.migrations (name) values ('0099-later')`)
    const { code, stdout } = await cli('migrate', 'status')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^0099-later +of a later version$/m)
    expect(stdout).toContain('The schema is ahead')
  })

  test('exits with 1 when there is no outbox', async () => {
    const { code, stdout } = await inorder(['--url', await freshDatabase(), 'migrate', 'status'])
    expect(code).toBe(1)
    expect(stdout).toContain('There is no outbox in schema "outbox"')
  })
})

test('npx @inorder/cli health returns an exit code for probes', async () => {
  expect(await cli('health')).toMatchObject({
    code: 1,
    stdout: 'not healthy: the schema is current, relays alive: 0\n',
  })
  await aliveRelay()
  expect(await cli('health')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^healthy: the schema is current, relays alive: 1\n/) as string,
  })
  expect(objects(await cli('health', '--json'))).toMatchObject([{ healthy: true, schema: 'current', relays: 1 }])
  expect(await cli('health', '--group', 'others')).toMatchObject({ code: 1 })
  expect(await cli('--schema', 'elsewhere', 'health')).toMatchObject({
    code: 1,
    stdout: 'not healthy: the schema is missing\n',
  })
  expect(await inorder(['--url', 'postgres://127.0.0.1:1/x', 'health'])).toMatchObject({ code: 3, stdout: '' })
})

describe('npx @inorder/cli ordering', () => {
  test('shows the mode, and changes it after a confirmation', async () => {
    expect(await cli('ordering', 'show')).toMatchObject({ code: 0, stdout: 'key; no events are pending\n' })
    expect(await cli('ordering', 'set', 'total')).toMatchObject({ code: 2 })
    expect(await cli('ordering', 'set', 'total', '--dry-run')).toMatchObject({
      code: 0,
      stdout: 'The ordering would be total, and was key.\n',
    })
    expect(await cli('ordering', 'set', 'total', '--yes')).toMatchObject({
      code: 0,
      stdout: 'The ordering is total, and was key.\n',
    })
    expect(objects(await cli('ordering', 'show', '--json'))).toEqual([{ ordering: 'total', drained: true }])
    expect(await cli('ordering', 'set', 'total', '--yes')).toMatchObject({
      code: 0,
      stdout: 'The ordering is total already.\n',
    })
    expect(await cli('ordering', 'set', 'some', '--yes')).toMatchObject({ code: 2 })
  })

  test('keeps it while events are pending, unless forced', async () => {
    await fixture.insert(1)
    const refused = await cli('ordering', 'set', 'none', '--yes')
    expect(refused).toMatchObject({ code: 1, stdout: '' })
    expect(refused.stderr).toContain('Wait until they are published, or give --force.')
    expect(await cli('ordering', 'show')).toMatchObject({ stdout: 'key\n' })
    expect(await cli('ordering', 'set', 'none', '--force', '--yes')).toMatchObject({ code: 0 })
    expect(await cli('ordering', 'show')).toMatchObject({ stdout: 'none\n' })
  })
})

describe('npx @inorder/cli purge', () => {
  const old = { status: `'published'`, published_at: `now() - interval '9 days'` }
  const left = async (): Promise<number> =>
    (await fixture.pool.query<{ n: number }>('select count(*)::int n from outbox.events')).rows[0]?.n ?? -1

  test('deletes what is past its retention, as the doctor advised', async () => {
    await aliveRelay()
    await fixture.insert(30, old)
    await fixture.insert(5, { ...old, published_at: 'now()' })
    const [finding] = objects(await cli('doctor', '--json')).filter(({ id }) => id === 'retention')
    expect(finding).toMatchObject({ severity: 'warning' })
    const used = 'Retention of all topics: 7 days, the default.\n'
    expect(await cli('purge', '--dry-run')).toMatchObject({ code: 0, stdout: `purge would delete 30 events.\n${used}` })
    expect(await cli('purge')).toMatchObject({ code: 2 })
    expect(await left()).toBe(35)
    const [line = ''] = (finding as { fix: { lines: string[] } }).fix.lines
    const { code, stdout } = await cli(...line.split(' ').slice(2), '--yes')
    expect(code).toBe(0)
    expect(stdout).toMatch(/^purge: 30 events deleted\. Audit: /)
    expect(await left()).toBe(5)
    expect(await cli('purge')).toMatchObject({
      code: 0,
      stdout: `No published events are older than the retention.\n${used}`,
    })
    expect(objects(await cli('doctor', '--json')).find(({ id }) => id === 'retention')).toMatchObject({
      severity: 'ok',
    })
  })

  test('follows the configuration and names its retention, and deletes more only with --force', async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'inorder-purge-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    writeFileSync(join(cwd, 'inorder.config.mjs'), `export default { relay: { retainPublishedMs: 90 * 86400000 } }`)
    const configured: typeof cli = (...args) => inorder(['--url', fixture.url, ...args], { cwd })
    await fixture.insert(3, old)
    await fixture.insert(1, { ...old, published_at: `now() - interval '100 days'` })
    const used = 'Retention of all topics: 90 days, as the relay group default asked.'
    expect((await configured('purge')).stderr).toContain(`${used} Delete 1 event permanently?`)
    expect((await configured('purge', '--retain-days', '1', '--yes')).stdout).toContain(used)
    expect(await left()).toBe(3)
    expect(objects(await configured('doctor', '--json', '--no-broker'))).toContainEqual(
      expect.objectContaining({ id: 'retention', severity: 'ok' }),
    )
    expect(await configured('purge', '--force', '--yes')).toMatchObject({ code: 2 })
    expect(objects(await configured('purge', '--retain-days', '1', '--force', '--yes', '--json')).at(-1)).toMatchObject(
      {
        deleted: 3,
        retentions: [{ topic: null, retainPublishedMs: 86_400_000, source: 'given', group: null }],
      },
    )
  })

  test('can be interrupted between two batches, and continued', async () => {
    await fixture.insert(30, old)
    const args = ['--url', fixture.url, 'purge', '--batch-size', '10', '--yes']
    const ended = await inorder([...args, '--json'], { interruptAt: '"deleted":10' })
    expect(ended).toMatchObject({
      code: 130,
      stderr: expect.stringMatching(/This does the rest: npx @inorder\/cli .* purge /) as string,
    })
    expect(await left()).toBe(20)
    expect(await inorder(args)).toMatchObject({ code: 0 })
    expect(await left()).toBe(0)
    expect(await cli('purge', '--retain-days', '-1')).toMatchObject({ code: 2 })
    expect(await cli('purge', '--batch-size', '100000', '--yes')).toMatchObject({ code: 2 })
  })
})
