import { OutboxError } from '../contract/errors.ts'
import { refuseEnded, resultOf } from '../contract/handle.ts'
import type { SqlClient, SqlConnector } from '../contract/sql-client.ts'
import { guardedSession, refuseSwallowed, type TextQuery } from './guarded-session.ts'
import { lentSessions } from './lent-sessions.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { saysConnectionLost } from './lost-connection.ts'
import { type Calls, notATransaction } from './refusals.ts'
import { type Guard, handleOf, inScope, type Scope, sendGuarded } from './scope.ts'

/** The part of a Prisma client that is used. */
export interface PrismaDb {
  $transaction(...given: never[]): unknown
}

/** The part of an interactive transaction of Prisma that is used. Only the client itself has `$connect`. */
export interface PrismaTransaction {
  $queryRawUnsafe(query: string, ...values: unknown[]): PromiseLike<unknown>
  readonly $connect?: never
}

/** The transaction type of a Prisma client, with its models. */
export type PrismaTransactionOf<P extends PrismaDb> = P extends {
  $transaction(work: (tx: infer T extends PrismaTransaction) => Promise<unknown>): unknown
}
  ? T
  : PrismaTransaction

const calls: Calls = {
  handle: 'the tx of an interactive transaction of Prisma',
  open: 'prisma.$transaction(async (tx) => ...)',
  db: 'prisma',
}

/**
 * Uses Prisma with a driver adapter for PostgreSQL for transactions, and another client for the sessions of migrate,
 * wake-ups and relays, which Prisma cannot open: `fromPg(pool)`, with the pool of the adapter or another one.
 */
export function fromPrisma<P extends PrismaDb>(
  _prisma: P,
  connector?: SqlConnector,
): SqlClient<PrismaTransaction, PrismaDb, PrismaTransactionOf<P>> {
  return {
    name: 'prisma',
    session(tx) {
      const { $queryRawUnsafe, $connect } = (tx as Partial<Record<keyof PrismaTransaction, unknown>> | null) ?? {}
      if (typeof $queryRawUnsafe !== 'function') throw notATransaction(calls, 'something without $queryRawUnsafe')
      if ($connect !== undefined) throw notATransaction(calls, 'prisma itself, whose statements run on any connection')
      refuseEnded(tx)
      return guardedSession(textQuery(tx), calls)
    },
    transaction(db, work) {
      const guard = (db as { readonly $connect?: unknown }).$connect === undefined ? guardSavepoint : withSavepoints
      return libraryTransaction(beginner(db, '$transaction'), { calls, work, guard, check })
    },
    saysConnectionLost,
    saysRolledBack: (error) => isExpiry(error instanceof OutboxError ? error.cause : error),
    ...lentSessions(connector, 'fromPrisma(prisma)', 'fromPrisma(prisma, fromPg(pool))'),
  }
}

type Call = (...given: unknown[]) => unknown

/** Prisma refuses statements after the end of a transaction. Only its savepoints need a guard. */
function withSavepoints<Tx extends object>(tx: Tx, scope: Scope): Tx {
  const real = tx as { $transaction?: Call }
  if (real.$transaction === undefined) return tx
  const nested = (work: Call) => (inner: object) => inScope(scope, (own) => resultOf(work(guardSavepoint(inner, own))))
  return handleOf(tx, scope, {
    $transaction: (work: unknown, ...rest: unknown[]) =>
      sendGuarded(undefined, scope, () =>
        real.$transaction?.(typeof work === 'function' ? nested(work as Call) : work, ...rest),
      ),
  })
}

/** After the end, its methods and those of its models reject when they are called. A query has no hook for its start. */
const guardSavepoint: Guard = (tx, scope) => {
  const refusing = <T extends object>(owner: T, levels: number): T =>
    new Proxy(owner, {
      get(target, name, receiver): unknown {
        const value: unknown = Reflect.get(target, name, receiver)
        if (typeof name === 'symbol' || name.startsWith('_') || name === 'constructor') return value
        const isGuarded = typeof value === 'function' || (levels > 0 && typeof value === 'object' && value !== null)
        return isGuarded ? refusing(value, levels - 1) : value
      },
      apply: (method, self, given) => sendGuarded(undefined, scope, () => Reflect.apply(method as Call, self, given)),
    })
  return refusing(withSavepoints(tx, scope), 1)
}

function check(tx: PrismaTransaction): Promise<void> {
  return refuseSwallowed(textQuery(tx))
}

function textQuery(tx: PrismaTransaction): TextQuery {
  return async (text, values) => {
    const rows = (await tx.$queryRawUnsafe(text, ...values)) as readonly object[]
    return rows.map((row) => Object.values(row)[0] as unknown)
  }
}

/** Of the errors with this code, only that of an expired transaction names its timeout. */
function isExpiry(error: unknown): boolean {
  const { code, meta } = (error ?? {}) as { readonly code?: unknown; readonly meta?: { readonly timeout?: unknown } }
  return code === 'P2028' && typeof meta?.timeout === 'number'
}
