import { randomUUID } from 'node:crypto'
import { fromPg } from '@inorder/core'
import { repairConsumer, type RepairReport } from '@inorder/core/consumer'
import { freePort } from '@inorder/harness'
import { expect, it, vi } from 'vitest'
import { effect, labelOf, message } from '../../core/test/support/consumer-fixture.ts'
import { bothEnds, type Ends, ignored, published } from './both-ends.ts'
import { type Ended, objects } from './terminal.ts'

interface Case {
  readonly send: string
  /** What to set in the outbox, as the rest of an UPDATE. */
  readonly change?: string
  readonly deliver: string
  readonly last?: (ends: Ends) => Promise<unknown>
  readonly flags?: readonly string[]
  readonly code?: 1
  readonly report: Partial<Record<keyof RepairReport, unknown>>
  /** The effects after the repair, key by key. The handler of `p1` fails before the repair, and works afterwards. */
  readonly effects: string
}

const repair = ({ shop, billing }: Ends, ...flags: readonly string[]): Promise<Ended> =>
  shop.cli('repair', '--consumer', `billing=${billing.url}`, ...flags)
const inInbox = (text: string) => (ends: Ends) =>
  ends.billing.pool.query(`set local search_path = inbox_billing; ${text}`)
const discard = ({ replica }: Ends) => replica.operator({ actor: 'test' }).discard({ ids: ['2'] })
const yesterday = "now() - interval '1 day'"
const history = {
  send: 'a1 b1 a2',
  change: `created_at = ${yesterday}, ready_at = ${yesterday}, published_at = ${yesterday} where id = 1`,
  deliver: 'b1',
}
const unpublished = { send: 'b1 a1 a2', deliver: 'b1' }
const withStranger = (more: Parameters<typeof message>[1]): Pick<Case, 'send' | 'deliver' | 'last'> => ({
  send: 'a1 a2',
  deliver: 'a1',
  last: ({ replica }) => replica.store([message('x1', { id: '99', type: 'placed', ...more })]),
})

