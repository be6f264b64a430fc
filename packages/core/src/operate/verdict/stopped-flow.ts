import { slotCount } from '../../contract/lane.ts'
import { capital, type Vocabulary } from '../../contract/vocabulary.ts'
import { tooOldMs } from '../../storage/operate/count-events.ts'
import type { RelayFacts } from '../../storage/operate/list-relays.ts'
import { span } from '../span.ts'
import { keysWait } from '../why-phrases.ts'
import { groupsOf, isServed, longestDue, rowsIn, sightedRows, sum, type VerdictFacts } from './facts.ts'
import { waitsForHandler } from './handlers.ts'
import { events, lockPhrases, named } from './phrases.ts'
import { type Judged, lateMs, severityOf } from './problem.ts'

/** What keeps relays from publishing events that are ready, causes before their effects. */
export function stoppedFlow(facts: VerdictFacts): Judged[] {
  const destinations = facts.terms.isInbox ? waitsForHandler(facts) : destinationsLost(facts)
  const stops = [noRelay(facts), brokerLost(facts), destinations, betweenOwners(facts)]
  const isExplained = stops.some((stop) => stop !== undefined) || facts.blocked.uncounted.length > 0
  const found = [...stops, isExplained ? undefined : slow(facts)].filter((each) => each !== undefined)
  const { lock } = facts
  return found.map((each) => (lock !== undefined && mayComeFromLock(each) ? { ...each, ...lockPhrases(lock) } : each))
}

/** Whether a lock on a table of the outbox could be the cause of a problem. */
export const mayComeFromLock = ({ cause }: Pick<Judged, 'cause'>): boolean =>
  cause === 'no-relay' || cause === 'between-owners' || cause === 'slow'

/**
 * A new event is no problem yet: `relayMany` starts the relay of an outbox when it has work. An inbox needs no event for it:
 * without a replica, its events wait at the broker.
 */
function noRelay(facts: VerdictFacts): Judged | undefined {
  const { nowMs, counted, relays, terms } = facts
  const due = counted.rows.filter(({ topic, dueMs }) => dueMs !== null && !isServed(relays, topic))
  const sighted = sightedRows(facts).filter(({ topic }) => !isServed(relays, topic))
  const unserved = [...due, ...sighted.filter(({ topic }) => !due.some((row) => row.topic === topic))]
  const longest = longestDue([...due, ...sighted])
  if (terms.isInbox ? relays.length > 0 : longest.dueMs < lateMs) return undefined
  const topics = [...new Set(unserved.map(({ topic }) => topic))]
  const none = relays.length === 0 ? 'No relay is running' : `No relay serves ${named('topic', topics)}`
  return {
    cause: 'no-relay',
    severity: 'critical',
    sentence: terms.isInbox
      ? 'No replica of the consumer is running, so no event is received or handled.'
      : `${none}, so ${events(unserved, counted)} cannot be published.`,
    sinceMs: longest.example === null ? null : nowMs - longest.dueMs,
    action: relays.length === 0 ? terms.startRelay : 'Start a relay for these topics, or add them to a relay group.',
    event: longest.example,
  }
}

interface Outage {
  readonly destination: string
  readonly sinceMs: number | null
  readonly cause: string
  /** Those whose ready events wait for it, and for nothing else. */
  readonly topics: readonly string[] | undefined
}

/** What a relay cannot reach. Without a cause its publisher is connecting for the first time. */
function outagesOf({ state }: RelayFacts, nowMs: number): Outage[] {
  const { publisher = 'ready', publisherCause, publisherForMs, unavailable = [], atMs = nowMs } = state
  const outages: Outage[] = unavailable.map(({ destination, forMs, cause, topics, sharesTopics }) => ({
    destination,
    sinceMs: atMs - forMs,
    cause,
    topics: sharesTopics === true ? [] : topics,
  }))
  if (publisher === 'ready' || typeof publisherCause !== 'string') return outages
  const sinceMs = typeof publisherForMs === 'number' ? atMs - publisherForMs : null
  return [{ destination: '*', sinceMs, cause: publisherCause, topics: undefined }, ...outages]
}

const isWhole = ({ destination }: Outage): boolean => destination === '*'
const continues = ({ relay, publish }: Vocabulary): string =>
  `Nothing is lost: the ${relay}s then ${publish} everything in order.`

function brokerLost({ nowMs, relays, counted, terms }: VerdictFacts): Judged | undefined {
  const cut = relays.filter((relay) => outagesOf(relay, nowMs).some(isWhole))
  const outages = cut.flatMap((relay) => outagesOf(relay, nowMs).filter(isWhole))
  if (outages[0] === undefined) return undefined
  const working = groupsOf(relays.filter((relay) => !cut.includes(relay)))
  const some =
    cut.length === relays.length ? '' : ` to ${String(cut.length)} of ${String(relays.length)} ${terms.relay}s`
  return {
    cause: 'unavailable',
    severity: 'critical',
    sentence: `${capital(terms.broker)} is unavailable${some}.`,
    sinceMs: earliest(outages.map(({ sinceMs }) => sinceMs)),
    error: outages[0].cause,
    action: `${terms.fixBroker}. ${continues(terms)}`,
    event: longestDue(rowsIn(counted, 'ready').filter(({ topic }) => isServed(cut, topic))).example,
    stoppedGroups: groupsOf(cut).filter((group) => !working.includes(group)),
  }
}

