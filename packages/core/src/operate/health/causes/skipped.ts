import { canHandle, handlerIn, handlerNames, isTypoOf, kindText } from '../../../contract/handler-set.ts'
import { capital, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import { amount, named } from '../../../kit/wording.ts'
import type { EventFacts } from '../../inspect/event-facts.sql.ts'
import type { RelayFacts } from '../../inspect/list-relays.sql.ts'
import type { SkippedKind } from '../../inspect/verdict-facts.sql.ts'
import { handlersOf, sum, type VerdictFacts } from '../facts.ts'
import { time } from '../phrases.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

/** Events that an inbox skipped although they seem to matter. */
export function doubtfulSkips(facts: VerdictFacts): Judged[] {
  return [skippedWithHandler(facts), onlySkipping(facts) ?? mistyped(facts)].filter((each) => each !== undefined)
}

export function skippedEvents(kinds: readonly SkippedKind[]): string {
  const precision = kinds.some(({ more }) => more) ? 'at least' : 'exactly'
  return amount(sum(kinds.map(({ count }) => count)), precision, 'event')
}

/** Whether the verdict needs `newest`. */
export function mayBeMistyped(relays: readonly RelayFacts[], skipped: readonly SkippedKind[]): boolean {
  if (nearMisses(relays, skipped).length > 0) return true
  return skipped.length > 0 && relays.length > 0 && relays.every(({ state }) => state.handled === 0)
}

/** Not for `otherwise`, which is often added to ignore the very events that were skipped. */
function skippedWithHandler({ relays, skipped = [], terms }: VerdictFacts): Judged | undefined {
  const sets = handlersOf(relays)
  const kinds = skipped.filter((kind) => sets.some((set) => handlerIn(set, kind) !== undefined))
  const [first] = kinds
  if (first === undefined) return undefined
  const [events, texts] = [skippedEvents(kinds), [...new Set(kinds.map(kindText))]]
  const filter = first.type === null ? '--topic' : '--type'
  return {
    cause: 'skipped',
    severity: 'warning',
    sentence: `The consumer skipped ${events} of ${texts.slice(0, 3).join(', ')}${texts.length > 3 ? ' and more' : ''}, and now has a handler for ${events === '1 event' ? 'it' : 'them'}.`,
    action: `Run \`${terms.command(`inorder replay --skipped ${filter} ${terms.word(first.type ?? first.topic)}`)}\`. The events then take effect after the later ones of their keys. If they must not, run \`erase\` with the same flags.`,
    event: first.example,
    check: 'failed-events',
  }
}

function onlySkipping({ relays, skipped = [], newest, terms }: VerdictFacts): Judged | undefined {
  const [first] = skipped
  const sets = handlersOf(relays)
  if (first === undefined || newest === undefined || relays.some(({ state }) => state.handled !== 0)) return undefined
  if (newest.some((kind) => sets.some((set) => canHandle(set, kind)))) return undefined
  const names = named('handler', [...new Set(sets.flatMap(handlerNames))])
  return {
    cause: 'skipped',
    severity: 'warning',
    sentence: `The consumer only skips. ${capital(skippedEvents(skipped))} had no handler, such as those of ${kindText(first)}, and no recent event is for ${names}.`,
    action: `Compare the names of the handlers with the types of the events. After a correction, run \`${terms.command('inorder replay --skipped')}\`.`,
    event: first.example,
    check: 'failed-events',
  }
}

function mistyped({ relays, skipped = [], newest = [], terms }: VerdictFacts): Judged | undefined {
  const miss = nearMisses(relays, skipped).find(
    ({ handler }) => !newest.some(({ topic, type }) => handler === topic || handler === type),
  )
  if (miss === undefined) return undefined
  const { kind, handler } = miss
  return {
    cause: 'skipped',
    severity: 'warning',
    sentence: `The consumer skipped ${skippedEvents([kind])} of ${kindText(kind)}, and no recent event is for its handler ${handler}.`,
    action: `If that is a typo, correct it and run \`${terms.command('inorder replay --skipped')}\`. If not, add \`otherwise\` to ignore such events.`,
    event: kind.example,
    check: 'failed-events',
  }
}

function nearMisses(
  relays: readonly RelayFacts[],
  skipped: readonly SkippedKind[],
): { kind: SkippedKind; handler: string }[] {
  const sets = handlersOf(relays)
  const names = [...new Set(sets.flatMap(handlerNames))]
  return skipped
    .filter((kind) => !sets.some((set) => canHandle(set, kind)))
    .flatMap((kind) =>
      names.flatMap((handler) => (isTypoOf(handler, kind.type ?? kind.topic) ? { kind, handler } : [])),
    )
}

export function whySkipped(event: EventFacts, terms: Vocabulary): WhyAnswer {
  return {
    state: 'skipped',
    sentence: `It was skipped at ${time(event.publishedAtMs)}, and had no effect: no replica had a handler for its ${kindText(event)}.`,
    action: `If it matters, deploy a handler and run \`${terms.command(`inorder replay ${event.id} --skipped`)}\`.`,
  }
}
