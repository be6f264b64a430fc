import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { canStartBroker } from '@inorder/harness-brokers'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, onTestFailed, onTestFinished, test } from 'vitest'
import { printedPage } from '../printed-page.ts'
import { dropBacklog } from './drop-backlog.ts'
import { runAsPrinted, untilRelayRests } from './operator-steps.ts'
import { type BrokerName, brokers, openShop, patiently, type Shop } from './shop-fixture.ts'
import { startStrictReceipts } from './strict-receipts.ts'
import { supervise, superviseTwo } from './supervised-loop.ts'

const page = printedPage('docs/topics/own-client.md')
const range = (length: number, first = 0): number[] => Array.from({ length }, (_, index) => first + index)

// The tests of a broker share one project, because the samples have fixed names. So each test has its own orders.
let lastOrder = 0
const newOrders = (count: number): number[] => range(count).map(() => ++lastOrder)

const eventOf = (type: string, id: number, total = 0) => ({ topic: 'orders', key: id, type, payload: { id, total } })
const enqueue = ({ outbox }: Shop, events: ReturnType<typeof eventOf>[]) =>
  outbox.transaction((tx) => outbox.enqueue(tx, events))

async function effectsOf({ billing }: Shop, ids: readonly number[]) {
  const sql = 'select order_id id, total, paid from effects where order_id = any($1) order by position'
  return (await billing.query<{ id: number; total: number; paid: boolean }>(sql, [ids])).rows
}

/** Writes the events of five orders, whose totals count upwards. Events of an unknown type stand between them. */
function createTraffic(shop: Shop) {
  const ids = newOrders(5)
  let written = 0
  async function write(perOrder: number): Promise<void> {
    for (const end = written + perOrder; written < end; written += 4) {
      const placed = (id: number) => range(4, written).map((total) => eventOf('order.placed', id, total))
      await enqueue(
        shop,
        ids.flatMap((id) => [eventOf('order.viewed', id), ...placed(id)]),
      )
    }
  }
  async function totals(): Promise<number[][]> {
    const effects = await effectsOf(shop, ids)
    return ids.map((id) => effects.filter((effect) => effect.id === id).map(({ total }) => total))
  }
  return {
    write,
    async untilApplied(count: number): Promise<void> {
      await expect.poll(async () => (await totals()).flat().length, patiently).toBeGreaterThanOrEqual(count)
    },
    async expectOnceAndInOrder(): Promise<void> {
      // These last events come behind all duplicates.
      await shop.untilPublished()
      await write(4)
      await expect.poll(async () => (await totals()).every((each) => each.includes(written - 1)), patiently).toBe(true)
      expect(await totals()).toEqual(ids.map(() => range(written)))
    },
  }
}

async function replayAsPrinted(shop: Shop, since: Date): Promise<void> {
  const [block] = page.section('Get lost events back').blocks('sh')
  expect(await runAsPrinted(shop, block, since)).toMatch(/replay: [1-9]\d* events? changed/)
}

/** Places and pays a new order ten times a second. The returned function ends that, and gives the orders. */
function keepOrdering(shop: Shop): () => Promise<number[]> {
  const [ids, ending] = [[] as number[], new AbortController()]
  const ordering = (async () => {
    while (!ending.signal.aborted) {
      const [id = 0] = newOrders(1)
      for (const type of ['order.placed', 'order.paid']) await enqueue(shop, [eventOf(type, id)])
      ids.push(id)
      await delay(100)
    }
    return ids
  })()
  function end(): Promise<number[]> {
    ending.abort()
    return ordering
  }
  onTestFinished(async () => {
    await end()
  })
  return end
}

/** Lets the loop store its ids as a program in another language does, until the test ends. Returns the statement that stores an id. */
async function storeIdsWithPlainSql(shop: Shop): Promise<string> {
  const [create = '', insert = ''] = page.blocks('sql')
  await shop.billing.query(`drop table if exists handled; ${create}`)
  const plain = `tx.query(\`${insert}\`, [eventId]).then(({ rowCount }) => rowCount && handle(message, tx))`
  onTestFinished(shop.edit('apply.ts', /inbox\.processOnce.*/, plain))
  return insert
}

/** This consumer follows "Replace the loop with a consumer" in adopt.md, so it keeps the loop's check for duplicates. */
const consumerProgram = `import { createInbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import pg from 'pg'
import { receiver } from './adapter-page.ts'
import { handle } from './billing.ts'

const client = fromPg(new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 }))
const ids = createInbox({ client })
const handlers = {
  'order.placed': (event, { tx }) => ids.processOnce(tx, { consumer: 'billing', eventId: event.eventId }, () => handle(event, tx)),
}
const billing = createConsumer({ name: 'billing', client, receiver, handlers, otherwise: null, startAt: 'oldest' })
await billing.migrate()
await billing.start()`

