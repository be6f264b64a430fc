import type { SqlClient, SqlConnector } from '../contract/sql-client.ts'
import { refusedEndSql } from '../storage/guarded-statement.ts'
import { endOf } from './ending-statement.ts'
import { guardedSession, refuseSwallowed, type TextQuery } from './guarded-session.ts'
import { lentSessions } from './lent-sessions.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { type Calls, notATransaction, notInTransaction } from './refusals.ts'
import { sendGuarded } from './revocable.ts'

/** The part of a Kysely instance that is used. */
export interface KyselyDb {
  readonly isTransaction: boolean
  transaction(): { execute(...given: never[]): unknown }
}

/** The part of a Kysely transaction that is used; a controlled one also has it. */
export interface KyselyTransaction {
  readonly isTransaction: true
  withoutPlugins(): { executeQuery(query: never): Promise<{ readonly rows: readonly unknown[] }> }
}

/** The transaction type of a Kysely instance, with its tables. */
export type KyselyTransactionOf<K extends KyselyDb> = K extends {
  transaction(): { execute(work: (trx: infer T extends KyselyTransaction) => Promise<unknown>): unknown }
}
  ? T
  : KyselyTransaction

const calls: Calls = {
  handle: 'a transaction of Kysely',
  open: 'db.transaction().execute((trx) => ...)',
  db: 'db',
}

/**
 * Uses Kysely for transactions, and another client for the sessions of migrate, wake-ups and relays: `fromPg(pool)`
 * with the pool of the dialect. Kysely returns only parsed rows, which lose columns of the same name.
 */
export function fromKysely<K extends KyselyDb>(
  _db: K,
  connector?: SqlConnector,
): SqlClient<KyselyTransaction, KyselyDb, KyselyTransactionOf<K>> {
  return {
    name: 'kysely',
    revocable,
    session(tx) {
      const isTransaction = (tx as { readonly isTransaction?: unknown } | null | undefined)?.isTransaction
      if (isTransaction === false) throw notATransaction(calls, 'db itself, whose statements run on any connection')
      if (isTransaction !== true) throw notATransaction(calls, 'something that is not a transaction')
      return guardedSession(textQuery(tx), calls)
    },
    transaction: (db, work) => libraryTransaction(beginner(db.transaction(), 'execute'), { work, check }),
    ...lentSessions(connector, 'fromKysely(db)', 'fromKysely(db, fromPg(pool))'),
  }
}

interface Compiled {
  readonly sql: string
}

/** A plugin sees each statement before Kysely compiles it, and `executeQuery` gets those that were compiled elsewhere. */
function revocable<Tx extends object>(given: Tx, isOver: () => boolean): Tx {
  const trx = given as { withPlugin(plugin: object): Tx; withoutPlugins(): Tx; executeQuery(query: Compiled): unknown }
  const handle = trx.withPlugin({
    transformQuery({ node }: { node: { readonly sqlFragments?: readonly string[] } }) {
      if (isOver()) throw notInTransaction(calls)
      const end = endOf(node.sqlFragments?.join(' '))
      return end === undefined ? node : rawNode(refusedEndSql(end))
    },
    transformResult: ({ result }: { result: unknown }) => Promise.resolve(result),
  })
  return Object.assign(handle, {
    withoutPlugins: () => revocable(trx.withoutPlugins(), isOver),
    executeQuery: (query: Compiled) =>
      sendGuarded(query.sql, isOver(), calls, (instead) =>
        trx.executeQuery(instead === undefined ? query : compiled(instead, [])),
      ),
  })
}

const rawNode = (sql: string): object => ({ kind: 'RawNode', sqlFragments: [sql], parameters: [] })

/** Loggers read the node. */
function compiled(sql: string, parameters: readonly unknown[]): Compiled {
  return { sql, parameters, query: rawNode(sql), queryId: { queryId: 'inorder' } } as Compiled
}

function check(trx: KyselyTransaction): Promise<void> {
  return refuseSwallowed(textQuery(trx))
}

/** Without plugins, because they rename columns. */
function textQuery(trx: KyselyTransaction): TextQuery {
  return async (sql, values) => {
    const { rows } = await trx.withoutPlugins().executeQuery(compiled(sql, values) as never)
    return rows.map((row) => Object.values(row as object)[0] as unknown)
  }
}
