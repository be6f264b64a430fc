import type { ConsumerSignal } from '@inorder/core/consumer'

interface ErrorTracker {
  captureException(error: unknown, context: { extra: Record<string, unknown> }): unknown
}

export function reportFailures(tracker: ErrorTracker): (signal: ConsumerSignal) => void {
  return (signal) => {
    if (signal.kind !== 'published') return
    const { failure, destination, events, acknowledged } = signal
    // The other kinds of failure are outages and retries that spend no attempt.
    if (failure?.kind !== 'rejected' && failure?.kind !== 'permanent') return
    tracker.captureException(failure.cause, { extra: { handler: destination, ...events[acknowledged] } })
  }
}
