import { OutboxError } from '../../contract/errors.ts'
import { sqlFault } from '../connection/sql-state.ts'
import { refuseSwallowed } from './guarded-session.ts'
import { refuseUndone } from './late-failure.ts'
import { type Begin, justChecked, type LibraryTransaction, libraryTransaction } from './library-transaction.ts'
import { swallowedFailure } from './refusals.ts'
import type { Scope } from './scope.ts'

/** A query of postgres.js on its way to a connection. */
interface DriverQuery extends PromiseLike<{ readonly command: string }> {
  readonly strings: readonly string[]
  options: object
  /** Version 4 sets this when it sends the query. The lease is the transaction's hold on that connection. */
  readonly connection?: { readonly lease?: QueryRoute<'send'> | null }
}

/** An object of the driver, through whose method every query of a transaction passes. */
type QueryRoute<Method extends string> = Record<Method, (query: DriverQuery) => unknown> & {
  [collected]?: DriverQuery[] | undefined
}

type DriverConnection = QueryRoute<'execute'>

/** A transaction of postgres.js 3. The option `onexecute` is how `sql.begin` itself learns its connection. */
interface DriverTransaction {
  unsafe(text: string, values: [], options: { onexecute(connection: DriverConnection): true }): PromiseLike<unknown>
}

const collected = Symbol.for('inorder.collected-queries')

/**
 * Runs an outermost transaction on postgres.js, alone or under Drizzle, and resolves only if the server has answered its COMMIT with
 * COMMIT. Version 4 checks that itself. Version 3 ignores the answer, and sends its COMMIT as a prepared statement. A pooler may pass
 * that to a session which does not know the statement. The error fails the transaction, the driver's retry is answered with ROLLBACK,
 * and `sql.begin` resolves. So our last check finds the connection, on which the driver's own COMMIT is then sent unprepared.
 * Neither version reports that a wrapper of `begin` has rolled the work back, so the queries that follow the work are read too.
 * With any other driver of Drizzle, this function does the same as `libraryTransaction`.
 *
 * Our own `commit and chain` before the driver's COMMIT would need no connection, but it was rejected for two reasons:
 *
 * - If it fails, as after a deferred constraint, the driver gives the idle connection to the next transaction and then rolls that back.
 * - It commits too early for a wrapper of `begin` that runs a last statement, and for `tx.prepare`.
 */
export async function postgresJsTransaction<Tx extends object, T>(
  begin: Begin<Tx>,
  parts: LibraryTransaction<Tx, T> & { readonly mayBeNested?: boolean },
): Promise<T> {
  const driverOf = parts.driver ?? ((tx: Tx): unknown => tx)
  /** The queries that follow the work and our last check. It stays undefined unless the driver is postgres.js. */
  let later: DriverQuery[] | undefined
  let latest: DriverQuery | undefined
  const onQuery = (query: object): void => void (latest = query as DriverQuery)
  const guard = (tx: Tx, scope: Scope): Tx => parts.guard?.(tx, { ...scope, onQuery }) ?? tx

  /** Version 4 needs no statement for this, so a consumer's transaction still ends with the consumer's own check. */
  function collectOnLease(): void {
    const lease = latest?.connection?.lease
    later = typeof lease?.send === 'function' ? collectUntilEnd(lease, 'send') : undefined
  }

  async function check(tx: Tx): Promise<void> {
    const driver = driverOf(tx)
    if (!isVersion3(driver)) return parts.check(tx).then(collectOnLease)
    later = collectUntilEnd(await checkAndFindConnection(driver), 'execute')
  }

  const isSealed = (tx: Tx): boolean => !isVersion3(driverOf(tx)) && parts.isSealed?.(tx) === true
  let isPostgresJs = false
  async function work(tx: Tx): Promise<T> {
    isPostgresJs = typeof driverOf(tx) === 'function'
    const done = await parts.work(tx)
    if (done === justChecked) collectOnLease()
    return done
  }
  const result = await libraryTransaction(begin, { ...parts, work, guard, check, isSealed }).catch((error: unknown) => {
    throw isPostgresJs ? explainUnknownStatement(error) : error
  })
  if (later === undefined) return result
  refuseUndone(later.map(textOf))
  // Version 4 has read the answer to its own COMMIT.
  if (latest?.connection !== undefined) return result
  const end = later.at(-1)
  if (end === undefined || !isEnd(end)) {
    if (parts.mayBeNested === true) return result
    throw unseenCommit()
  }
  if ((await end).command === 'ROLLBACK') throw swallowedFailure()
  return result
}

/** In version 4 a transaction has `begin` too. The drivers of Drizzle that only resemble postgres.js have no `typed`. */
function isVersion3(tx: unknown): tx is DriverTransaction {
  return typeof tx === 'function' && 'savepoint' in tx && 'typed' in tx && !('begin' in tx)
}

async function checkAndFindConnection(tx: DriverTransaction): Promise<DriverConnection> {
  let found: DriverConnection | undefined
  const onexecute = (connection: DriverConnection): true => ((found = connection), true)
  const check = (): Promise<void> => refuseSwallowed(async (text) => (await tx.unsafe(text, [], { onexecute }), []))
  await check()
  // The driver does not call `onexecute` while statements that nobody has awaited fill its pipeline. They have ended by now.
  if (found === undefined) await check()
  if (found !== undefined) return found
  throw new OutboxError(
    'OPTIONS_INVALID',
    'This version of postgres.js does not show the connection of a transaction, so its COMMIT could not be checked. Nothing was committed. Use postgres.js 3.4 or newer.',
  )
}

const textOf = ({ strings }: DriverQuery): string => strings[0] ?? ''
const isEnd = (query: DriverQuery): boolean => /^(commit$|rollback$|prepare transaction ')/i.test(textOf(query))

/**
 * Returns a list that gets the queries of a route up to the end of its transaction. The wrapper stays on the route, and changes
 * only the statement that ends a transaction of ours.
 */
function collectUntilEnd<Method extends string>(route: QueryRoute<Method>, method: Method): DriverQuery[] {
  if (!Object.hasOwn(route, collected)) {
    const send = route[method].bind(route)
    const collect = (query: DriverQuery): unknown => {
      route[collected]?.push(query)
      if (route[collected] !== undefined && isEnd(query)) {
        route[collected] = undefined
        query.options = { ...query.options, prepare: false }
      }
      return send(query)
    }
    Object.assign(route, { [method]: collect })
  }
  return (route[collected] = [])
}

function unseenCommit(): OutboxError {
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    'postgres.js has ended the transaction without the expected COMMIT, so it is not known whether it has committed. Let `sql.begin` end the transaction, and send no COMMIT or ROLLBACK of your own.',
  )
}

const cure = 'A pooler in transaction mode may keep no prepared statements. Give postgres.js the option prepare: false.'

/** The error stays the same object, because callers compare its class and its code. */
function explainUnknownStatement(error: unknown): unknown {
  if (error instanceof Error && sqlFault(error) === 'unprepared' && !error.message.endsWith(cure))
    error.message = `${error.message}. ${cure}`
  return error
}
