import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg } from '@inorder/core'
import { createRandom } from '@inorder/harness'
import type pg from 'pg'
import { type Change, type ChangeType } from './tables.ts'

export interface Workload {
  /** The topic of the events, which is also the name of the table. */
  readonly topic: string
  readonly regions: readonly string[]
  /** There is one hand for each entry, and it keeps a transaction open for up to this time. */
  readonly longestPausesMs: readonly number[]
  /** Hurried writers neither wait nor roll back, because a gap among the first row ids would look like a purge. */
  readonly isHurried?: boolean
  /** Set this for a table that a foreign key refers to. */
  readonly neverCloses?: boolean
}

/** Half of the hands keep a row id open most of the time, which is what the cut of a backfill must not cover. */
const longestPausesMs = [1000, 600]

export const workloadsOf = (region: string): Workload[] => [
  { topic: 'owners', regions: [region], longestPausesMs, neverCloses: true },
  { topic: 'accounts', regions: [region], longestPausesMs },
]

const accountsOfAHand = 30

const statementsOn = (table: string): Record<ChangeType, string> => ({
  opened: `insert into ${table} values ($1, $2, $3, $4)`,
  moved: `update ${table} set balance = balance + $3, version = $4 where (region, number) = ($1, $2)`,
  closed: `delete from ${table} where (region, number, balance, version) = ($1, $2, $3, $4 - 1)`,
})

export interface Writers {
  /** Returns how many events they have committed. */
  readonly committed: () => number
  stop(): Promise<void>
}

/** Changes accounts until `stop` is called. Each hand has its own accounts, so it can enqueue before it locks a row. */
export function startWriters(shop: pg.Pool, seed: number, workload: Workload): Writers {
  const { topic, regions, isHurried = false, neverCloses = false } = workload
  const [hands, statements] = [workload.longestPausesMs.length, statementsOn(topic)]
  const outbox = createOutbox({ client: fromPg(shop) })
  let [isStopped, committed] = [false, 0]

  async function write(longestPauseMs: number, hand: number): Promise<void> {
    const random = createRandom(seed + hand)
    const tx = await shop.connect()
    using _tx = { [Symbol.dispose]: () => tx.release(true) }
    while (!isStopped) {
      const account = [random.pick(regions), hands * random.below(accountsOfAHand) + hand]
      await tx.query(random.chance(0.3) ? 'begin isolation level repeatable read' : 'begin')
      const text = `select balance as amount, version from ${topic} where (region, number) = ($1, $2)`
      const [known] = (await tx.query<Change>(text, account)).rows
      const type = known === undefined ? 'opened' : !neverCloses && random.chance(0.05) ? 'closed' : 'moved'
      const amount = type === 'closed' ? known?.amount : 1 + random.below(100)
      const version = (known?.version ?? 0) + 1
      await outbox.enqueue(tx, { topic, key: account.join(':'), type, payload: { amount, version } })
      if (!isHurried) await delay(random.below(longestPauseMs))
      await tx.query(statements[type], [...account, amount, version])
      const commits = isHurried || !random.chance(0.05)
      await tx.query(commits ? 'commit' : 'rollback')
      if (commits) committed++
    }
  }

  const written = Promise.all(workload.longestPausesMs.map(write))
  // `stop` reports a failure.
  written.catch(() => undefined)
  return {
    committed: () => committed,
    async stop() {
      isStopped = true
      await written
    },
  }
}

/** Opens the owner of every account that the writers can open, so that no live account has to wait for its owner. */
export async function openOwners(shop: pg.Pool, region: string): Promise<void> {
  const outbox = createOutbox({ client: fromPg(shop) })
  await outbox.transaction(shop, async (tx) => {
    for (let number = 0; number < longestPausesMs.length * accountsOfAHand; number++) {
      await tx.query(statementsOn('owners').opened, [region, number, 0, 1])
      const payload = { amount: 0, version: 1 }
      await outbox.enqueue(tx, { topic: 'owners', key: `${region}:${number}`, type: 'opened', payload })
    }
  })
}

/** Adds owners and accounts that no event has opened, and raises the balance of every account without an event. */
export async function importAccounts(shop: pg.Pool, region: string, count: number): Promise<void> {
  await shop.query(`update accounts set balance = balance + 1;
    with added as (insert into owners select '${region}', n + (select max(number) from owners), n, 1 from generate_series(1, ${count}) n returning *)
    insert into accounts table added`)
}
