import type { Redis } from 'ioredis'
import { type Trim, trimArguments } from './record.ts'

/** An approximate trim removes about 10,000 entries at most. After this many, the rest waits for the next refusal. */
const mostCalls = 100

/**
 * Removes the entries that `trim` allows from the streams of a full server. An append cannot do that, because a full
 * Redis refuses XADD together with its trimming.
 *
 * It ignores errors, such as a missing permission for XTRIM, so that the relay still reports that Redis is full.
 */
export async function makeRoom(redis: Redis, streams: readonly string[], trim: Trim): Promise<void> {
  const args = await argumentsOf(redis, trim).catch(() => undefined)
  if (args === undefined) return
  await Promise.allSettled(
    streams.map(async (stream) => {
      for (let calls = 0; calls < mostCalls; calls++)
        if (Number(await redis.call('XTRIM', stream, ...args)) === 0) return
    }),
  )
}

/** An age counts by the clock of the server, as it does in an append. */
async function argumentsOf(redis: Redis, trim: Trim): Promise<string[]> {
  if (!('olderThanMs' in trim)) return trimArguments(trim)
  const [seconds, microseconds] = await redis.time()
  const nowMs = Number(seconds) * 1000 + Number(microseconds) / 1000
  return ['MINID', '~', String(Math.max(0, Math.floor(nowMs - trim.olderThanMs)))]
}
