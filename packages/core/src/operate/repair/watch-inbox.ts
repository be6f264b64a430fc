import { countEveryMs } from '../../consumer/receive/receiving.ts'
import { sleep } from '../../kit/waits.ts'
import { type Overview, overview } from '../health/overview.ts'
import type { ShardEnd } from '../verify/shards.ts'

/** The count in a heartbeat can be this old, because the next count is due after one interval, and may take another interval. */
export const countAgeMs: number = 2 * countEveryMs
/** A repair waits this long for a heartbeat whose count is new enough. By default a replica sends a heartbeat every 5 seconds. */
const longestWaitMs = countAgeMs + 20_000
const askEveryMs = 1000

/** Reads the state of an inbox until `judge` decides. The verdict is still `undecided` if the deadline comes first. */
export async function watchInbox<Verdict>(
  inbox: ShardEnd,
  judge: (state: Overview) => Promise<Verdict | 'undecided'>,
): Promise<{ readonly verdict: Verdict | 'undecided'; readonly state: Overview }> {
  const { statementTimeoutMs, signal = new AbortController().signal } = inbox
  const deadline = performance.now() + longestWaitMs
  const options = { published: false, ...(statementTimeoutMs !== undefined && { statementTimeoutMs }) }
  for (;;) {
    const state = await overview(inbox, options)
    const verdict = await judge(state)
    if (verdict !== 'undecided' || performance.now() > deadline) return { verdict, state }
    await sleep(askEveryMs, signal)
    signal.throwIfAborted()
  }
}
