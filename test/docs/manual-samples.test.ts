import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { compileFunction } from 'node:vm'
import { createInbox, createOutbox, defineEvents, type EncodedEvent, fromPg } from '@inorder/core'
import { permanent, retryIn, transient } from '@inorder/core/consumer'
import { transform } from 'esbuild'
import { describe, expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { consumerFixture, message, type Options } from '../../packages/core/test/support/consumer-fixture.ts'
import { contestedOrder } from '../../packages/core/test/support/contested-order.ts'
import { printedPage } from './printed-page.ts'

// These tests run the samples of the pages 4 and 5 as they are printed, and look at the business tables.

const [publish, consume] = [printedPage('docs/manual/4-publish.md'), printedPage('docs/manual/5-consume.md')]

/** Runs a sample with these variables in place of its imports, and returns the value of the expression `result`. */
async function run<T>([sample = '']: readonly string[], variables: object, result = ''): Promise<T> {
  const { code } = await transform(sample.replaceAll(/^import .*|^export /gm, ''), { loader: 'ts' })
  const program = compileFunction(`return (async () => { ${code}; return ${result} })()`, Object.keys(variables))
  return Reflect.apply(program, undefined, Object.values(variables)) as Promise<T>
}

const events = await run<object>(publish.section('Define your events').blocks('ts'), { defineEvents, z }, 'events')
const billing = await run<Options>(
  consume.section('Write a handler').blocks('ts'),
  { createConsumer: () => undefined, client: undefined, receiver: undefined, events },
  '{ events, handlers }',
)

async function shop() {
  const order = await contestedOrder('placed')
  const { pool } = order
  function open(options: object) {
    const outbox = createOutbox({ client: fromPg(pool), ...options })
    onTestFinished(() => outbox.close())
    return outbox
  }
  await pool.query('create table invoices (order_id int, total int, paid_at timestamptz)')
  const request = { uuid: randomUUID() }
  const variables = {
    pool,
    events,
    fromPg,
    createOutbox: open,
    outbox: open({ events }),
    request,
    createInbox,
    client: fromPg(pool),
  }
  return {
    ...order,
    open,
    request:
      (heading: string, edit = (sample: string) => sample) =>
      <T>(result?: string) =>
        run<T>(publish.section(heading).blocks('ts').map(edit), variables, result),
    enqueue: (type: string, payload: object) =>
      pool.query(`select outbox.enqueue('orders', '7', $1, $2)`, [payload, type]),
    invoices: async () => (await pool.query<object>('select total, paid_at from invoices')).rows,
  }
}

const [enqueueSql = '', triggerSql = ''] = publish.section('From SQL and other languages').blocks('sql')

test('a field for a Temporal.Instant reaches the handler with its microseconds, from enqueue and from SQL', async () => {
  const instant = await run<z.ZodType>(
    printedPage('docs/reference/messages.md').section('Values of Temporal').blocks('ts'),
    { z },
    'instant',
  )
  const typed = defineEvents({ paid: { schema: z.object({ at: instant }), key: () => '7' } }, { topic: 'orders' })
  const order = await shop()
  const outbox = order.open({ events: typed })
  const at = Temporal.Instant.from('2030-01-02T03:04:05.123456Z')
  await outbox.transaction((tx) => outbox.enqueue(tx, { type: 'paid', payload: { at } } as never))
  await order.pool.query(`select outbox.enqueue('orders', '7', jsonb_build_object('at', $1::timestamptz), 'paid')`, [
    String(at),
  ])
  const { rows } = await order.pool.query<EncodedEvent>('select topic, type, payload from outbox.events')
  const decoded = await Promise.all(rows.map((row) => typed.decode(row)))
  expect(decoded.map(({ payload }) => (payload.at as Temporal.Instant).equals(at))).toEqual([true, true])
})

describe('a payment that is sent twice takes effect once', () => {
  test.each(['Enqueue an event', 'Use a transaction that you already have', 'If the request changes an existing row'])(
    'with the sample of "%s"',
    async (heading) => {
      const order = await shop()
      await order.contest(order.request(heading), order.request(heading))
      expect([await order.status(), await order.consume()]).toEqual(['paid', ['order.paid']])
    },
  )

  test('with the sample in SQL', async () => {
    const order = await shop()
    const pay = (): Promise<unknown> => order.pool.query(enqueueSql)
    await order.contest(pay, pay)
    expect([await order.status(), await order.consume()]).toEqual(['paid', ['order.paid']])
  })

  test('with the sample in SQL, whose payload fits the definitions and the handlers', async () => {
    const order = await shop()
    await order.pool.query(`insert into invoices values (7, 10); ${enqueueSql} ${enqueueSql}`)
    await order.consume(billing)
    expect(await order.invoices()).toEqual([{ total: 10, paid_at: expect.any(Date) as Date }])
  })

  test('with the trigger, also if another column changes afterwards', async () => {
    const order = await shop()
    await order.pool.query(triggerSql)
    const pay = (): Promise<unknown> => order.pool.query(`update orders set status = 'paid'`)
    await order.contest(pay, pay)
    await order.pool.query(`update orders set address = 'elsewhere'`)
    expect(await order.consume()).toEqual(['order.paid'])
  })
})

test('a request with an idempotency key keeps its place before a concurrent change, and its retry does not undo that change', async () => {
  const order = await shop()
  const pay = order.request('If the request changes an existing row')
  const cancel = `update orders set status = 'cancelled'; select outbox.enqueue('orders', '7', '{}', 'order.cancelled')`
  await order.contest(pay, () => order.pool.query(cancel))
  await pay()
  expect([await order.status(), await order.consume()]).toEqual(['cancelled', ['order.paid', 'order.cancelled']])
})

test('a repeated request does not bring back a reminder that was cancelled, until its key is 14 days old and purged', async () => {
  const order = await shop()
  const remind = order.request('If the request changes an existing row', (sample) =>
    sample.replace(`type: 'order.paid'`, `type: 'order.overdue', delayMs: 3_600_000`),
  )
  const reminders = async () =>
    (await order.pool.query<{ id: string }>(`select event_id id from outbox.events where status = 'scheduled'`)).rows
  await order.contest(remind, remind)
  const [reminder, ...others] = await reminders()
  const outbox = order.open({ events })
  expect([await outbox.transaction((tx) => outbox.cancel(tx, reminder?.id ?? '')), others]).toEqual([true, []])
  await remind()
  expect(await reminders()).toEqual([])

  const forgetOldRequests = await remind<() => Promise<number>>('forgetOldRequests')
  expect(await forgetOldRequests()).toBe(0)
  await order.pool.query(`update outbox.processed_events set processed_at = now() - interval '15 days'`)
  expect(await forgetOldRequests()).toBe(1)
})

test('a repeated request gets the order that it created, even after that order has changed, and other contents are refused', async () => {
  const order = await shop()
  const section = publish.section('If the request creates a row')
  await order.pool.query(`delete from orders; ${section.blocks('sql').join('')}`)
  const placeOrder = await run<(requestKey: string, contents: object) => Promise<number>>(
    section.blocks('ts'),
    { outbox: order.open({ events }) },
    'placeOrder',
  )
  const [requestKey, ids] = [randomUUID(), new Array<number>()]
  const place = async (items = ['book', 'pen']) => ids.push(await placeOrder(requestKey, { total: 10, items }))
  await order.contest(place, place)
  await order.pool.query(`update orders set status = 'paid', total = 9`)
  await place()
  await expect(place(['cup'])).rejects.toThrow('belongs to another order')
  await order.consume(billing)
  expect([ids, await order.orders()]).toEqual([[8, 8, 8], ['8 paid: book,pen']])
  expect(await order.invoices()).toEqual([{ total: 10, paid_at: null }])
})

test('the samples schedule a reminder and cancel it, although the commit has changed its row id', async () => {
  const order = await shop()
  const outbox = order.open({ events })
  const [schedule = '', pay = ''] = publish.section('Publish later').blocks('ts')
  await order.pool.query('alter table orders add reminder uuid')
  await run([pay], { outbox })
  await outbox.transaction(async (tx) => {
    await outbox.enqueue(tx, { type: 'order.placed', payload: { id: 7, total: 10 } } as never)
    await run([schedule], { outbox, tx })
    await order.enqueue('order.viewed', { id: 7 })
  })
  const scheduled = async () =>
    (await order.pool.query<object>(`select id from outbox.events where status = 'scheduled'`)).rows
  expect(await scheduled()).toEqual([{ id: '5' }])
  await run([pay], { outbox })
  expect(await scheduled()).toEqual([])
})

describe('the definitions and the handlers', () => {
  const paidAt = new Date('2026-03-04T05:06:07Z')

  test('never turn a date that is null into 1970', async () => {
    const order = await shop()
    const [outbox, payload] = [order.open({ events }), { id: 7, paidAt: null }]
    const enqueued = outbox.transaction((tx) => outbox.enqueue(tx, { type: 'order.paid', payload } as never))
    await expect.soft(enqueued).rejects.toMatchObject({ code: 'EVENT_INVALID' })
    await order.enqueue('order.placed', { id: 7, total: 10 })
    await order.enqueue('order.paid', payload)
    await order.consume(billing)
    expect(await order.invoices()).toEqual([{ total: 10, paid_at: null }])
  })

  test('apply a payment after a newer producer has changed an ignored type, and added a field', async () => {
    const order = await shop()
    await order.pool.query('insert into invoices values (7, 10)')
    await order.enqueue('order.placed', { id: 7, total: 'no longer a number' })
    await order.enqueue('order.paid', { id: 7, paidAt, currency: 'CHF' })
    await order.consume({ ...billing, handlers: { ...billing.handlers, 'order.placed': null } })
    expect(await order.invoices()).toEqual([{ total: 10, paid_at: paidAt }])
  })

  test('keep a payment whose invoice is missing, and apply it when the invoice exists', async () => {
    const order = await shop()
    await order.enqueue('order.paid', { id: 7, paidAt })
    await order.consume(billing)
    await order.pool.query(`insert into invoices values (7, 10);
      update inbox_billing.events set available_at = now() where status = 'pending'`)
    await order.consume(billing)
    expect(await order.invoices()).toEqual([{ total: 10, paid_at: paidAt }])
  })
})

test('the handler that charges an order outlasts a payment service that hangs, and that then still works on the first request', async () => {
  const keys: unknown[] = []
  const service = createServer((request, response) => {
    if (keys.push(request.headers['idempotency-key']) > 1) response.writeHead(keys.length === 2 ? 409 : 200).end()
  })
  onTestFinished(() => service.close().closeAllConnections())
  await once(service.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(service.address() as AddressInfo).port}`
  const handlers = await run<NonNullable<Options['handlers']>>(
    consume.section('Choose how an error is retried').blocks('ts'),
    { permanent, retryIn, transient, fetch: (_: string, init: RequestInit) => fetch(url, init) },
    '{ orders: chargeOrder }',
  )
  await using fixture = await consumerFixture()
  await fixture.pool.query(`create table invoices as select 'a' order_id, false paid`)
  // Only the answer 409 may use up an attempt.
  const consumer = await fixture.started({ handlers, maxAttempts: 2, backoffMinMs: 1 })
  await consumer.store([message('a1')])
  await fixture.when(() => consumer.counts().handled + consumer.counts().failed === 1)
  expect((await fixture.pool.query('select paid from invoices')).rows).toEqual([{ paid: true }])
  expect([keys.length, new Set(keys).size]).toEqual([3, 1])
})
