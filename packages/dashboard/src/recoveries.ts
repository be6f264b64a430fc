import type { Operator, RecoverEnd, RecoverOptions, RecoverReport } from '@inorder/core'
import { plural } from '@inorder/core/internal'
import { reasonOf } from '@inorder/core/internal/kit'
import type { Vocabulary } from '@inorder/core/watch'
import { time } from './words.ts'

/** The latest requeue of a group. */
export interface Recovery {
  readonly group: string
  /** The latest error of the group when the requeue began. */
  readonly example: string | null
  /** How the requeue is going, or how it has ended. */
  readonly sentence: string
  /** Why it has stopped early, and how many events it has not tried. That matters only while its group still has events. */
  readonly stop?: string
  /** The value of `--canary` that requeues the whole group at once. It is present if some events were not tried. */
  readonly atOnce?: number
  /** Whether it has sent every event that it could send. */
  readonly isDone?: boolean
}

/** Groups of failed events that are being requeued, and how that is going. They end with this process. */
export interface Recoveries {
  /** Returns false if a requeue of the group is running already. */
  start(
    operator: Operator,
    target: Pick<Recovery, 'group' | 'example'>,
    options: Pick<RecoverOptions, 'reason' | 'unchangedSince'>,
    terms: Vocabulary,
  ): boolean
  /** The running requeues, and those that have ended within the last hour. The latest comes first. */
  latest(): readonly Recovery[]
  close(): void
}

const shownMs = 3_600_000

type RecoveryEnd = Omit<Recovery, 'group' | 'example'>

function endOf({ end, published, matched, notTried }: RecoverReport, terms: Vocabulary): RecoveryEnd {
  const sentence = `The requeue ended at ${time(Date.now())}, with ${plural(published, 'event')} ${terms.published}.`
  const why: Partial<Record<RecoverEnd, string>> = {
    'failed again': 'It stopped, because an event failed again.',
    'no answer': `It stopped, because the ${terms.relay}s did not answer in time.`,
    aborted: 'It was stopped.',
  }
  const stop = why[end]
  if (stop === undefined) return { sentence, isDone: true }
  if (notTried === undefined) return { sentence, stop }
  const rest = `It has not tried ${plural(notTried, 'event')}. In the next requeue, the keys that have just failed go last.`
  return { sentence, stop: `${stop} ${rest}`, atOnce: matched }
}

export function createRecoveries(): Recoveries {
  const all = new Map<string, Recovery & { readonly endedAt?: number }>()
  const closed = new AbortController()
  return {
    start(operator, target, options, terms) {
      const { group } = target
      if (all.has(group) && all.get(group)?.endedAt === undefined) return false
      const tell = (sentence: string): void => void all.set(group, { ...target, sentence })
      const finish = (end: RecoveryEnd): void => void all.set(group, { ...target, ...end, endedAt: Date.now() })
      all.delete(group)
      tell('Requeuing the first event.')
      const onProgress: RecoverOptions['onProgress'] = ({ published, requeued }) =>
        tell(
          `${published} of ${plural(requeued, 'requeued event')} ${requeued === 1 ? 'is' : 'are'} ${terms.published}.`,
        )
      operator.recover({ fingerprint: group }, { ...options, signal: closed.signal, onProgress }).then(
        (report) => finish(endOf(report, terms)),
        (error: unknown) => finish({ sentence: `The requeue stopped at ${time(Date.now())}: ${reasonOf(error)}` }),
      )
      return true
    },
    latest() {
      for (const [group, { endedAt = Infinity }] of all) if (endedAt < Date.now() - shownMs) all.delete(group)
      return [...all.values()].reverse()
    },
    close: () => closed.abort(),
  }
}
