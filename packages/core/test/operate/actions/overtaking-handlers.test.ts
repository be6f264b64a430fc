import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { consumerFixture, effect, labelOf, message } from '../../support/consumer-fixture.ts'

const patient = { handlerTimeoutMs: 30_000 }

it('a handler that waits for a connection does not overtake a replay of its key', async () => {
  await using fixture = await consumerFixture()
  const db = new pg.Pool({ connectionString: fixture.url, max: 2 })
  onTestFinished(() => db.end())
  const replica = await fixture.started({ ...patient, db })
  await replica.store([message('a1'), message('a2')])
  await replica.drain()
  {
    using busy = new DisposableStack()
    for (const client of [await db.connect(), await db.connect()]) busy.defer(() => client.release())
    await replica.store([message('a3')])
    await expect.poll(() => db.waitingCount).toBeGreaterThan(0)
    await replica.operator({ actor: 'jane' }).replay({ topic: 'orders', key: 'a' })
  }
  await replica.drain()
  expect(await fixture.effects()).toEqual(['a1', 'a2', 'a1', 'a2', 'a3'])
})

it('the requeue of a group leaves out a failed event while the handler of a later event of its key runs', async () => {
  await using fixture = await consumerFixture()
  const [running, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  let isFixed = false
  const replica = await fixture.started({
    ...patient,
    onExhausted: 'skip',
    maxAttempts: 1,
    handlers: {
      async orders(event, context) {
        if (!isFixed) throw new Error('The currency is unknown')
        if (labelOf(event) === 'a2') running.resolve()
        await mayEnd.promise
        await effect(event, context)
      },
    },
  })
  await replica.store([message('a1')])
  await replica.drain()
  const operator = replica.operator({ actor: 'jane' })
  const { groups } = await operator.failures()
  isFixed = true
  await replica.store([message('a2')])
  await running.promise
  const recovered = operator.recover({ fingerprint: groups[0]?.fingerprint ?? '' })
  const waitsOrHasRequeued = `select from pg_stat_activity where datname = current_database() and wait_event = 'transactionid'
    union all select from inbox_billing.events where payload = 'a1' and status <> 'failed'`
  await expect.poll(async () => (await fixture.pool.query(waitsOrHasRequeued)).rowCount).toBeGreaterThan(0)
  mayEnd.resolve()
  const { requeued } = await recovered
  await replica.drain()
  expect([await fixture.effects(), requeued]).toEqual([['a2'], 0])
})

it("a replay waits for a running handler although the operator's role has a short lock_timeout", async () => {
  await using fixture = await consumerFixture()
  const hasty = new pg.Pool({ connectionString: fixture.url, options: '-c lock_timeout=1' })
  onTestFinished(() => hasty.end())
  const [running, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const orders: typeof effect = async (event, context) => {
    if (labelOf(event) === 'a2') {
      running.resolve()
      await mayEnd.promise
    }
    await effect(event, context)
  }
  const replica = await fixture.started({ ...patient, handlers: { orders } })
  await replica.store([message('a1'), message('a2')])
  await running.promise
  const operator = createOutbox({ client: fromPg(hasty), schema: 'inbox_billing' }).operator({ actor: 'jane' })
  const replayed = operator.replay({ topic: 'orders', key: 'a' }).catch((error: unknown) => error)
  const waits = `select from pg_stat_activity where datname = current_database() and wait_event = 'transactionid'
    and query_start < clock_timestamp() - interval '100 ms'`
  await Promise.race([replayed, expect.poll(async () => (await fixture.pool.query(waits)).rowCount).toBe(1)])
  mayEnd.resolve()
  expect(await replayed).toMatchObject({ finished: true })
})
