import type { Finding } from '../contract/publisher.ts'
import { notify, warnOnce } from '../contract/user-functions.ts'
import { errorText } from '../relay/publish/error-text.ts'
import type { ConsumerSettings } from './consumer-options.ts'
import type { ConsumerSignal } from './signals.ts'

/** Without an observer, a consumer that cannot receive would be silent. */
export function observerOf({ name, onSignal }: ConsumerSettings): (signal: ConsumerSignal) => void {
  const warn = warnOnce('onSignal')
  if (onSignal !== undefined) return (signal) => notify(() => onSignal(signal), warn)
  return (signal) => {
    if (signal.kind === 'notice') process.emitWarning(`${signal.what} ${signal.fix}`, 'InorderWarning')
    if (signal.kind !== 'receiver' || signal.cause === undefined) return
    const what = signal.status === 'not-storing' ? 'store messages' : 'receive'
    process.emitWarning(
      `The consumer ${name} cannot ${what}, and retries: ${errorText(signal.cause)}`,
      'InorderWarning',
    )
  }
}

/** Signals each text once. */
export interface Notices {
  /** Something may be wrong, so the doctor shows it too. */
  readonly warn: (what: string, fix: string) => void
  /** Many consumers skip events on purpose. */
  readonly ofSkipped: (what: string, fix: string) => void
  /** The warnings for the heartbeat, the newest first. */
  readonly latest: () => Finding[]
}

/** Of each kind. Producers choose the types of events, so they may be countless. */
const mostNotices = 100

export function createNotices(tell: (signal: ConsumerSignal) => void): Notices {
  const warnings = new Map<string, Finding>()
  const skipped = new Set<string>()
  return {
    warn(what, fix) {
      if (warnings.has(what)) return
      const [oldest = ''] = warnings.keys()
      if (warnings.size >= mostNotices) warnings.delete(oldest)
      warnings.set(what, { severity: 'warning', what, fix })
      tell({ kind: 'notice', what, fix })
    },
    ofSkipped(what, fix) {
      if (skipped.has(what) || skipped.size >= mostNotices) return
      skipped.add(what)
      tell({ kind: 'notice', what, fix })
    },
    latest: () => [...warnings.values()].reverse(),
  }
}
