import { late, within } from '../connection/pace.ts'
import { OutboxError } from '../contract/errors.ts'
import { orAbort } from '../contract/first-abort.ts'
import type { Failure } from '../contract/publisher.ts'
import { withCauses } from '../contract/reason-of.ts'
import type { SqlClient, SqlSession, Statement } from '../contract/sql-client.ts'
import { sqlFault, sqlState } from '../contract/sql-state.ts'
import { answerOf, failureOf, permanent } from '../handlers/handler-answer.ts'
import { DeadlineError } from '../relay/publish/deadlines.ts'
import {
  allowCommitStatement,
  endedState,
  endSessionStatement,
  forbidCommitStatement,
  probeStatement,
} from '../storage/consumer/claim-for-handler.ts'
import { unmarkedState } from '../storage/guarded-statement.ts'

export interface HandlerTransaction {
  readonly client: SqlClient<unknown, unknown>
  readonly db: unknown
  readonly claim: Statement
  /** One for each event of the claim. */
  readonly handlers: readonly ((tx: unknown) => unknown)[]
  readonly timeoutMs: number
  readonly signal: AbortSignal
  readonly isDatabaseAnswering: () => boolean
}

/**
 * - `claiming`: no handler has run, so a failure is not a fault of the event.
 * - `handling`: the handler runs, or has failed.
 * - `disconnected`: the handler has failed, and so has its connection.
 * - `committing`: if the answer is lost, the row tells whether the event took effect.
 */
type Step = 'claiming' | 'handling' | 'disconnected' | 'committing'

/** After its signal, a handler has this long to end with its own answer, in ms. */
const lastWordMs = 100
/** After the signal, the relay gets its answer within this time, which is below its `publishGraceMs`. */
const answerMs = 500
/** A handler that waited longer than this and a fifth of its time for a connection is not at fault for a timeout, in ms. */
const usualWaitMs = 250

/** Errors of the server that are no fault of an event: a conflict, a deadlock, a demoted primary, a full disk. */
const passing: ReadonlySet<string | undefined> = new Set(['40001', '40P01', '25006', '53100'])

/**
 * Claims events and runs their handlers in one transaction. Resolves with undefined if that has committed. Never rejects.
 *
 * No answer can make an event take effect twice or lose it: the relay stores a failure only for a row that is still pending
 * once it can lock it, and every retry must win the claim.
 */
