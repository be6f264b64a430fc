import { readJson } from '@inorder/core'
import { freshDatabase } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { expect, onTestFinished, test, vi } from 'vitest'
import { printedPage } from './printed-page.ts'

interface Change {
  readonly id: number
  readonly items: number
}

const steps = printedPage('docs/topics/adopt.md').section('From code that calls the broker').text
const [createSwitch = '', turnOn = ''] = [...steps.matchAll(/`((?:create table|update) outbox_switch .+?)`/g)].map(
  ([, statement]) => statement,
)

test('a producer that switches under traffic sends each change once, and never sends one directly after it has enqueued one', async () => {
  vi.stubEnv('DATABASE_URL', await freshDatabase())
  const sample = import('../../docs/samples/how-to/switch-producer.ts')
  const { addItem, outbox, pool } = await sample.finally(() => vi.unstubAllEnvs())
  onTestFinished(() => outbox.close().then(() => pool.end()))
  await outbox.migrate()
  await pool.query(`create table orders (id int primary key, items int); insert into orders values (7, 0)`)
  await pool.query(createSwitch)
  const direct: number[] = []
  const request = (): Promise<void> => addItem(7, async (_, change) => void direct.push((change as Change).items))
  const requests = (): Promise<unknown> => Promise.all(Array.from({ length: 8 }, request))

  await requests()
  // Eight requests begin before the switch and wait for the order, so they compete with the requests that begin after it.
  const late = await pool.connect()
  onTestFinished(() => late.release())
  await late.query('begin; select from orders for update')
  const waiting = requests()
  const blocked = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
  await expect.poll(async () => (await pool.query(blocked)).rowCount, { timeout: 30_000 }).toBe(8)
  await pool.query(turnOn)
  const later = requests()
  await late.query('commit')
  await Promise.all([waiting, later])
  const broker = memoryBroker()
  await outbox.relay({ publisher: memoryPublisher(broker) }).drain()

  const from = (first: number, length: number): number[] => Array.from({ length }, (_, place) => first + place)
  expect(direct.toSorted((a, b) => a - b)).toEqual(from(1, 8))
  expect(broker.deliveries.map((event) => readJson<Change>(event).items)).toEqual(from(9, 16))
  expect((await pool.query('select items from orders')).rows).toEqual([{ items: 24 }])
})
