import { fromPg } from '@inorder/core'
import { repairShards } from '@inorder/core/consumer'
import { freePort } from '@inorder/harness'
import { expect, it, vi } from 'vitest'
import { type ConsumerFixture, effect, message, type Replica } from '../../core/test/support/consumer-fixture.ts'
import { freshOutbox } from '../../core/test/support/fresh-outbox.ts'
import { type ShardedEnds, shardedEnds } from './sharded-ends.ts'
import { objects } from './terminal.ts'

/** These tests have no broker. This trigger stands in for its count of waiting messages, which replicas put into their heartbeats. */
const countAtBroker = ({ pool }: ConsumerFixture, messages: number | null): Promise<unknown> =>
  pool.query(`create or replace function count_at_broker() returns trigger language plpgsql as $$ begin
      new.state = jsonb_set(new.state, '{receiver,backlog}', '{"messages": ${messages}}');
      return new;
    end $$;
    create or replace trigger count_at_broker before update on inbox_billing.relays for each row execute function count_at_broker();
    update inbox_billing.relays set state = state`)

/**
 * Publishes the events of `all` one second apart, and gives each inbox its listed events, without a broker. The letter of an event is its key.
 * The keys `c` and `s` are in the outbox s2, and all other keys are in the outbox s1. The keys `r` and `s` have the topic `refunds`.
 */
async function delivered(
  eu: string,
  us: string,
  all = 'a1 a2 b1 b2 c1 c2',
): Promise<ShardedEnds & { replicas: Replica[]; effects(): Promise<string[]> }> {
  const ends = await shardedEnds(2)
  const { shops, billing } = ends
  const handlers = { orders: effect, ...(/[rs]/.test(all) && { refunds: effect }) }
  const replicas = [await billing.eu.started({ handlers }), await billing.us.started({ handlers })]
  const [sent, startMs] = [new Map<string, object>(), Date.now() - 50_000]
  for (const [index, label] of all.split(' ').entries()) {
    const [key, at] = [label.charAt(0), new Date(startMs + 1000 * index)]
    const inserted = await shops[/[cs]/.test(key) ? 1 : 0]?.pool.query<object>(
      `insert into outbox.events (topic, key, payload, status, created_at, ready_at, published_at) values ($1, $2, $3, 'published', $4, $4, $4)
      returning id, topic, event_id "eventId", created_at "createdAt"`,
      [/[rs]/.test(key) ? 'refunds' : 'orders', key, label, at],
    )
    sent.set(label, inserted?.rows[0] ?? {})
  }
  for (const { pool } of Object.values(billing))
    await pool.query(`update inbox_billing.record set since = since - interval '1 min';
      update inbox_billing.deployments set since = since - interval '1 min'`)
  for (const [index, { store }] of replicas.entries())
    await store(((index === 0 ? eu : us).match(/\S+/g) ?? []).map((label) => message(label, sent.get(label))))
  async function effects(): Promise<string[]> {
    for (const replica of replicas) await replica.drain()
    return [await billing.eu.effects(), await billing.us.effects()].map((labels) => labels.sort().join(' '))
  }
  await effects()
  for (const inbox of Object.values(billing)) await countAtBroker(inbox, 0)
  return { ...ends, replicas, effects }
}

const pathOf = ({ shops, billing }: Pick<ShardedEnds, 'shops' | 'billing'>) => ({
  outboxes: shops.map(({ pool }) => ({ client: fromPg(pool) })),
  inboxes: Object.entries(billing).map(([label, { pool }]) => ({ label, consumer: 'billing', client: fromPg(pool) })),
})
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
  const path = pathOf(ends)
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

it('prints its hint about an outbox that was not given before it says that there is nothing to copy', async () => {
  const { cli, shops } = await delivered('a1 a2', 'b1 b2 c1')
  const { stdout } = await cli(`repair --consumer billing --yes --url ${shops[0]?.url ?? ''}`)
  expect(stdout).toMatch(/1 event that no given outbox has.*nothing to copy/s)
})

it.each([
  ['finds nothing to copy', 'b1 r1 c1', 'a1 b1 r1 c1', 0],
  ['copies events of another topic', 'b1 r1 c1', 'a1 b1 r1 r2 c1', 1],
  ['has no outbox of their topic', 'b1 s1', 'a1 b1 s1', 0],
])('mentions the events of an outbox that was not given, even if it %s', async (_, us, all, copied) => {
  const { shops, billing } = await delivered('a1', us, all)
  const path = pathOf({ shops: shops.slice(0, 1), billing })
  const report = await repairShards(path, { actor: 'test', route: ({ key }) => (key === 'a' ? 'eu' : 'us') })
  expect([report.copied, report.unseen.join()]).toEqual([
    copied,
    expect.stringContaining('1 event that no given outbox'),
  ])
})

