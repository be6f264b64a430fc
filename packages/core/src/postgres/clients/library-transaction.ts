import { OutboxError } from '../../contract/errors.ts'
import { unlessCursorBlocks } from '../connection/forgotten-cursor.ts'
import { addCursor, cursorsOf } from '../connection/handle.ts'
import { LateFailure } from './late-failure.ts'
import { pgCursors } from './pg-cursors.ts'
import { isKnownToBeSound } from './pg-driver.ts'
import type { Calls } from './refusals.ts'
import { inScope, type Scope } from './scope.ts'
import { watchDriver } from './watch-driver.ts'

// If a statement of a transaction has failed, PostgreSQL answers the `COMMIT` with `ROLLBACK`, and reports no error. Most libraries ignore that
// answer, so a transaction counts as committed only with this evidence:
//
// - pg: Inorder sends the `COMMIT`, and reads the answer.
// - Drizzle on pg, Knex, TypeORM, Sequelize, MikroORM 6: The `pg` client beneath the library shows that the transaction had not failed when the
//   library's `COMMIT` ended it.
// - postgres.js 3, also under Drizzle: A last statement finds the connection. Inorder makes the driver send its `COMMIT` unprepared, and reads the
//   answer.
// - postgres.js 4, also under Drizzle: The driver reads the answer, and rejects if it is `ROLLBACK`. Inorder watches the statements between the
//   callback and that `COMMIT`.
// - Kysely, Prisma, MikroORM 7: A last statement shows that the transaction has not failed. The library then sends an unprepared `COMMIT`, and
//   rejects if that fails.
//
// The transactions that Inorder runs for itself, as in a migration or a requeue, roll back at their first error, and end with an unprepared `COMMIT`.

/** Begins a transaction and ends it after `work`. */
export type Begin<Tx> = <T>(work: (tx: Tx) => Promise<T>) => Promise<T>

/** The library's method for that; each has its own overloads. */
export function beginner<Tx>(owner: object, method: string): Begin<Tx> {
  return (work) => {
    const { [method]: begin } = owner as Record<string, Begin<Tx> | undefined>
    if (begin === undefined) {
      throw new OutboxError(
        'NOT_A_TRANSACTION',
        `outbox.transaction needs an object that can begin a transaction, but this one has no method "${method}".`,
      )
    }
    return begin.call(owner, work) as ReturnType<typeof work>
  }
}

export interface LibraryTransaction<Tx extends object, T> {
  readonly calls: Calls
  readonly work: (tx: Tx) => Promise<T>
  /** Makes the handle for `work`, where the library's own would still send statements after its end. */
  readonly guard?: (tx: Tx, scope: Scope) => Tx
  /** Rejects when the transaction cannot be committed any more. */
  readonly check: (tx: Tx) => Promise<void>
  /** The client of pg on which the transaction runs, or a promise of it. */
  readonly driver?: (tx: Tx) => unknown
  /** Whether no statement of a handler can have run after the consumer's own check. Only then does `justChecked` count. */
  readonly isSealed?: (tx: Tx) => boolean
}

/** The consumer's work returns this, because its last step has made sure that the transaction can commit. */
export const justChecked: unique symbol = Symbol('just checked')

/**
 * Runs `work` in a transaction that a library opens and ends, and allows a commit only when it can succeed.
 *
 * A library may abandon a transaction whose connection broke while `work` still runs. postgres.js does, and the
 * ROLLBACK that it sends when `work` ends goes to a closed socket and ends the process. So it never learns about that
 * end.
 */
export async function libraryTransaction<Tx extends object, T>(
  begin: Begin<Tx>,
  { calls, work, guard, check, driver, isSealed }: LibraryTransaction<Tx, T>,
): Promise<T> {
  let over = false
  let failure: { readonly error: unknown } | undefined
  let lastWatch = new LateFailure()
  try {
    const committed = await begin<T>((tx) => {
      // A wrapper of the library may run the work again after a rollback. Only the last run decides.
      lastWatch.stop()
      const late = (lastWatch = new LateFailure())
      failure = undefined
      const done = inScope({ calls, isOver: () => over }, async (scope) => {
        const own = { ...scope, onError: late.onError }
        const handle = guard?.(tx, own) ?? tx
        if (driver !== undefined || guard !== undefined) watchDriver(handle, scope.watched, () => driver?.(tx))
        const client = await driver?.(tx)
        if (typeof client === 'object' && client !== null) addCursor(scope.watched, pgCursors(client))
        const result = await work(handle)
        for (const { ended } of cursorsOf(scope.watched))
          if (ended !== undefined) await unlessCursorBlocks(scope.watched, ended)
        if (!over) late.watch(await driver?.(tx))
        // With postgres.js, the consumer's check can pass a cursor that fails afterwards.
        const isChecked = result === justChecked && scope.watched.cursors === undefined && isSealed?.(tx) === true
        const isSound = isChecked || (client !== undefined && (await isKnownToBeSound(client)))
        if (!over && !isSound) await unlessCursorBlocks(scope.watched, check(handle))
        return result
      })
      return new Promise((resolve, reject) => {
        done.then(
          (result) => {
            if (!over) resolve(result)
          },
          (error: unknown) => {
            failure = { error }
            // Whatever the caller threw comes back as it is.
            // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors
            if (!over) reject(error)
          },
        )
      })
    })
    // A wrapper of the library may swallow the error of the work, and Knex resolves if that error is undefined.
    if (failure !== undefined) throw errorOf(failure)
    lastWatch.refuse()
    return committed
  } finally {
    lastWatch.stop()
    over = true
  }
}

function errorOf({ error }: { readonly error: unknown }): unknown {
  return error === undefined
    ? new Error('The transaction was rolled back, because its work rejected with undefined. Reject with an error')
    : error
}
