import { setTimeout as pause } from 'node:timers/promises'
import type { SqlClient } from '@inorder/core'
import type pg from 'pg'
import { fromDrizzle, fromPg } from '../pipeline/built.ts'
import type { Step } from '../pipeline/orders.ts'
import { inTransaction } from '../pipeline/turn.ts'
import type { Setup } from './plan.ts'

type Sql = (parts: TemplateStringsArray, ...values: unknown[]) => Promise<{ readonly rowCount: number | null }>

/** A database library, through which Inorder and the hand-written code send the same business statements. */
export interface Library {
  readonly pool: pg.Pool
  readonly client: SqlClient<object>
  readonly db: object
  /** Opens a transaction without Inorder. */
  transaction(work: (tx: object) => Promise<void>): Promise<void>
  /** Returns a template tag that runs a statement in this transaction. */
  sql(tx: object): Sql
}

export async function openLibrary(setup: Setup, pool: pg.Pool): Promise<Library> {
  if (setup === 'pg')
    return {
      pool,
      client: fromPg(pool),
      db: pool,
      transaction: (work) => inTransaction(pool, work),
      sql:
        (tx: pg.PoolClient) =>
        (parts, ...values) =>
          tx.query(String.raw(parts, ...values.map((_, index) => `$${index + 1}`)), values),
    }
  const [{ sql }, { drizzle }] = await Promise.all([import('drizzle-orm'), import('drizzle-orm/node-postgres')])
  const db = drizzle({ client: pool })
  return {
    pool,
    client: fromDrizzle(db),
    db,
    transaction: (work) => db.transaction(work),
    sql:
      (tx: typeof db) =>
      (parts, ...values) =>
        tx.execute(sql(parts, ...values)),
  }
}

export async function insertOrder(sql: Sql, { key, step }: Step): Promise<void> {
  await sql`insert into orders (key, step) values (${key}, ${step})`
}

export async function insertEffect(sql: Sql, { key, step, waitMs }: Step): Promise<void> {
  if (waitMs !== undefined) await pause(waitMs)
  await sql`insert into effects (key, step) values (${key}, ${step})`
}

export async function insertEffects(sql: Sql, steps: readonly Step[]): Promise<void> {
  // Drizzle would turn an array into one parameter for each element.
  const list = (column: 'key' | 'step'): string => `{${steps.map((each) => each[column]).join()}}`
  await sql`insert into effects (key, step) select * from unnest(${list('key')}::int[], ${list('step')}::int[])`
}
