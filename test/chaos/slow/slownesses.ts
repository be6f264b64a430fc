import type { Fixture } from '../fixture.ts'
import { startLaggingStandby } from '../lagging-standby.ts'
import type { PlainLoop } from './plain-loop.ts'

/** One way in which the database or the process is slow, while every statement succeeds. */
export interface Slowness {
  readonly name: string
  readonly about: string
  /** What is delayed. */
  readonly of: 'answers' | 'commits' | 'turns'
  /** The delay takes these values in an order that the seed decides. */
  readonly delaysMs: readonly number[]
}

export const slownesses: readonly Slowness[] = [
  { name: 'answers', about: 'each answer takes 2 s', of: 'answers', delaysMs: [2000] },
  { name: 'commits', about: 'each commit takes 6 s', of: 'commits', delaysMs: [6000] },
  {
    name: 'varying',
    about: 'commits take 1 to 8 s',
    of: 'commits',
    delaysMs: [1000, 2000, 3000, 4000, 5000, 6000, 7000, 8000],
  },
  { name: 'turns', about: 'each turn of the event loop takes 1 s', of: 'turns', delaysMs: [1000] },
]

/** Slows the relays and the plain loop down by the same means. */
export interface Brake extends AsyncDisposable {
  /** 0 makes both quick again. */
  readonly setDelay: (ms: number) => void
}

export async function installBrake({ of }: Slowness, fixture: Fixture, plainLoop: PlainLoop): Promise<Brake> {
  if (of === 'commits') {
    const standby = await startLaggingStandby(fixture.postgres, fixture.db)
    return { ...standby, setDelay: (ms) => standby.lag(ms) }
  }
  function setDelay(ms: number): void {
    if (of === 'turns') for (const side of [fixture.relays, plainLoop]) side.slowTurns(ms)
    else if (fixture.databaseProxy !== undefined) fixture.databaseProxy.replyLatencyMs = ms
  }
  return { setDelay, [Symbol.asyncDispose]: () => Promise.resolve() }
}
