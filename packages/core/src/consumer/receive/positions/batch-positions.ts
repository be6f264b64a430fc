import type { InboxPositions, PositionSpan, ReceivedMessage } from '../../../contract/receiver.ts'

/** The spans of a batch on its way through `store`, which sets `gaps` when it has an answer. */
export interface PositionedBatch {
  readonly spans: readonly PositionSpan[]
  gaps?: readonly PositionSpan[]
}

export type PositionedBatches = WeakMap<readonly ReceivedMessage[], PositionedBatch>

/** Returns an empty span at the start of each span. A statement with these spans finds the same gaps, but passes no message. */
export function startsOf(spans: readonly PositionSpan[]): PositionSpan[] {
  return spans.map((span) => ({ ...span, to: span.from }))
}

interface PositionParts extends Pick<InboxPositions, 'reportGap'> {
  /** With `server`, any other server answers with a gap, because it may have lost the batch in a failover. */
  readonly advance: (spans: readonly PositionSpan[], server?: string) => Promise<readonly PositionSpan[]>
  readonly lastServer: () => string | undefined
}

/**
 * Users wrap `store`, for example to count or to filter messages, and their wrappers would drop a second argument. So `store`
 * finds the spans by the list of messages. If a wrapper passes on another list or none, separate statements look for a gap
 * before the batch, and move the positions after it.
 */
export function positionsOf(batches: PositionedBatches, parts: PositionParts): InboxPositions {
  let didLastListArrive = false
  return {
    reportGap: (source) => parts.reportGap(source),
    advance: (spans) => parts.advance(spans),
    async storeWith(store, messages, spans) {
      if (messages.length === 0) return parts.advance(spans)
      const gaps = didLastListArrive ? [] : await parts.advance(startsOf(spans))
      if (gaps.length > 0) return gaps
      const batch: PositionedBatch = { spans }
      batches.set(messages, batch)
      const server = parts.lastServer()
      await store(messages)
      didLastListArrive = batch.gaps !== undefined
      return batch.gaps ?? parts.advance(spans, server)
    },
  }
}
