import { canHandle, type EventKind, handlerNames, kindText } from '../../../contract/handler-set.ts'
import { inlineCommand } from '../../../kit/printed-command.ts'
import { capital, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import { amount, named } from '../../../kit/wording.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import type { RelayFacts } from '../../inspect/list-relays.sql.ts'
import type { InboxRecord } from '../../inspect/record.sql.ts'
import { currentDeployments, doubtOfSkip, mistypedHandler, type SkipDoubt } from '../../inspect/record.ts'
import type { SkippedKind } from '../../inspect/verdict-facts.sql.ts'
import { sum, type VerdictFacts } from '../facts.ts'
import { time } from '../phrases.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

/** Events that an inbox skipped although they seem to matter. */
export function doubtfulSkips(facts: VerdictFacts): Judged[] {
  const { record } = facts
  if (record === undefined) return []
  return [
    withHandler(facts, record),
    withoutItsHandler(facts, record),
    onlySkipping(facts, record) ?? mistyped(facts, record),
  ].flatMap((each) =>
    each === undefined ? [] : { cause: 'skipped', severity: 'warning', check: 'failed-events', ...each },
  )
}

export function skippedEvents(kinds: readonly SkippedKind[]): string {
  const precision = kinds.some(({ more }) => more) ? 'at least' : 'exactly'
  return amount(sum(kinds.map(({ count }) => count)), precision, 'event')
}

/** Whether the record suggests that a handler has the wrong name. */
export function mayBeMistyped(
  record: InboxRecord,
  relays: readonly RelayFacts[],
  skipped: readonly SkippedKind[],
): boolean {
  return handlesNothing(record, relays) || skipped.some((kind) => mistypedHandler(record, kind) !== undefined)
}

/** The counts of the replicas matter only for an inbox without a record, of which only the newest events are read. */
function handlesNothing(record: InboxRecord, relays: readonly RelayFacts[]): boolean {
  const current = currentDeployments(record)
  if (current.length === 0 || (record.since === null && relays.some(({ state }) => state.handled !== 0))) return false
  return !record.arrivals.some((kind) => current.some(({ handlers }) => canHandle(handlers, kind)))
}

type SkipProblem = Pick<Judged, 'sentence' | 'action' | 'event'> | undefined

function skippedKinds(kinds: readonly SkippedKind[]): string {
  const texts = [...new Set(kinds.map(kindText))]
  return `The consumer skipped ${skippedEvents(kinds)} of ${texts.slice(0, 3).join(', ')}${texts.length > 3 ? ' and more' : ''}`
}

function replayStep({ topic, type }: EventKind, terms: Vocabulary): string {
  const filter = type === null ? { topic } : { type }
  return `give the skipped events to the handler: ${inlineCommand(terms, 'replay', { skipped: true, ...filter })}.`
}

function withHandler({ skipped = [], terms }: VerdictFacts, record: InboxRecord): SkipProblem {
  const kinds = skipped.filter((kind) => doubtOfSkip(record, kind, undefined) === 'hasHandler')
  const [first] = kinds
  if (first === undefined) return undefined
  return {
    sentence: `${skippedKinds(kinds)}, and now has a handler for ${skippedEvents(kinds) === '1 event' ? 'it' : 'them'}.`,
    action: `If the skipped events should never take effect, delete their content by an erase with --skipped and the same filter. Otherwise ${replayStep(first, terms)}`,
    event: first.example,
  }
}

function withoutItsHandler({ abandoned = [], terms }: VerdictFacts, record: InboxRecord): SkipProblem {
  const kinds = abandoned.filter((kind) => doubtOfSkip(record, kind, kind.arrived) === 'hadHandler')
  const [first] = kinds
  if (first === undefined) return undefined
  return {
    sentence: `${skippedKinds(kinds)} that had a handler on arrival. The replicas with that handler have stopped.`,
    action: `Deploy the handler again, and then ${replayStep(first, terms)}`,
    event: first.example,
  }
}

function onlySkipping({ relays, skipped = [], terms }: VerdictFacts, record: InboxRecord): SkipProblem {
  const [first] = skipped
  if (first === undefined || !handlesNothing(record, relays)) return undefined
  const names = named('handler', [
    ...new Set(currentDeployments(record).flatMap(({ handlers }) => handlerNames(handlers))),
  ])
  return {
    sentence: `The consumer only skips. ${capital(skippedEvents(skipped))} had no handler, such as those of ${kindText(first)}, and no recent event is for ${names}.`,
    action: `Compare the names of the handlers with the types of the events. If you skip these events on purpose, this warning ends when a handler gets its first event. If you correct a name, then run ${inlineCommand(terms, 'replay', { skipped: true })}.`,
    event: first.example,
  }
}

function mistyped({ skipped = [], terms }: VerdictFacts, record: InboxRecord): SkipProblem {
  const kind = skipped.find((each) => doubtOfSkip(record, each, undefined) === 'mistyped')
  if (kind === undefined) return undefined
  return {
    sentence: `${skippedKinds([kind])}, and no recent event is for its handler ${mistypedHandler(record, kind) ?? ''}.`,
    action: `If you skip such events on purpose, this warning ends when that handler gets its first event. If that name is a typo, correct it and run ${inlineCommand(terms, 'replay', { skipped: true })}.`,
    event: kind.example,
  }
}

const firstSteps: Readonly<Record<SkipDoubt | 'harmless', string>> = {
  harmless: 'If it matters, deploy a handler and run',
  hasHandler: 'The consumer has its handler now, so run',
  hadHandler: 'It had a handler when it arrived. Deploy that handler again, and then run',
  mistyped: 'The name of its handler may be mistyped. Check the names, and then run',
}

export function whySkipped(event: EventFacts, terms: Vocabulary, record: InboxRecord | undefined): WhyAnswer {
  const earliestMs = event.requeues > 0 ? event.createdAtMs : event.readyAtMs
  const doubt = record && doubtOfSkip(record, event, [1000 * earliestMs, 1000 * event.readyAtMs + 999])
  return {
    state: 'skipped',
    sentence: `It was skipped at ${time(event.publishedAtMs)}, and had no effect: no replica had a handler for its ${kindText(event)}.`,
    action: `${firstSteps[doubt ?? 'harmless']} ${inlineCommand(terms, 'replay', { eventId: event.eventId, skipped: true })}.`,
  }
}
