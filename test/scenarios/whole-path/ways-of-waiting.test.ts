import { transient } from '@inorder/core/handlers'
import { overview, readBacklog } from '@inorder/core/watch'
import { createMetrics } from '@inorder/telemetry/prometheus'
import { expect, it, onTestFinished } from 'vitest'
import { reset, write } from '../../../packages/cli/test/backfill-ends.ts'
import { labelOf, message } from '../../../packages/core/test/support/consumer-fixture.ts'
import { watchedInbox } from './waiting-fixture.ts'

const patience = { timeout: 30_000, interval: 200 }
const numbers = (count: number): number[] => Array.from({ length: count }, (_, n) => n)

/** Each key has its own way of waiting, and its events have the labels `KEY1` and `KEY2`. */
const keys = {
  held: { states: ['held', 'blocked'], why: ['held', 'blocked'] },
  counted: { states: ['retrying', 'blocked'], why: ['retrying', 'blocked'] },
  uncounted: { states: ['retrying', 'blocked'], why: ['retrying', 'blocked'] },
  paused: { states: ['blocked', 'blocked'], why: ['paused', 'paused'] },
  refund: { states: ['blocked', 'blocked'], why: ['unavailable', 'unavailable'], waitsFor: 'handler' },
  cancel: { states: ['blocked', 'blocked'], why: ['unavailable', 'unavailable'], waitsFor: 'handler' },
  late: { states: ['blocked', 'blocked'], why: ['unavailable', 'unavailable'], waitsFor: 'past' },
  x: { states: ['blocked', 'blocked'], why: ['unavailable', 'unavailable'], waitsFor: 'earlier-copies' },
  // Its handler runs, and does not end.
  a: { states: ['ready', 'ready'], why: ['ready', 'ready'] },
}

