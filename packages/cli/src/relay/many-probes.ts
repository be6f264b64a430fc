import type { ManyHealth } from '@inorder/core/many'
import { messageOf } from '../message-of.ts'
import { liveness, type Probe, standsBy } from './probes.ts'

/** The answer of a process with many outboxes. */
export interface ManyProbe extends Probe {
  readonly outboxes: number
  /** Outboxes that cannot be used, with the reason. */
  readonly unavailable: Readonly<Record<string, string>>
}

/** Whether the process can continue: all its relays must. */
export function manyLiveness(health: ManyHealth, findMs: number): ManyProbe {
  const stuck = Object.entries(health.relays).filter(([, relay]) => !liveness(relay, findMs).ok)
  return answer(health, {
    relays: stuck.length === 0 ? { ok: true } : { ok: false, why: `stuck: ${stuck.map(([name]) => name).join(', ')}` },
  })
}

/** One outbox that cannot be used is no reason to take the process away from the other outboxes. But a relay that stands by makes the process unready, so that a rolling deployment keeps the old relays. */
export function manyReadiness(health: ManyHealth): ManyProbe {
  const { state, list, outboxes, unavailable } = health
  const isUsable = outboxes === 0 || unavailable.length < outboxes
  const [refused] = Object.entries(health.relays).find(([, relay]) => relay.standsBy) ?? []
  return answer(health, {
    running: state === 'running' ? { ok: true } : { ok: false, why: `the process is ${state}` },
    list:
      list.ok || outboxes > 0 ? { ok: true } : { ok: false, why: `no outbox is known yet: ${messageOf(list.cause)}` },
    outboxes: isUsable ? { ok: true } : { ok: false, why: 'no outbox can be used' },
    broker: refused === undefined ? { ok: true } : { ok: false, why: `${refused}: ${standsBy}` },
  })
}

function answer({ outboxes, unavailable }: ManyHealth, checks: Probe['checks']): ManyProbe {
  return {
    ok: Object.values(checks).every(({ ok }) => ok),
    checks,
    outboxes,
    unavailable: Object.fromEntries(unavailable.map(({ outbox, cause }) => [outbox, messageOf(cause)])),
  }
}
