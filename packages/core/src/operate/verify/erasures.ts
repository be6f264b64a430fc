import { nameOf, type SentRow } from './deliveries.sql.ts'
import type { JointDelivery } from './joint-delivery.ts'
import type { ComparedOutcome, ErasureFinding } from './report.ts'

/** Erasures of further keys count as faults, without a look at the later events of those keys. */
const mostKeys = 100_000

/** Such an event may be a deletion that is still to take effect. If it is overdue, it is a fault by itself. */
const onItsWay: readonly ComparedOutcome[] = ['inFlight', 'waiting', 'missing', 'unpublished', 'unhandled']

const hasContent = ({ received: { state, isErased } }: JointDelivery['byInbox'][number]): boolean =>
  !isErased && !['absent', 'discarded', 'backfilled'].includes(state)

function faultOf({ sent, outcome, byInbox }: JointDelivery): ErasureFinding['kind'] | undefined {
  if (!sent.isErased) return undefined
  return outcome === 'erased' ? 'lostErased' : byInbox.some(hasContent) ? 'unerased' : undefined
}

/**
 * Finds the erasures of an outbox that a consumer has not followed. The later events of a key decide about that, so a first pass finds
 * the keys in doubt, and a second pass judges their events. Both get the events from the newest to the oldest. No I/O.
 */
export class Erasures {
  readonly #laterOfKeys = new Map<string, { hasEffect: boolean; isOnItsWay: boolean }>()
  readonly #onFault: (kind: ErasureFinding['kind'], sent: SentRow) => void

  constructor(onFault: (kind: ErasureFinding['kind'], sent: SentRow) => void) {
    this.#onFault = onFault
  }

  get needsSecondPass(): boolean {
    return this.#laterOfKeys.size > 0
  }

  find(delivery: JointDelivery): void {
    const [fault, { sent }] = [faultOf(delivery), delivery]
    if (fault === undefined || this.isInDoubt(sent)) return
    if (sent.key === null || this.#laterOfKeys.size >= mostKeys) this.#onFault(fault, sent)
    else this.#laterOfKeys.set(nameOf(sent), { hasEffect: false, isOnItsWay: false })
  }

  isInDoubt(sent: SentRow): boolean {
    return this.#laterOfKeys.has(nameOf(sent))
  }

  /** An erased event that the consumer lacks cannot be the last word about its key once a later event has taken effect. */
  judge(delivery: JointDelivery): void {
    const [fault, later] = [faultOf(delivery), this.#laterOfKeys.get(nameOf(delivery.sent))]
    if (later === undefined) return
    const isSettled = fault === 'lostErased' && later.hasEffect
    if (fault !== undefined && !isSettled && !later.isOnItsWay) this.#onFault(fault, delivery.sent)
    later.hasEffect ||= delivery.outcome === 'handled'
    later.isOnItsWay ||= !delivery.sent.isErased && onItsWay.includes(delivery.outcome)
  }
}
