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

function endOf({ end, published }: RecoverReport, terms: Vocabulary): string {
  const why: Partial<Record<RecoverEnd, string>> = {
    'failed again':
      ' It stopped, because an event failed again. To requeue the remaining events anyway, filter the held or failed events by their error.',
    'no answer': ` It stopped, because the ${terms.relay}s did not answer in time.`,
    aborted: ' It was stopped.',
  }
  return `The requeue ended at ${time(Date.now())}, with ${plural(published, 'event')} ${terms.published}.${why[end] ?? ''}`
}

export function createRecoveries(): Recoveries {
  const all = new Map<string, Recovery & { readonly endedAt?: number }>()
  const closed = new AbortController()
  return {
    start(operator, target, options, terms) {
      const { group } = target
      if (all.has(group) && all.get(group)?.endedAt === undefined) return false
      const tell = (sentence: string, end?: { endedAt: number; isDone?: boolean }): void =>
        void all.set(group, { ...target, sentence, ...end })
      all.delete(group)
      tell('Requeuing the first event.')
      const onProgress: RecoverOptions['onProgress'] = ({ published, requeued }) =>
        tell(
          `${published} of ${plural(requeued, 'requeued event')} ${requeued === 1 ? 'is' : 'are'} ${terms.published}.`,
        )
      operator.recover({ fingerprint: group }, { ...options, signal: closed.signal, onProgress }).then(
        (report) =>
          tell(endOf(report, terms), { endedAt: Date.now(), isDone: ['done', 'nothing'].includes(report.end) }),
        (error: unknown) =>
          tell(`The requeue stopped at ${time(Date.now())}: ${reasonOf(error)}`, { endedAt: Date.now() }),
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
