import { OutboxError } from '../../contract/errors.ts'
import type { EventRow } from '../../storage/relay/event-row.ts'
import { crashesUntilFailed, type Isolation } from './isolation.ts'
import type { Outcome } from '../publish/outcome.ts'
import type { SlotTable } from './slot-table.ts'
import type { Suspects } from './suspects.ts'

/** Publishes the events of isolated slots, one at a time. */
export interface IsolatedRuns {
  /**
   * Publishes an event after storing it as the suspect. An event that was the suspect of too many crashes is not
   * published: it fails permanently.
   */
  publish(slot: number, epoch: string, row: EventRow, publish: () => Promise<Outcome>): Promise<Outcome>
  /** The outcome is stored. The event is no longer a suspect; if that cannot be stored, it is checked once more. */
  saved(slot: number, epoch: string): void
}

export interface IsolatedRunsOptions {
  readonly isolation: Isolation
  readonly suspects: Suspects
  readonly slots: SlotTable
  /** The database did not store the entry; the key is retried. */
  readonly onError: (cause: unknown) => void
}

/**
 * How long a key waits when its event could not be stored as the suspect, or when its slot seems to belong to another
 * relay, in ms.
 */
const retryMs = 1000

export function createIsolatedRuns({ isolation, suspects, slots, onError }: IsolatedRunsOptions): IsolatedRuns {
  return {
    async publish(slot, epoch, row, publish) {
      isolation.start(slot, row.eventId)
      const crashes = slots.suspicion(slot, row.eventId)
      if (crashes >= crashesUntilFailed)
        return { acknowledged: 0, failure: { kind: 'permanent', cause: crashed(row, crashes) } }
      try {
        const owned = await suspects.write({ slot, epoch, suspect: row.eventId })
        if (!owned) return { acknowledged: 0, pauseMs: retryMs }
      } catch (cause) {
        onError(cause)
        return { acknowledged: 0, pauseMs: retryMs }
      }
      const outcome = await publish()
      isolation.cameThrough(slot)
      return outcome
    },
    saved(slot, epoch) {
      const eventId = isolation.end(slot)
      if (eventId === undefined) return
      slots.acquit(slot, eventId)
      suspects.write({ slot, epoch, cleared: eventId }).catch(() => undefined)
    },
  }
}

function crashed({ id, eventId, topic }: EventRow, crashes: number): OutboxError {
  return new OutboxError(
    'EVENT_CRASHED',
    `crashed: event ${eventId} (id ${id}, topic ${topic}) was in flight in ${String(crashes)} crashes of a relay process, so it is not retried. Find out why those processes ended, then requeue or discard the event.`,
  )
}
