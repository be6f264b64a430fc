import type { Backlog } from '@inorder/core/watch'
import type { Meter, ObservableGauge } from '@opentelemetry/api'
import { gaugeOf, observed } from './instruments.ts'
import { metricNames } from './metric-names.ts'
import type { Relays } from './relays.ts'

/** Exports the latest sample of each outbox, and nothing without one. Returns a function that ends it. */
export function showBacklog(meter: Meter, samples: () => ReadonlyMap<string, Backlog>): () => void {
  const events = gaugeOf(meter, metricNames.events)
  const gauges: readonly (readonly [ObservableGauge, (backlog: Backlog) => number | undefined])[] = [
    [gaugeOf(meter, metricNames.oldestPending), (backlog) => backlog.oldestPendingAgeSeconds],
    [gaugeOf(meter, metricNames.oldestUnpaused), (backlog) => backlog.oldestUnpausedAgeSeconds],
    [gaugeOf(meter, metricNames.blockedLanes), (backlog) => backlog.blockedLanes],
    [gaugeOf(meter, metricNames.oldestBlocked), (backlog) => backlog.oldestBlockedLaneAgeSeconds],
    [gaugeOf(meter, metricNames.retentionOverdue), (backlog) => backlog.retentionOverdueSeconds],
    [gaugeOf(meter, metricNames.oldestTransaction), (backlog) => backlog.oldestTransactionAgeSeconds],
    [gaugeOf(meter, metricNames.relaysAlive), (backlog) => backlog.relaysAlive],
  ]
  return observed(meter, [events, ...gauges.map(([gauge]) => gauge)], (result) => {
    for (const [outbox, backlog] of samples()) {
      for (const [state, count] of Object.entries(backlog.events)) result.observe(events, count, { outbox, state })
      for (const [gauge, valueOf] of gauges) {
        const value = valueOf(backlog)
        if (value !== undefined) result.observe(gauge, value, { outbox })
      }
    }
  })
}

/** Exports which outboxes should have a sample. Returns a function that ends it. */
export function showListed(meter: Meter, outboxes: () => readonly { readonly name: string }[]): () => void {
  const listed = gaugeOf(meter, metricNames.listed)
  return observed(meter, [listed], (result) => {
    for (const { name } of outboxes()) result.observe(listed, 1, { outbox: name })
  })
}

/** Exports the slots of each relay in this process, and what it waits for. Returns a function that ends it. */
export function showRelays(meter: Meter, relays: Relays): () => void {
  const slots = gaugeOf(meter, metricNames.slotsOwned)
  const breakers = gaugeOf(meter, metricNames.breakerOpen)
  return observed(meter, [slots, breakers], (result) => {
    for (const { labels, slots: owned, openBreakers } of relays.running()) {
      result.observe(slots, owned, labels)
      result.observe(breakers, openBreakers, labels)
    }
  })
}
