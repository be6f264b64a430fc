import { compareIds } from '../../postgres/schema/lane.ts'
import type { SentRow } from './deliveries.sql.ts'
import type { DeliveryFinding, ComparedOutcome, DeliveryReport } from './report.ts'

type TalliedKind = DeliveryFinding['kind'] | ComparedOutcome

const mostReplayed = 100_000
const mostTypes = 10
const unlisted: readonly TalliedKind[] = ['handled', 'inFlight', 'unwanted', 'purged']

/** Counts events, which come from the newest to the oldest, and keeps a limited number of them. No I/O. */
export class DeliveryTally {
  readonly counts: Record<TalliedKind, number> = {
    handled: 0,
    inFlight: 0,
    missing: 0,
    waiting: 0,
    unpublished: 0,
    unhandled: 0,
    skipped: 0,
    discarded: 0,
    erased: 0,
    unwanted: 0,
    purged: 0,
    beforeStart: 0,
    unknown: 0,
    outOfOrder: 0,
    requeued: 0,
    undecided: 0,
  }
  readonly #maxProblems: number
  readonly #findings: DeliveryFinding[] = []
  readonly #unknown: Omit<DeliveryFinding, 'kind'>[] = []
  /** A ring: older events overwrite newer ones. */
  readonly #missing = new BigInt64Array(mostReplayed)
  readonly #topics = new Map<string, Set<ComparedOutcome>>()
  readonly #keptFrom = new Map<string, number>()
  readonly #unknownTypes = new Set<string | null>()
  #unknownFrom = Infinity
  #events = 0
  #from = Infinity

  constructor(maxProblems: number) {
    this.#maxProblems = maxProblems
  }

  add(outcome: ComparedOutcome, sent: SentRow): void {
    this.#events += 1
    this.#from = Math.min(this.#from, sent.at)
    this.#topics.set(sent.topic, (this.#topics.get(sent.topic) ?? new Set<ComparedOutcome>()).add(outcome))
    if (sent.isPublished) this.#keptFrom.set(sent.topic, Math.min(this.#keptFrom.get(sent.topic) ?? Infinity, sent.at))
    if (outcome === 'missing') this.#missing[this.counts.missing % mostReplayed] = BigInt(sent.id)
    if (outcome === 'unknown') {
      this.#unknownFrom = Math.min(this.#unknownFrom, sent.at)
      if (this.#unknownTypes.size <= mostTypes) this.#unknownTypes.add(sent.type)
    }
    this.note(outcome, sent)
  }

  /** Returns when the oldest compared event of a topic was published. A topic without any gets the time of the oldest event of all. */
  comparedFrom(topic: string): number {
    return this.#keptFrom.get(topic) ?? this.#from
  }

  /** For an event that has been added. */
  note(kind: TalliedKind, { id, eventId, topic, key, type }: SentRow, behind?: string): void {
    if (this.counts[kind]++ >= this.#maxProblems || unlisted.includes(kind)) return
    if (kind === 'unknown') this.#unknown.push({ id, eventId, topic, key, type })
    else if (kind !== 'beforeStart')
      this.#findings.push({ kind, id, eventId, topic, key, type, ...(behind !== undefined && { behind }) })
  }

  totals(): Pick<
    DeliveryReport,
    | 'events'
    | 'counts'
    | 'fromMs'
    | 'topics'
    | 'silentTopics'
    | 'findings'
    | 'unknownEvents'
    | 'unknownRange'
    | 'replayIds'
  > {
    const { missing, unknown } = this.counts
    const found = [...this.#unknownTypes].sort()
    const types = found.length <= mostTypes && found.every((type) => type !== null) ? found : []
    return {
      events: this.#events,
      counts: this.counts,
      fromMs: this.#events === 0 ? null : Math.floor(this.#from / 1000),
      topics: [...this.#topics.keys()].sort(),
      silentTopics: [...this.#topics].flatMap(([topic, seen]) =>
        seen.has('missing') && !seen.has('handled') ? topic : [],
      ),
      findings: this.#findings.toSorted((a, b) => compareIds(a.id, b.id)),
      unknownEvents: this.#unknown.toReversed(),
      unknownRange: unknown === 0 ? null : { fromMs: Math.floor(this.#unknownFrom / 1000), types },
      replayIds: Array.from({ length: Math.min(missing, mostReplayed) }, (_, index) =>
        String(this.#missing[(missing - 1 - index) % mostReplayed]),
      ),
    }
  }
}