it('status, the dashboard, why and the metrics agree with the tables about every way of waiting', {
  timeout: 90_000,
}, async () => {
  const { billing, inbox, start, send, backfill, cli, json, page, html } = await watchedInbox()
  const metrics = createMetrics({ ...inbox, sampleMs: 1000 })
  onTestFinished(() => metrics.close())
  const end = Promise.withResolvers<void>()
  const replica = await start({
    maxAttempts: 5,
    backoffMinMs: 3_600_000,
    backoffMaxMs: 3_600_000,
    handlerTimeoutMs: 120_000,
    handlers: {
      async placed({ key }) {
        if (key === 'counted') throw new Error('No stock')
        if (key === 'uncounted') throw transient(new Error('The tax service is down'))
        await end.promise
      },
    },
  })
  onTestFinished(() => end.resolve())
  await send('a1 a2')
  await send('x1 x2', { topic: `'cards'` })
  expect((await backfill('--topic', 'cards')).code).toBe(0)
  await cli('pause', '--topic', 'mails', '--key', 'paused', '--reason', 'a test', '--yes')
  // Messages without a row id come from another producer, so only the topic `stock` can be joined late.
  const foreign = { topic: 'mails', type: 'placed', id: '' }
  const firstTypes: Record<string, string> = { refund: 'refunded', cancel: 'cancelled' }
  await billing.pool.query(`insert into inbox_billing.events (topic, key, type, payload, status, attempts, failed_at, last_error)
    values ('mails', 'held', 'placed', 'held1', 'held', 5, now(), 'Error: No address')`)
  for (const key of ['counted', 'uncounted', 'paused', 'refund', 'cancel'])
    await replica.store([
      message(`${key}1`, { ...foreign, type: firstTypes[key] ?? 'placed' }),
      message(`${key}2`, foreign),
    ])
  const ofStock = { topic: 'stock', type: 'placed', id: '5000', origin: '0@1' }
  await replica.store([
    message('held2', foreign),
    message('late1', ofStock),
    message('late2', { ...ofStock, id: '5001' }),
  ])

  const { rows } = await billing.pool.query<{ id: string; payload: Buffer }>(
    `select id, payload from inbox_billing.events where status <> 'published' order by id desc`,
  )
  const events = rows.map(({ id, payload }) => {
    const [key, place] = [
      labelOf({ payload }).slice(0, -1) as keyof typeof keys,
      Number(labelOf({ payload }).at(-1)) - 1,
    ]
    return { id, key, state: keys[key].states[place], why: keys[key].why[place] }
  })
  expect(events).toHaveLength(18)
  const idsIn = (state: string): string[] => events.filter((event) => event.state === state).map(({ id }) => id)
  const states = ['ready', 'retrying', 'blocked', 'held']
  const counts = Object.fromEntries(states.map((state) => [state, { count: idsIn(state).length, more: false }]))

  await expect.poll(async () => (await json('status'))[0], patience).toMatchObject(counts)
  const { stdout } = await cli('status')
  const waits = [
    '1 event of type refunded waits for a handler',
    '1 event of type cancelled waits for a handler',
    '2 events of topic stock wait for a backfill or startAt',
    "2 events of topic cards wait for a backfill's earlier copies",
  ]
  for (const wait of waits) expect(stdout).toContain(wait)

  const tiles = states.map((state) => `state=${state}"><span>\\w+</span> <b>${idsIn(state).length}</b>`)
  await expect.poll(() => html('now'), patience).toMatch(new RegExp(tiles.join('.*'), 's'))
  for (const wait of waits) expect(await page('now')).toContain(wait)
  for (const state of states) {
    const listed = [...(await html(`events?state=${state}`)).matchAll(/"event\?id=(\d+)">#/g)].map(([, id]) => id)
    expect([state, listed]).toEqual([state, idsIn(state)])
  }

  const operator = replica.operator({ actor: 'jane' })
  for (const { id, key, why } of events) expect([key, (await operator.why({ id })).state]).toEqual([key, why])
  const blocked = await operator.blockedKeys()
  const waitOf = (key: string): unknown => (keys[key as keyof typeof keys] as { waitsFor?: string }).waitsFor
  expect(blocked.keys.map(({ blockedBy, behind }) => [blockedBy.key, blockedBy.waitsFor, behind]).sort()).toEqual(
    ['cancel', 'counted', 'held', 'late', 'refund', 'x'].map((key) => [key, waitOf(key), 1]),
  )
  expect([blocked.uncounted.length, blocked.pauses.length, blocked.more]).toEqual([1, 1, false])
  expect(await page('blocked')).toContain('refunded waits for a handler.')

  const gauge = async (name: string, label = ''): Promise<number> =>
    Number(new RegExp(`^${name}{[^}]*${label}[^}]*} (\\S+)$`, 'm').exec(await metrics.text())?.[1])
  const ofState = (state: string): Promise<number> => gauge('outbox_events', `state="${state}"`)
  await expect
    .poll(
      async () => [
        (await ofState('ready')) + (await ofState('in_flight')),
        await ofState('retrying'),
        await ofState('blocked'),
        await ofState('held'),
      ],
      patience,
    )
    .toEqual(states.map((state) => idsIn(state).length))
  expect(await gauge('outbox_blocked_lanes')).toBe(Object.keys(keys).length - 1)
  // The wait for the earlier copies is the third unavailable destination, but no reason for an alert.
  expect(await gauge('outbox_breaker_open')).toBe(2)
})

it('says "at least" if more keys retry than a replica reports, and finds the reported events by their error', async () => {
  const { start, page, cli, json } = await watchedInbox()
  const replica = await start({
    handlers: {
      orders() {
        throw transient(new Error('The tax service is down'))
      },
    },
  })
  await replica.store(numbers(40).map((n) => message(`k${n}-1`, { id: '' })))
  await expect
    .poll(async () => (await json('status'))[0], patience)
    .toMatchObject({ retrying: { count: 20, more: true } })
  expect((await cli('status')).stdout).toContain('At least 20 retrying events block their keys.')
  for (const path of ['events?state=retrying', 'events?state=retrying&cause=tax', 'search?q=tax+service'])
    expect([path, (await page(path)).match(/retrying k\d+- orders.{0,40}The tax service is down/g)?.length]).toEqual([
      path,
      20,
    ])
  for (const id of numbers(40)) expect(await page(`event?id=${id + 1}`)).toContain('The tax service is down')
})

it('a late consumer has a card without a button, and its backfill is no alarm until its count stops rising', {
  timeout: 90_000,
}, async () => {
  const { billing, inbox, shop, start, send, backfill, cli, page, html } = await watchedInbox(2000)
  await send('a1 b1')
  const gate = Promise.withResolvers<void>()
  let calls = 0
  const replica = await start({
    handlerTimeoutMs: 120_000,
    handlers: {
      async placed(event, context) {
        if (calls++ > 0) await gate.promise
        await write(event, context)
      },
    },
  })
  onTestFinished(() => gate.resolve())
  await replica.deliver('a1 b1')
  await expect
    .poll(() => page('now'), patience)
    .toMatch(/joined late.* for [\d.]+ s, since .* 2 events wait in the inbox/)
  const card = /<section class="verdict bad">.*?<\/section>/s.exec(await html('now'))?.[0] ?? ''
  expect(card.match(/<pre>/g)).toHaveLength(3)
  expect(card).toContain('backfill --topic orders --consumer billing --query YOUR_QUERY')
  expect((await html('now')) + (await html('blocked')) + (await html('event?id=1'))).not.toContain('action?')

  await shop.insert(1500, { status: `'published'`, published_at: 'now()', type: `'placed'` })
  await cli('pause', '--topic', 'orders', '--reason', 'a test', '--yes')
  expect((await backfill(...reset)).code).toBe(0)
  // The copies have waited for ten minutes. The dashboard counts only the copies within its limit, and knows only the oldest of the rest.
  await billing.pool.query(`update inbox_billing.events set ready_at = now() - interval '10 min'`)
  await cli('resume', '--topic', 'orders', '--yes')
  await expect.poll(() => billing.effects(), patience).toHaveLength(1)
  const lastHandled = (ago: string): Promise<unknown> =>
    billing.pool.query(
      `update inbox_billing.events set published_at = clock_timestamp() - $1::interval where status = 'published'`,
      [ago],
    )
  const verdict = async (): Promise<unknown> => (await overview(inbox, { limit: 1000 })).verdict
  await lastHandled('-1 min')
  await expect
    .poll(verdict, patience)
    .toMatchObject({ level: 'well', headline: 'The copies of a backfill are being handled.' })
  expect((await readBacklog(inbox))?.oldestUnpausedAgeSeconds).toBe(0)
  await expect.poll(() => html('now'), patience).toContain('<progress max="1502" value="1">')
  // A live event of another key is late as ever.
  await billing.pool.query(
    `insert into inbox_billing.events (topic, key, type, ready_at) values ('orders', 'live', 'placed', now() - interval '5 min')`,
  )
  expect((await overview(inbox)).verdict).toMatchObject({ level: 'critical', problems: [{ cause: 'slow' }] })
  expect((await readBacklog(inbox))?.oldestUnpausedAgeSeconds).toBeCloseTo(300, -2)
  await lastHandled('2 min')
  expect(await verdict()).toMatchObject({ level: 'critical', problems: [{ cause: 'slow' }] })
  expect((await readBacklog(inbox))?.oldestUnpausedAgeSeconds).toBeGreaterThan(600)

  gate.resolve()
  await expect.poll(() => page('now'), patience).toMatch(/^(?!.*Backfill).*All received events are handled/)
})

it('reports stuck copies, also if the events that wait for them fill the counts', async () => {
  const { billing, inbox, shop, start, send, backfill, cli } = await watchedInbox()
  const end = Promise.withResolvers<void>()
  await start({ handlerTimeoutMs: 120_000, handlers: { placed: () => end.promise } })
  onTestFinished(() => end.resolve())
  await shop.insert(200, { topic: `'cards'`, status: `'published'`, published_at: 'now()', type: `'placed'` })
  await send('a1')
  await cli('pause', '--topic', 'orders', '--reason', 'a test', '--yes')
  expect((await backfill('--topic', 'cards')).code).toBe(0)
  await billing.pool.query(`update inbox_billing.events set ready_at = now() - interval '10 min'`)
  await cli('resume', '--topic', 'orders', '--yes')
  await expect
    .poll(() => overview(inbox, { limit: 2 }), patience)
    .toMatchObject({ counts: { ready: { count: 0 } }, verdict: { level: 'critical', problems: [{ cause: 'slow' }] } })
})
