import { describe, expect, it } from 'vitest'
import { reset, rowsOf } from './backfill-ends.ts'
import { producersAndInbox } from './producers.ts'

/** A consumer that has handled `e1` from the outbox `eu`, and `u1` from the outbox `us`. Both events have the row id 1. */
async function twoShards() {
  const ends = await producersAndInbox()
  const [eu, us, replica] = [await ends.producer('eu'), await ends.producer('us'), await ends.start()]
  await eu.send('e1')
  await us.send('u1')
  await replica.deliver('e1 u1')
  return { ...ends, eu, us, replica }
}

describe('a consumer that has joined one outbox late', () => {
  it('still waits for it after the first event of a small tenant, whose events it handles', async () => {
    const { producer, start, effects } = await producersAndInbox()
    const [large, small] = [await producer('large', 1200), await producer('small')]
    await large.send('a1 a2')
    const replica = await start()
    await replica.deliver('a2')
    await small.send('s1')
    await replica.deliver('s1')
    expect(await effects()).toBe('s1')
  })

  it('does not apply the messages of a dropped database when its successor sends the row id 1', async () => {
    const { producer, start, effects } = await producersAndInbox()
    const [dropped, shop] = [await producer('dropped', 1200), await producer('shop')]
    await dropped.send('x1 y1 z1')
    const replica = await start()
    await replica.deliver('y1 z1')
    await shop.send('a1')
    await replica.deliver('a1')
    expect(await effects()).toBe('a1')
  })
})

describe('a backfill of several outboxes', () => {
  it('gives a late consumer each event of two shards once, whether its message comes before it, after it or never', async () => {
    const { producer, start, backfill, effects, cli } = await producersAndInbox()
    const [eu, us] = [await producer('eu', 1200), await producer('us', 1200)]
    await eu.send('e1 e2 e3')
    await us.send('u1 u2 u3 u4 u5')
    const replica = await start()
    await replica.deliver('e2 u2')
    expect(await effects()).toBe('')
    expect(await backfill([eu, us])).toMatchObject({ code: 0 })
    // The row id of `e4` is among those that the backfill has copied from the other shard.
    await eu.send('e4', { created_at: `now() - interval '1 minute'` })
    await replica.deliver('e3 u3 e4 u5')
    expect(await effects()).toBe('e1 e2 e3 e4 u1 u2 u3 u4 u5')
    expect(await cli([eu, us], 'verify', '--consumer', 'billing', '--grace', '0')).toMatchObject({ code: 0 })
  })

  it('needs no query because of a new tenant whose outbox has never had an event', async () => {
    const { producer, start, backfill, effects } = await producersAndInbox()
    const [eu, fresh] = [await producer('eu'), await producer('fresh')]
    await eu.send('e1 e2')
    const replica = await start()
    await replica.deliver('e2')
    expect(await backfill([eu, fresh])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('From: outbox 2, ') as string,
    })
    await replica.drain()
    expect(await effects()).toBe('e1 e2')
  })

  it('runs one query in each shard, and drops the messages that its rows stand for', async () => {
    const { eu, us, replica, backfill, effects, cli } = await twoShards()
    await eu.pool.query(`create table orders as ${rowsOf('e8')}`)
    await us.pool.query(`create table orders as ${rowsOf('u8')}`)
    await us.send('u2')
    expect(await backfill([eu, us], '--query', 'select * from orders', ...reset)).toMatchObject({ code: 0 })
    await eu.send('e9')
    await replica.deliver('u2 e9')
    expect(await effects()).toBe('e8 e9 u8')
    expect(await cli([eu, us], 'verify', '--consumer', 'billing', '--grace', '0')).toMatchObject({ code: 0 })
  })

  it('takes one query for each outbox in their order, and refuses another number of queries', async () => {
    const { eu, us, replica, backfill, effects } = await twoShards()
    await eu.pool.query(`create table orders as ${rowsOf('e8')}`)
    await us.pool.query(`create table invoices as ${rowsOf('u8')}`)
    const queries = ['--query', 'select * from orders', '--query', 'select * from invoices']
    const { code, stderr } = await backfill([eu, us], ...queries, '--query', rowsOf('x8'), ...reset)
    expect([code, stderr, await effects()]).toEqual([2, expect.stringContaining('one query for each outbox'), 'e1 u1'])
    expect(await backfill([eu, us], ...queries, ...reset)).toMatchObject({ code: 0 })
    await replica.drain()
    expect(await effects()).toBe('e8 u8')
  })

  it('refuses a copy of a database beside its original, until the printed statement has run in the copy', async () => {
    const { producer, start, backfill, effects } = await producersAndInbox()
    const [original, copy, replica] = [await producer('original'), await producer('copy', 1), await start()]
    await original.send('a1')
    await replica.deliver('a1')
    const { rows } = await original.pool.query<{ row: string }>('select b::text "row" from outbox.beginnings b')
    await copy.pool.query('insert into outbox.beginnings select ($1::outbox.beginnings).*', [rows[0]?.row])
    const rebuild = () => backfill([original, copy], '--query', rowsOf('a8'), '--query', rowsOf('c8'), ...reset)
    const { code, stderr } = await rebuild()
    expect([code, stderr, await effects()]).toEqual([2, expect.stringContaining('is a copy of the other'), 'a1'])
    await copy.pool.query(/update .*'orders'/.exec(stderr)?.[0] ?? '')
    expect(await rebuild()).toMatchObject({ code: 0 })
    await copy.send('c9')
    await replica.deliver('c9')
    expect(await effects()).toBe('a8 c8 c9')
  })
})

