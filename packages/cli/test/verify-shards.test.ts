import { fromPg } from '@inorder/core'
import { repairShards } from '@inorder/core/consumer'
import { freePort } from '@inorder/harness'
import { expect, it, vi } from 'vitest'
import { message } from '../../core/test/support/consumer-fixture.ts'
import { freshOutbox } from '../../core/test/support/fresh-outbox.ts'
import { published } from './both-ends.ts'
import { type ShardedEnds, shardedEnds } from './sharded-ends.ts'
import { objects } from './terminal.ts'

/** The outbox s1 publishes its listed events, and s2 publishes `c1 c2`. Each inbox then gets the listed events, without a broker. */
async function delivered(
  eu: string,
  us: string,
  s1 = 'a1 a2 b1 b2',
): Promise<ShardedEnds & { effects(): Promise<string[]> }> {
  const ends = await shardedEnds(2)
  const { shops, billing } = ends
  const replicas = [await billing.eu.started(), await billing.us.started()]
  const sent = new Map<string, object>()
  for (const [index, { insert, pool }] of shops.entries())
    for (const label of (index === 0 ? s1 : 'c1 c2').split(' ')) {
      await insert(1, { ...published, type: 'null', key: `'${label.charAt(0)}'`, payload: `'${label}'` })
      const text = 'select id, event_id "eventId", created_at "createdAt" from outbox.events where payload = $1'
      sent.set(label, (await pool.query<object>(text, [label])).rows[0] ?? {})
    }
  for (const [index, { store }] of replicas.entries())
    await store((index === 0 ? eu : us).split(' ').map((label) => message(label, sent.get(label))))
  async function effects(): Promise<string[]> {
    for (const replica of replicas) await replica.drain()
    return [await billing.eu.effects(), await billing.us.effects()].map((labels) => labels.sort().join(' '))
  }
  await effects()
  return { ...ends, effects }
}

const byKey = "({ key }) => (key === 'a' ? 'eu' : 'us')"
const verify = async ({ cli }: ShardedEnds, flags = ''): Promise<unknown> =>
  objects(await cli(`verify --grace 0 --json${flags}`))[0]

it('reports an event in two inboxes, a split key, and a swap within an inbox', async () => {
  const ends = await delivered('a2 a1 b1 c1', 'b1 b2 c2')
  expect(await verify(ends)).toMatchObject({
    counts: { handled: 6, outOfOrder: 1 },
    conflicts: [
      { kind: 'doubled', outbox: 's1', key: 'b', inboxes: ['eu', 'us'] },
      { kind: 'splitKey', outbox: 's2', key: 'c', inboxes: ['eu', 'us'] },
    ],
  })
  expect((await ends.cli('verify')).stdout).toMatch(/doubled in eu, us.*NOT verified.*1 doubled, 1 split key\n$/s)
  expect(await verify(ends, ' --outbox s2')).toMatchObject({ ok: false, counts: { outOfOrder: 0 }, splitKeys: 1 })
})

it('says that an outbox was not given, and does not take an emptied outbox for a wrong one', async () => {
  const ends = await delivered('a1', 'b1 b2 c1 c2')
  ends.writeRoute('key.mjs', byKey)
  const alone = ` --url ${ends.shops[0]?.url ?? ''}`
  expect(await verify(ends, alone)).toMatchObject({ unlisted: 2, isComplete: false })
  const repair = 'repair --consumer billing --route key.mjs --yes'
  expect((await ends.cli(repair + alone)).stderr).toContain('name all of them with --outbox')
  const withUnused = ` --outbox s1 --outbox s2=${await freshOutbox()}`
  expect((await ends.cli(repair + withUnused)).stderr).toContain('may be the wrong outbox')
  await ends.shops[1]?.pool.query('delete from outbox.events')
  expect((await ends.cli(repair)).stdout).toMatch(/none of these outboxes has.*1 event copied/s)
  expect(await ends.effects()).toEqual(['a1 a2', 'b1 b2 c1 c2'])
  expect((await ends.cli('verify')).stdout).toMatch(/2 events that none of these outboxes has.*not everything could/s)
})

