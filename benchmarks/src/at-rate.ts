import { setTimeout as pause } from 'node:timers/promises'
import { createRandom } from '@inorder/harness'

/** Writes by the clock. A writer that waited for its last commit would take fewer samples when the server is slow. */
export function atRate(perSecond: number, write: (n: number) => Promise<void>): AsyncDisposable {
  const began = performance.now()
  const writes: Promise<void>[] = []
  const timer = setInterval(() => {
    while (writes.length < ((performance.now() - began) * perSecond) / 1000) {
      const written = write(writes.length)
      // Its error is thrown at the end.
      written.catch(() => undefined)
      writes.push(written)
    }
  }, 1000 / perSecond)
  return {
    async [Symbol.asyncDispose]() {
      clearInterval(timer)
      await Promise.all(writes)
    },
  }
}

/** Every variant gets the same random times. A slow commit delays only the next event of its own key. */
export async function writeSteadily<Payload extends { readonly key: number }>(
  payloads: readonly Payload[],
  commit: (payload: Payload) => Promise<unknown>,
  rate: number,
): Promise<void> {
  const random = createRandom(1)
  const [began, lengthMs] = [performance.now(), (payloads.length * 1000) / rate]
  const times = payloads.map(() => began + random.next() * lengthMs).toSorted((one, other) => one - other)
  const lastOfKey = new Map<number, Promise<unknown>>()
  for (const [index, payload] of payloads.entries()) {
    const earlyMs = (times[index] ?? 0) - performance.now()
    if (earlyMs > 0) await pause(earlyMs)
    const committed = Promise.resolve(lastOfKey.get(payload.key)).then(() => commit(payload))
    lastOfKey.set(payload.key, committed)
  }
  await Promise.all(lastOfKey.values())
}
