import type { JudgedDelivery } from './comparison.ts'
import type { SentRow } from './deliveries.sql.ts'
import { type Delivery, disorderOf, KeyOrder } from './key-order.ts'
import { originsStatement, proofStartStatement, readOrigins, readProofStart } from './list-published.sql.ts'
import { verdictOf } from './order-proof.ts'
import { askEnd, type End } from './read-ends.ts'
import type { DeliveryDisorder } from './report.ts'

/** A handled event, and later events of its key that were handled before it. */
interface Overtaking {
  readonly late: Delivery
  readonly earlier: readonly Delivery[]
}

/** An event that took effect after the later event `early` of its key. */
export interface FoundDisorder {
  readonly kind: DeliveryDisorder
  readonly late: SentRow
  readonly early: SentRow
}

const worstFirst = ['outOfOrder', 'requeued', 'undecided'] as const

/** Returns the worst disorder of each overtaken event. It leaves out events whose commits had the order of their effects. */
export async function judgeOvertakings(
  outbox: End,
  overtakings: readonly Overtaking[],
  { serialized }: { readonly serialized: boolean },
): Promise<FoundDisorder[]> {
  const ids = overtakings.flatMap(({ late, earlier }) => [late, ...earlier].map(({ sent }) => sent.eventId))
  const origins = new Map(
    readOrigins(await askEnd(outbox, originsStatement(outbox.names)(ids))).map((each) => [each.eventId, each]),
  )
  return overtakings.flatMap(({ late, earlier }) => {
    const found = earlier.flatMap((early) => {
      const byCommits = verdictOf(origins.get(early.sent.eventId), origins.get(late.sent.eventId), serialized)
      const kind = disorderOf(late, early, byCommits)
      return kind === undefined ? [] : { kind, late: late.sent, early: early.sent }
    })
    return found.toSorted((a, b) => worstFirst.indexOf(a.kind) - worstFirst.indexOf(b.kind)).slice(0, 1)
  })
}

/** Checks the order in which an inbox handled some events. The list and the answer both have the newest event first. */
export async function findDisorders(outbox: End, deliveries: readonly JudgedDelivery[]): Promise<FoundDisorder[]> {
  const order = new KeyOrder()
  const overtakings = deliveries
    .filter(({ received }) => received.state === 'published')
    .map((late) => ({ late, earlier: order.add(late) }))
    .filter(({ earlier }) => earlier.length > 0)
  if (overtakings.length === 0) return []
  return judgeOvertakings(outbox, overtakings, readProofStart(await askEnd(outbox, proofStartStatement(outbox.names))))
}
