import { setTimeout as delay } from 'node:timers/promises'
import type { ClientOf, Outbox, PgClient, PgPool } from '@inorder/core'
import type pg from 'pg'
import { chance } from '../chance.ts'
import { Gate } from './gate.ts'

export const topic = 'orders'
const writerCount = 6
export const keys = Array.from({ length: 18 }, (_, number) => `order-${number}`)

/** The orders in which a transaction runs its statements. */
const statementOrders = [
  ['change', 'enqueue'],
  ['lock', 'enqueue', 'change'],
  ['enqueue', 'change'],
] as const

/** Starts writers that commit changes of orders until `stop`. The type of each event is the id of its change. */
export function startWriters(outbox: Outbox<PgClient, PgPool | PgClient, ClientOf<pg.Pool>>, seed: number) {
  const gate = new Gate()
  /** The way of writing of each transaction whose commit returned. */
  const ways: string[] = []
  /** The code of each error. Writers must expect errors while nodes crash. */
  const errors: string[] = []
  const stopping = new AbortController()

  async function write(changeId: string): Promise<void> {
    const draw = (what: string, limit: number): number => Math.floor(chance(seed, changeId, what) * limit)
    const statements = statementOrders[draw('order', statementOrders.length)] ?? statementOrders[0]
    const through = draw('through', 2) === 0 ? 'SQL' : 'TypeScript'
    const key = keys[draw('key', keys.length)] ?? ''
    await outbox.transaction(async (tx) => {
      const run = {
        lock: () => tx.query('select from orders where key = $1 for update', [key]),
        async change() {
          await tx.query('update orders set version = version + 1 where key = $1', [key])
          await tx.query('insert into changes select key, version, $2 from orders where key = $1', [key, changeId])
        },
        enqueue: () =>
          through === 'SQL'
            ? tx.query('select outbox.enqueue($1, $2, $3, $4)', [topic, key, '{}', changeId])
            : outbox.enqueue(tx, { topic, key, payload: {}, type: changeId }),
      }
      for (const statement of statements) await run[statement]()
      await gate.pass()
    })
    ways.push(`${statements[0]} first in ${through}`)
  }

  const running = Array.from({ length: writerCount }, async (_, writer) => {
    for (let turn = 0; !stopping.signal.aborted; turn++) {
      await write(`${writer}-${turn}`).catch((error: unknown) => {
        errors.push(error instanceof Error && 'code' in error ? String(error.code) : 'without a code')
      })
      await delay(60)
    }
  })

  async function stop(): Promise<void> {
    stopping.abort()
    await Promise.all(running)
  }
  return { gate, ways, errors, stop }
}
