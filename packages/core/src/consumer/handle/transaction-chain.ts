import { afterThisTurn } from '../../kit/waits.ts'
import type { PgPool } from '../../postgres/clients/pg-pool.ts'
import { PgTransaction } from '../../postgres/clients/pg-transaction.ts'

/** The event that will probably be handled next. */
export interface Successor {
  /** The text of its BEGIN and its claim. */
  readonly opening: string
  /** Ends its reservation at the relay. Returns false if the relay has started its key meanwhile. */
  release(): boolean
}

/**
 * Lets the COMMIT of one event carry the BEGIN and the claim of the next event. The transaction that begins early in this way is:
 *
 * offered: it has its claim, and waits for the relay to start its event, which happens in the next turn of the event loop.
 * taken: the relay has started the event, and its handler runs in this transaction.
 * discarded: the relay has not started the event, for example because of a pause or a stop, so the claim is rolled back.
 *
 * So only the relay decides which handler runs when. A wrong guess costs one round trip, and changes nothing.
 */
export class TransactionChain {
  /** The offered transactions by their opening. Calling the function takes the transaction. */
  readonly #offers = new Map<string, () => PgTransaction>()
  /** Each resolves when its early transaction is taken, or when its connection is back in the pool. */
  readonly #undecided = new Set<Promise<unknown>>()

  async begin(pool: PgPool, opening: string, signal: AbortSignal): Promise<PgTransaction> {
    const take = this.#offers.get(opening)
    if (take !== undefined) return take()
    await this.settled()
    return PgTransaction.begin(pool, opening, signal)
  }

  async commit(transaction: PgTransaction, findSuccessor: () => Successor | undefined): Promise<void> {
    const successor = transaction.mayChain ? findSuccessor() : undefined
    if (successor === undefined) return transaction.commit()
    const next = await transaction.commitAndBegin(successor.opening).catch((error: unknown) => {
      successor.release()
      throw error
    })
    const isWanted = successor.release() && !this.#offers.has(successor.opening)
    if (next === undefined) return
    const decided = isWanted ? this.#offer(successor.opening, next) : next.discard()
    this.#undecided.add(decided)
    void decided.then(() => this.#undecided.delete(decided))
  }

  /**
   * Every other transaction waits for this before it begins. An early transaction that is being discarded still has a connection of
   * the consumer's share, and a lock on its event.
   */
  async settled(): Promise<void> {
    if (this.#undecided.size > 0) await Promise.all(this.#undecided)
  }

  #offer(opening: string, transaction: PgTransaction): Promise<void> {
    return new Promise((resolve) => {
      const take = (): PgTransaction => {
        this.#offers.delete(opening)
        resolve()
        return transaction
      }
      this.#offers.set(opening, take)
      void afterThisTurn()
        .then(afterThisTurn)
        .then(() => {
          if (this.#offers.get(opening) !== take) return
          this.#offers.delete(opening)
          resolve(transaction.discard())
        })
    })
  }
}
