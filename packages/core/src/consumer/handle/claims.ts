import { handlerIn, type HandlerSet } from '../../contract/handler-set.ts'
import type { Row, Statement } from '../../contract/sql-client.ts'
import { adopterOf } from '../../postgres/clients/adopted-transaction.ts'
import { sqlFault, sqlState } from '../../postgres/connection/sql-state.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { ReserveTurn } from '../../relay/index.ts'
import type { ConsumerSettings } from '../consumer-options.ts'
import {
  claimByFunctionStatement,
  type Claimed,
  claimStatement,
  openingSql,
  readHasFunction,
} from './claim-for-handler.sql.ts'
import type { HandlerClaim, HandlerWork } from './handler-transaction.ts'
import { type Successor, TransactionChain } from './transaction-chain.ts'

/** The server's timeouts are meant for a frozen process. They come this much later, so that a running process acts first. */
const serverTimeoutMarginMs = 1000

const permissionDenied = '42501'

/**
 * Chooses the cheapest way to begin a transaction and claim its events. From the slowest to the quickest, these are:
 *
 * 1. BEGIN, and then the plain statement. This always works.
 * 2. BEGIN, and then the function `claim_event`, whose plan the server keeps. It claims one event of a named handler.
 * 3. BEGIN and that function in one message, with pg and with Drizzle on pg.
 * 4. The same message together with the previous COMMIT, if each event has its own transaction (`transaction-chain.ts`).
 *
 * If the function is missing, or the table is locked, the transaction begins again in the first way. The answer of the plain
 * statement says whether the function exists, so a running consumer also notices a migration.
 */
export class Claims {
  /** The relay sets this when it starts. */
  reserveTurn: ReserveTurn | undefined
  readonly #settings: ConsumerSettings
  readonly #handlers: HandlerSet
  readonly #plain: Record<'named' | 'otherwise', ReturnType<typeof claimStatement>>
  readonly #byFunction: ReturnType<typeof claimByFunctionStatement>
  readonly #chain = new TransactionChain()
  #usesFunction = true

  constructor(settings: ConsumerSettings, names: Names, handlers: HandlerSet) {
    const timeoutMs = settings.handlerTimeoutMs + serverTimeoutMarginMs
    this.#settings = settings
    this.#handlers = handlers
    this.#plain = { named: claimStatement(names, timeoutMs), otherwise: claimStatement(names, timeoutMs, 'otherwise') }
    this.#byFunction = claimByFunctionStatement(names, timeoutMs)
  }

  of(events: readonly Claimed[], handler: 'named' | 'otherwise', signal: AbortSignal): HandlerClaim {
    const plain = (): HandlerClaim => ({
      statement: this.#plain[handler](events),
      transaction: (db, work) => this.#inOrdinaryTransaction(db, work),
      onRow: (row) => void (this.#usesFunction = readHasFunction(row)),
    })
    const [event] = events
    if (event === undefined || events.length > 1 || handler === 'otherwise' || !this.#usesFunction) return plain()
    const statement = this.#byFunction(event)
    return {
      statement,
      transaction: (db, work) => this.#inAdoptedTransaction(db, work, { event, statement, signal }),
      insteadAfter: (error) => {
        if (!['schema', 'locked'].includes(sqlFault(error)) && sqlState(error) !== permissionDenied) return undefined
        this.#usesFunction = false
        return plain()
      },
    }
  }

  /** Resolves when no claim is left for an event that the relay has not started. */
  settled(): Promise<void> {
    return this.#chain.settled()
  }

  async #inOrdinaryTransaction(db: unknown, work: HandlerWork): Promise<unknown> {
    await this.settled()
    return this.#settings.client.transaction(db, (tx) => work(tx))
  }

  #inAdoptedTransaction(
    db: unknown,
    work: HandlerWork,
    { event, statement, signal }: { event: Claimed; statement: Statement; signal: AbortSignal },
  ): Promise<unknown> {
    const { client, isolationLevel } = this.#settings
    const adopt = adopterOf(client)
    if (adopt === undefined) return this.#inOrdinaryTransaction(db, work)
    let rows: readonly Row[] | undefined
    return adopt(
      db,
      (tx) => work(tx, rows),
      async (pool) => {
        const transaction = await this.#chain.begin(pool, openingSql(statement, isolationLevel), signal)
        rows = transaction.rows
        return {
          client: transaction.client,
          commit: () => this.#chain.commit(transaction, () => this.#successorOf(event)),
          rollBack: () => transaction.rollBack(),
        }
      },
    )
  }

  #successorOf({ id }: Claimed): Successor | undefined {
    const { keysPerTransaction, eventsPerTransaction, isolationLevel } = this.#settings
    const turn = keysPerTransaction * eventsPerTransaction === 1 ? this.reserveTurn?.(id) : undefined
    if (turn === undefined) return undefined
    const { row } = turn
    // The relay loads a large payload before it calls the handler, and an early transaction does not wait that long.
    const isInMemory = row.payload !== null || row.size === null
    if (!isInMemory || handlerIn(this.#handlers, row) === undefined) return void turn.release()
    const statement = this.#byFunction({ ...row, attempt: row.attempts + 1 })
    return { opening: openingSql(statement, isolationLevel), release: () => turn.release() }
  }
}
