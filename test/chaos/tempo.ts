import { setTimeout as delay } from 'node:timers/promises'
import type { Random } from '@inorder/harness'

interface Waits {
  readonly random: Random
  readonly minMs: number
  readonly maxMs: number
}

/** Repeats `work` until the signal aborts, with a random wait before each run. */
export async function repeatedly(
  { random, minMs, maxMs }: Waits,
  until: AbortSignal,
  act: () => Promise<void> | void,
): Promise<void> {
  while (await lasting(minMs + random.below(maxMs - minMs), until)) await act()
}

/** The same, but the next time does not wait for the one before. Resolves when all have ended. */
export async function overlapping(waits: Waits, until: AbortSignal, act: () => Promise<unknown>): Promise<void> {
  const acts: Promise<unknown>[] = []
  await repeatedly(waits, until, () => {
    const one = act()
    // Its error is thrown below. Without a listener until then it would end the process.
    one.catch(() => undefined)
    acts.push(one)
  })
  await Promise.all(acts)
}

/** Waits this long. Returns false when the signal aborted first. */
export function lasting(ms: number, until: AbortSignal): Promise<boolean> {
  return delay(ms, true, { signal: until }).catch(() => false)
}
