import { OutboxError } from '../../contract/errors.ts'
import type { SqlClient, SqlConnector } from '../../contract/sql-client.ts'
import { guardKysely as guard, kyselyQuery } from './guard-kysely.ts'
import { guardedSession, refuseSwallowed } from './guarded-session.ts'
import { lentSessions } from './lent-sessions.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { saysConnectionLost } from './lost-connection.ts'
import { type Calls, notATransaction } from './refusals.ts'
import { revocableBy } from './scope.ts'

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
  root: K,
  connector?: SqlConnector,
): SqlClient<KyselyTransaction, KyselyDb, KyselyTransactionOf<K>> {
  return {
    name: 'kysely',
    db: root,
    revocable: revocableBy(guard, calls),
    saysConnectionLost,
    session(tx) {
      const isTransaction = (tx as { readonly isTransaction?: unknown } | null | undefined)?.isTransaction
      if (isTransaction === false) throw notATransaction(calls, 'db itself, whose statements run on any connection')
      if (isTransaction !== true) throw notATransaction(calls, 'something that is not a transaction')
      return guardedSession(kyselyQuery(tx), calls)
    },
    transaction: (db, work) =>
      libraryTransaction(beginner(builderOf(db), 'execute'), {
        calls,
        work,
        guard,
        check,
        isSealed: () => true,
      }),
    ...lentSessions(connector, 'fromKysely(db)', 'fromKysely(db, fromPg(pool))'),
  }
}

/** Kysely refuses to nest transactions, with an error that names no remedy. A wrapper of the application may allow it. */
function builderOf(db: KyselyDb): object {
  try {
    return db.transaction()
  } catch (cause) {
    if (!db.isTransaction) throw cause
    throw new OutboxError(
      'OPTIONS_INVALID',
      'This call begins a transaction, but was given a transaction of Kysely, in which that is not supported. Give it the Kysely instance.',
      { cause },
    )
  }
}

function check(trx: KyselyTransaction): Promise<void> {
  return refuseSwallowed(kyselyQuery(trx))
}
