import { randomUUID } from 'node:crypto'
import { fromPg } from '@inorder/core'
import { repairConsumer, type RepairOptions, type RepairReport } from '@inorder/core/consumer'
import { expect, it } from 'vitest'
import { bothEnds, type Ends, published } from './both-ends.ts'
import { type Ended, objects } from './terminal.ts'

const giveUp = ({ shop, billing }: Ends, ...flags: string[]): Promise<Ended> =>
  shop.cli('repair', '--consumer', `billing=${billing.url}`, '--give-up', ...flags)
const repair = ({ shop, billing }: Ends, options: Partial<RepairOptions>): Promise<RepairReport> =>
  repairConsumer(
    { client: fromPg(shop.pool) },
    { client: fromPg(billing.pool), schema: 'inbox_billing' },
    { actor: 'jane', giveUp: ['late'], ...options },
  )
const discarded = async ({ billing }: Ends): Promise<number | null> =>
  (await billing.pool.query('select from inbox_billing.processed_events')).rowCount
const replayFirst = ({ shop }: Ends): Promise<unknown> =>
  shop.pool.query('update outbox.events set requeues = 1, ready_at = now(), published_at = now() where id = 1')
const beforeTheStart = { created_at: `'2020-01-01'`, ready_at: `'2020-01-01'`, published_at: `'2020-01-01'` }

async function withLateEvent(): Promise<Ends> {
  const ends = await bothEnds()
  await ends.send('a1 a2')
  await ends.deliver('a2')
  return ends
}

it('a give-up shows the keys and asks first, and no later repair or delivery applies its events', async () => {
  const ends = await withLateEvent()
  await ends.send('b1')
  const asked = await giveUp(ends, 'late')
  expect(asked.stdout + asked.stderr).toMatch(/cannot be undone.*\norders +a\n.*give up 1 event of billing for good\?/s)
  expect([asked.code, await discarded(ends)]).toEqual([2, 0])

  expect(objects(await giveUp(ends, 'late', '--yes', '--json'))).toMatchObject([
    { copied: 1, leftOut: 0, givenUp: 1, givenUpKeys: [{ topic: 'orders', key: 'a' }] },
  ])
  expect(await repair(ends, {})).toMatchObject({ givenUp: 0, notCopied: { discarded: 1 } })
  await ends.shop.cli('repair', '--consumer', `billing=${ends.billing.url}`, '--yes')
  await ends.deliver('a1')
  expect(await ends.billing.effects()).toEqual(['a2', 'b1'])
  expect(objects(await ends.verify('--json'))).toMatchObject([{ ok: true, counts: { discarded: 1 } }])
  const audit = await ends.billing.pool.query(
    `select affected, filter, detail #>> '{events,0,key}' as key from inbox_billing.audit where verb = 'discard'`,
  )
  expect(audit.rows).toEqual([{ affected: '1', filter: { onlyInOrder: true, giveUp: ['late'] }, key: 'a' }])
})

it.each(['late', 'unknown'] as const)('a give-up of the %s events leaves the other kind alone', async (kind) => {
  const ends = await withLateEvent()
  await ends.send('b1', beforeTheStart)
  await ends.send('b2')
  await ends.deliver('b2')
  expect(await repair(ends, { giveUp: [kind] })).toMatchObject({
    givenUp: 1,
    givenUpKeys: [{ key: kind === 'late' ? 'a' : 'b' }],
  })
})

it.each([
  ['late', replayFirst],
  ['unknown', (ends: Ends) => ends.send('b1', beforeTheStart)],
] as const)('a give-up refuses %s events that may wait at the broker for a stopped consumer', async (kind, send) => {
  const ends = await withLateEvent()
  await ends.replica.stop()
  await send(ends)
  const { code, stderr } = await giveUp(ends, kind, '--yes')
  expect(stderr).toMatch(/may still be on their way.*No replica/)
  await expect(repair(ends, { giveUp: [kind] })).rejects.toThrow('on their way')
  expect([code, await discarded(ends)]).toEqual([1, 0])
})

it.each([
  ['is replayed', replayFirst],
  ['arrives', (ends: Ends) => ends.deliver('a1')],
])('a give-up leaves an event alone that %s after the preview', async (_, change) => {
  const ends = await withLateEvent()
  const preview = await repair(ends, { dryRun: true })
  await change(ends)
  expect([preview.givenUp, (await repair(ends, { preview })).givenUp, await discarded(ends)]).toEqual([1, 0, 0])
})

it('an interrupted give-up leaves no empty event behind, and two further runs at once finish it', async () => {
  const ends = await bothEnds()
  await ends.shop.insert(1500, { ...published, key: `'a'` })
  await ends.send('a1')
  await ends.deliver('a1')
  const [preview, halt] = [await repair(ends, { dryRun: true }), new AbortController()]
  const onProgress: RepairOptions['onProgress'] = ({ share }) => {
    if (share > 0.5) halt.abort()
  }
  expect(await repair(ends, { preview, onProgress, signal: halt.signal })).toMatchObject({
    finished: false,
    givenUp: 1000,
  })
  const [one, other] = await Promise.all([repair(ends, { preview }), repair(ends, { preview })])
  expect([(one.givenUp ?? 0) + (other.givenUp ?? 0), await discarded(ends)]).toEqual([500, 1500])
  expect(Object.keys(await ends.billing.rows())).toEqual(['a1'])
})

it('a give-up refuses before it writes, and the grant that it prints is enough', async () => {
  const ends = await withLateEvent()
  const { shop, billing } = ends
  expect((await giveUp(ends, 'all', '--yes')).code).toBe(2)
  expect((await giveUp(ends, 'unknown', '--published-from', '2020-01-01', '--yes')).code).toBe(2)
  await expect(repair(ends, { giveUp: ['unknown'], publishedFrom: new Date(0) })).rejects.toThrow('publishedFrom')
  await expect(repair(ends, { onlyInOrder: false })).rejects.toThrow('onlyInOrder')
  const run = (consumer: string, ...flags: string[]) => shop.cli('repair', '--consumer', consumer, '--yes', ...flags)
  await billing.replica({ name: 'mail' }).migrate()
  const ofNewInbox = await run(`mail=${billing.url}`, '--give-up', 'unknown', '--topic', 'orders')
  expect(ofNewInbox.stderr).toContain('No replica has run on the inbox')

  const role = `repairer_${randomUUID().slice(0, 8)}`
  await billing.pool.query(`create role ${role}`)
  const asRole = `billing=${billing.url}?options=${encodeURIComponent(`-c role=${role}`)}`
  for (const flags of [[], ['--give-up', 'late']]) {
    const [grant = ''] = /grant .*;/.exec((await run(asRole, ...flags)).stderr) ?? []
    expect(/delete/i.test(grant)).toBe(flags.length > 0)
    await billing.pool.query(grant)
  }
  expect(await discarded(ends)).toBe(0)
  expect([(await run(asRole, '--give-up', 'late')).code, await discarded(ends)]).toEqual([0, 1])
})
