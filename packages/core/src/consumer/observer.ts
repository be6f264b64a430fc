import type { Finding } from '../contract/publisher.ts'
import { inlineCommand } from '../kit/printed-command.ts'
import { notify, warnOnce } from '../kit/user-functions.ts'
import { amount } from '../kit/wording.ts'
import { outageText } from '../postgres/connection/connection-errors.ts'
import { vocabularyOf } from '../postgres/schema/vocabulary.ts'
import { eventLabel, type Log } from '../relay/index.ts'
import { errorText } from '../kit/error-text.ts'
import type { ConsumerSettings } from './consumer-options.ts'
import type { HeldAtStart } from './held-at-start.sql.ts'
import type { ConsumerSignal } from './signals.ts'

/** Passes signals that do not come from the relay to the log and to `onSignal`. */
export function observerOf(
  { name, onSignal }: ConsumerSettings,
  log: Log,
  schema: string,
): (signal: ConsumerSignal) => void {
  const warn = warnOnce('onSignal')
  const origin = { name, terms: vocabularyOf({ schema, isInbox: true }) }
  let isInOutage = false

  function logReceiver({ status, cause: error }: ConsumerSignal & { kind: 'receiver' }): void {
    const fields = { consumer: name, signal: 'receiver', status }
    if (error !== undefined) {
      isInOutage = true
      const cause = errorText(error)
      const message = `The consumer ${name} cannot ${status === 'not-storing' ? 'store messages' : 'receive'}, and retries: ${outageText(error) ?? cause}`
      log.write({ level: 'warn', message, fields: { ...fields, cause } })
    } else if (isInOutage && status === 'receiving') {
      isInOutage = false
      log.write({ level: 'info', message: `The consumer ${name} is receiving again.`, fields })
    }
  }

  return (signal) => {
    if (signal.kind === 'receiver') logReceiver(signal)
    else if (signal.kind !== 'received' && signal.kind !== 'backlog') log.signal(signal, origin)
    notify(() => onSignal?.(signal), warn)
  }
}

/** People deploy a fix and expect the restart to retry held events. This notice tells them that those events still wait. */
export function heldNotice(name: string, schema: string, { count, precision, oldest }: HeldAtStart): ConsumerSignal {
  const list = `${count > oldest.length ? ', beginning with' : ':'} ${oldest.map(eventLabel).join(', ')}`
  return {
    kind: 'notice',
    what: `The consumer ${name} starts with ${amount(count, precision, 'held event')}${list}. A held event blocks its key, and a restart does not retry it.`,
    fix: `To see the error and what to do, run ${inlineCommand({ schema, isInbox: true }, 'status')}.`,
  }
}

/** Signals each text once. */
export interface Notices {
  /** Reports something about one event. Its text is not remembered, or many such events would leave no room for other notices. */
  readonly alert: (what: string, fix: string) => void
  /** Something may be wrong, so the doctor shows it too. */
  readonly warn: (what: string, fix: string, outdated?: AbortSignal) => void
  /** Reports something that many programs do on purpose, or that `status` reports by itself. The doctor does not show it. */
  readonly inform: (what: string, fix: string) => void
  /** The warnings for the heartbeat, the newest first. */
  readonly latest: () => Finding[]
}

/** At most this many texts of each kind are remembered. Texts name event types, of which producers can send any number. */
const mostNotices = 100

export function createNotices(tell: (signal: ConsumerSignal) => void): Notices {
  const warnings = new Map<string, Finding>()
  const usual = new Set<string>()
  return {
    alert: (what, fix) => tell({ kind: 'notice', what, fix }),
    warn(what, fix, outdated) {
      if (warnings.has(what) || outdated?.aborted === true) return
      const [oldest = ''] = warnings.keys()
      if (warnings.size >= mostNotices) warnings.delete(oldest)
      warnings.set(what, { severity: 'warning', what, fix })
      outdated?.addEventListener('abort', () => warnings.delete(what))
      tell({ kind: 'notice', what, fix })
    },
    inform(what, fix) {
      if (usual.has(what) || usual.size >= mostNotices) return
      usual.add(what)
      tell({ kind: 'notice', what, fix })
    },
    latest: () => [...warnings.values()].reverse(),
  }
}
