import type { InboxPositions, PositionSpan, ReceivedMessage } from '../../../contract/receiver.ts'

/** The spans of a batch on its way through `store`, which sets `gaps` when it has an answer. */
export interface PositionedBatch {
  readonly spans: readonly PositionSpan[]
  gaps?: readonly PositionSpan[]
}

export type PositionedBatches = WeakMap<readonly ReceivedMessage[], PositionedBatch>

/**
 * Users wrap `store`, for example to count or to filter messages, and their wrappers would drop a second argument. So `store`
 * finds the spans by the list of messages. If a wrapper passes on another list or none, the positions move afterwards.
 */
export function positionsOf(batches: PositionedBatches, parts: Omit<InboxPositions, 'storeWith'>): InboxPositions {
  return {
    ...parts,
    async storeWith(store, messages, spans) {
      const batch: PositionedBatch = { spans }
      batches.set(messages, batch)
      if (messages.length > 0) await store(messages)
      return batch.gaps ?? parts.advance(spans)
    },
  }
}