export async function runHandlers(transaction: HandlerTransaction): Promise<Failure | undefined> {
  const { client, db, claim, handlers, timeoutMs, signal, isDatabaseAnswering } = transaction
  const began = performance.now()
  const canRevoke = client.revocable !== undefined
  let waitedMs = 0
  let step: Step = 'claiming'
  const endsSession = (tx: unknown, statement: Statement): Promise<boolean> =>
    (async () => (await client.session(tx)).run(statement))().then(() => false, saysSessionEnded)

  async function work(tx: unknown): Promise<void> {
    signal.throwIfAborted()
    // Without waiting if the client can: a statement of the same tick needs no guard, which costs a round trip.
    const opened = client.session(tx)
    const session = opened instanceof Promise ? await opened : opened
    // Not a success: the next event of the key may not start before the relay has read the key again.
    if ((await session.run(claim)).rows.length < handlers.length)
      throw new Error('Another replica or an operator has locked or changed the event')
    if (!canRevoke) await session.run(forbidCommitStatement)
    signal.throwIfAborted()
    step = 'handling'
    waitedMs = performance.now() - began
    let isOver = false
    const handling = handleAll(client.revocable?.(tx, () => isOver) ?? tx)
    try {
      await untilAbort(handling, signal)
      isOver = true
      await allowCommit(tx, session)
    } catch (error) {
      isOver = true
      // A handler that ignores its signal may still use `tx`. If we cannot revoke that, its statements must find no session.
      const last = signal.aborted && !canRevoke ? endSessionStatement : probeStatement
      if (await endsSession(tx, last)) step = 'disconnected'
      throw error
    }
    step = 'committing'
  }

  /** After a ROLLBACK or a failed statement of the handler, our COMMIT would succeed and commit nothing. */
  async function allowCommit(tx: unknown, claimedIn: SqlSession): Promise<void> {
    try {
      await client.session(tx)
    } catch {
      throw canRevoke ? unusable() : endedByHandler()
    }
    // Only pg knows the state of its transaction. The session of another library checks that it is still that of the claim.
    if (client.name === 'pg') return
    await claimedIn.run(canRevoke ? probeStatement : allowCommitStatement).catch((error: unknown) => {
      const states = withCauses(error).map((each) => sqlState(each))
      if (states.includes(endedState) || states.includes(unmarkedState)) throw endedByHandler()
      throw states.includes(failedBefore) ? unusable() : error
    })
  }

  async function handleAll(tx: unknown): Promise<void> {
    for (const handle of handlers) {
      signal.throwIfAborted()
      const returned = await handle(tx)
      // It has forgotten to throw its error.
      if (returned instanceof Error || answerOf(returned) !== undefined) throw returned
    }
  }

  function failureAfter(cause: unknown): Failure {
    if (step === 'claiming') return { kind: 'transient', cause: unclaimed(cause) }
    if (answerOf(cause) !== undefined) return failureOf(cause)
    if (step !== 'committing' && signal.reason instanceof DeadlineError) return afterTimeout()
    if (sqlState(cause) === failedBefore && !signal.aborted) return failureOf(unusable())
    const isEnded = step === 'disconnected' || (step === 'committing' && saysSessionEnded(cause))
    return isEnded || signal.aborted || passing.has(sqlState(cause)) ? { kind: 'transient', cause } : failureOf(cause)
  }

  function afterTimeout(): Failure {
    if (!isDatabaseAnswering())
      return { kind: 'transient', cause: new Error('The database did not answer the handler in time') }
    if (waitedMs > Math.max(timeoutMs / 5, usualWaitMs)) return { kind: 'transient', cause: unclaimed(signal.reason) }
    return { kind: 'rejected', cause: tooSlow(timeoutMs) }
  }

  // Knex resolves as soon as a handler calls `rollback()`.
  const ended = (async () => client.transaction(db, work))().then(
    () => (step === 'committing' ? undefined : failureOf(unusable())),
    failureAfter,
  )
  const outcome = await orAbort(ended, signal).catch(() => within(ended, answerMs))
  return outcome === late ? failureAfter(signal.reason) : outcome
}

/** After the signal it rejects, also if the handler still resolves. */
async function untilAbort(handling: Promise<void>, signal: AbortSignal): Promise<void> {
  try {
    await orAbort(handling, signal)
  } catch (error) {
    if (signal.aborted) await within(handling, lastWordMs)
    throw error
  }
}

/** Each retry would repeat what has committed. */
function endedByHandler(): Error {
  const what =
    'The handler ran COMMIT or ROLLBACK. That undid its transaction, but some of its statements may have committed'
  return permanent(`${what}. Check for those before a requeue. Throw to roll back, or use a savepoint`)
}

/** Without a cause, because those advise a ROLLBACK. */
function unusable(): Error {
  const what = 'The handler ran ROLLBACK, or caught the error of a statement in its transaction'
  return new Error(`${what}. Let errors reach the consumer, or use a savepoint`)
}

/** An error of this library says that the transaction is unusable, which does not end its session. */
function saysSessionEnded(error: unknown): boolean {
  const innermost = withCauses(error).at(-1)
  if (innermost instanceof OutboxError) return false
  const known = withCauses(error).find((each) => sqlState(each) !== undefined) ?? innermost
  return sqlFault(known) === 'connection' || sqlState(known) === idleTooLong
}

const failedBefore = '25P02'
const idleTooLong = '25P03'

function unclaimed(cause: unknown): unknown {
  if (sqlFault(cause) === 'schema')
    return new OutboxError('SCHEMA_MISSING', 'The transaction of a handler does not find the inbox.', { cause })
  if (!(cause instanceof DeadlineError)) return cause
  const fix = 'Check the database, and that the pool has a connection for each of `concurrency` handlers'
  return new Error(`The transaction of the handler could not begin in time. ${fix}`, { cause })
}

function tooSlow(timeoutMs: number): Error {
  return new Error(`The handler did not end within ${String(timeoutMs)} ms. Make it quicker, or raise handlerTimeoutMs`)
}
