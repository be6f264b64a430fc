import { randomUUID } from 'node:crypto'
import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import type pg from 'pg'
import { writeSteadily } from '../at-rate.ts'
import { createOutbox, fromPg } from '../pipeline/built.ts'
import { warmPool } from '../pipeline/turn.ts'
import {
  type Committed,
  insertOrderSql,
  keyOf,
  type Load,
  nowMs,
  order,
  type WriterOrders,
  type Written,
} from './orders.ts'

// This process is the service. Each of its transactions inserts one order and one event.

type Tx = Pick<pg.PoolClient, 'query'>

interface Tool {
  transaction(work: (tx: Tx) => Promise<number>): Promise<number>
  enqueue(tx: Tx, key: string, payload: object): Promise<unknown>
}

const writers = 8
const type = 'order.placed'
const { tool: toolName, keepsRows, url, topic } = readOrders() as WriterOrders
const pool = await warmPool(url, writers + 2)

async function openInorder(): Promise<Tool> {
  const outbox = createOutbox({ client: fromPg(pool) })
  await outbox.migrate()
  return {
    transaction: (work) => outbox.transaction(work),
    enqueue: (tx, key, payload) => outbox.enqueue(tx, { topic, key, type, payload }),
  }
}

const forDebezium: Tool = {
  async transaction(work) {
    const client = await pool.connect()
    await client.query('begin')
    const result = await work(client)
    await client.query('commit')
    client.release()
    return result
  },
  async enqueue(tx, key, payload) {
    const id = randomUUID()
    await tx.query({
      name: 'event',
      text: 'insert into outbox values ($1, $2, $3, $4, $5)',
      values: [id, topic, key, type, JSON.stringify(payload)],
    })
    if (!keepsRows) await tx.query({ name: 'delete', text: 'delete from outbox where id = $1', values: [id] })
  },
}

const tool = toolName === 'inorder' ? await openInorder() : forDebezium
const insertOrder = insertOrderSql('$1')

async function write({ seconds, perSecond, steps: before }: Load): Promise<Written> {
  const [steps, commits, began, cpuBefore] = [[...before], [] as Committed[], nowMs(), process.cpuUsage()]

  async function commit({ key }: { readonly key: number }): Promise<void> {
    const step = (steps[key] = (steps[key] ?? 0) + 1)
    const at = await tool.transaction(async (tx) => {
      await tx.query({ name: 'order', text: insertOrder, values: [keyOf(key)] })
      await tool.enqueue(tx, keyOf(key), { step, ...order })
      return nowMs()
    })
    commits.push({ key, step, at, commitMs: nowMs() - at })
  }

  /** Each key has one writer, so that its events commit in the order of their steps. */
  async function writeOwnKeys(writer: number): Promise<void> {
    for (
      let key = writer;
      nowMs() < began + seconds * 1000;
      key = key + writers < steps.length ? key + writers : writer
    )
      await commit({ key })
  }

  if (perSecond === undefined) await Promise.all(Array.from({ length: writers }, (_, writer) => writeOwnKeys(writer)))
  else {
    const keys = Array.from({ length: perSecond * seconds }, (_, index) => ({ key: index % steps.length }))
    await writeSteadily(keys, commit, perSecond)
  }
  const { user, system } = process.cpuUsage(cpuBefore)
  return { commits, seconds: (nowMs() - began) / 1000, cpuSeconds: (user + system) / 1e6 }
}

liveWithParent()
process.on('message', (load: Load) => void write(load).then(tellParent))
await tellParent({ kind: 'started' })
