import { expect, it } from 'vitest'
import type { ConsumerHandler, ConsumerSignal } from '../../core/src/entries/consumer.ts'
import type { ConsumerFixture, Tx } from '../../core/test/support/consumer-fixture.ts'
import { backfillEnds, reset, rowsOf, write } from './backfill-ends.ts'
import { rebuildEnds } from './rebuild-ends.ts'
import { objects } from './terminal.ts'

const ofCards = { topic: `'cards'` }
const pauseOrders = ['pause', '--topic', 'orders', '--reason', 'a test', '--yes']

/** Resolves when the replica has first dealt with a card after the signal number `from`: the card waits, or has failed. */
const cardsHaveCome = (billing: ConsumerFixture, from: number): Promise<true> =>
  billing.when(() => billing.signals.slice(from).some(isAboutACard))

const isAboutACard = (signal: ConsumerSignal): boolean =>
  signal.kind === 'breaker'
    ? signal.open && /^the copies before .*cards$/.test(signal.destination)
    : signal.kind === 'failed'

it('one backfill rebuilds two tables with a foreign key, from the outbox and from queries', async () => {
  const { send, start, backfill, billing, cli } = await backfillEnds()
  await billing.pool.query(`create table orders (key text primary key);
    create table cards (key text references orders)`)
  const placed: ConsumerHandler<Tx> = ({ topic, key }, { tx }) => tx.query(`insert into ${topic} values ($1)`, [key])
  await send('a1 b1')
  await send('a2 b2', ofCards)
  const replica = await start({ handlers: { placed } })
  await replica.deliver('a1 b1')
  await replica.deliver('a2 b2')
  for (const queries of [[], ['--query', rowsOf('a1 b1'), '--query', rowsOf('a2 b2')]]) {
    const from = billing.signals.length
    await cli(...pauseOrders)
    const ended = await backfill('--topic', 'cards', ...queries, '--reset', 'truncate orders, cards', '--json')
    expect(objects(ended), ended.stderr).toMatchObject([{ topics: ['orders', 'cards'], copied: 4 }])
    await cardsHaveCome(billing, from)
    await cli('resume', '--topic', 'orders', '--yes')
    await replica.drain()
    const { rows } = await billing.pool.query('select key from cards join orders using (key) order by key')
    expect(rows).toEqual([{ key: 'a' }, { key: 'b' }])
  }
})

it('the topics of a backfill come from one snapshot, and a mistake in the last query changes no topic', async () => {
  const { send, replica, refusal, rebuild } = await rebuildEnds()
  await send('c1', ofCards)
  await replica.deliver('c1')
  const began = `select 'a' as key, 'placed' as type, extract(epoch from now()) as payload`
  const flags = ['--query', began, '--topic', 'cards', ...reset]
  expect(await refusal(...flags, '--query', `${began} where false`)).toContain('The query of cards returns no row')
  expect(await refusal(...flags)).toContain('The backfill has 2 topics and 1 query')
  expect(await refusal('--topic', 'orders', ...reset)).toContain('A topic is listed twice')
  expect(await rebuild(...flags, '--query', began)).toMatch(/^(\S+) \1$/)
})

it('a later topic has its own origin, and waits with its live events in each backfill until the earlier topic is handled', async () => {
  const { send, replica, backfill, cli, billing } = await rebuildEnds()
  await send('c1', ofCards)
  await replica.deliver('c1')
  for (const expected of ['c1 d1', 'c1 d1 e1']) {
    const [live, from] = [expected.slice(-2), billing.signals.length]
    await cli(...pauseOrders)
    expect((await backfill('--topic', 'cards', ...reset)).code).toBe(0)
    await send(live, ofCards)
    const delivered = replica.deliver(`c1 ${live}`)
    await expect.poll(() => billing.rows()).toHaveProperty(live)
    await Promise.race([cardsHaveCome(billing, from), delivered])
    expect(await billing.effects()).toEqual([])
    await cli('resume', '--topic', 'orders', '--yes')
    await delivered
    const labels = await billing.effects()
    expect([labels.slice(0, 2).sort().join(' '), labels.slice(2).sort().join(' ')]).toEqual(['a1 b1', expected])
  }
})

it('a new replica keeps the order of the topics after the command has ended, and why explains the wait', async () => {
  const { send, start, replica, backfill, cli, billing } = await rebuildEnds()
  await send('c1', ofCards)
  await replica.deliver('c1')
  await cli(...pauseOrders)
  expect((await backfill('--topic', 'cards', ...reset)).code).toBe(0)
  await replica.stop()
  const next = await start()
  await expect
    .poll(async () => (await cli('why', '--topic', 'cards', '--key', 'c')).stdout)
    .toContain('waits until the consumer has handled the copies that come before it')
  expect(await billing.effects()).toEqual([])
  await cli('resume', '--topic', 'orders', '--yes')
  await next.drain()
  expect((await billing.effects()).slice(2)).toEqual(['c1'])
})

it('a later topic does not wait for a key that is held, or that lacks a handler', async () => {
  const { send, start, backfill, effects } = await backfillEnds()
  await send('a1 a2')
  await send('b1', { type: `'refunded'` })
  await send('b2')
  await send('c1', ofCards)
  const placed: ConsumerHandler<Tx> = (event, context) =>
    event.key === 'a' ? Promise.reject(new Error('no customer')) : write(event, context)
  await start({ handlers: { placed } })
  expect((await backfill('--topic', 'cards')).code).toBe(0)
  await expect.poll(effects).toBe('c1')
})
