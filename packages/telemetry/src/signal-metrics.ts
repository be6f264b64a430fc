import type { FailureKind, RelaySignal } from '@inorder/core'
import type { Attributes, Meter } from '@opentelemetry/api'
import { counterOf, histogramOf } from './instruments.ts'
import { metricNames } from './metric-names.ts'

type Published = Extract<RelaySignal, { kind: 'published' }>

/** How many events of a batch a publisher answered for, and the outcome. */
export interface Attempted {
  readonly acknowledged: number
  readonly failed: number
  readonly outcome: FailureKind | undefined
}

/** Pure. Behind a failure nothing was sent, but an unknown outcome covers all later events. */
export function attemptedOf(
  events: number,
  acknowledged: number,
  failure: { readonly kind: FailureKind } | undefined,
): Attempted {
  if (failure === undefined) return { acknowledged, failed: 0, outcome: undefined }
  const failed = failure.kind === 'unknown' ? events - acknowledged : 1
  return { acknowledged, failed, outcome: failure.kind }
}

/** Includes 2 s because an alert counts the events that took longer. */
export const lagBoundaries: number[] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 30, 60, 300, 1800, 7200]
const findBoundaries = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]

/**
 * Counts the signals of relays. The attributes are created once, because a relay sends ten thousands of signals a
 * second.
 */
export function createSignalMetrics(meter: Meter, outbox: string): (signal: RelaySignal, now: number) => void {
  const lag = histogramOf(meter, metricNames.deliveryLag, lagBoundaries)
  const find = histogramOf(meter, metricNames.findDuration, findBoundaries)
  const attempts = counterOf(meter, metricNames.publishAttempts)
  const own: Attributes = { outbox }
  const byOutcome = attributesBy('outcome', outbox)
  const byTopic = attributesBy('topic', outbox)

  function published({ events, acknowledged, failure }: Published, now: number): void {
    const attempted = attemptedOf(events.length, acknowledged, failure)
    if (acknowledged > 0) attempts.add(acknowledged, byOutcome('acknowledged'))
    if (attempted.outcome !== undefined && attempted.failed > 0)
      attempts.add(attempted.failed, byOutcome(attempted.outcome))
    for (let index = 0; index < acknowledged; index++) {
      const event = events[index]
      // The clocks of two machines may differ.
      if (event !== undefined) lag.record(Math.max(0, now - event.readyAtMs) / 1000, byTopic(event.topic))
    }
  }

  return (signal, now) => {
    if (signal.kind === 'published') published(signal, now)
    else if (signal.kind === 'found') find.record(signal.durationMs / 1000, own)
  }
}

function attributesBy(label: string, outbox: string): (value: string) => Attributes {
  const made = new Map<string, Attributes>()
  return (value) => made.getOrInsertComputed(value, () => ({ outbox, [label]: value }))
}
