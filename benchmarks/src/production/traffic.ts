import { createRandom } from '@inorder/harness'
import { writeSteadily } from '../at-rate.ts'
import type { Step } from '../pipeline/orders.ts'
import { payloadsOf } from '../pipeline/payloads.ts'
import { inSpan } from '../pipeline/telemetry-sdk.ts'
import type { Commit } from './orders.ts'
import { type Load, perSecond, writers } from './plan.ts'

/** Every variant gets the same types and waits. */
export function backlogOf({ types, waitMs, ...load }: Load): Step[] {
  const random = createRandom(1)
  return payloadsOf(0, load).map((payload) => ({
    ...payload,
    ...(types && { type: random.pick(types) }),
    ...(waitMs && { waitMs: waitMs(random.next()) }),
  }))
}

/** Commits the events of a turn. Each transaction runs in its own span, like a request to a web server. */
export function writeLoad(load: Load, commit: Commit): Promise<void> {
  const payloads = payloadsOf(0, load)
  const request: Commit = (payload) => inSpan('request', () => commit(payload))
  return load.arrival === 'light' || load.arrival === 'steady'
    ? writeSteadily(payloads, request, perSecond[load.arrival])
    : writeBurst(payloads, request)
}

/** Each key has one writer, so that its events commit in the order of their steps. */
async function writeBurst(payloads: readonly Step[], commit: Commit): Promise<void> {
  await Promise.all(
    Array.from({ length: writers }, async (_, writer) => {
      for (const payload of payloads) if (payload.key % writers === writer) await commit(payload)
    }),
  )
}
