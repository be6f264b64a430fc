import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg } from '@inorder/core'
import { createRandom } from '@inorder/harness'
import type pg from 'pg'
import { type Change, type ChangeType, topic } from './tables.ts'

const hands = 6
const accountsOfAHand = 30

const statements: Record<ChangeType, string> = {
  opened: 'insert into accounts values ($1, $2, $3, $4)',
  moved: 'update accounts set balance = balance + $3, version = $4 where (region, number) = ($1, $2)',
  closed: 'delete from accounts where (region, number, balance, version) = ($1, $2, $3, $4 - 1)',
}

/**
 * Changes accounts until `stop` is called. Each hand has its own accounts, so it can enqueue before it locks a row.
 * Hurried writers neither wait nor roll back, because a gap among the first row ids would look like a purge.
 */
export function startWriters(shop: pg.Pool, seed: number, isHurried = false): { stop(): Promise<void> } {
  const outbox = createOutbox({ client: fromPg(shop) })
  let isStopped = false

  async function write(hand: number): Promise<void> {
    const random = createRandom(seed + hand)
    const tx = await shop.connect()
    using _tx = { [Symbol.dispose]: () => tx.release(true) }
    while (!isStopped) {
      const account = [random.pick(['eu', 'us']), hands * random.below(accountsOfAHand) + hand]
      await tx.query(random.chance(0.3) ? 'begin isolation level repeatable read' : 'begin')
      const text = 'select balance as amount, version from accounts where (region, number) = ($1, $2)'
      const [known] = (await tx.query<Change>(text, account)).rows
      const type = known === undefined ? 'opened' : random.chance(0.05) ? 'closed' : 'moved'
      const amount = type === 'closed' ? known?.amount : 1 + random.below(100)
      const version = (known?.version ?? 0) + 1
      await outbox.enqueue(tx, { topic, key: account.join(':'), type, payload: { amount, version } })
      // Half of the hands keep a row id open most of the time, which is what the cut of a backfill must not cover.
      if (!isHurried) await delay(random.below(hand % 2 === 0 ? 1000 : 60))
      await tx.query(statements[type], [...account, amount, version])
      await tx.query(!isHurried && random.chance(0.05) ? 'rollback' : 'commit')
    }
  }

  const written = Promise.all(Array.from({ length: hands }, (_, hand) => write(hand)))
  // `stop` reports a failure.
  written.catch(() => undefined)
  return {
    async stop() {
      isStopped = true
      await written
    },
  }
}

/** Adds accounts that no event has opened, and raises every balance without an event. */
export async function importAccounts(shop: pg.Pool, count: number): Promise<void> {
  await shop.query(`update accounts set balance = balance + 1;
    insert into accounts select 'us', n + (select max(number) + 1000 from accounts), n, 1 from generate_series(1, ${count}) n`)
}