function destinationsLost(facts: VerdictFacts): Judged | undefined {
  const { nowMs, relays, counted, terms } = facts
  const outages = relays
    .map((relay) => outagesOf(relay, nowMs))
    .flatMap((ofRelay) => (ofRelay.some(isWhole) ? [] : ofRelay))
    .toSorted((a, b) => (a.sinceMs ?? nowMs) - (b.sinceMs ?? nowMs))
  const [first] = outages
  if (first === undefined) return undefined
  const destinations = [...new Set(outages.map(({ destination }) => destination))]
  const { topics = [first.destination] } = first
  return {
    cause: 'unavailable',
    severity: 'critical',
    sentence: capital(
      `${named(terms.destination, destinations)} ${destinations.length === 1 ? 'is' : 'are'} unavailable.`,
    ),
    sinceMs: first.sinceMs,
    error: first.cause,
    action: `Fix what the error names. ${continues(terms)}`,
    event: longestDue(rowsIn(counted, 'ready').filter(({ topic }) => topics.includes(topic))).example,
  }
}

function betweenOwners({ nowMs, relays, counted, terms: { relay } }: VerdictFacts): Judged | undefined {
  for (const group of groupsOf(relays)) {
    const members = relays.filter((each) => each.group === group)
    const free = slotCount - sum(members.map(({ slots }) => slots))
    if (free <= 0 || members.some(({ state }) => state.takesSlotsOnDemand)) continue
    const { dueMs, example } = longestDue(rowsIn(counted, 'ready').filter(({ topic }) => isServed(members, topic)))
    return {
      cause: 'between-owners',
      severity: severityOf(dueMs),
      sentence: `No ${relay} of the group ${group} owns ${String(free)} of its ${String(slotCount)} slots.`,
      sinceMs: example === null ? null : nowMs - dueMs,
      action: `Wait for a heartbeat: a live ${relay} then takes over. If none does, read the logs of the ${relay}s.`,
      event: example,
    }
  }
  return undefined
}

function slow(facts: VerdictFacts): Judged | undefined {
  const { nowMs, counted, blocked, relays, lastPublishedAtMs, terms } = facts
  // A sighted event may be behind one that blocks its key.
  const sighted = blocked.keys.length > 0 ? [] : sightedRows(facts)
  const longest = longestDue([...rowsIn(counted, 'ready', 'scheduled'), ...sighted])
  const { dueMs, topic = '' } = longest
  if (dueMs < lateMs) return undefined
  const silentMs = Math.min(dueMs, nowMs - (lastPublishedAtMs ?? -Infinity))
  const limit = relays
    .flatMap(({ state }) => state.limited ?? [])
    .find(({ destination, topics }) => destination === topic || (topics?.includes(topic) ?? true))
  const judged = { cause: 'slow', severity: severityOf(dueMs), sinceMs: nowMs - dueMs, event: longest.example } as const
  const waited = `the oldest event, of the topic ${topic}, has waited ${span(dueMs)}`
  if (limit !== undefined)
    return {
      ...judged,
      sentence: `Events wait for the limit of ${String(limit.perSecond)} a second on ${limit.destination}; ${waited}.`,
      action: 'Wait, or raise maxPerSecond.',
    }
  if (silentMs < lateMs)
    return {
      ...judged,
      sentence: `The ${terms.relay}s are behind; ${waited}.`,
      action: againstBacklog(facts),
    }
  return {
    ...judged,
    sentence: `Events are ready, but none has been ${terms.published} for ${span(silentMs)}.`,
    action: `Check whether ${terms.callee} hangs. Then read the logs of the ${terms.relay}s, and run \`${terms.command('inorder doctor')}\`.`,
    stoppedGroups: silentMs < tooOldMs ? [] : groupsOf(relays),
  }
}

/** With so few keys in flight and none that waits, the keys themselves are slow. */
const fewKeys = 10

function againstBacklog({ relays, terms: { relay, callee, places } }: VerdictFacts): string {
  const inFlight = sum(relays.map(({ state }) => state.lanesInFlight ?? 0))
  const waiting = sum(relays.map(({ state }) => state.keysWithoutPlace ?? NaN))
  const cause = `find out what makes ${callee} slow`
  if (waiting > 0)
    return `${keysWait(waiting)} for a place. If the backlog grows, raise ${places}, add a ${relay}, or ${cause}.`
  if (waiting === 0 && inFlight > 0 && inFlight <= fewKeys)
    return `Few keys are busy, and each runs in order, so another ${relay} would not help. If the backlog grows, ${cause}.`
  return `Wait if the backlog shrinks. If it grows, add a ${relay}, or ${cause}.`
}

function earliest(times: readonly (number | null)[]): number | null {
  const known = times.filter((time) => time !== null)
  return known.length === 0 ? null : Math.min(...known)
}
