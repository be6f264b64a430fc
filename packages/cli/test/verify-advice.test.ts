import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher } from '@inorder/core/handlers'
import { keyPath } from '@inorder/core/watch'
import { describe, expect, it, onTestFinished } from 'vitest'
import { effect, message } from '../../core/test/support/consumer-fixture.ts'
import { bothEnds, type Ends } from './both-ends.ts'
import { databaseFixture } from './database.ts'
import { type Ended, inorder, objects } from './terminal.ts'
import { reportDamage } from './verify-cases.ts'

const commandsOf = ({ stdout }: Ended): string[][] =>
  [...stdout.matchAll(/^ +npx @inorder\/cli (.*)$/gm)].map(([, line = '']) => line.split(' '))
const why = async ({ shop, billing }: Ends, key: string): Promise<string> =>
  (await shop.cli('why', key, '--consumer', `billing=${billing.url}`)).stdout
const inInbox = ({ billing }: Ends, ...words: string[]): Promise<Ended> =>
  inorder([...words, '--url', billing.url, '--schema', 'inbox_billing', '--yes'])

describe('the advice of verify', () => {
  it.each([
    ['is lost', 'p1'],
    ['waits behind it', 'p1 p0'],
  ])('repairs a held event whose predecessor %s, and why agrees', async (_, delivered) => {
    const ends = await bothEnds()
    await ends.send('p0 p1')
    await ends.deliver(delivered)
    const [report, answer] = [await ends.verify(), await why(ends, 'p')]
    expect(answer).toContain('applies both in order, run `npx @inorder/cli verify ')
    expect(report.stdout + answer).not.toContain('discard')
    await ends.replica.stop()
    for (const words of commandsOf(report)) await inorder([...words, '--yes'])
    await (await ends.billing.started()).drain()
    expect(await ends.billing.effects()).toEqual(['p0', 'p1'])
  })

  it.each<[string, string, string[], object?]>([
    ['only one type', 'a1', ['--type', 'placed']],
    ['only a period', 'a1', ['--published-from', '2020-01-01']],
    ['only one of the outboxes of a topic', 'a1', [], { topic: 'orders' }],
    [
      'no outbox of a quiet second topic',
      'a1',
      [],
      { topic: 'payments', id: '7', createdAt: new Date(Date.now() - 60_000) },
    ],
  ])('keeps a report of damage if it has compared %s', async (_, sent, flags, stranger) => {
    const ends = await bothEnds()
    await ends.send(sent)
    await ends.deliver('a1')
    if (stranger !== undefined) await ends.replica.store([message('b1', stranger)])
    await reportDamage(ends)
    const { code, stdout } = await ends.verify(...flags)
    expect(code).toBe(1)
    expect(stdout).not.toContain('npx @inorder/cli discard')
    expect(stdout).toMatch(/\b1 handled.*Keep this report until you have verified every outbox/s)
  })

  it.each([
    ['no event', 'a1 b1', 'b1'],
    ['only a late event', 'a1 b1 b2', 'b2'],
    ['a newer event', 'a1 b1 b2', 'b1'],
  ])('says that a report of damage may be about expired events if %s was missing', async (_, sent, delivered) => {
    const ends = await bothEnds()
    await ends.send(sent)
    await ends.deliver(delivered)
    await reportDamage(ends)
    await ends.shop.pool.query('delete from outbox.events where id = 1')
    await ends.shop.cli('repair', '--consumer', `billing=${ends.billing.url}`, '--out-of-order', '--yes')
    expect((await ends.verify()).stdout).toMatch(/keep this report until you have compared the tables of billing/)
  })

  it('pauses a stopped consumer before the repair if the broker may have older events than the outbox', async () => {
    const { shop, replica, send, deliver, verify } = await bothEnds()
    await send('a1 a2 a3')
    await deliver('a1')
    await replica.stop()
    await shop.pool.query('delete from outbox.events where id < 3')
    expect(commandsOf(await verify()).map(([name]) => name)).toEqual(['pause'])
  })

  it('advises no discard of a held event if it has left out a configured outbox', async () => {
    const [ends, other] = [await bothEnds(), await databaseFixture()]
    onTestFinished(() => other.pool.end())
    await ends.send('p0', { type: `'refunded'` })
    await ends.send('p1')
    await ends.deliver('p0 p1')
    await inInbox(ends, 'erase', '--skipped', '--type', 'refunded')
    const env = {
      INORDER_OUTBOXES: `s1=${ends.shop.url} s2=${other.url}`,
      INORDER_CONSUMERS: `billing=${ends.billing.url}`,
    }
    const verify = async (...flags: string[]) => (await inorder(['verify', '--grace', '0', ...flags], { env })).stdout
    expect(await verify()).toContain('discard it too')
    expect(await verify('--outbox', 's1')).toMatch(/^(?!.*discard it too).*npx @inorder\/cli requeue/s)
  })

  it('keeps the filters and hides the password', async () => {
    const { shop, billing, send, deliver } = await bothEnds()
    await send('b1')
    await deliver('b1')
    await send('a1')
    const env = { DATABASE_URL: shop.url, INORDER_CONSUMERS: `billing=${billing.url}?password=hush` }
    const report = await inorder(['verify', '--grace', '0', '--type', 'placed', '--published-from', '2020-01-01'], {
      env,
    })
    expect(report.stdout).toMatch(/ --type placed --missing-since 2020-/)
    expect(report.stdout).not.toMatch(/hush|PGPASSWORD/)
    expect((await inorder(['repair', '--consumer', 'billing', '--dry-run'], { env })).stdout).toContain('copy 1 event')
    expect((await inorder([...commandsOf(report).flat(), '--yes'], { env })).stdout).toContain('1 event copied')
  })

  it('leaves the warnings about a discard and a replay to the previews of those commands', async () => {
    const ends = await bothEnds()
    await ends.send('p1 a1')
    await ends.deliver('p1')
    const advice = [
      (await inInbox(ends, 'status')).stdout,
      await why(ends, 'p'),
      await why(ends, 'a'),
      (await ends.verify()).stdout,
    ]
    for (const text of advice) expect(text).not.toMatch(/discard|replay/)
    expect((await inInbox(ends, 'discard', '--all', '--dry-run')).stdout).toMatch(/verify .* earlier event of its key/)
    expect((await ends.shop.cli('replay', '2', '--dry-run')).stdout).toContain('reaches every consumer')
  })

  it('is named by a healthy verdict, which cannot see that an event is missing', async () => {
    const ends = await bothEnds()
    await ends.send('a1 b1')
    await ends.deliver('a1')
    for (const words of [['status'], ['top', '--once']])
      await expect
        .poll(async () => (await inInbox(ends, ...words)).stdout)
        .toMatch(
          /healthy:? +All received events are handled\. To check that no event is missing, run `npx @inorder\/cli verify --consumer billing/,
        )
  })

  it('prints no command for the history of a later consumer', async () => {
    const { billing, send, verify } = await bothEnds()
    await send('a1')
    const mail = billing.replica({ name: 'mail' })
    await mail.migrate()
    await mail.start()
    const report = await verify('--consumer', `mail=${billing.url}`, '--topic', 'orders')
    expect(report.stdout).toMatch(/\nbilling: .*\nunknown +#1 .*--published-from /s)
    expect(commandsOf(report)).toHaveLength(1)
  })

  it('brings back in order a skipped event that a held event needs', async () => {
    const ends = await bothEnds()
    await ends.send('p0', { type: `'refunded'` })
    await ends.send('p1')
    await ends.deliver('p0 p1')
    expect((await ends.verify()).stdout).toMatch(/deploy their handler, and run `replay --skipped` before the requeue/)
    await ends.replica.stop()
    const next = await ends.billing.started({ handlers: { placed: effect, refunded: effect } })
    await inInbox(ends, 'replay', '--skipped')
    await inInbox(ends, 'requeue', '--all')
    await next.drain()
    expect(await ends.billing.effects()).toEqual(['p0', 'p1'])
  })
})

describe('what the reports can see', () => {
  it('a swap is decided although a relay stored both events together', async () => {
    const { shop, send, deliver, verify } = await bothEnds()
    await send('a1 a2', { status: `'pending'`, published_at: 'null' })
    const outbox = createOutbox({ client: fromPg(shop.pool) })
    await outbox.relay({ publisher: handlerPublisher({ placed: () => undefined }) }).drain()
    await outbox.close()
    await deliver('a2 a1')
    expect(objects(await verify('--json'))).toMatchObject([{ ok: false, counts: { outOfOrder: 1 } }])
  })

  it('why passes over unwanted events, and still finds a swap', async () => {
    const ends = await bothEnds()
    await ends.send('a0 b0', { type: `'viewed'` })
    await ends.send('a1 b1 b2')
    await ends.send('a2', { topic: `'parcels'`, type: `'sent'` })
    await ends.deliver('a0 a1 b0 b2 b1')
    expect(await why(ends, 'a')).toContain('were handled by billing, except for 2 events')
    expect(await why(ends, 'b')).toContain('out-of-order')
  })

  it.each([
    [2, 'no-relay', /relay/],
    [3, 'published', /^Ask again, because the key has moved on/],
  ])('why follows a key of which %i of 3 events are published after the search', async (count, state, action) => {
    const { pool, insert } = await databaseFixture()
    onTestFinished(() => pool.end())
    await insert(3, { key: `'a'` })
    const real = fromPg(pool)
    let sessions = 0
    const connect: typeof real.connect = async (...args) => {
      // The search of a small table needs two sessions.
      if (++sessions > 2)
        await pool.query(`update outbox.events set status = 'published', published_at = now() where id <= $1`, [count])
      return real.connect(...args)
    }
    const { events, places } = await keyPath([{ client: { ...real, connect } }], 'a')
    expect(events[0]?.rows).toMatchObject([{ status: 'pending' }])
    expect([places[0]?.stop?.state, places[0]?.stop?.action]).toEqual([state, expect.stringMatching(action)])
  })

  it('why does not take a dismissed report of damage for a discarded event', async () => {
    const ends = await bothEnds()
    await ends.send('a1')
    await ends.deliver('a1')
    await reportDamage(ends)
    await inInbox(ends, 'discard', '--type', 'inorder.damage')
    expect(await why(ends, 'a')).not.toContain('discarded')
  })

  it('an event that the outbox has lost is counted by verify, and keeps its place in why', async () => {
    const ends = await bothEnds()
    await ends.send('a1', { created_at: `now() - interval '1 s'`, published_at: `now() - interval '1 s'` })
    await ends.send('a2 a3')
    await ends.deliver('a1 a2 a3')
    await ends.shop.pool.query('delete from outbox.events where id = 2')
    const { code, stdout } = await ends.verify()
    expect([code, stdout]).toEqual([
      0,
      expect.stringMatching(/not everything could be verified: .* 1 more only in the inbox/),
    ])
    expect(await why(ends, 'a')).toMatch(/#1 .*\n.*no row.*\n.*#3 /)
  })

  it('the preview of a replay says that older events have expired, in an outbox and in an inbox', async () => {
    const ends = await bothEnds()
    await ends.send('a1 a2')
    await ends.deliver('a1 a2')
    const words = ['replay', '--published-from', '2020-01-01', '--dry-run']
    const warnings = async (): Promise<boolean[]> =>
      [await ends.shop.cli(...words), await inInbox(ends, ...words)].map(({ stdout }) => stdout.includes('expired'))
    expect(await warnings()).toEqual([false, false])
    await ends.shop.pool.query('delete from outbox.events where id = 1')
    await ends.billing.pool.query('delete from inbox_billing.events where id = 1')
    expect(await warnings()).toEqual([true, true])
  })
})