describe('a backfill that leaves out an outbox', () => {
  /** The busy outbox has sent so many events that `u1` is no longer among the 100 newest, which a backfill looks up. */
  async function quietShard() {
    const ends = await twoShards()
    await ends.eu.insert(100, { type: `'placed'`, payload: `('k' || n)::bytea` })
    await ends.eu.publish()
    await ends.replica.deliver(Array.from({ length: 100 }, (_, n) => `k${n + 1}`).join(' '))
    const labels = async (): Promise<string[]> => (await ends.billing.effects()).sort()
    return { ...ends, labels, before: await labels() }
  }

  it('does not wipe the effects of that outbox, however long it has been quiet', async () => {
    const { eu, replica, backfill, labels, before } = await quietShard()
    const { code } = await backfill([eu], ...reset)
    await replica.drain()
    expect([await labels(), code]).toEqual([before, 2])
  })

  it('replaces its effects with the --replaces that the refusal prints, which the next backfill does not need', async () => {
    const { eu, replica, backfill, labels, before } = await quietShard()
    const origin = /--replaces (\d+@\d+)/.exec((await backfill([eu], ...reset)).stderr)?.[1] ?? ''
    expect(await backfill([eu], ...reset, '--replaces', 'unnamed')).toMatchObject({ code: 2 })
    expect(await backfill([eu], ...reset, '--replaces', origin)).toMatchObject({ code: 0 })
    await replica.drain()
    expect(await labels()).toEqual(before.filter((label) => label !== 'u1'))
    expect(await backfill([eu], ...reset, '--dry-run')).toMatchObject({ code: 0 })
  })

  it('holds the scheduled event of an outbox that had sent nothing, and a requeue applies it', async () => {
    const { producer, start, backfill, effects, cli, billing } = await producersAndInbox()
    const [shop, office, replica] = [await producer('shop'), await producer('office'), await start()]
    await shop.send('a1')
    await office.send('f1', { status: `'scheduled'`, available_at: `now() + interval '1 hour'` })
    await replica.deliver('a1')
    expect(await backfill([shop], '--query', rowsOf('a8'), ...reset)).toMatchObject({ code: 0 })
    await office.pool.query('update outbox.events set available_at = now()')
    await office.publish()
    await replica.deliver('f1')
    expect([await effects(), (await billing.rows()).f1?.status]).toEqual(['a8', 'held'])
    await cli([], 'requeue', '--all', '--yes', '--consumer', 'billing')
    await replica.drain()
    expect(await effects()).toBe('a8 f1')
  })
})

describe('an erasure of a key in one of two outboxes', () => {
  const erase = ['erase', '--topic', 'orders', '--yes', '--key']

  it('keeps the content that the inbox has of that key from the other outbox, and does not report success', async () => {
    const { eu, us, replica, billing, cli } = await twoShards()
    await us.send('e2')
    await replica.deliver('e2')
    const { code } = await cli([eu], ...erase, 'e')
    expect([Object.keys(await billing.rows()), code]).toEqual([expect.arrayContaining(['e2']), 1])
  })

  it('reaches the inbox if only that outbox has sent the key', async () => {
    const { eu, billing, cli } = await twoShards()
    expect(await cli([eu], ...erase, 'e')).toMatchObject({ code: 0 })
    expect(Object.keys(await billing.rows())).toEqual(['', 'u1'])
  })
})
