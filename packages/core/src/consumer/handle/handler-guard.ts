import { withCauses } from '../../kit/reason-of.ts'
import type { SqlClient, Statement } from '../../contract/sql-client.ts'
import { sqlState } from '../../postgres/connection/sql-state.ts'
import { permanent } from './handler-answer.ts'
import {
  allowCommitStatement,
  endedState,
  endSessionStatement,
  forbidCommitStatement,
  probeStatement,
} from './claim-for-handler.sql.ts'
import type { GuardedSession } from '../../postgres/clients/guarded-session.ts'
import { unmarkedState } from '../../postgres/clients/guarded-statement.sql.ts'

/** Keeps handlers from ending their transaction, and from using it after they have ended. */
export interface HandlerGuard {
  /** What the handlers get as `tx`. */
  readonly handle: unknown
  /** Rejects after a ROLLBACK or a failed statement of a handler: our COMMIT would succeed and commit nothing. */
  beforeCommit(): Promise<void>
  /** Takes the handle away from handlers that have failed. */
  revoke(): void
  /** Stops a handler that ignores its signal and may still use the handle. */
  readonly afterAbort: Statement
}

export const failedBefore = '25P02'

/** The guard that the client has for `tx`. `claimedIn` is the session of the claim. */
export async function guardHandlers(
  client: SqlClient<unknown, unknown>,
  tx: unknown,
  claimedIn: GuardedSession,
): Promise<HandlerGuard> {
  async function requireOpen(ended: () => Error, check: Statement | undefined): Promise<void> {
    try {
      await client.session(tx)
    } catch {
      throw ended()
    }
    if (check === undefined) return
    await claimedIn.run(check).catch((error: unknown) => {
      const states = withCauses(error).map((each) => sqlState(each))
      if (states.includes(endedState) || states.includes(unmarkedState)) throw endedByHandler()
      throw states.includes(failedBefore) ? unusable() : error
    })
  }

  // On the server: a cursor fails every COMMIT, and only the end of the session stops a handler.
  if (client.revocable === undefined) {
    await claimedIn.run(forbidCommitStatement)
    return {
      handle: tx,
      beforeCommit: () => requireOpen(endedByHandler, allowCommitStatement),
      revoke: () => undefined,
      afterAbort: endSessionStatement,
    }
  }

  // By proxy: the handle sees each statement.
  const failure = new AbortController()
  let isOver = false
  return {
    handle: client.revocable(
      tx,
      () => isOver,
      () => failure.signal,
    ),
    async beforeCommit() {
      isOver = true
      const isKnown = client.checksCommit ?? (claimedIn.isKnownToBeIntact && (await claimedIn.isKnownToBeIntact()))
      return requireOpen(unusable, isKnown === true ? undefined : probeStatement)
    },
    revoke() {
      isOver = true
      failure.abort()
    },
    afterAbort: probeStatement,
  }
}

/** Each retry would repeat what has committed. */
function endedByHandler(): Error {
  const what =
    'The handler ran COMMIT or ROLLBACK. That undid its transaction, but some of its statements may have committed'
  return permanent(`${what}. Check for those before a requeue. Throw to roll back, or use a savepoint`)
}

/** Without a cause, because those advise a ROLLBACK. */
export function unusable(): Error {
  const what = 'The handler ran ROLLBACK, or caught the error of a statement in its transaction'
  return new Error(`${what}. Let errors reach the consumer, or use a savepoint`)
}
