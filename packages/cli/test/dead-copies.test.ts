import { expect, it } from 'vitest'
import type { ConsumerHandler } from '../../core/src/entries/consumer.ts'
import { labelOf, type Options, type Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, reset, rowsOf, write } from './backfill-ends.ts'

/** A consumer whose handler fails for `a1` until `fix` is called. */
async function failingForA1(options: Options = {}) {
  const ends = await backfillEnds()
  let isFixed = false
  const placed: ConsumerHandler<Tx> = (event, context) => {
    if (!isFixed && labelOf(event).includes('a1')) throw new Error('The currency is unknown')
    return write(event, context)
  }
  await ends.send('a1 a2 b1')
  const replica = await ends.start({ handlers: { placed }, ...options })
  async function status(): Promise<string> {
    await replica.drain()
    return (await ends.cli('status')).stdout.replaceAll(/\s+/g, ' ')
  }
  return { ...ends, replica, status, fix: () => (isFixed = true) }
}

const incomplete = 'the tables that a backfill of the topic orders fills are incomplete'

it('status says that a held copy leaves the tables incomplete, and the advised requeue completes them', async () => {
  const { backfill, status, fix, cli, effects } = await failingForA1()
  await backfill()
  const page = await status()
  expect(page).toContain(incomplete)
  expect(page).toContain('requeue')
  expect(page).not.toMatch(/backfill again|--reset/)
  fix()
  await cli('requeue', '--topic', 'orders', '--yes')
  expect([await status(), await effects()]).toEqual([expect.not.stringContaining('incomplete'), 'a1 a2 b1'])
})

it('status also names a wrong query as a cause if the held copy is a row', async () => {
  const { backfill, status } = await failingForA1()
  await backfill('--query', rowsOf('a1 b1'))
  expect(await status()).toMatch(/incomplete.*correct the query and run the backfill again.*requeue/)
})

it('status advises a new backfill if the key of a failed copy has continued, and that completes the tables', async () => {
  const { backfill, status, fix, effects } = await failingForA1({ onExhausted: 'skip' })
  await backfill()
  expect(await status()).toMatch(
    /incomplete.*a requeue cannot complete.*backfill --topic orders --reset YOUR_STATEMENT/,
  )
  fix()
  await backfill(...reset)
  expect([await status(), await effects()]).toEqual([expect.not.stringContaining('incomplete'), 'a1 a2 b1'])
})

it('status does not speak of a backfill for a held live event', async () => {
  const { replica, status } = await failingForA1()
  await replica.deliver('a1')
  expect(await status()).toMatch(/^(?!.*incomplete).*requeue/)
})
