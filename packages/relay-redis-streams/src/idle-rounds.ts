/**
 * A new entry ends a waiting read at once, but a deleted group does not. So a connection looks at its idle streams this often, in ms.
 * It must also announce its replica well within the 12 seconds after which the other replicas consider it gone.
 */
const roundMs = 4000

/**
 * Returns when the next round begins, by `performance.now()`. All streams of a connection share these times, so that one command
 * looks at all of them, and a hosted Redis charges for few commands.
 *
 * @param everyMs is a longer interval for work that need not be done in each round.
 */
export function nextIdleRound(now: number, everyMs: number = roundMs): number {
  return (Math.floor(now / roundMs) + Math.ceil(everyMs / roundMs)) * roundMs
}
