import { OutboxError } from '../../contract/errors.ts'
import type { SqlClient } from '../../contract/sql-client.ts'
import { guardPrisma8, Statements } from './guard-prisma-8.ts'
import { refuseSwallowed, type TextQuery, unorderedSession } from './guarded-session.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { type Calls, hasCode, notATransaction, notInTransaction } from './refusals.ts'

/** The part of a Prisma 8 client that Inorder uses. `Tx` is the type of its transactions, with your models. */
export interface Prisma8Db<Tx = Prisma8Transaction> {
  transaction(work: (tx: Tx) => PromiseLike<unknown>): unknown
}

/** The part of a Prisma 8 transaction that Inorder uses. The client itself has no `invalidated`. */
export interface Prisma8Transaction {
  readonly invalidated: boolean
  readonly raw: { sql(text: TemplateStringsArray): { affectedCount(): { build(): object } } }
  query(plan: never): PromiseLike<unknown>
}

const calls: Calls = {
  handle: 'the tx of a transaction of Prisma 8',
  open: 'db.transaction(async (tx) => ...)',
  db: 'db',
}

export const prisma8Transactions: Pick<SqlClient<Prisma8Transaction, Prisma8Db>, 'session' | 'transaction'> = {
  session(tx) {
    const { raw, invalidated } = (tx as Partial<Prisma8Transaction> | null) ?? {}
    if (raw === undefined) throw notATransaction(calls, 'something without raw.sql')
    if (invalidated === undefined) throw notATransaction(calls, 'db itself, whose statements run on any connection')
    if (invalidated) throw notInTransaction(calls)
    // Prisma awaits the application's middleware. Each transaction has its own `orm`, which also shows through a proxy of the application.
    return { ...unorderedSession(textQuery(tx), calls), currentTransaction: () => (tx as { orm?: unknown }).orm }
  },
  transaction(db, work) {
    const statements = new Statements()
    const begin = beginner<Prisma8Transaction>(db, 'transaction')
    return libraryTransaction((run) => begin((tx) => statements.endBeforeRollback(run(tx))).catch(throwFirstError), {
      calls,
      work,
      guard: (tx, scope) => guardPrisma8(tx, scope, statements),
      check: (tx) => refuseSwallowed(textQuery(tx)),
    })
  },
}

/**
 * Prisma runs a plan that already has `sql` and `params` unchanged. Values in its template would each need a codec, and would get
 * casts that our statements do not expect. A plan that declares no columns returns its rows as the driver has read them.
 */
function textQuery(tx: Prisma8Transaction): TextQuery {
  return async (sql, params) => {
    const plan = tx.raw
      .sql(Object.assign([sql], { raw: [sql] }))
      .affectedCount()
      .build()
    try {
      const rows = (await tx.query({ ...plan, sql, params } as never)) as readonly object[]
      return rows.map((row) => Object.values(row)[0] as unknown)
    } catch (cause) {
      if (!hasCode(cause, 'RUNTIME.TRANSACTION_SUSPENDED')) throw cause
      throw new OutboxError(
        'NOT_IN_TRANSACTION',
        'Prisma refuses to use a transaction while one of its savepoints is open. Await each nested transaction, and inside it use the tx that its function gets.',
        { cause },
      )
    }
  }
}

/** If Prisma cannot send its ROLLBACK, it closes the connection, which also rolls back. The caller needs the error that led to it. */
function throwFirstError(error: unknown): never {
  throw hasCode(error, 'RUNTIME.TRANSACTION_ROLLBACK_FAILED') ? (error as Error).cause : error
}