it('changes nothing until it has every inbox and a right route, and then repairs one shard at a time', async () => {
  const ends = await delivered('a1', 'b1 c1')
  const { shops, billing, cli, env, writeRoute } = ends
  const routes = {
    key: byKey,
    wrong: "() => 'eu'",
    partial: "({ key }) => ({ a: 'eu', b: 'us' })[key]",
    stranger: "() => 'asia'",
    late: "async () => 'eu'",
    broken: '({ key }) => YOUR_HASH(key)',
    text: "'eu'",
  }
  for (const [name, source] of Object.entries(routes)) writeRoute(`${name}.mjs`, source)
  const withUs = (url = ''): string => `billing/eu --consumer billing/us=${url}`
  const wrongInboxes = [
    ['billing/eu', 2, 'Write --consumer billing,'],
    [`billing=${billing.eu.url}`, 2, 'Write --consumer billing,'],
    [withUs(`postgres://127.0.0.1:${await freePort()}/billing`), 3, 'The inbox "us" cannot be used'],
    [withUs(shops[0]?.url), 1, 'The inbox "us" does not exist'],
    [withUs(`${billing.eu.url}?application_name=twin`), 2, 'same database and schema'],
  ] as const
  for (const [line, code, text] of [
    ...wrongInboxes.flatMap(([flags, ...end]) =>
      ['verify', 'repair --route key.mjs'].map((verb) => [`${verb} --consumer ${flags}`, ...end] as const),
    ),
    ['verify --missing-ids', 2, 'Choose --outbox s1 or --outbox s2'],
    ['repair --consumer billing', 1, 'not told the inbox of 3 missing events'],
    ['repair --consumer billing --route wrong.mjs --trust-outbox', 1, 'wrong inbox for 2 events'],
    ['repair --consumer billing --route wrong.mjs --type placed', 1, 'wrong inbox for 2 events'],
    ['repair --consumer billing --route partial.mjs', 1, 'not told the inbox of 1 missing event'],
    ['repair --consumer billing --route stranger.mjs', 2, 'returned "asia"'],
    ['repair --consumer billing --route late.mjs', 2, 'returned a promise'],
    ['repair --consumer billing --route broken.mjs', 2, 'YOUR_HASH is not defined'],
    ['repair --consumer billing --route text.mjs', 2, 'must export a function'],
    ['repair --consumer billing --route none.mjs', 2, 'does not exist'],
  ] as const) {
    const ended = await cli(`${line} --yes`)
    expect.soft(ended.stderr, line).toContain(text)
    expect.soft(ended.code, line).toBe(code)
  }
  const path = {
    outboxes: shops.map(({ pool }) => ({ client: fromPg(pool) })),
    inboxes: Object.entries(billing).map(([label, { pool }]) => ({ label, consumer: 'billing', client: fromPg(pool) })),
  }
  await expect(repairShards(path, { actor: 'test', route: () => 'eu' })).rejects.toThrow('wrong inbox')
  await expect(repairShards({ ...path, inboxes: path.inboxes.slice(1) }, { actor: 'test' })).rejects.toThrow(
    'look lost',
  )
  env['INORDER_CONSUMERS'] = `billing/eu=${billing.eu.url}`
  expect((await cli('repair --consumer billing --yes')).stderr).toContain('List each inbox in the settings')
  env['INORDER_CONSUMERS'] = undefined
  const eu = `--consumer billing/eu=${billing.eu.url}`
  expect((await cli(`repair ${eu} --yes`)).stderr).toContain('Repeat --consumer for each inbox')
  expect(await ends.effects()).toEqual(['a1', 'b1 c1'])

  const repair = `repair ${eu} --consumer billing/us=${billing.us.url} --route key.mjs --yes`
  expect((await cli(`${repair} --outbox s1`)).code).toBe(0)
  expect(await ends.effects()).toEqual(['a1 a2', 'b1 b2 c1'])
  expect((await cli(repair)).code).toBe(0)
  expect(await ends.effects()).toEqual(['a1 a2', 'b1 b2 c1 c2'])
})

it('mentions the events of an outbox that was not given, even if it finds nothing to copy', async () => {
  const { cli, shops } = await delivered('a1 a2', 'b1 b2 c1')
  const { stdout } = await cli(`repair --consumer billing --yes --url ${shops[0]?.url ?? ''}`)
  expect(stdout).toMatch(/1 event that no given outbox has.*nothing to copy/s)
})

it.each([
  ['accepts the loss of a period in one inbox', byKey, '8 events copied'],
  [
    'refuses a route that gives away the keys of a third inbox',
    "({ key }) => (key === 'b' ? 'us' : 'eu')",
    '4 separate gaps',
  ],
])('%s, while the other inbox went on receiving', async (_, route, expected) => {
  const { cli, writeRoute } = await delivered('a1 a2 a3 a4', 'b1', 'b1 a1 d1 a2 d2 a3 d3 a4 d4 b2 b3')
  writeRoute('route.mjs', route)
  const { stdout, stderr } = await cli('repair --consumer billing --route route.mjs --yes')
  expect(stdout).toContain('This assumes that billing has 2 inboxes')
  expect(stdout + stderr).toContain(expected)
})

it('does not give a lone inbox the events of an outbox that it has never heard from, unless it is told to', async () => {
  const ends = await delivered('a1 a2 b1 b2', 'c1 c2')
  const { shops, billing, cli, env } = ends
  env['INORDER_CONSUMERS'] = `billing=${billing.eu.url}`
  const refused = await cli('repair --consumer billing --yes')
  expect(refused.stderr).toMatch(/another inbox of billing.*none of those in the outbox s2.*--trust-inboxes/)
  expect(refused.code).toBe(1)
  const path = {
    outboxes: shops.map(({ pool }) => ({ client: fromPg(pool) })),
    inboxes: [{ consumer: 'billing', client: fromPg(billing.eu.pool) }],
  }
  const onProgress = vi.fn()
  await expect(repairShards(path, { actor: 'test', trustOutbox: true, onProgress })).rejects.toThrow('set trustInboxes')
  expect(onProgress).toHaveBeenLastCalledWith({ share: 0.5, copied: 0 })
  expect(await ends.effects()).toEqual(['a1 a2 b1 b2', 'c1 c2'])
  expect((await cli('repair --consumer billing --yes --trust-inboxes')).stdout).toContain('2 events copied')
})

it('neither verifies nor copies the events that another inbox may have purged', async () => {
  const ends = await delivered('a1 a2', 'b1 b2 c1 c2')
  await ends.billing.us.pool.query('delete from inbox_billing.events')
  expect(await verify(ends)).toMatchObject({ isComplete: false, counts: { handled: 2, purged: 4 } })
  ends.writeRoute('moved.mjs', "() => 'eu'")
  const [report] = objects(await ends.cli('repair --consumer billing --route moved.mjs --yes --json'))
  expect(report).toMatchObject({ copied: 0, notCopied: { purged: 4 } })
})

it('the doctor adds up the replicas of all listed databases that share a server', async () => {
  const { cli } = await delivered('a1', 'b1')
  expect((await cli('doctor --all --no-broker')).stdout.match(/can take 32 connections \(2 pools/g)).toHaveLength(4)
})