// The route gives the key a to the inbox eu, and all other keys to the inbox us. An event in capitals is in neither inbox.
it.each([
  ['one inbox has lost its latest events', 'b1 c1 D1 a1 C2 D2 a2 C3 D3 a3 B2', '', '6 events copied'],
  ['one outbox was slightly ahead at a restore', 'a1 b1 c1 C2 b2 C3 B3 C4 B4 C5', '', '6 events copied'],
  ['one outbox has been idle since a loss', 'a1 b1 c1 C2 B2 C3 b3 b4 b5', '', '3 events copied'],
  ['a third inbox has some keys', 'a1 b1 D1 b2 D2 b3 D3 b4 D4', '', '4 separate gaps'],
  ['a third inbox has one outbox', 'a1 b1 C1 C2', '', 'in the outbox s2'],
  ['one outbox has moved to a third inbox', 'a1 b1 c1 C2 b2 C3', '', 'while other events still arrived'],
  ['only the outbox that has moved is repaired', 'a1 b1 c1 C2 b2 C3', ' --outbox s2', 'while other events still'],
  ['a retired inbox had some keys', 'a1 b1 D1 b2 D2 b3 D3 b4 d4', '', '3 separate gaps'],
  ['a retired inbox had all keys of its successor', 'a1 B1 D1 b2 d2', '', 'The inbox us lacks the oldest'],
  ['a retired inbox had one outbox for a while', 'a1 b1 c0 C1 b2 C2 c3', '', 'while other events still arrived'],
  ['the route does not know a new inbox', 'b1 B2 D1', '', 'gives no event to the inbox eu'],
  ['a third inbox has one topic', 'a1 b1 R1 R2', ' --topic refunds', 'none of the events of the topic "refunds"'],
  ['one topic has moved to a third inbox', 'a1 b1 r1 R2 b2 R3', '', 'while other events still arrived'],
])('tells a loss from an inbox that was left out, if %s', async (_, all, flags, expected) => {
  const listed = (pattern: RegExp): string => all.match(pattern)?.join(' ') ?? ''
  const { cli, writeRoute } = await delivered(listed(/a\d/g), listed(/[b-z]\d/g), all.toLowerCase())
  writeRoute('route.mjs', byKey)
  const { stdout, stderr } = await cli(`repair --consumer billing --route route.mjs --out-of-order --yes${flags}`)
  expect(stdout).toContain('This assumes that billing has 2 inboxes')
  expect(stdout + stderr).toContain(expected)
})

type Delivered = Awaited<ReturnType<typeof delivered>>
const stop = ({ replicas }: Delivered) => replicas.pop()?.stop()
const counted = (messages: number | null) => (ends: Delivered) => countAtBroker(ends.billing.us, messages)
const reportLoss = ({ replicas }: Delivered) =>
  replicas[1]
    ?.store([{ raw: 1, isDamage: true, decode: () => expect.fail('trimmed') }])
    .then(() => replicas[1]?.drain())
/** Leaves the row of a replica that sent its last heartbeat before the missing events, and whose lease has yet to end. */
async function crash(ends: Delivered): Promise<void> {
  const { pool } = ends.billing.us
  await pool.query('create table crashed as select * from inbox_billing.relays')
  await stop(ends)
  await pool.query(`update crashed set expires_at = now() + interval '5 s',
      state = jsonb_set(state, '{atMs}', to_jsonb((state ->> 'atMs')::float8 - 60000));
    insert into inbox_billing.relays select * from crashed`)
}

// The route gives the key a to the inbox eu, which lacks a2 and a3. But the publisher may have sent them to the inbox us.
it.each<[string, string, (ends: Delivered) => unknown, string?]>([
  ['is stopped', 'a1 b1 A2 A3', stop, 'is stopped.*pause its topics, start it'],
  ['is stopped, although it has later events', 'a1 b1 A2 A3 b2', stop, 'is stopped'],
  ['has just crashed', 'a1 b1 A2 A3', crash, 'is stopped'],
  ['is behind', 'a1 b1 A2 b2 A3', counted(500), 'has 500 messages waiting.*when every inbox has caught up'],
  ['has not counted its messages yet', 'a1 b1 A2 A3', counted(null), 'has not counted its messages'],
  ['is the only one that has reported a loss', 'a1 b1 A2 A3', reportLoss, 'has reported a loss'],
  ['has caught up', 'a1 b1 A2 A3', counted(0)],
  ['is busy, but has received later events', 'a1 b1 A2 A3 b2', counted(500)],
])('copies only events that are not meant for the other inbox, if that inbox %s', async (_, all, prepare, sign) => {
  const ends = await delivered('a1', all.match(/b\d/g)?.join(' ') ?? '', all.toLowerCase())
  await prepare(ends)
  ends.writeRoute('route.mjs', byKey)
  const repair = 'repair --consumer billing --route route.mjs --yes'
  const { code, stderr } = await ends.cli(repair)
  expect([code, (await ends.effects())[0]]).toEqual(sign === undefined ? [0, 'a1 a2 a3'] : [1, 'a1'])
  if (sign === undefined) return
  expect(stderr).toMatch(new RegExp(`The inbox us ${sign}.*Nothing was changed`))
  const trusted = await ends.cli(`${repair} --trust-inboxes`)
  expect(trusted.stdout).toMatch(new RegExp(`The inbox us ${sign}.*2 events copied`, 's'))
})

