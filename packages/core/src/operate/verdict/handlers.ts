import { canHandle, type HandlerSet, handlerIn, handlerNames, kindText } from '../../contract/handler-set.ts'
import { capital } from '../../contract/vocabulary.ts'
import type { RelayFacts } from '../../storage/operate/list-relays.ts'
import type { SkippedKind } from '../../storage/operate/verdict-facts.ts'
import { longestDue, rowsIn, sum, type VerdictFacts } from './facts.ts'
import { amount, named } from './phrases.ts'
import { type Judged, severityOf } from './problem.ts'

/** Events that an inbox skipped although they seem to matter. */
export function doubtfulSkips(facts: VerdictFacts): Judged[] {
  return [skippedWithHandler(facts), onlySkipping(facts)].filter((each) => each !== undefined)
}

export function skippedEvents(kinds: readonly SkippedKind[]): string {
  const precision = kinds.some(({ more }) => more) ? 'at least' : 'exactly'
  return amount(sum(kinds.map(({ count }) => count)), precision, 'event')
}

/** Whether the verdict needs `newest`. */
export function maySkipAll(relays: readonly RelayFacts[], skipped: readonly SkippedKind[]): boolean {
  return skipped.length > 0 && relays.length > 0 && relays.every(({ state }) => state.handled === 0)
}

const handlersOf = (relays: readonly RelayFacts[]): HandlerSet[] => relays.flatMap(({ state }) => state.handlers ?? [])

/** The only way for a handler to be unavailable. Replicas without a handler in common are hardly versions of one program. */
export function waitsForHandler({ nowMs, relays, counted }: VerdictFacts): Judged | undefined {
  const [first] = relays
    .flatMap(({ state: { unavailable = [], atMs = nowMs } }) =>
      unavailable.map((each) => ({ ...each, sinceMs: atMs - each.forMs })),
    )
    .toSorted((a, b) => a.sinceMs - b.sinceMs)
  if (first === undefined) return undefined
  const sets = handlersOf(relays).filter(({ otherwise }) => !otherwise)
  const areStrangers = sets.some((one) => sets.some((other) => !handlerNames(one).some((name) => other.named[name])))
  return {
    cause: 'unavailable',
    severity: areStrangers ? 'critical' : severityOf(first.forMs),
    sentence: `Events wait for a handler that only some replicas have${areStrangers ? ', and some replicas have no handler in common' : ''}.`,
    sinceMs: first.sinceMs,
    error: first.cause,
    action: `${areStrangers ? 'If these are two consumers, give each its own name, or make them one with all handlers. Otherwise finish' : 'Finish'} the deployment. The events are then handled in order, or skipped if no replica has their handler.`,
    event: longestDue(rowsIn(counted, 'ready').filter(({ topic }) => first.topics?.includes(topic))).example,
  }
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
  }
}

function onlySkipping({ relays, skipped = [], newest, terms }: VerdictFacts): Judged | undefined {
  const [first] = skipped
  const sets = handlersOf(relays)
  if (first === undefined || newest === undefined) return undefined
  if (newest.some((kind) => sets.some((set) => canHandle(set, kind)))) return undefined
  const names = named('handler', [...new Set(sets.flatMap(handlerNames))])
  return {
    cause: 'skipped',
    severity: 'warning',
    sentence: `The consumer only skips. ${capital(skippedEvents(skipped))} had no handler, such as those of ${kindText(first)}, and no recent event is for ${names}.`,
    action: `Compare the names of the handlers with the types of the events. After a correction, run \`${terms.command('inorder replay --skipped')}\`.`,
    event: first.example,
  }
}
