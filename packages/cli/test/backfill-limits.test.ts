import { expect, it, onTestFinished } from 'vitest'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import { message, type Tx } from '../../core/test/support/consumer-fixture.ts'
import { gate } from '../../core/test/support/gate.ts'
import { backfillEnds, reset } from './backfill-ends.ts'
import { rebuildEnds, withSetting } from './rebuild-ends.ts'
import { inorder } from './terminal.ts'

const rowsWith = (payload: string, rows: number): string =>
  `select n as key, 'placed' as type, ${payload} as payload from generate_series(1, ${rows}) n`

it.each([
  ['copies', ['backfill', ...reset]],
  ['replayed events', ['replay']],
])('%s do not count towards maxBacklog, so a live event of another topic is stored', async (_, words) => {
  const { send, start, cli, billing } = await backfillEnds()
  const [labels, release] = ['a1 b1 c1 d1 e1 f1 g1 h1', gate()]
  onTestFinished(release.open)
  let isSlow = false
  const placed: ConsumerHandler<Tx> = () => (isSlow ? release.opened : undefined)
  await send(labels)
  const before = await start({ handlers: { placed } })
  await before.deliver(labels)
  await cli('pause', '--topic', 'orders', '--reason', 'a test', '--yes')
  expect((await cli(...words, '--topic', 'orders', '--yes')).code).toBe(0)
  await before.stop()
  isSlow = true
  await cli('resume', '--topic', 'orders', '--yes')
  const replica = await billing.started({
    handlers: { placed },
    maxBacklog: 5,
    concurrency: 2,
    handlerTimeoutMs: 60_000,
  })
  await expect.poll(() => replica.health().eventsInFlight).toBeGreaterThanOrEqual(2)
  const stored = replica.store([message('z1', { topic: 'cards', type: 'placed' })]).then(() => 'stored')
  const isFull = billing.when(() => billing.signals.some((each) => each.kind === 'receiver' && each.status === 'full'))
  expect(await Promise.race([stored, isFull.then(() => 'full')])).toBe('stored')
})

it('a page of the copy is cut by its own bytes, so one large row does not make all pages small', async () => {
  const { backfill, cli } = await rebuildEnds()
  await cli('pause', '--topic', 'orders', '--reason', 'a test', '--yes')
  async function pagesOf(query: string): Promise<number> {
    const { code, stderr } = await backfill('--query', query, ...reset, '--json')
    expect(code, stderr).toBe(0)
    return stderr.match(/"step":"copy","copied":[1-9]/g)?.length ?? 0
  }
  expect(await pagesOf(rowsWith(`repeat('x', case n when 333 then 850000 else 1 end)`, 1000))).toBe(1)
  expect(await pagesOf(rowsWith(`repeat('x', 850000)`, 6))).toBe(2)
})

it("a role's limit for idle transactions does not hold while one database waits for the other", async () => {
  const { shop, billing, replica, effects } = await rebuildEnds()
  const [shopUrl, billingUrl] = [shop, billing].map(({ url }) =>
    withSetting(url, 'idle_in_transaction_session_timeout=30s'),
  ) as [string, string]
  const isRaised = `current_setting('idle_in_transaction_session_timeout')::interval >= '10 minutes'`
  const { code, stderr } = await inorder([
    ...['backfill', '--url', shopUrl, '--consumer', `billing=${billingUrl}`, '--topic', 'orders', '--yes'],
    ...['--query', rowsWith(`'outbox:' || (${isRaised})`, 1)],
    ...['--reset', `truncate effects; insert into effects (label) select 'inbox:' || (${isRaised})`],
  ])
  await replica.drain()
  expect([code, await effects()], stderr).toEqual([0, 'inbox:true outbox:true'])
})

it.each([
  ['query', 'shop', ['--query', `${rowsWith('n', 1)}, pg_sleep(100)`, ...reset]],
  ['reset', 'billing', ['--reset', 'delete from effects; select pg_sleep(100)']],
] as const)('Ctrl-C cancels a running %s on the server, and changes nothing', async (_, end, flags) => {
  const ends = await rebuildEnds()
  const { shop, billing, effects } = ends
  const interrupt = new AbortController()
  const words = ['backfill', '--url', shop.url, '--consumer', `billing=${billing.url}`, '--topic', 'orders', '--yes']
  const ended = inorder([...words, ...flags], { interrupt })
  const sleepers = "select from pg_stat_activity where datname = current_database() and wait_event = 'PgSleep'"
  const countSleepers = async () => (await ends[end].pool.query(sleepers)).rowCount
  await expect.poll(countSleepers, { interval: 5 }).toBe(1)
  interrupt.abort(new Error('Ctrl-C'))
  await expect.poll(countSleepers, { interval: 5 }).toBe(0)
  const { code, stderr } = await ended
  expect([code, stderr, await effects()]).toEqual([130, expect.stringContaining('Nothing was changed'), 'a1 b1'])
})
