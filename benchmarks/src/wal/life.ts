import { createRandom, type Random } from '@inorder/harness'
import pg from 'pg'
import { fill } from '../fill.ts'
import { orderOf } from '../pipeline/payloads.ts'
import { type BenchmarkServer, openClient, readWalPosition } from '../server.ts'
import { type EventTable, openInboxTable, openOutboxTable } from './tables.ts'

export interface Case {
  readonly table: 'outbox' | 'inbox'
  readonly keepsNoRows?: true
  readonly compressesWal?: true
  readonly hasRandomIds?: true
}

interface Load {
  readonly payloadBytes: number
  readonly eventsOfAStep: number
}

// A step stands for one minute of a service, so the result does not depend on the speed of the machine.
const stepsOfACheckpoint = 5
const stepsOfAVacuum = 4
/** In a large table, most vacuums leave the indexes alone. This is also the period after which the whole schedule repeats. */
const stepsOfAnIndexVacuum = 20
/** An event is purged after so many steps. The table fills for that long, is replaced once, and is then measured for that long. */
const keptSteps = 40
/** Old events make the table so large that PostgreSQL postpones the reuse of space, and that random ids spread over many pages. */
const oldEventsInSteps = 3000

/** Returns the bytes of WAL for each event, once the table deletes as many events as it gets. */
export async function walOfALife(server: BenchmarkServer, given: Case, load: Load): Promise<number> {
  const { payloadBytes, eventsOfAStep } = load
  const url = await server.postgres.createDatabase()
  await using _database = { [Symbol.asyncDispose]: () => server.drop(url) }
  await using sql = await openClient(url)
  await sql.query(`alter system set wal_compression = ${given.compressesWal ? 'on' : 'off'}`)
  await sql.query('select pg_reload_conf()')
  const pool = new pg.Pool({ connectionString: url, max: 20 }).on('error', () => undefined)
  await using _pool = { [Symbol.asyncDispose]: () => pool.end() }
  await using table = await (given.table === 'inbox'
    ? openInboxTable(pool)
    : openOutboxTable(pool, eventsOfAStep, given))
  const newIdSql = given.hasRandomIds ? 'gen_random_uuid()' : 'uuidv7()'
  const oldRows = given.keepsNoRows ? 0 : oldEventsInSteps * eventsOfAStep
  await fill(sql, {
    table: table.name,
    rows: oldRows,
    key: "'old'",
    payloadBytes: 500,
    columns: {
      status: "'published'",
      // This time keeps the old events out of every purge.
      published_at: "now() + interval '1 year'",
      event_id: newIdSql,
    },
  })
  await sql.query(`vacuum (freeze, analyze) ${table.name}`)
  await table.start()

  const random = createRandom(1)

  async function play(step: number): Promise<void> {
    const { rows } = await sql.query<{ id: string }>(`select ${newIdSql} id from generate_series(1, ${eventsOfAStep})`)
    await table.deliver(
      rows.map(({ id }, index) => ({
        eventId: id,
        topic: 'orders',
        key: `order-${1_000_000 + step * eventsOfAStep + index}`,
        type: 'order.placed',
        contentType: 'application/json',
        payload: payloadOf(payloadBytes, random),
      })),
    )
    if (step > keptSteps && !given.keepsNoRows) await purgeOldest(table, eventsOfAStep)
    if (step % stepsOfAVacuum === 0)
      await sql.query(`vacuum (index_cleanup ${step % stepsOfAnIndexVacuum === 0 ? 'on' : 'auto'}) ${table.name}`)
    if (step % stepsOfACheckpoint === 0) await sql.query('checkpoint')
  }

  for (let step = 1; step <= 2 * keptSteps; step++) await play(step)
  const before = await readWalPosition(sql)
  for (let step = 1; step <= keptSteps; step++) await play(2 * keptSteps + step)
  return ((await readWalPosition(sql)) - before) / (keptSteps * eventsOfAStep)
}

/** Payloads of one size would fit exactly into the gaps of their predecessors, so the size varies by a fifth to each side. */
function payloadOf(meanBytes: number, random: Random): Buffer {
  const bytes = Math.round(meanBytes * (0.8 + random.below(401) / 1000))
  return Buffer.from(JSON.stringify({ key: random.below(1000), step: 1, ...orderOf(bytes, random) }))
}

async function purgeOldest({ operator }: EventTable, maxRows: number): Promise<void> {
  const { deleted } = await operator.purge({ retainPublishedMs: 0, force: true, maxRows })
  if (deleted !== maxRows) throw new Error(`The purge has deleted ${deleted} events instead of ${maxRows}.`)
}
