import type { VerifyReport } from '@inorder/core'
import type { Delivery } from '@inorder/relay-memory'
import type { EventState } from './demo-database.ts'
import type { LedgerEntry } from './shop.ts'

/** A killed relay, with the time after which nothing that it settled can have been in flight. */
export interface Departure {
  readonly relay: string
  /** Microseconds since 1970 by the database's clock. */
  readonly at: bigint
}

/** The data that the demo collected. */
export interface Evidence {
  readonly ledger: readonly LedgerEntry[]
  readonly rolledBack: number
  readonly deliveries: readonly Delivery[]
  readonly states: readonly EventState[]
  /** The event id of each row in the consumer's table, oldest first. */
  readonly effects: readonly string[]
  /** The broker compared with the outbox, as by the command `verify`. */
  readonly verified: VerifyReport
  readonly departures: readonly Departure[]
  /** An event whose transaction stayed open while `others` were published. */
  readonly late: { readonly others: number; readonly arrived: boolean }
  readonly outage: { readonly ms: number; readonly waited: number; readonly attempts: number; readonly failed: number }
  readonly poison: { readonly key: string; readonly ms: number; readonly rejections: number; readonly others: number }
}

export interface PromiseLine {
  readonly id: string
  readonly promise: string
  readonly held: boolean
  readonly evidence: string
}

/** The consumer's table, compared with the ledger. */
export interface Effects {
  /** Its rows. */
  readonly applied: number
  readonly lost: number
  /** Rows beyond the first of an event. */
  readonly doubled: number
  /** Events that took effect after a later event of their key. */
  readonly outOfOrder: number
}

export interface Verdict {
  readonly written: number
  /** Committed events that the broker has. */
  readonly published: number
  readonly lost: number
  readonly outOfOrder: number
  /** Deliveries beyond the first of an event. */
  readonly duplicates: number
  /** Those that were not in flight at a killed relay. */
  readonly unexplained: number
  readonly effects: Effects
  readonly promises: readonly PromiseLine[]
  /** False when a promise did not hold or a duplicate is unexplained. */
  readonly ok: boolean
}

/** Compares the shop's committed events with the broker's, and with the consumer's effects. Pure. */
export function judge(evidence: Evidence): Verdict {
  const { ledger, rolledBack, deliveries, states, verified, late, outage, poison } = evidence
  const delivered = new Set(deliveries.map(({ eventId }) => eventId))
  const committed = new Set(ledger.map(({ eventId }) => eventId))
  const phantoms = [...delivered].filter((eventId) => !committed.has(eventId)).length
  const lost = [...committed].filter((eventId) => !delivered.has(eventId)).length
  const unexplained = unexplainedCopies(evidence)
  const payloads = new Map(ledger.map(({ eventId, payload }) => [eventId, payload]))
  const changed = deliveries.filter(
    ({ eventId, payload }) => payloads.get(eventId)?.equals(payload ?? Buffer.alloc(0)) === false,
  ).length
  const keys = new Set(ledger.map(({ key }) => key)).size
  const unfinished = states.filter(({ status }) => status !== 'published').length
  const effects = judgeEffects(ledger, evidence.effects)
  const promises: PromiseLine[] = [
    {
      id: 'P1',
      promise: 'An event exists if and only if its transaction committed',
      held: phantoms === 0 && states.length === ledger.length,
      evidence: `${ledger.length} committed, ${rolledBack} transactions rolled back, ${phantoms} of their events published`,
    },
    {
      id: 'P2',
      promise: 'No committed event is lost',
      held: lost + verified.gaps + unfinished === 0 && late.arrived,
      evidence: `lost ${lost}, failed or pending ${unfinished}; one committed after ${late.others} later events were published`,
    },
    {
      id: 'P3',
      promise: 'First deliveries of a key are in order',
      held: verified.outOfOrder === 0,
      evidence: `out of order ${verified.outOfOrder}, over ${keys} keys`,
    },
    {
      id: 'P4',
      promise: 'A failing key delays no other key',
      held: poison.rejections > 0 && poison.others > 0,
      evidence: `${poison.others} events of other keys were published while ${poison.key} waited ${seconds(poison.ms)}`,
    },
    {
      id: 'P5',
      promise: 'An outage costs no attempts',
      held: outage.waited > 0 && outage.attempts === 0 && outage.failed === 0,
      evidence: `${outage.waited} events waited ${seconds(outage.ms)}, attempts counted ${outage.attempts}, failed ${outage.failed}`,
    },
    {
      id: 'P7',
      promise: 'The bytes arrive exactly as they were enqueued',
      held: changed === 0,
      evidence: `${deliveries.length} payloads compared, changed ${changed}`,
    },
    {
      id: 'P9',
      promise: 'Each event takes effect once, in the order of its key',
      held: effects.applied === ledger.length && effects.lost + effects.doubled + effects.outOfOrder === 0,
      evidence: `${effects.applied} rows for ${ledger.length} events, though a consumer was killed before a commit`,
    },
  ]
  return {
    written: ledger.length,
    published: committed.size - lost,
    lost,
    outOfOrder: verified.outOfOrder,
    duplicates: deliveries.length - delivered.size,
    unexplained,
    effects,
    promises,
    ok: unexplained === 0 && promises.every(({ held }) => held),
  }
}

function judgeEffects(ledger: readonly LedgerEntry[], effects: readonly string[]): Effects {
  const entries = new Map(ledger.map((entry) => [entry.eventId, entry]))
  const applied = new Set(effects)
  const highest = new Map<string, number>()
  let outOfOrder = 0
  for (const { key, position } of [...applied].flatMap((eventId) => entries.get(eventId) ?? [])) {
    if (position < (highest.get(key) ?? 0)) outOfOrder += 1
    else highest.set(key, position)
  }
  const lost = ledger.filter(({ eventId }) => !applied.has(eventId)).length
  return { applied: effects.length, lost, doubled: effects.length - applied.size, outOfOrder }
}

/**
 * A killed relay explains one extra delivery of each event that the broker had stored and whose acknowledgement was not
 * in the database yet. Events that it had settled before are not explained.
 */
function unexplainedCopies({ deliveries, states, departures }: Evidence): number {
  const publishedAt = new Map(states.map((state) => [state.eventId, state.publishedAt]))
  const excuses = new Map<string, number>()
  for (const { relay, at } of departures)
    for (const { eventId } of deliveries.filter(({ publisher }) => publisher === relay))
      if ((publishedAt.get(eventId) ?? at + 1n) > at) excuses.set(eventId, (excuses.get(eventId) ?? 0) + 1)
  const seen = new Set<string>()
  let unexplained = 0
  for (const { eventId } of deliveries) {
    const left = excuses.get(eventId) ?? 0
    if (!seen.has(eventId)) seen.add(eventId)
    else if (left > 0) excuses.set(eventId, left - 1)
    else unexplained += 1
  }
  return unexplained
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`
}