describe.each(Object.keys(brokers) as BrokerName[])('on %s', { timeout: 240_000 }, (name) => {
  describe.skipIf(!canStartBroker(brokers[name]))('behind a relay with the file of init', () => {
    const open = new AsyncDisposableStack()
    let shop: Shop
    beforeAll(async () => {
      shop = await openShop(name, open)
    }, 240_000)
    afterAll(() => open.disposeAsync())

    test('the loop starts on a new broker, and pays an order that was written before its start', async () => {
      const [id = 0] = newOrders(1)
      await enqueue(shop, [eventOf('order.placed', id, 25), eventOf('order.paid', id)])
      // On RabbitMQ, the events wait in the outbox until the loop has created the exchange and the queue.
      if (name !== 'rabbitmq') await shop.untilPublished()
      supervise(shop)
      await expect
        .poll(() => effectsOf(shop, [id]), patiently)
        .toEqual([false, true].map((paid) => ({ id, total: 25, paid })))
    })

    test('two loops apply each event once and in order through an outage of their database', async () => {
      const traffic = createTraffic(shop)
      await superviseTwo(shop)
      await traffic.write(40)
      await traffic.untilApplied(30)
      await shop.database.kill()
      // The length of the outage is the subject: it must outlast the broker's timeout of 6 seconds.
      await delay(10_000)
      await shop.database.restart()
      await traffic.expectOnceAndInOrder()
    })

    test('a loop that is killed twice in a backlog applies each event once and in order', async () => {
      const [traffic, loop] = [createTraffic(shop), supervise(shop)]
      await traffic.write(40)
      for (const count of [30, 100]) {
        await traffic.untilApplied(count)
        await loop.crash()
      }
      await traffic.expectOnceAndInOrder()
    })

    test('the loops of a rolling deployment apply each event once and in order', async () => {
      const [traffic, first] = [createTraffic(shop), await superviseTwo(shop)]
      await traffic.write(40)
      await traffic.untilApplied(100)
      supervise(shop)
      await first.stop()
      await traffic.expectOnceAndInOrder()
    })

    test('the loop drops the duplicates of a replay', async () => {
      const [traffic, since] = [createTraffic(shop), new Date()]
      supervise(shop)
      await traffic.write(40)
      await shop.untilPublished()
      await replayAsPrinted(shop, since)
      await traffic.expectOnceAndInOrder()
    })

    test('the loop applies the events of replies that were lost', async () => {
      const [traffic, { proxy }] = [createTraffic(shop), shop]
      supervise(shop)
      await traffic.write(40)
      await traffic.untilApplied(200)
      // The lost reply must be the answer to a read, so the last acknowledgement has to pass first.
      await expect.poll(() => proxy.takeTraffic().replyBytes, { ...patiently, interval: 200 }).toBe(0)
      proxy.dropReplies = true
      await traffic.write(4)
      // Kafka's relay loses its replies too, so nothing shows when the broker has the events.
      await (name === 'kafka' ? delay(2000) : shop.untilPublished())
      proxy.reset()
      proxy.dropReplies = false
      await traffic.expectOnceAndInOrder()
    })

    test("the page's steps free a loop that waits for five lost events, while new orders keep coming", async () => {
      const [traffic, first, steps] = [createTraffic(shop), supervise(shop), page.section('If the loop is stuck')]
      await traffic.expectOnceAndInOrder()
      await first.stop()
      const [lost, since] = [newOrders(5), new Date()]
      await enqueue(
        shop,
        lost.map((id) => eventOf('order.placed', id)),
      )
      await shop.untilPublished()
      await dropBacklog(shop, steps)
      await enqueue(
        shop,
        lost.map((id) => eventOf('order.paid', id)),
      )
      const [stuck, endOrdering] = [supervise(shop), keepOrdering(shop)]
      await expect.poll(stuck.printed, patiently).toContain('has no invoice')
      await replayAsPrinted(shop, since)

      const [pause, replay] = steps.blocks('sh')
      await stuck.stop()
      await runAsPrinted(shop, pause, since)
      await untilRelayRests(shop)
      await dropBacklog(shop, steps)
      await runAsPrinted(shop, replay, since)
      supervise(shop)

      const ids = [...lost, ...(await endOrdering())]
      const paidOf = async () => {
        const effects = await effectsOf(shop, ids)
        return ids.map((id) => effects.filter((effect) => effect.id === id).map(({ paid }) => paid))
      }
      await traffic.expectOnceAndInOrder()
      await expect.poll(paidOf, patiently).toEqual(ids.map(() => [false, true]))
    })

    if (name === 'sqs-fifo')
      test('the loop continues after a stand-in for AWS has refused an expired receipt', async () => {
        await using aws = await startStrictReceipts(`http://127.0.0.1:${shop.broker.server.port}`, 6000)
        const [traffic, slow] = [createTraffic(shop), await shop.billing.connect()]
        onTestFinished(() => slow.release(true))
        await slow.query('begin; lock table invoices')
        await traffic.write(4)
        const { process: loop, printed, end } = shop.startBilling('sqs-fifo.ts', { AWS_ENDPOINT_URL: aws.endpoint })
        onTestFinished(async () => {
          loop.kill()
          await end
        })
        onTestFailed(() => console.error(printed()))
        await expect.poll(() => aws.hasExpired(), patiently).toBe(true)
        await slow.query('commit')
        await expect.poll(() => aws.refusals() > 1 || loop.exitCode !== null, patiently).toBe(true)
        expect(loop.exitCode, printed()).toBeNull()
        await traffic.expectOnceAndInOrder()
      })

    // The first three of these tests do not depend on the broker, so the quickest broker is enough.
    if (name === 'redis-streams') {
      test("two loops with the page's plain SQL apply each event once and in order", async () => {
        await storeIdsWithPlainSql(shop)
        const [traffic, since] = [createTraffic(shop), new Date()]
        await superviseTwo(shop)
        await traffic.write(12)
        await shop.untilPublished()
        await replayAsPrinted(shop, since)
        await traffic.expectOnceAndInOrder()
      })

      test('a repair by hand takes effect once in a loop that has its own table of ids', async () => {
        const storeId = await storeIdsWithPlainSql(shop)
        const [[id = 0], since] = [newOrders(1), new Date()]
        await enqueue(shop, [eventOf('order.placed', id, 25)])
        await shop.untilPublished()
        await dropBacklog(shop, page.section('If the loop is stuck'))
        await enqueue(shop, [eventOf('order.paid', id)])
        const stuck = supervise(shop)
        await expect.poll(stuck.printed, patiently).toContain('has no invoice')
        await replayAsPrinted(shop, since)

        await stuck.stop()
        const [list] = page.section('Repair by hand').blocks('sh')
        const listed = await runAsPrinted(shop, list?.replace('--key 7', `--key ${id}`))
        const lines = listed.trim().split('\n')
        const events = lines.map((line) => JSON.parse(line) as { type?: string; eventId?: string })
        await shop.billing.query(storeId, [events.find(({ type }) => type === 'order.placed')?.eventId])
        await shop.billing.query('insert into invoices values ($1, 25, false)', [id])
        supervise(shop)

        await createTraffic(shop).expectOnceAndInOrder()
        expect(await effectsOf(shop, [id])).toEqual([false, true].map((paid) => ({ id, total: 25, paid })))
      })

      test('the daily cleanup keeps the ids of the last 14 days', async () => {
        await shop.billing.query(`insert into outbox.processed_events (consumer, event_id, processed_at)
          select 'billing', gen_random_uuid(), now() - days * interval '1 day' from unnest(array[13, 15]) days`)
        const program =
          "import { forgetOldIds } from './apply.ts'\nconsole.log(String(await forgetOldIds()))\nprocess.exit()"
        writeFileSync(join(shop.folder, 'cleanup.ts'), program)
        expect(await shop.startBilling('cleanup.ts').end).toMatchObject({ how: 0, stdout: '1\n' })
      })

      test('the loop starts while Redis is full', async () => {
        const traffic = createTraffic(shop)
        await traffic.write(4)
        await shop.untilPublished()
        await shop.broker.faults['out of memory']?.(() => {
          supervise(shop)
          return traffic.untilApplied(20)
        })
        await traffic.expectOnceAndInOrder()
      })

      test('the loop stops at trimmed entries, and its advice brings their events back', async () => {
        const [traffic, since] = [createTraffic(shop), new Date()]
        const redis = new Redis(shop.broker.server.port, '127.0.0.1')
        onTestFinished(() => redis.disconnect())
        await traffic.write(4)
        await shop.untilPublished()
        await redis.xreadgroup('GROUP', 'billing', 'shared', 'STREAMS', 'orders', '>')
        await redis.xtrim('orders', 'MAXLEN', 0)
        const [loop, advice] = [supervise(shop), /"XACK (orders billing [\d -]+)"/]
        await expect.poll(loop.printed, patiently).toMatch(advice)
        await redis.call('XACK', advice.exec(loop.printed())?.[1]?.split(' ') ?? [])
        await replayAsPrinted(shop, since)
        await traffic.expectOnceAndInOrder()
      })
    }

    test('a consumer that replaces the loop in a backlog applies each event once and in order, also after a replay', async () => {
      const [traffic, loop, since] = [createTraffic(shop), supervise(shop), new Date()]
      await traffic.write(40)
      await traffic.untilApplied(30)
      await loop.stop()
      await traffic.write(8)
      writeFileSync(join(shop.folder, 'consumer.ts'), consumerProgram)
      shop.startBilling('consumer.ts')
      await traffic.expectOnceAndInOrder()
      await replayAsPrinted(shop, since)
      await traffic.expectOnceAndInOrder()
    })
  })
})
