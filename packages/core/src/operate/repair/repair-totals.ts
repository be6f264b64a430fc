import type { EventKind } from '../../contract/handler-set.ts'
import type { SentRow } from '../verify/deliveries.sql.ts'
import type { NotCopied, RepairedKind, RepairReport } from './repair-options.ts'
import type { RepairPlan } from './repair-plan.ts'

/** Adds up what a repair has done for each pair of an outbox and an inbox. It does no I/O. */
export class RepairTotals {
  copied = 0
  requeued = 0
  unproved = 0
  readonly #counts = { compared: 0, overtaken: 0, history: 0, afterGap: 0 }
  readonly #notCopied: Partial<Record<NotCopied, number>> = {}
  readonly #kinds: RepairedKind[] = []
  readonly #allTopics = new Set<string>()
  readonly #comparedTopics = new Set<string>()
  #leftOut = 0
  #lastLeftOutAt = 0

  addLeftOut({ at }: SentRow): void {
    this.#leftOut += 1
    this.#lastLeftOutAt = Math.max(this.#lastLeftOutAt, at)
  }

  leftOut(): Pick<RepairReport, 'leftOut' | 'afterLeftOutMs'> {
    const leftOut = this.#leftOut
    return {
      leftOut,
      ...(leftOut > 0 && { afterLeftOutMs: Math.floor(this.#lastLeftOutAt / 1000) + 1 }),
    }
  }

  addTopics(all: readonly EventKind[], compared: readonly EventKind[]): void {
    for (const { topic } of all) this.#allTopics.add(topic)
    for (const { topic } of compared) this.#comparedTopics.add(topic)
  }

  addPlan(plan: RepairPlan, outbox: string | undefined, inbox: string | undefined): void {
    const { kinds, notCopied, ...counts } = plan.totals()
    addCounts(this.#counts, counts)
    addCounts(this.#notCopied, notCopied)
    for (const kind of kinds)
      this.#kinds.push(outbox === undefined || inbox === undefined ? kind : { ...kind, outbox, inbox })
  }

  report(): ReturnType<RepairPlan['totals']> & Pick<RepairReport, 'copied' | 'requeued' | 'otherTopics' | 'unproved'> {
    return {
      copied: this.copied,
      requeued: this.requeued,
      ...(this.unproved > 0 && { unproved: this.unproved }),
      ...this.#counts,
      notCopied: this.#notCopied as RepairReport['notCopied'],
      kinds: this.#kinds,
      otherTopics: [...this.#allTopics].filter((topic) => !this.#comparedTopics.has(topic)).sort(),
    }
  }
}

function addCounts(sums: Partial<Record<string, number>>, counts: Readonly<Record<string, number>>): void {
  for (const [name, count] of Object.entries(counts)) sums[name] = (sums[name] ?? 0) + count
}
