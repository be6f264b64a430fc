import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { HttpEndpoint } from '@inorder/relay-http'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { webhookServer } from '../../docs/samples/how-to/webhook-receiver.ts'
import { openWebhooks } from '../../docs/samples/how-to/webhooks.ts'
import { inorder } from '../../packages/cli/test/terminal.ts'
import { printedPage } from './printed-page.ts'

test('the webhook samples deliver events to the endpoint of their customer, who verifies them', async () => {
  const secrets = `whsec_${Buffer.alloc(24, 7).toString('base64')}`
  const accepted: unknown[] = []
  const server = webhookServer(secrets, async (id, event) => void accepted.push([id, event]))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`

  const pool = new pg.Pool({ connectionString: await freshDatabase() })
  onTestFinished(() => pool.end())
  const gone = createServer((_, response) => response.writeHead(410).end())
  await new Promise<void>((resolve) => gone.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void gone.close())
  await pool.query('create table endpoints (customer text primary key, url text, secrets text[], enabled boolean)')
  const endpoints: Record<string, HttpEndpoint> = {
    one: { url, secrets },
    two: { url, secrets: `whsec_${Buffer.alloc(24, 8).toString('base64')}` },
    four: { url: `http://127.0.0.1:${(gone.address() as AddressInfo).port}`, secrets },
  }
  for (const [customer, row] of Object.entries(endpoints))
    await pool.query('insert into endpoints values ($1, $2, $3, true)', [customer, row.url, [row.secrets]])
  const { outbox, relay, shipOrder } = openWebhooks(pool, ['127.0.0.1'])
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  const events = ['one', 'two', 'three', 'four'].map((customer) => ({
    topic: 'webhooks',
    key: customer,
    headers: { customer },
    payload: { customer },
  }))
  const [{ eventId } = expect.fail('nothing enqueued')] = await outbox.transaction(pool, (tx) =>
    outbox.enqueue(tx, events),
  )
  await relay.start()
  onTestFinished(() => relay.stop())
  const errors = async (): Promise<unknown> =>
    (await pool.query('select last_error from webhooks.events where last_error is not null order by id')).rows
  await expect
    .poll(errors)
    .toEqual([
      { last_error: expect.stringContaining('answered 401 Unauthorized') as string },
      { last_error: expect.stringContaining('returned no endpoint for this event') as string },
      { last_error: expect.stringContaining('four answered 410 Gone') as string },
    ])
  const disabled = async (): Promise<unknown> =>
    (await pool.query('select customer from endpoints where not enabled')).rows
  await expect.poll(disabled).toEqual([{ customer: 'four' }])
  expect(accepted).toEqual([[eventId, { customer: 'one' }]])

  await pool.query('create table orders (id text, status text)')
  await shipOrder('one', 'order-7')
  await expect.poll(() => accepted[1]).toEqual([expect.any(String), { type: 'order.shipped', orderId: 'order-7' }])
})

test('a 410 of an old URL holds one event, and leaves the new URL of that customer enabled', async () => {
  const secrets = `whsec_${Buffer.alloc(24, 7).toString('base64')}`
  const pool = new pg.Pool({ connectionString: await freshDatabase() })
  onTestFinished(() => pool.end())
  const server = createServer((request, response) => {
    if (request.url === '/new') response.writeHead(204).end()
    else void pool.query(`update endpoints set url = url || 'new'`).then(() => response.writeHead(410).end())
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  await pool.query('create table endpoints (customer text primary key, url text, secrets text[], enabled boolean)')
  await pool.query(`insert into endpoints values ('one', $1, $2, true)`, [url, [secrets]])
  const { outbox, relay } = openWebhooks(pool, ['127.0.0.1'])
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  const event = { topic: 'webhooks', key: 'one', headers: { customer: 'one' }, payload: {} }
  await outbox.transaction(pool, (tx) => outbox.enqueue(tx, [event, event, event]))
  await relay.drain()
  const { rows } = await pool.query('select status, enabled from webhooks.events, endpoints order by id')
  expect(rows).toEqual(['held', 'pending', 'pending'].map((status) => ({ status, enabled: true })))
})

describe('the events of a disabled endpoint wait behind the first event of each key', () => {
  const page = printedPage('docs/topics/webhooks.md')

  async function disabledCustomer() {
    const secrets = `whsec_${Buffer.alloc(24, 7).toString('base64')}`
    const accepted: unknown[] = []
    const server = webhookServer(secrets, async (_, event) => void accepted.push(event))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    onTestFinished(() => void server.close())
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const connectionString = await freshDatabase()
    const pool = new pg.Pool({ connectionString })
    onTestFinished(() => pool.end())
    await pool.query('create table endpoints (customer text primary key, url text, secrets text[], enabled boolean)')
    await pool.query(`insert into endpoints values ('acme', $1, $2, false)`, [url, [secrets]])
    const { outbox, relay } = openWebhooks(pool, ['127.0.0.1'])
    onTestFinished(() => outbox.close())
    await outbox.migrate()
    const event = { topic: 'webhooks', headers: { customer: 'acme' } }
    const events = [7, 7, 7, 8].map((order, payload) => ({ ...event, key: `acme/order-${order}`, payload }))
    await outbox.transaction((tx) => outbox.enqueue(tx, events))
    await relay.start()
    const states = async (): Promise<string[]> =>
      (await pool.query<{ status: string }>('select status from webhooks.events order by id')).rows.map(
        ({ status }) => status,
      )
    await expect.poll(states).toEqual(['held', 'pending', 'pending', 'held'])
    const run = (command: string) =>
      inorder([...command.replace('npx @inorder/cli ', '').split(' '), '--yes', '--url', connectionString])
    async function follow(heading: string): Promise<void> {
      for (const command of page.section(heading).blocks('sh').join('').trim().split('\n'))
        expect((await run(command)).stderr).not.toMatch(/^error/m)
    }
    return { pool, accepted, states, run, follow }
  }

  test('a customer who returns gets them in order', async () => {
    const { pool, accepted, follow } = await disabledCustomer()
    await pool.query('update endpoints set enabled = true')
    await follow('If the customer returns')
    await expect.poll(() => accepted).toEqual([0, 1, 2])
  })

  test('the page lists their keys, and its command to give up deletes all events of one key', async () => {
    const { accepted, states, run, follow } = await disabledCustomer()
    const [, listKeys = ''] = /`(npx [^`]+)` lists the affected keys/.exec(page.text) ?? []
    expect((await run(listKeys)).stdout.match(/acme\/order-\d/g)).toEqual(
      expect.arrayContaining(['acme/order-7', 'acme/order-8']),
    )
    await follow('To give up')
    expect([await states(), accepted]).toEqual([['held'], []])
  })
})
