import { slotsOf } from '../postgres/connection/open-transactions.ts'
import { slotOfText } from '../postgres/schema/key-hash.ts'
import type { NewEvent } from './insert-events.sql.ts'

/** More events than this reach every relay anyway. */
const mostNamed = 100

/** Notes the slots that a transaction writes to, so that the wake-up reaches only their relays. */
export class WrittenSlots {
  #unnamed = 0

  wrote(tx: unknown, events: readonly NewEvent[]): void {
    const slots = slotsOf(tx)
    if (slots === undefined || events.length > mostNamed) this.#unnamed += 1
    else for (const event of events) slots.add(slotOfText(laneText(event)))
  }

  /**
   * Call it when a transaction begins, and its result at the end. That returns undefined where the slots are unknown: the work may
   * have written its events with SQL, or with another handle.
   */
  watch(tx: unknown): () => readonly number[] | undefined {
    const [slots, before] = [slotsOf(tx), this.#unnamed]
    return () => (slots !== undefined && slots.size > 0 && this.#unnamed === before ? [...slots] : undefined)
  }
}

/** What the column `lane` hashes in an outbox that orders by key. The relays of any other ignore the slots. */
function laneText({ ordering, topic, key, eventId }: NewEvent): string {
  if (ordering === 'total') return ''
  return ordering === 'none' || key === null ? eventId.toLowerCase() : `${topic}\x1f${key}`
}
