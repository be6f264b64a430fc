import { OutboxError } from '../contract/errors.ts'
import type { SqlClient } from '../contract/sql-client.ts'
import { fromPg, isPgPool, type PgPool } from './from-pg.ts'
import { guardedSession, refuseSwallowed, type TextQuery } from './guarded-session.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { type Calls, notATransaction, notInTransaction, refuseRelease } from './refusals.ts'
import { revocablePg, sendGuarded } from './revocable.ts'

/** The part of a query runner of TypeORM that is used. */
export interface TypeOrmQueryRunner {
  readonly isTransactionActive: boolean
  readonly isReleased: boolean
  query(text: string, values?: unknown[]): Promise<unknown>
}

/** The part of an entity manager of TypeORM that is used. */
export interface TypeOrmEntityManager {
  readonly queryRunner?: TypeOrmQueryRunner | undefined
  transaction(...given: never[]): unknown
}

/** What `transaction` starts from: a data source, or an entity manager, in whose transaction it is a savepoint. */
export interface TypeOrmDb {
  transaction(...given: never[]): unknown
}

/** The part of a data source of TypeORM that is used. */
export interface TypeOrmDataSource extends TypeOrmDb {
  readonly driver: object
}

/** The entity manager type of a data source. */
export type TypeOrmManagerOf<D extends TypeOrmDb> = D extends {
  transaction(isolation: never, work: (manager: infer M extends TypeOrmEntityManager) => Promise<unknown>): unknown
}
  ? M
  : TypeOrmEntityManager

const calls: Calls = {
  handle: 'the entity manager of a TypeORM transaction, or a query runner that started one',
  open: 'dataSource.transaction((manager) => ...)',
  db: 'dataSource',
}

/**
 * Uses TypeORM with `type: 'postgres'`. The sessions of migrate, wake-ups and relays come from the pool of the data
 * source: a relay keeps up to five, so give it `extra: { max }` with five to spare, or a separate data source.
 */
export function fromTypeOrm<D extends TypeOrmDataSource>(
  dataSource: D,
): SqlClient<TypeOrmEntityManager | TypeOrmQueryRunner, TypeOrmDb, TypeOrmManagerOf<D>> {
  return {
    name: 'typeorm',
    revocable,
    get maxSessions() {
      return poolOf(dataSource)?.options.max ?? Infinity
    },
    session(tx) {
      const runner = runnerOf(tx)
      if (runner === undefined)
        throw notATransaction(calls, 'something without a query runner, whose statements run on any connection')
      if (runner.isReleased || !runner.isTransactionActive) throw notInTransaction(calls)
      return guardedSession(textQuery(tx), calls)
    },
    transaction: (db, work) => transaction(db, (tx) => work(tx as TypeOrmManagerOf<D>)),
    async connect() {
      const pool = poolOf(dataSource)
      if (pool === undefined) {
        throw new OutboxError(
          'OPTIONS_INVALID',
          "The TypeORM data source has no pool of pg. Give it type 'postgres' and await dataSource.initialize() first.",
        )
      }
      return fromPg(pool).connect()
    },
  }
}

interface OwnRunner extends TypeOrmQueryRunner {
  transactionDepth: number
  release: () => unknown
  rollbackTransaction(): Promise<void>
}

/**
 * TypeORM ends only the innermost transaction of a query runner, and then releases it. If the work has left a nested one open, it
 * would report a commit that did not happen, and the pool would get an open transaction. So the release waits for our check.
 */
async function transaction<T>(db: TypeOrmDb, work: (tx: TypeOrmEntityManager) => Promise<T>): Promise<T> {
  const held: { runner?: OwnRunner; release?: () => unknown; isDue?: true } = {}
  async function holding(tx: TypeOrmEntityManager): Promise<T> {
    const runner = runnerOf(tx) as OwnRunner
    if (runner.transactionDepth !== 1) return work(tx)
    Object.assign(held, { runner, release: runner.release })
    runner.release = refuseRelease
    try {
      return await work(tx)
    } finally {
      runner.release = () => (held.isDue = true)
    }
  }
  try {
    const result = await libraryTransaction(beginner(db, 'transaction'), { work: holding, check })
    if ((held.runner?.transactionDepth ?? 0) === 0) return result
    throw new OutboxError(
      'NOT_IN_TRANSACTION',
      'A nested transaction of TypeORM was still open at the end, so all is rolled back. Await each one, and end it.',
    )
  } finally {
    const { runner, release, isDue } = held
    if (runner?.isTransactionActive === true) {
      runner.transactionDepth = 1
      await runner.rollbackTransaction().catch(() => undefined)
    }
    if (runner !== undefined) Object.assign(runner, { release })
    if (isDue) await runner?.release()
  }
}

/** TypeORM still sends statements while its ROLLBACK is in flight, and those would commit alone. */
function revocable<Manager extends TypeOrmEntityManager>(tx: Manager, isOver: () => boolean): Manager {
  const runner = runnerOf(tx)
  if (runner === undefined) return tx
  const manager = Object.create(tx) as Manager
  const queryRunner: TypeOrmQueryRunner = Object.assign(Object.create(runner) as TypeOrmQueryRunner, {
    manager,
    release: refuseRelease,
    query: (...given: Parameters<TypeOrmQueryRunner['query']>) =>
      sendGuarded(given[0], isOver(), calls, (instead) =>
        instead === undefined ? runner.query(...given) : runner.query(instead),
      ),
    // Streams use the client of pg.
    connect: async () =>
      revocablePg(await (runner as unknown as { connect(): Promise<object> }).connect(), isOver, calls),
  })
  // Subscribers read the data of `save` from the real runner.
  Object.defineProperty(queryRunner, 'data', {
    get: (): unknown => Reflect.get(runner, 'data'),
    set: (data: unknown) => Reflect.set(runner, 'data', data),
  })
  return Object.assign(manager, { queryRunner })
}

function runnerOf(tx: unknown): TypeOrmQueryRunner | undefined {
  const runner = (tx as Partial<TypeOrmEntityManager> | null | undefined)?.queryRunner ?? tx
  return typeof runner === 'object' && runner !== null && 'isTransactionActive' in runner
    ? (runner as TypeOrmQueryRunner)
    : undefined
}

/** The driver names its pool `master`, with and without replicas. */
function poolOf({ driver }: TypeOrmDataSource): PgPool | undefined {
  const { master } = driver as { readonly master?: unknown }
  return isPgPool(master) ? master : undefined
}

function check(tx: TypeOrmEntityManager): Promise<void> {
  return refuseSwallowed(textQuery(tx))
}

function textQuery(tx: TypeOrmEntityManager | TypeOrmQueryRunner): TextQuery {
  return async (text, values) => {
    const rows = (await runnerOf(tx)?.query(text, [...values])) as readonly object[]
    return rows.map((row) => Object.values(row)[0] as unknown)
  }
}