it('prints the pauses with which several stopped inboxes can be started before a repair', async () => {
  const { cli, replicas, billing, writeRoute } = await delivered('a1', 'b1', 'a1 b1 a2 b2')
  for (const replica of replicas) await replica.stop()
  const pauses = [...(await cli('verify --grace 0')).stdout.matchAll(/^ +npx @inorder\/cli (pause .*)/gm)]
  expect(pauses).toHaveLength(2)
  for (const [, pause = ''] of pauses) expect((await cli(`${pause} --yes`)).code).toBe(0)
  for (const inbox of Object.values(billing)) {
    await inbox.started()
    await countAtBroker(inbox, 0)
  }
  writeRoute('route.mjs', byKey)
  expect((await cli('repair --consumer billing --route route.mjs --yes')).stdout).toContain('2 events copied')
  expect([await billing.eu.effects(), await billing.us.effects()]).toEqual([['a1'], ['b1']])
})

it('repairs a stopped inbox while the other inbox is up to date', async () => {
  const { cli, replicas, writeRoute } = await delivered('a1', 'b1', 'a1 b1 a2 a3')
  await replicas[0]?.stop()
  writeRoute('route.mjs', byKey)
  expect((await cli('repair --consumer billing --route route.mjs --yes')).stdout).toContain('2 events copied')
})

it('does not take the copies of an earlier repair for a sign that an inbox has caught up', async () => {
  const { cli, billing, writeRoute } = await delivered('a1', 'b1 c1', 'a1 b1 c1 a2 c2')
  await countAtBroker(billing.us, 500)
  writeRoute('route.mjs', byKey)
  const repair = 'repair --consumer billing --route route.mjs --yes'
  expect((await cli(`${repair} --outbox s2`)).stdout).toContain('1 event copied')
  expect((await cli(repair)).stderr).toContain('The inbox us has 500 messages waiting')
})

it('advises nothing that would double the events of a key that has moved between inboxes', async () => {
  const { cli, replicas } = await delivered('a1', 'b1 b3', 'a1 b1 b2 b3')
  expect
    .soft((await cli('why b')).stdout)
    .toMatch(/^(?!.*replay).*an inbox that you have not named.*npx @inorder\/cli verify /s)
  expect.soft((await cli('verify --grace 0 --outbox s1')).stdout).not.toContain('replay')
  await replicas[0]?.stop()
  const { stdout } = await cli('verify --grace 0')
  expect.soft(stdout).toMatch(/A retired inbox must be neither paused nor started.*Then start billing\/eu,/s)
  expect(stdout).not.toMatch(/does no harm|Start the consumer after/)
})

it('does not give a lone inbox the events of an outbox that it has never heard from, unless it is told to', async () => {
  const ends = await delivered('a1 a2 b1 b2', 'c1 c2')
  const { shops, billing, cli, env } = ends
  env['INORDER_CONSUMERS'] = `billing=${billing.eu.url}`
  const refused = await cli('repair --consumer billing --yes')
  expect(refused.stderr).toMatch(/another inbox of billing.*none of the events .* in the outbox s2.*--trust-inboxes/)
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
  const audit = await billing.eu.pool.query('select filter from inbox_billing.audit')
  expect(audit.rows).toEqual([{ filter: { onlyInOrder: true, trustInboxes: true } }])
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

it('gives an event up only in the inbox that a right route names', async () => {
  const { cli, billing, writeRoute } = await delivered('a1 a2', 'b1 b3 c1', 'a1 b1 c1 b2 b3 a2')
  const discards = () =>
    Promise.all(
      Object.values(billing).map(
        async ({ pool }) => (await pool.query('table inbox_billing.processed_events')).rowCount,
      ),
    )
  writeRoute('wrong.mjs', "() => 'eu'")
  writeRoute('route.mjs', byKey)
  const giveUp = 'repair --give-up late --consumer billing --yes'
  for (const route of ['', ' --route wrong.mjs']) expect((await cli(giveUp + route)).code).toBe(1)
  expect(await discards()).toEqual([0, 0])
  expect([(await cli(`${giveUp} --route route.mjs`)).code, await discards()]).toEqual([0, [0, 1]])
})

it('does not give up unknown events that may belong to another inbox', async () => {
  const { cli, billing, env, replicas } = await delivered('a1 a2 a3', 'b1 b2', 'a1 b1 a2 b2 a3 b3')
  for (const replica of replicas) await replica.stop()
  for (const { pool } of Object.values(billing)) await pool.query('update inbox_billing.deployments set since = now()')
  const giveUp = 'repair --give-up unknown --consumer billing --yes'
  expect((await cli(giveUp)).stderr).toContain('not told the inbox of 1 missing event')
  env['INORDER_CONSUMERS'] = `billing=${billing.eu.url}`
  expect((await cli(giveUp)).stderr).toMatch(/another inbox of billing.*3 separate gaps/)
})