const cases: Readonly<Record<string, Case>> = {
  'copies nothing to a consumer that has everything': {
    send: 'a1 a2',
    deliver: 'a1 a2',
    report: { copied: 0 },
    effects: 'a1 a2',
  },
  'with --out-of-order says which copies come after a later event of their key': {
    send: 'b1 a1 a2 a3',
    deliver: 'b1 a2',
    flags: ['--out-of-order'],
    report: { copied: 2, overtaken: 1, kinds: [{ topic: 'orders', type: 'placed', missing: 2, inInbox: 2 }] },
    effects: 'a2 a1 a3 b1',
  },
  'leaves out the events that would come after a later event of their key': {
    send: 'b1 a1 a2 a3',
    deliver: 'b1 a2',
    code: 1,
    report: { copied: 1, overtaken: 0, leftOut: 1 },
    effects: 'a2 a3 b1',
  },
  'still copies what a held event lacks': {
    send: 'a1 p0 p1',
    deliver: 'a1 p1',
    report: { copied: 1, leftOut: 0, requeued: 1 },
    effects: 'a1 p0 p1',
  },
  'leaves out an event that a delayed event with a lower row id has overtaken': {
    send: 'a2 a1',
    change: 'ready_at = now(), published_at = now() where id = 1',
    deliver: 'a2',
    code: 1,
    report: { copied: 0, leftOut: 1 },
    effects: 'a2',
  },
  'leaves out a delayed event that was due before a handled event was written': {
    send: 'a1 a2',
    change: `ready_at = created_at + interval '1 microsecond' where id = 1`,
    deliver: 'a2',
    code: 1,
    report: { copied: 0, leftOut: 1 },
    effects: 'a2',
  },
  'puts copies before and between waiting events, and requeues the held event': {
    send: 'a1 p0 p1 p2 p3 p4',
    deliver: 'a1 p1 p3',
    report: { copied: 3, overtaken: 0, requeued: 1 },
    effects: 'a1 p0 p1 p2 p3 p4',
  },
  'goes by the row ids if the later transaction began first and waited for a lock': {
    send: 'a1 p0 p1',
    change: 'created_at = now(), ready_at = now() where id = 2',
    deliver: 'a1 p1',
    report: { requeued: 1 },
    effects: 'a1 p0 p1',
  },
  'moves an event that waits behind a later, held event': {
    send: 'p0 p1 p2',
    deliver: 'p1 p2 p0',
    report: { copied: 0, requeued: 1 },
    effects: 'p0 p1 p2',
  },
  'moves nothing if the lower row id was published later': {
    send: 'p0 p1',
    change: 'published_at = now() where id = 1',
    deliver: 'p1 p0',
    report: { requeued: 0 },
    effects: '',
  },
  'moves nothing past the event of another producer': {
    send: 'a1 p0',
    deliver: 'a1',
    last: ({ replica }) => replica.store([message('p1', { id: '99', type: 'placed' })]).then(() => replica.drain()),
    flags: ['--trust-outbox'],
    report: { copied: 1, requeued: 0 },
    effects: 'a1',
  },
  'refuses an outbox that lacks a recent event of the inbox': {
    ...withStranger({}),
    code: 1,
    report: { unlisted: 1, dryRun: true },
    effects: 'a1 x1',
  },
  'refuses an outbox that has another event under a row id which the inbox knows': {
    ...withStranger({ id: '2', createdAt: new Date('2020-01-01') }),
    code: 1,
    report: { unlisted: 1 },
    effects: 'a1 x1',
  },
  'accepts an outbox in which an event of the inbox has expired': {
    ...withStranger({ createdAt: new Date('2020-01-01') }),
    report: { copied: 1 },
    effects: 'a1 a2 x1',
  },
  'accepts an outbox although another producer writes another topic': {
    ...withStranger({ topic: 'payments' }),
    report: { copied: 1 },
    effects: 'a1 a2 x1',
  },
  'requeues all held events of a key': {
    send: 'a1 p0 p1 p2',
    deliver: 'a1 p1 p2',
    last: inInbox(`update events set status = 'held', failed_at = now() where payload = 'p2'`),
    report: { requeued: 2 },
    effects: 'a1 p0 p1 p2',
  },
  'judges the order also by the events that its filter leaves out': {
    send: 'b1 a1 a2 a3',
    change: `published_at = case id when 3 then now() else '2020-01-01' end where id > 1`,
    deliver: 'b1 a3',
    flags: ['--missing-since', '2021-01-01', '--out-of-order'],
    report: { copied: 1, afterGap: 1, overtaken: 1 },
    effects: 'a3 a2 b1',
  },
  'says that a loss may have begun among the expired events': {
    send: 'a1 a2 a3',
    deliver: 'a1',
    last: ({ shop }) => shop.pool.query('delete from outbox.events where id < 3'),
    report: { unseen: [expect.stringContaining('expired'), expect.stringContaining('may have begun earlier')] },
    effects: 'a1 a3',
  },
  'warns of older events at the broker although the oldest event of the outbox is ignored': {
    send: 'a1 a2 b1 a3',
    change: `type = 'viewed' where id = 3`,
    deliver: 'a1',
    last: ({ shop }) => shop.pool.query('delete from outbox.events where id < 3'),
    report: { unseen: [expect.stringContaining('expired'), expect.stringContaining('let it read its backlog')] },
    effects: 'a1 a3',
  },
  'leaves an event held that had all its predecessors': {
    send: 'p0 p1 p2',
    deliver: 'p0 p1',
    report: { copied: 1, requeued: 0 },
    effects: 'p0',
  },
  'copies a delayed event after the events that were written before it was due': {
    send: 'b1 a1 a3 a2',
    change: 'ready_at = now(), published_at = now() where id = 3',
    deliver: 'b1',
    report: { copied: 3 },
    effects: 'a1 a2 a3 b1',
  },
  'does not overtake an event that the relay has yet to publish': {
    ...unpublished,
    change: `status = 'pending', published_at = null where id = 2`,
    code: 1,
    report: { notCopied: { behindUnpublished: 1 } },
    effects: 'b1',
  },
  'continues after an event that the relay has given up on': {
    ...unpublished,
    change: `status = 'failed', published_at = null, failed_at = now() where id = 2`,
    report: { copied: 1 },
    effects: 'a2 b1',
  },
  'does not bring back a purged event': {
    send: 'a1 a2',
    deliver: 'a1',
    last: inInbox('delete from events'),
    report: { notCopied: { purged: 1 } },
    effects: 'a1 a2',
  },
  'does not bring back a discarded event': {
    send: 'a1 p1',
    deliver: 'a1 p1',
    last: discard,
    report: { notCopied: { discarded: 1 } },
    effects: 'a1',
  },
  'does not bring back an event that was discarded longer ago than the retention': {
    send: 'a1 p1',
    deliver: 'a1 p1',
    last: (ends) => discard(ends).then(() => inInbox('delete from processed_events')(ends)),
    flags: ['--published-from', '2020-01-01'],
    report: { notCopied: { discarded: 1 } },
    effects: 'a1',
  },
  'does not copy an erased event': {
    send: 'a1 b1',
    deliver: 'a1',
    last: ({ shop }) => shop.cli('erase', '2', '--yes'),
    report: { notCopied: { erased: 1 } },
    effects: 'a1',
  },
  'leaves out the history, and says that a copy lacks its predecessor': {
    ...history,
    flags: ['--missing-since', '2020-01-01'],
    report: { copied: 1, history: 0, afterGap: 1 },
    effects: 'a2 b1',
  },
  'copies the history with --published-from': {
    ...history,
    flags: ['--published-from', '2020-01-01'],
    report: { copied: 2, history: 1, afterGap: 0 },
    effects: 'a1 a2 b1',
  },
  'fails if its filter matches nothing': {
    send: 'a1 a2',
    deliver: 'a1',
    flags: ['--type', 'plaecd'],
    code: 1,
    report: { compared: 0, otherTopics: [], unseen: [expect.stringContaining('plaecd')] },
    effects: 'a1',
  },
}

