import { sqlFault, sqlState } from '../../postgres/connection/sql-state.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { claimByFunctionStatement, type Claimed, claimStatement, readHasFunction } from './claim-for-handler.sql.ts'
import type { HandlerClaim } from './handler-transaction.ts'

/** The server's timeouts are meant for a frozen process. They come this much later, so that a running process acts first. */
const serverTimeoutMarginMs = 1000

const permissionDenied = '42501'

/**
 * Chooses the statement that claims events. The plain statement always works. The function `claim_event` is cheaper, because the
 * server keeps its plan, but it claims only one event of a named handler.
 *
 * If the function is missing, or the table is locked, the transaction begins again with the plain statement. The answer of that
 * statement says whether the function exists, so a running consumer also notices a migration.
 *
 * A claim never shares a message with BEGIN or COMMIT, although that would save up to two round trips. A proxy such as Pgpool-II
 * reads only the first statement of a message, so it would miss the write, and send the handler's reads to a standby.
 */
export class Claims {
  readonly #plain: Record<'named' | 'otherwise', ReturnType<typeof claimStatement>>
  readonly #byFunction: ReturnType<typeof claimByFunctionStatement>
  #usesFunction = true

  constructor(names: Names, handlerTimeoutMs: number) {
    const timeoutMs = handlerTimeoutMs + serverTimeoutMarginMs
    this.#plain = { named: claimStatement(names, timeoutMs), otherwise: claimStatement(names, timeoutMs, 'otherwise') }
    this.#byFunction = claimByFunctionStatement(names, timeoutMs)
  }

  of(events: readonly Claimed[], handler: 'named' | 'otherwise'): HandlerClaim {
    const plain = (): HandlerClaim => ({
      statement: this.#plain[handler](events),
      onRow: (row) => void (this.#usesFunction = readHasFunction(row)),
    })
    const [event] = events
    if (event === undefined || events.length > 1 || handler === 'otherwise' || !this.#usesFunction) return plain()
    return {
      statement: this.#byFunction(event),
      insteadAfter: (error) => {
        if (!['schema', 'locked'].includes(sqlFault(error)) && sqlState(error) !== permissionDenied) return undefined
        this.#usesFunction = false
        return plain()
      },
    }
  }
}
