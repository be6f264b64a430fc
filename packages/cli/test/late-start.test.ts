import { describe, expect, it } from 'vitest'
import { backfillEnds, write } from './backfill-ends.ts'
import { published } from './both-ends.ts'
import { producersAndInbox } from './producers.ts'

const orders = { topic: 'orders' }
const ago = (interval: string): string => `now() - interval '${interval}'`

/** An outbox that has published `a1` and `a2`, of which the broker has only `a2`. */
async function withPast(usedIds: number) {
  const ends = await producersAndInbox()
  const shop = await ends.producer('shop', usedIds)
  await shop.send('a1', { created_at: ago('5 days') })
  await shop.send('a2')
  return { ...ends, shop, operator: ends.billing.replica().operator({ actor: 'jane' }) }
}

describe('a consumer that has joined late', () => {
  it('waits although the outbox has had only two events, and has both after its backfill', async () => {
    const { shop, start, backfill, effects } = await withPast(0)
    const replica = await start()
    await replica.deliver('a2')
    expect(await effects()).toBe('')
    await backfill([shop])
    await replica.drain()
    expect(await effects()).toBe('a1 a2')
  })

  it.each(['before its first start', 'while it waits'])(
    'still waits after the end of a pause that began %s',
    async (when) => {
      const { start, operator, effects } = await withPast(1000)
      const pause = () => operator.pause(orders, { reason: 'a new index' })
      if (when === 'before its first start') await pause()
      const replica = await start()
      await replica.deliver('a2')
      if (when === 'while it waits') await pause()
      await operator.resume(orders)
      await replica.drain()
      expect(await effects()).toBe('')
    },
  )

  it('stays paused after its backfill until the operator resumes it', async () => {
    const { shop, start, operator, backfill, effects } = await withPast(1000)
    const replica = await start()
    await replica.deliver('a2')
    await operator.pause(orders, { reason: 'not before the night' })
    expect(await backfill([shop])).toMatchObject({ code: 0 })
    await replica.drain()
    expect(await effects()).toBe('')
    await operator.resume(orders)
    await replica.drain()
    expect(await effects()).toBe('a1 a2')
  })

  it('gets a new topic from the outbox, although the events of another topic have expired', async () => {
    const { producer, start, backfill, effects } = await producersAndInbox()
    const shop = await producer('shop')
    await shop.send('x1', { topic: `'other'`, created_at: ago('8 days') })
    await shop.pool.query('update outbox.events set published_at = created_at, ready_at = created_at')
    expect((await shop.cli('purge', '--yes', '--json')).stdout).toContain('"deleted":1')
    await shop.insert(1000, { ...published, topic: `'other'` })
    await shop.send('a1 a2')
    const replica = await start()
    await replica.deliver('a2')
    const { stderr } = await backfill([shop])
    await replica.drain()
    expect(await effects(), stderr).toBe('a1 a2')
  })
})

describe('a consumer that has missed nothing', () => {
  const refunds = { topic: `'refunds'`, type: `'refunded'` }
  const withRefunds = { handlers: { placed: write, refunded: write } }

  it('handles a new topic of an old outbox, although it starts after the first events', async () => {
    const { producer, start, effects } = await producersAndInbox()
    const shop = await producer('shop', 1200)
    await shop.send('a1 b1')
    const replica = await start()
    await shop.send('c1')
    await replica.deliver('a1 b1 c1')
    expect(await effects()).toBe('a1 b1 c1')
  })

  it('handles a further topic that began two hours before its handler, if it was running then', async () => {
    const { send, start, effects, billing } = await backfillEnds()
    await (await start()).stop()
    await billing.pool.query(`update inbox_billing.deployments set since = ${ago('3 hours')}`)
    await send('b1 b2', { ...refunds, created_at: ago('2 hours') })
    await (await start(withRefunds)).deliver('b1 b2')
    expect(await effects()).toBe('b1 b2')
  })

  it('with startAt now does not skip the events that have waited in the inbox for their handler', async () => {
    const { send, start, effects, billing } = await backfillEnds()
    const withHistory = { hasHistory: true, sources: [{ broker: 'kafka', name: 'shop' }] }
    await send('b1 b2', { ...refunds, created_at: ago('1 day') })
    const before = await start({}, withHistory)
    await billing.pool.query(`update inbox_billing.deployments set since = ${ago('2 hours')}`)
    await before.deliver('b2', { storedAt: new Date(Date.now() - 3_600_000) })
    await before.stop()
    await (await start({ ...withRefunds, startAt: 'now' }, withHistory)).drain()
    expect(await effects()).toBe('b2')
  })
})
