import type { Placed } from './causal-order.ts'

/** One event as its writer knows it. Times are in microseconds of the monotonic clock that all processes share. */
export interface LedgerEvent extends Omit<Placed, 'tx' | 'committedAt'> {
  /** Fingerprint of the enqueued payload. */
  readonly payload: string
  /** Scheduled events have no position in the order of their lane. */
  readonly delayed: boolean
  /** Rolled back with a savepoint, so it does not exist even when its transaction commits. */
  readonly withdrawn: boolean
  /** Crashes every process that publishes it. */
  readonly deadly: boolean
}

/**
 * The outcome of a transaction as its writer knows it.
 *
 * unknown: the writer died or lost its connection while COMMIT was in flight. Only the database can say.
 */
export type Outcome = 'committed' | 'rolled-back' | 'unknown'

export interface LedgerTransaction {
  readonly tx: string
  readonly events: readonly LedgerEvent[]
  outcome: Outcome
  /** When COMMIT had returned; null when the writer does not know of it. */
  committedAt: number | null
}

/**
 * Messages of a writer process. It lists a transaction before it sends COMMIT or ROLLBACK, and reports the end
 * afterwards.
 */
export type FromWriter =
  | { readonly kind: 'started' }
  | { readonly kind: 'committing'; readonly tx: string; readonly events: readonly LedgerEvent[] }
  | { readonly kind: 'committed'; readonly tx: string; readonly at: number }
  | { readonly kind: 'rolling-back'; readonly tx: string; readonly events: readonly LedgerEvent[] }
  /** The transaction ended with an error, whose SQLSTATE or code is given. */
  | { readonly kind: 'failed'; readonly tx: string; readonly code: string }

export interface WriterOrders {
  readonly name: string
  readonly databaseUrl: string
  readonly seed: number
  /** Concurrent transactions. */
  readonly hands: number
  /** Longest wait of a hand between two transactions, in ms. */
  readonly pauseMs: number
  /** Longest time that some transactions stay open, in ms. */
  readonly openMs: number
  readonly topics: number
  readonly keys: number
  readonly hotKeys: number
  readonly bulkPauseMs: number
  /** Share of events in the lane of total order. */
  readonly total: number
  readonly delayed: number
  readonly types: readonly string[]
  readonly serializeWrites: boolean
}

/** The written events. The process that is never killed keeps them. */
export interface Ledger {
  readonly transactions: ReadonlyMap<string, LedgerTransaction>
  /** Events of transactions whose COMMIT returned. */
  readonly committed: number
  /** How often transactions ended with an error, by code. */
  readonly errors: Readonly<Record<string, number>>
  hear(news: FromWriter): void
}

export function createLedger(): Ledger {
  const transactions = new Map<string, LedgerTransaction>()
  const errors: Record<string, number> = {}
  let committed = 0
  return {
    transactions,
    errors,
    get committed() {
      return committed
    },
    hear(news) {
      if (news.kind === 'started') return
      const { tx } = news
      if (news.kind === 'committing')
        transactions.set(tx, { tx, events: news.events, outcome: 'unknown', committedAt: null })
      else if (news.kind === 'rolling-back')
        transactions.set(tx, { tx, events: news.events, outcome: 'rolled-back', committedAt: null })
      else if (news.kind === 'failed') errors[news.code] = (errors[news.code] ?? 0) + 1
      else {
        const transaction = transactions.get(tx)
        if (transaction === undefined) throw new Error(`${tx} was committed before it was listed`)
        transaction.outcome = 'committed'
        transaction.committedAt = news.at
        committed += transaction.events.filter(({ withdrawn }) => !withdrawn).length
      }
    },
  }
}
