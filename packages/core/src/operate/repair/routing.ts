import { OutboxError } from '../../contract/errors.ts'
import { messageText } from '../../kit/error-text.ts'
import { noop } from '../../kit/waits.ts'
import { plural } from '../../kit/wording.ts'
import type { ComparedInbox } from '../verify/all-inboxes.ts'
import type { JudgedDelivery } from '../verify/comparison.ts'
import type { JointDelivery } from '../verify/joint-delivery.ts'
import type { ShardEnd } from '../verify/shards.ts'
import { isEvent } from '../../postgres/schema/rows.sql.ts'
import type { CandidateEvent } from './read-outbox.sql.ts'
import type { EventToRoute, RoutingReport } from './repair-options.ts'
import { isRepairable, type JudgedEvent, type PlanRules } from './repair-plan.ts'

interface JointEvent extends JointDelivery {
  readonly sent: CandidateEvent
}

export type SelectionRules = Omit<PlanRules, 'held' | 'leavesOut' | 'givesUp'>

/**
 * Decides which inbox each event belongs to. It does no I/O.
 *
 * Only the operator's function places an absent event. The inbox that has the other events of its key is no proof, because the key may
 * have moved to an inbox that has lost all of them since. The events that have arrived serve to check that function instead.
 */
export class Routing {
  /** Without a route, all events of a consumer with one inbox belong to that inbox. */
  readonly isNeeded: boolean
  readonly #labels: readonly string[]
  readonly #route: ((event: EventToRoute) => unknown) | undefined
  readonly #counts = { confirmed: 0, contradicted: 0, unrouted: 0 }
  readonly #named = new Set<string>()
  /** For each inbox that the route gives missing events, when the newest of them was published. */
  readonly #newestMissing = new Map<number, number>()
  #firstUnrouted: string | undefined
  #lastContradicted: { readonly at: number; readonly text: string } | undefined

  constructor(inboxes: readonly ShardEnd[], route: ((event: EventToRoute) => unknown) | undefined) {
    this.isNeeded = inboxes.length > 1 || route !== undefined
    this.#labels = inboxes.map(({ label = '' }) => label)
    this.#route = route
  }

  /** Divides a page of an outbox into one page for each inbox. An event that cannot be placed is counted, and is in no page. */
  divide(
    { label: outbox = '' }: ShardEnd,
    page: readonly JointEvent[],
    rules: SelectionRules,
  ): (readonly JudgedEvent[])[] {
    if (!this.isNeeded) return [page]
    const pages = this.#labels.map((): JudgedEvent[] => [])
    for (const event of page) {
      const { sent, byInbox, holder, outcome } = event
      if (holder !== undefined) {
        this.#check(outbox, event, holder)
        pages[holder]?.push({ ...(byInbox[holder] as JudgedDelivery), sent })
        continue
      }
      const inbox = this.#ask(outbox, sent)
      if (inbox !== undefined) {
        // The rule may have been different when the event was published, so a purge in any inbox forbids the copy.
        const routed = outcome === 'purged' ? event : { ...(byInbox[inbox] as JudgedDelivery), sent }
        pages[inbox]?.push(routed)
        if (needsInbox(routed, rules))
          this.#newestMissing.set(inbox, Math.max(sent.at, this.#newestMissing.get(inbox) ?? 0))
      } else if (needsInbox(event, rules)) this.#noteUnrouted(outbox, sent)
      // No plan would copy this event, so the first plan can count it.
      else pages[0]?.push(event)
    }
    return pages
  }

