import type { RelaySignal } from '../contract/signals.ts'
import { noticeableMs, slowLimitsMs, type SlowReport } from '../postgres/connection/slow-limits.ts'

/** A heartbeat shows how long an answer takes, and the statement that stores outcomes shows how long a commit takes. */
type WaitKind = keyof SlowReport

/** A slow statement describes the database for this long after the next one could have ended, in ms. */
const rememberedMs = 10_000
/** While the database stays slow, the log says so this often, in ms. */
const logEveryMs = 60_000

const fixes: Readonly<Record<WaitKind, string>> = {
  answer: 'Check the load of the database, the network, and whether this process is blocked.',
  commit: 'Check its disk and its synchronous standbys, and do not end a commit that waits for a standby.',
}

/** Remembers how long a relay has lately waited for its database, and logs a wait that is past the limits. No I/O and no clock. */
export class Slowness {
  readonly #emit: (signal: RelaySignal) => void
  readonly #latest = new Map<WaitKind, { readonly ms: number; readonly until: number }>()
  #logsAgainAt = -Infinity

  constructor(emit: (signal: RelaySignal) => void) {
    this.#emit = emit
  }

  note(wait: WaitKind, ms: number, now: number): void {
    this.#latest.set(wait, { ms, until: now + ms + rememberedMs })
    if (ms < slowLimitsMs[wait] || now < this.#logsAgainAt) return
    this.#logsAgainAt = now + logEveryMs
    const what = `The database is slow: one ${wait} has taken ${(ms / 1000).toFixed(1)} s, so events are late and can stop.`
    this.#emit({ kind: 'notice', what, fix: fixes[wait] })
  }

  /** Takes the time of a heartbeat. A commit that is still in flight counts too, because the database evidently answers. */
  answered(ms: number, now: number, committingSince: number = now): void {
    this.note('answer', ms, now)
    if (now - committingSince >= slowLimitsMs.commit) this.note('commit', now - committingSince, now)
  }

  /** Returns what a heartbeat reports, which is nothing while the database is quick. `committingSince` is for a commit in flight. */
  report(now: number, committingSince: number = now): SlowReport | undefined {
    const latest = (wait: WaitKind): number => {
      const { ms = 0, until = now } = this.#latest.get(wait) ?? {}
      return now < until ? Math.round(ms) : 0
    }
    const report = { answer: latest('answer'), commit: Math.max(latest('commit'), Math.round(now - committingSince)) }
    return Math.max(report.answer, report.commit) < noticeableMs ? undefined : report
  }
}
