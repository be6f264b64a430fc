import { startProxy } from '@inorder/harness'
import pg from 'pg'
import { expect, it } from 'vitest'
import { fromPg, type Receiver } from '../../../src/index.ts'
import { consumerFixture, handReceiver, message } from '../../support/consumer-fixture.ts'

it('a replica without its database leaves the broker once, and connects again only when it has its lease', async () => {
  await using fixture = await consumerFixture()
  const url = new URL(fixture.url)
  await using proxy = await startProxy(Number(url.port))
  url.port = String(proxy.port)
  const pool = new pg.Pool({ connectionString: url.href, max: 16 }).on('error', () => undefined)
  const broker = handReceiver()
  const hadLease: boolean[] = []
  const receive: Receiver['receive'] = (context) => (
    hadLease.push(consumer.health().leaseHolds), broker.receive(context)
  )
  const consumer = fixture.replica({ client: fromPg(pool), db: pool, receiver: { receive }, leaseMs: 3000 })
  await consumer.start()

  proxy.refuse(true)
  proxy.reset()
  const delivered = message('a1')
  await expect(broker.store([delivered])).rejects.toThrow('has not renewed its lease')
  // No signal can show that the replica stays away. An ordinary reconnect would come within this time.
  await fixture.pool.query('select pg_sleep(2)')
  expect(consumer.health()).toMatchObject({ live: true, receiver: { status: 'not-storing' } })

  proxy.refuse(false)
  await broker.store([delivered])
  await fixture.when(() => consumer.counts().handled === 1)
  expect([await fixture.effects(), hadLease]).toEqual([['a1'], [true, true]])
  await consumer.stop()
  await pool.end()
})