  /** Returns when the newest missing event was published that the route gives to this inbox, and to any other inbox, in microseconds. */
  newestMissing(inbox: number): { readonly own: number | undefined; readonly others: number | undefined } {
    const times = [...this.#newestMissing].flatMap(([other, at]) => (other === inbox ? [] : at))
    return { own: this.#newestMissing.get(inbox), others: times.length === 0 ? undefined : Math.max(...times) }
  }

  /** An inbox that has received nothing cannot contradict a route, so a route from before its time would pass unnoticed. */
  signOfOutdatedRoute(inboxes: readonly ComparedInbox[]): string | undefined {
    if (this.#route === undefined) return undefined
    const unused = inboxes.find(
      ({ end: { label = '' }, history }) => !this.#named.has(label) && !history.arrivals.some(isEvent),
    )
    return (
      unused &&
      `The route gives no event to the inbox ${unused.end.label ?? ''}, which has received nothing yet. If the route is older than that inbox, some of the events may belong there.`
    )
  }

  report(): RoutingReport {
    const { contradicted, unrouted } = this.#counts
    const sentences = [
      this.#lastContradicted &&
        `The route names the wrong inbox for ${plural(contradicted, 'event')} that the consumer has. ${this.#lastContradicted.text}`,
      this.#firstUnrouted &&
        `The repair was not told the inbox of ${plural(unrouted, 'missing event')}, such as ${this.#firstUnrouted}.`,
    ].filter((sentence) => sentence !== undefined)
    return { ...this.#counts, problem: sentences.length === 0 ? null : sentences.join(' ') }
  }

  #noteUnrouted(outbox: string, sent: CandidateEvent): void {
    this.#counts.unrouted += 1
    this.#firstUnrouted ??= describe(outbox, sent)
  }

  /** A skipped or discarded event is no evidence, because that is also what happens to an event in the wrong inbox. */
  #check(outbox: string, { sent, effects }: JointEvent, holder: number): void {
    const inbox = effects.length === 0 ? undefined : this.#ask(outbox, sent)
    if (inbox === undefined) return
    const isRight = effects.includes(inbox)
    this.#counts[isRight ? 'confirmed' : 'contradicted'] += 1
    if (isRight || sent.at < (this.#lastContradicted?.at ?? 0)) return
    const time = new Date(sent.at / 1000).toISOString()
    const text = `The newest is ${describe(outbox, sent)}, published at ${time}. It is in ${this.#labels[holder] ?? ''}, but the route says ${this.#labels[inbox] ?? ''}.`
    this.#lastContradicted = { at: sent.at, text }
  }

  #ask(outbox: string, sent: CandidateEvent): number | undefined {
    const { eventId, topic, key, type } = sent
    const refusal = (what: string, cause?: unknown): OutboxError =>
      new OutboxError(
        'OPTIONS_INVALID',
        `The route must return the label of an inbox (${this.#labels.join(', ')}). For ${describe(outbox, sent)}, it ${what}`,
        { cause },
      )
    let answer: unknown
    try {
      answer = this.#route?.({ outbox, eventId, topic, key, type, createdAt: new Date(sent.createdAt / 1000) })
    } catch (cause) {
      throw refusal(`threw: ${messageText(cause)}`, cause)
    }
    if (answer === undefined) return undefined
    if (answer instanceof Promise) {
      answer.catch(noop)
      throw refusal('returned a promise. Load what it needs beforehand.')
    }
    if (typeof answer !== 'string') throw refusal(`returned a value of the type ${typeof answer}.`)
    if (!this.#labels.includes(answer)) throw refusal(`returned ${JSON.stringify(answer)}.`)
    this.#named.add(answer)
    return this.#labels.indexOf(answer)
  }
}

function needsInbox({ sent, outcome }: JudgedEvent, rules: SelectionRules): boolean {
  return rules.isSelected(sent) && sent.at <= rules.beganAt && isRepairable(outcome, rules)
}

const describe = (outbox: string, { eventId, topic, key }: CandidateEvent): string =>
  `the event ${eventId} (outbox ${outbox}, topic ${JSON.stringify(topic)}, key ${JSON.stringify(key)})`

/** Takes the routing of a dry run. Nothing can undo an effect in the wrong database. */
export function refuseDoubtfulRouting(routing: RoutingReport | undefined): void {
  if (typeof routing?.problem !== 'string') return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `${routing.problem} Nothing was changed. Set route to a function that returns the label of each event's inbox. If that rule has changed, the route needs both the old and the new rule, and must choose between them by createdAt.`,
  )
}