it.each(Object.entries(cases))(
  'repair %s',
  async (_, { send, change, deliver, last, flags = [], code = 0, report, effects }) => {
    const ends = await bothEnds()
    await ends.send(send)
    if (change !== undefined) await ends.shop.pool.query(`update outbox.events set ${change}`)
    await ends.deliver(deliver)
    await last?.(ends)
    await ends.replica.stop()
    const fixed = await ends.billing.started({ handlers: { ...ignored, placed: effect } })

    // The second report would differ if the dry run had changed anything.
    for (const consent of ['--dry-run', '--yes']) {
      const ended = await repair(ends, ...flags, consent, '--json')
      expect({ code: ended.code, ...objects(ended)[0] }).toMatchObject({ code, ...report })
    }
    await fixed.drain()
    const byKey = (await ends.billing.effects()).sort((a, b) => a.charCodeAt(0) - b.charCodeAt(0))
    expect(byKey.join(' ')).toBe(effects)
  },
)

it('an interrupted repair keeps the key held, and the next repair finishes it in order', async () => {
  const ends = await bothEnds()
  const { shop, billing } = ends
  await ends.send('a1 p0 p1')
  await shop.insert(1000, { ...published, topic: `'invoices'`, type: `'sent'` })
  await ends.send('p2 p3')
  await ends.deliver('a1 p1 p3')
  await ends.replica.stop()
  const fixed = await billing.started({ handlers: { placed: effect } })
  const halt = new AbortController()
  const [outbox, inbox] = [{ client: fromPg(shop.pool) }, { client: fromPg(billing.pool), schema: fixed.schema }]
  const preview = await repairConsumer(outbox, inbox, { actor: 'test', dryRun: true })
  const onProgress = ({ copied }: { copied: number }) => copied > 0 && halt.abort()
  const options = { actor: 'test', preview, signal: halt.signal, onProgress }
  const first = await repairConsumer(outbox, inbox, options)
  await expect(repairConsumer(outbox, inbox, { actor: 'test', preview: first })).rejects.toThrow('finished dry run')
  await fixed.drain()
  expect([first.finished, await billing.effects()]).toEqual([false, ['a1', 'p0']])

  expect((await repair(ends, '--yes', '--reason', 'a lost queue')).stdout).toContain(
    '1 event copied to billing, and 1 held event requeued',
  )
  await fixed.drain()
  expect(await billing.effects()).toEqual(['a1', 'p0', 'p1', 'p2', 'p3'])
  const audit = await billing.pool.query(
    `select affected, filter from inbox_billing.audit where verb = 'repair' order by id`,
  )
  expect(audit.rows).toEqual([
    { affected: '1', filter: { onlyInOrder: true } },
    { affected: '1', filter: { onlyInOrder: true, reason: 'a lost queue' } },
  ])
})

