import pg from 'pg'
import { expect } from 'vitest'
import { startProcess } from './example-process.ts'

/** A broker may need half a minute to notice that a replica was killed. */
const patience = { timeout: 90_000, interval: 100 }

/**
 * Runs the programs of a broker's example as processes: two relays and two consumers, of which one is killed inside a
 * handler. Expects every effect once and in order, and exit code 0 after SIGTERM. The databases and the broker must be empty.
 */
export async function proveBrokerExample(folder: string, variables: Readonly<Record<string, string>>): Promise<void> {
  const start = (program: string, name = program) => startProcess(folder, [program], { ...variables, PGAPPNAME: name })
  async function write(orders: number): Promise<void> {
    await using writer = startProcess(folder, ['write', '--orders', String(orders)], variables)
    expect(await writer.ended, writer.output()).toBe(0)
  }
  const billing = new pg.Pool({ connectionString: variables.BILLING_DATABASE_URL })
  await using _ = { [Symbol.asyncDispose]: () => billing.end() }
  const count = async (select: string): Promise<number | null> => (await billing.query(select)).rowCount

  // All at the same time, so that each must create what it needs, or wait for it.
  await using killed = start('consume', 'killed')
  await using survivor = start('consume', 'survivor')
  await using relay = start('relay')
  await using otherRelay = start('relay')
  await write(10)
  await Promise.all([killed, survivor, relay, otherRelay].map((each) => each.heard(/ runs\.$/m)))
  await expect.poll(() => count('select from ledger'), patience).toBe(30)

  const holder = await billing.connect()
  try {
    await holder.query('begin; lock table ledger')
    await write(50)
    const inHandlers = `select distinct application_name from pg_stat_activity
      where datname = current_database() and wait_event = 'relation' and query like 'insert into ledger%'`
    await expect.poll(() => count(inHandlers), patience).toBe(2)
    await killed.end('SIGKILL')
  } finally {
    holder.release(true)
  }
  await write(10)
  await expect.poll(() => count('select from ledger'), patience).toBeGreaterThanOrEqual(210)

  for (const each of [survivor, relay, otherRelay]) expect(await each.end('SIGTERM'), each.output()).toBe(0)
  const { rows } = await billing.query(`select entries, count(*)::int as orders
    from (select string_agg(entry, ' ' order by n) as entries from ledger group by order_id) ledgers group by entries`)
  expect(rows).toEqual([{ entries: 'invoice payment refund', orders: 70 }])
}
