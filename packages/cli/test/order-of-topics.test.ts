import { expect, it, onTestFinished } from 'vitest'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import { labelOf, type Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, rowsOf, write } from './backfill-ends.ts'

const bothTopics = ['--query', rowsOf('a1 b1'), '--topic', 'cards', '--query', rowsOf('c1')]

it('a live event of the first topic waits for the rows of the second, which its handler may change', async () => {
  const { send, start, backfill, billing } = await backfillEnds()
  const mayEnd = Promise.withResolvers<void>()
  onTestFinished(() => mayEnd.resolve())
  const placed: ConsumerHandler<Tx> = async (event, context) => {
    if (labelOf(event).includes('c1')) await mayEnd.promise
    await write(event, context)
  }
  await send('a1 b1')
  await send('c1', { topic: `'cards'` })
  const replica = await start({ handlers: { placed }, handlerTimeoutMs: 60_000 })
  expect((await backfill(...bothTopics)).code).toBe(0)
  await send('a2')
  const delivered = replica.deliver('a2')
  const waitsOrHasRun = async (): Promise<boolean> =>
    (await billing.effects()).includes('a2') ||
    billing.signals.some((each) => each.kind === 'breaker' && each.destination.endsWith('later events of orders'))
  await expect.poll(waitsOrHasRun).toBe(true)
  mayEnd.resolve()
  await delivered
  expect((await billing.effects()).slice(2)).toEqual(['c1', 'a2'])
})

it('a paused key of the first topic does not stop the second topic', async () => {
  const { send, start, backfill, cli, effects } = await backfillEnds()
  await send('a1 b1')
  await send('c1', { topic: `'cards'` })
  await start()
  await cli('pause', '--topic', 'orders', '--key', 'a', '--reason', 'a test', '--yes')
  expect((await backfill(...bothTopics)).code).toBe(0)
  await expect.poll(effects).toBe('b1 c1')
})

it('a second rebuild does not count the waiting repeats of the first as replaced events', async () => {
  const { send, start, backfill, cli } = await backfillEnds()
  await send('a1')
  await (await start()).deliver('a1')
  await cli('pause', '--topic', 'orders', '--reason', 'a test', '--yes')
  const rebuild = (...flags: string[]) => backfill('--query', rowsOf('a1'), '--reset', 'truncate effects', ...flags)
  await rebuild()
  for (const flags of [['--dry-run'], []]) expect((await rebuild(...flags)).stdout).not.toContain('not handled')
})