it.each([
  ['while the copy waits for it', 'transactionid'],
  ['between the comparison and the copy', 'advisory'],
])('a repair with onlyInOrder leaves out an event if a slow handler overtakes it %s', async (_, lock) => {
  const ends = await bothEnds()
  const { shop, billing } = ends
  await ends.send('b1 a1 a2 b2')
  await ends.deliver('b1')
  await ends.replica.stop()
  // The handler seems to have begun an hour ago.
  await billing.pool.query(`create function slow() returns trigger language plpgsql as
      $$begin new.published_at = new.published_at - interval '1 hour'; return new; end$$;
    create trigger slow before update on inbox_billing.events for each row when (new.payload = 'a2') execute function slow()`)
  const [begun, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const replica = await billing.started({
    handlerTimeoutMs: 30_000,
    handlers: {
      async placed(event, context) {
        await effect(event, context)
        if (labelOf(event) !== 'a2') return
        // This is the lock that every store shares, so the copy cannot begin before this handler has committed.
        if (lock === 'advisory')
          await context.tx.query("select pg_advisory_xact_lock_shared(hashtextextended('inorder:inbox_billing', 21))")
        begun.resolve()
        await mayEnd.promise
      },
    },
  })
  const { rows } = await shop.pool.query<object>(
    `select event_id "eventId", type from outbox.events where payload = 'a2'`,
  )
  await replica.store([message('a2', rows[0])])
  await begun.promise
  const [outbox, inbox] = [{ client: fromPg(shop.pool) }, { client: fromPg(billing.pool), schema: replica.schema }]
  const repaired = repairConsumer(outbox, inbox, { actor: 'test', onlyInOrder: true })
  const isBlocked = `select from pg_stat_activity where wait_event = '${lock}' and datname = current_database()`
  await vi.waitUntil(async () => (await billing.pool.query(isBlocked)).rowCount === 1, 20_000).finally(mayEnd.resolve)
  const report = await repaired
  await replica.drain()
  expect([report.copied, report.leftOut, await billing.effects()]).toEqual([1, 1, ['b1', 'a2', 'b2']])
})

it('a doubtful outbox is named by repair, and is refused by the command and by the library', async () => {
  const ends = await bothEnds()
  const { shop, billing, replica } = ends
  await ends.send('a1')
  await withStranger({}).last?.(ends)
  const { stdout } = await shop.cli('repair', '--consumer', `billing=${billing.url}?password=hush`, '--dry-run')
  for (const { url } of [shop, billing]) expect(stdout).toContain(`${new URL(url).pathname}\n`)
  expect((await repair(ends, '--yes')).stderr).toContain('This may be the wrong outbox')
  const inbox = { client: fromPg(billing.pool), schema: replica.schema }
  await expect(repairConsumer({ client: fromPg(shop.pool) }, inbox, { actor: 'test' })).rejects.toThrow('trustOutbox')
  expect(Object.keys(await billing.rows())).toEqual(['x1'])
})

it('repair refuses before it writes, and the grant that it prints is enough', async () => {
  const ends = await bothEnds()
  const { shop, billing } = ends
  await ends.send('a1 p0 p1')
  await ends.deliver('a1 p1')
  const role = `repairer_${randomUUID().slice(0, 8)}`
  await billing.pool.query(`create role ${role}`)
  const asRole = ['--consumer', `billing=${billing.url}?options=${encodeURIComponent(`-c role=${role}`)}`, '--yes']
  const refusal = async (...flags: string[]): Promise<string> => {
    const { code, stderr } = await shop.cli('repair', ...flags)
    return `${code} ${stderr}`
  }
  expect(await refusal('--yes')).toMatch(/^2 .*exactly one consumer/)
  expect(await refusal('--consumer', `billing=${billing.url}`)).toMatch(/^2 .*pass --yes/)
  expect(await refusal('--consumer', `biling=${billing.url}`, '--yes')).toMatch(/^1 .*has no inbox "inbox_biling"/)
  expect(await refusal('--consumer', `billing=postgres://jane@127.0.0.1:${await freePort()}/billing`)).toMatch(
    /^3 .*The inbox "billing" cannot be used/,
  )
  await inInbox(`delete from migrations where name = 'inbox-0004'`)(ends)
  expect(await refusal('--consumer', `billing=${billing.url}`, '--yes')).toMatch(/^1 .*inbox-0004.*--consumer billing/)
  await ends.replica.migrate()
  const [grant = ''] = /grant .*;/.exec(await refusal(...asRole)) ?? []
  expect(Object.keys(await billing.rows())).toEqual(['a1', 'p1'])

  await billing.pool.query(grant)
  const granted = await shop.cli('repair', ...asRole)
  // A slow run also prints its progress.
  expect([granted.code, granted.stderr.replaceAll(/^repair: \d+ (to copy|copied)\n/gm, '')]).toEqual([0, ''])
  expect(Object.keys(await billing.rows())).toEqual(['a1', 'p0', 'p1'])
  expect((await shop.cli('verify', ...asRole)).stderr).toContain('select on all their tables')
})
