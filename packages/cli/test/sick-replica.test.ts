import { hostname } from 'node:os'
import { fromPg } from '@inorder/core'
import { createDashboard } from '@inorder/dashboard'
import { expect, test } from 'vitest'
import { type ConsumerFixture, consumerFixture, effect, message } from '../../core/test/support/consumer-fixture.ts'
import { inorder } from './terminal.ts'

const cli = ({ url }: ConsumerFixture, line: string): ReturnType<typeof inorder> =>
  inorder([...line.split(' '), '--consumer', 'billing'], { env: { DATABASE_URL: url } })
const broken = (): Promise<never> => Promise.reject(new Error('PAYMENTS_URL is not set'))

test('a replica whose handler always throws leaves its keys to another replica, and every tool names it', async () => {
  await using fixture = await consumerFixture()
  const well = await fixture.started({ leaseMs: 3000, handlers: { orders: effect, views: null } })
  const sick = await fixture.started({ leaseMs: 3000, handlers: { orders: broken, views: null } })
  await fixture.when(() => sick.health().slots === 128)
  const labels = Array.from({ length: 30 }, (_, n) => `key${n}-1`)
  await well.store(labels.map((label) => message(label)))
  // Ignored events keep arriving, and their skips must not count as a success.
  let views = 0
  const handled = async (): Promise<number> => {
    await well.store([message(`view${views++}-1`, { topic: 'views' })])
    return well.counts().handled
  }
  await expect.poll(handled, { timeout: 60_000 }).toBe(labels.length)
  expect((await fixture.effects()).toSorted()).toEqual(labels.toSorted())

  const dashboard = createDashboard({ client: fromPg(fixture.pool), schema: 'inbox_billing', authorize: () => 'jane' })
  const page = await (await dashboard.fetch(new Request('http://localhost/'))).text()
  const [status, doctor] = [await cli(fixture, 'status'), await cli(fixture, 'doctor')]
  for (const text of [status.stdout, doctor.stdout, page]) {
    expect(text.replaceAll(/\s+/g, ' ')).toContain(`on ${hostname()} (process ${process.pid})`)
    expect(text).toContain('PAYMENTS_URL')
  }
  expect([(await cli(fixture, 'health --strict')).code, (await cli(fixture, 'health')).code]).toEqual([1, 0])
})

test('status names every type that waits for a handler, also behind another type of the same key', async () => {
  await using fixture = await consumerFixture()
  const consumer = await fixture.started({ handlers: { placed: effect, viewed: null } })
  const types = ['viewed', 'paid', 'refunded', 'placed']
  await consumer.store([...types.map((type, n) => message(`a${n}`, { type })), message('b1', { type: 'shipped' })])
  const named = async (): Promise<string[] | undefined> =>
    /Events of (.*) wait, because the consumer has no handler/
      .exec((await cli(fixture, 'status')).stdout.replaceAll(/\s+/g, ' '))?.[1]
      ?.split(', ')
      .sort()
  await expect.poll(named).toEqual(['type paid', 'type refunded', 'type shipped'])
  expect(await fixture.effects()).toEqual([])
})

test('with maxAttempts: Infinity, an event that keeps failing fails the health check, and needs no requeue', async () => {
  await using fixture = await consumerFixture()
  let isFixed = false
  const handlers = { orders: ((event, context) => (isFixed ? effect(event, context) : broken())) as typeof effect }
  const consumer = await fixture.started({ maxAttempts: Infinity, handlers })
  const retryNow = (): Promise<unknown> =>
    consumer.operator({ actor: 'test' }).reschedule({ ids: ['1'] }, { at: 'now' })
  await consumer.store([message('a1'), message('a2')])
  await fixture.when(() => consumer.counts().failedAttempts > 0)
  // The event is made old before its next failure, which must not make it look young again.
  await fixture.pool.query(
    `update inbox_billing.events set attempts = 50, ready_at = ready_at - interval '2 min' where id = 1`,
  )
  await expect.poll(async () => (await fixture.rows()).a1).toMatchObject({ status: 'pending', attempts: 51 })
  expect(await cli(fixture, 'health --strict')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('PAYMENTS_URL') as string,
  })
  isFixed = true
  await retryNow()
  await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2'])
})

test.each([
  ['the database', 'alter database NAME', /database is read-only/, /start the consumer/i],
  ["the operator's own role", 'alter role current_user in database NAME', /start the consumer/i, /read-only/],
])('status gives the right advice if no replica has a lease, and %s is read-only', async (_, alter, right, wrong) => {
  await using fixture = await consumerFixture()
  await fixture.pool.query(
    `${alter.replace('NAME', new URL(fixture.url).pathname.slice(1))} set default_transaction_read_only = on`,
  )
  const { stdout } = await cli(fixture, 'status')
  expect(stdout).toMatch(right)
  expect(stdout).not.toMatch(wrong)
})
