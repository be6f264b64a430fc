import { innermostCause } from '../contract/innermost-cause.ts'
import { slotCount } from '../contract/lane.ts'
import type { CountedEvents, CountedRow, CountedState } from '../storage/operate/count-events.ts'
import type { EventFacts } from '../storage/operate/event-facts.ts'
import type { RelayFacts } from '../storage/operate/list-relays.ts'
import type { Milestones } from '../storage/operate/milestones.ts'
import type { BlockedKeys } from '../storage/operate/stopped-lanes.ts'
import { span } from './span.ts'
import type { WhyState } from './why.ts'

/** The state that `why` gives the events of a problem. Those of `slow` are `ready` or `scheduled`, but for too long. */
export type VerdictCause =
  | Extract<WhyState, 'no-relay' | 'unavailable' | 'between-owners' | 'held' | 'failed' | 'retrying' | 'paused'>
  | 'slow'

/** One thing that is wrong with an outbox. */
export interface VerdictProblem {
  readonly cause: VerdictCause
  /** `critical`: an operator must act now. `warning`: it may end alone, or an operator wants it. */
  readonly severity: 'critical' | 'warning'
  /** What is wrong, in one sentence. */
  readonly sentence: string
  /** When it began, in ms since 1970. Null when that is not known. */
  readonly sinceMs: number | null
  /** The innermost error behind it. Null without one. */
  readonly error: string | null
  /** What to do about it. */
  readonly action: string
  /** The id of an event that it affects, for `why`. Null when none is known. */
  readonly event: string | null
  /** Relay groups that publish nothing because of it, although they have live relays. */
  readonly stoppedGroups: readonly string[]
}

/** How an outbox is doing. */
export interface Verdict {
  /**
   * The worst severity of the problems. Without a problem it is `well` only when connected relays own every slot, and no
   * event is late. Otherwise it is `unknown`, as for an idle outbox of `relayMany`.
   */
  readonly level: 'well' | 'unknown' | 'warning' | 'critical'
  /** The sentence of the first problem, or the evidence that there is none. */
  readonly headline: string
  /** Critical ones first, and causes before their effects. */
  readonly problems: readonly VerdictProblem[]
}

/** The facts about an outbox, from one snapshot. */
export interface VerdictFacts extends Milestones {
  readonly counted: CountedEvents
  readonly blocked: Pick<BlockedKeys, 'keys' | 'pauses' | 'uncounted'>
  /** Only live ones. */
  readonly relays: readonly RelayFacts[]
  /** The latest failed event. */
  readonly failed: EventFacts | undefined
}

/** The alerts promise 2 s from commit to broker, and a relay may store an acknowledgement 1 s later. */
const lateMs = 3000
/** As in the alert OutboxPendingTooOld. */
const tooOldMs = 60_000

type Judged = Pick<VerdictProblem, 'cause' | 'severity' | 'sentence' | 'action'> & Partial<VerdictProblem>

/** Judges an outbox. Pure. */
export function decideVerdict(facts: VerdictFacts): Verdict {
  const stops = [noRelay(facts), brokerLost(facts), destinationsLost(facts), betweenOwners(facts)]
  const others = [held(facts), failed(facts), retrying(facts), paused(facts)]
  const isExplained = stops.some((stop) => stop !== undefined) || facts.blocked.uncounted.length > 0
  const all = [...stops, isExplained ? undefined : slow(facts), ...others].filter((each) => each !== undefined)
  const problems = (['critical', 'warning'] as const)
    .flatMap((severity) => all.filter((each) => each.severity === severity))
    .map(completed)
  const [first] = problems
  return { ...(first === undefined ? evidence(facts) : { level: first.severity, headline: first.sentence }), problems }
}

function completed(judged: Judged): VerdictProblem {
  const { cause, severity, sentence, sinceMs = null, error = null, action, event = null, stoppedGroups = [] } = judged
  return { cause, severity, sentence, sinceMs, error: error && innermostCause(error), action, event, stoppedGroups }
}

function evidence({ relays, counted }: VerdictFacts): Pick<Verdict, 'level' | 'headline'> {
  const waiting = rowsIn(counted, 'ready')
  const waits = waiting.length === 0 ? 'No event is pending' : `${events(waiting, counted)} just arrived`
  if (relays.length === 0) return { level: 'unknown', headline: `${waits}, and no relay is running.` }
  if (waiting.some(({ topic }) => !isServed(relays, topic)))
    return { level: 'unknown', headline: `${waits}, and no relay serves every topic yet.` }
  if (relays.some(({ state }) => state.publisher !== 'ready'))
    return { level: 'unknown', headline: `${waits}, and a relay is still connecting to its broker.` }
  if (waiting.length > 0) return { level: 'well', headline: 'Events are being published.' }
  const later = rowsIn(counted, 'scheduled').length > 0
  return { level: 'well', headline: later ? 'All events that are due are published.' : 'All events are published.' }
}

/** A new event is no problem yet: `relayMany` starts the relay of an outbox when it has work. */
function noRelay({ nowMs, counted, relays }: VerdictFacts): Judged | undefined {
  const unserved = counted.rows.filter(({ topic, dueMs }) => dueMs !== null && !isServed(relays, topic))
  const longest = longestDue(unserved)
  if (longest.dueMs < lateMs) return undefined
  const topics = [...new Set(unserved.map(({ topic }) => topic))]
  const none = relays.length === 0 ? 'No relay is running' : `No relay serves ${named('topic', topics)}`
  return {
    cause: 'no-relay',
    severity: 'critical',
    sentence: `${none}, so ${events(unserved, counted)} cannot be published.`,
    sinceMs: nowMs - longest.dueMs,
    action:
      relays.length === 0
        ? 'Start a relay. If one should be running, its log says why it is not.'
        : 'Start a relay for these topics, or add them to a relay group.',
    event: longest.example,
  }
}

interface Outage {
  readonly destination: string
  readonly sinceMs: number | null
  readonly cause: string
  readonly topics: readonly string[] | undefined
}

/** What a relay cannot reach. Without a cause its publisher is connecting for the first time. */
function outagesOf({ state }: RelayFacts, nowMs: number): Outage[] {
  const { publisher = 'ready', publisherCause, publisherForMs, unavailable = [], atMs = nowMs } = state
  const outages: Outage[] = unavailable.map(({ destination, forMs, cause, topics }) => ({
    destination,
    sinceMs: atMs - forMs,
    cause,
    topics,
  }))
  if (publisher === 'ready' || typeof publisherCause !== 'string') return outages
  const sinceMs = typeof publisherForMs === 'number' ? atMs - publisherForMs : null
  return [{ destination: '*', sinceMs, cause: publisherCause, topics: undefined }, ...outages]
}

const isWhole = ({ destination }: Outage): boolean => destination === '*'
const continues = 'Nothing is lost: the relays then publish everything in order.'

function brokerLost({ nowMs, relays, counted }: VerdictFacts): Judged | undefined {
  const cut = relays.filter((relay) => outagesOf(relay, nowMs).some(isWhole))
  const outages = cut.flatMap((relay) => outagesOf(relay, nowMs).filter(isWhole))
  if (outages[0] === undefined) return undefined
  const working = groupsOf(relays.filter((relay) => !cut.includes(relay)))
  const some = cut.length === relays.length ? '' : ` to ${String(cut.length)} of ${String(relays.length)} relays`
  return {
    cause: 'unavailable',
    severity: 'critical',
    sentence: `The broker is unavailable${some}.`,
    sinceMs: earliest(outages.map(({ sinceMs }) => sinceMs)),
    error: outages[0].cause,
    action: `Bring the broker back, or correct the settings of the relays. ${continues}`,
    event: longestDue(rowsIn(counted, 'ready').filter(({ topic }) => isServed(cut, topic))).example,
    stoppedGroups: groupsOf(cut).filter((group) => !working.includes(group)),
  }
}

function destinationsLost(facts: VerdictFacts): Judged | undefined {
  const { nowMs, relays, counted } = facts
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
    sentence: capital(`${named('destination', destinations)} ${destinations.length === 1 ? 'is' : 'are'} unavailable.`),
    sinceMs: first.sinceMs,
    error: first.cause,
    action: `Fix what the error names. ${continues}`,
    event: longestDue(rowsIn(counted, 'ready').filter(({ topic }) => topics.includes(topic))).example,
  }
}

function betweenOwners({ nowMs, relays, counted }: VerdictFacts): Judged | undefined {
  for (const group of groupsOf(relays)) {
    const members = relays.filter((relay) => relay.group === group)
    const free = slotCount - sum(members.map(({ slots }) => slots))
    if (free <= 0) continue
    const { dueMs, example } = longestDue(rowsIn(counted, 'ready').filter(({ topic }) => isServed(members, topic)))
    return {
      cause: 'between-owners',
      severity: severityOf(dueMs),
      sentence: `No relay of the group ${group} owns ${String(free)} of its ${String(slotCount)} slots.`,
      sinceMs: example === null ? null : nowMs - dueMs,
      action: 'Wait for a heartbeat: a live relay then takes over. If none does, read the logs of the relays.',
      event: example,
    }
  }
  return undefined
}

/** Also the answer when nothing else explains the age of the oldest event, which a large backlog may hide from the counts. */
function slow({ nowMs, counted, blocked, relays, lastPublishedAtMs }: VerdictFacts): Judged | undefined {
  const longest = longestDue(rowsIn(counted, 'ready', 'scheduled'))
  const isBlocking = blocked.keys.length + blocked.pauses.length > 0
  const dueMs = Math.max(longest.dueMs, isBlocking ? 0 : (counted.oldestMs ?? 0))
  if (dueMs < lateMs) return undefined
  const silentMs = Math.min(dueMs, nowMs - (lastPublishedAtMs ?? -Infinity))
  const [limit] = relays.flatMap(({ state }) => state.limited ?? [])
  const judged = { cause: 'slow', severity: severityOf(dueMs), sinceMs: nowMs - dueMs, event: longest.example } as const
  const waited = `the oldest has waited ${span(dueMs)}`
  if (limit !== undefined)
    return {
      ...judged,
      sentence: `Events wait for the limit of ${String(limit.perSecond)} a second on ${limit.destination}; ${waited}.`,
      action: 'Wait, or raise maxPerSecond.',
    }
  if (silentMs < lateMs)
    return {
      ...judged,
      sentence: `The relays are behind; ${waited}.`,
      action:
        'Wait if the backlog shrinks. If it grows, add a relay, or find out what makes the broker or a handler slow.',
    }
  return {
    ...judged,
    sentence: `Events are ready, but none has been published for ${span(silentMs)}.`,
    action: 'Check whether the broker or a handler hangs. Then read the logs of the relays, and run `inorder doctor`.',
    stoppedGroups: silentMs < tooOldMs ? [] : groupsOf(relays),
  }
}

function held({ counted, blocked }: VerdictFacts): Judged | undefined {
  const keys = blocked.keys.filter(({ blockedBy }) => blockedBy.status === 'held')
  const first = keys[0]?.blockedBy
  if (first === undefined) return undefined
  const count = Math.max(keys.length, total(rowsIn(counted, 'held')))
  return {
    cause: 'held',
    severity: 'critical',
    sentence:
      count === 1 && !counted.more.failed
        ? `${capital(eventName(first))} failed, and is held: it blocks its key.`
        : capital(`${amount(count, counted.more.failed ? 'at least' : 'exactly', 'held event')} block their keys.`),
    sinceMs: first.failedAtMs,
    error: first.lastError,
    action: 'Fix the cause and requeue to keep the order, or discard to unblock the key.',
    event: first.id,
  }
}

function failed({ counted, failed: latest, firstFailedAtMs }: VerdictFacts): Judged | undefined {
  if (latest === undefined) return undefined
  const rows = rowsIn(counted, 'failed')
  const isOne = total(rows) === 1 && !counted.more.failed
  return {
    cause: 'failed',
    severity: 'critical',
    sentence: `${capital(isOne ? eventName(latest) : events(rows, counted))} failed, and will not be retried.`,
    sinceMs: firstFailedAtMs,
    error: latest.lastError,
    action: `Fix the cause, then requeue. Until then consumers do not get ${isOne ? 'this event' : 'these events'}.`,
    event: latest.id,
  }
}

/** A paused event is not retried, and `why` calls it paused. */
function retrying({ nowMs, counted, blocked, relays }: VerdictFacts): Judged | undefined {
  const isPaused = (event: { readonly topic: string; readonly lane?: string }): boolean =>
    blocked.pauses.some(({ topic, lane }) => topic === event.topic || lane === event.lane)
  const all = blocked.keys.map(({ blockedBy }) => blockedBy).filter(({ status }) => status === 'pending')
  const listed = all.filter((event) => !isPaused(event))
  const counts = rowsIn(counted, 'retrying')
  // The counts know only topics, so they are needed only for the events that are not listed.
  const rows = total(counts) > all.length ? counts.filter((row) => !isPaused(row)) : []
  const count = Math.max(listed.length, total(rows)) + blocked.uncounted.length
  if (count === 0) return undefined
  const [first] = listed.toSorted((a, b) => a.readyAtMs - b.readyAtMs)
  const [uncounted] = blocked.uncounted
  const forMs = Math.max(
    uncounted?.forMs ?? 0,
    nowMs - (first?.readyAtMs ?? nowMs),
    ...rows.map(({ ageMs }) => ageMs ?? 0),
  )
  const isOne = count === 1 && !counted.more.inLine
  const subject = first === undefined ? 'An event' : capital(eventName(first))
  return {
    cause: 'retrying',
    severity: severityOf(forMs),
    sentence: isOne
      ? `${subject} is retrying, and blocks its key.`
      : capital(`${amount(count, counted.more.inLine ? 'at least' : 'exactly', 'retrying event')} block their keys.`),
    sinceMs: nowMs - forMs,
    error: first?.lastError ?? uncounted?.cause ?? null,
    action: `Fix the cause, or discard the event to unblock its key.${relays.length === 0 ? ' No relay is running now.' : ''}`,
    event: first?.id ?? uncounted?.id ?? rows[0]?.example ?? null,
  }
}

function paused({ blocked: { pauses } }: VerdictFacts): Judged | undefined {
  const [first] = pauses
  if (first === undefined) return undefined
  const { topic, laneKey, heldBy, reason, heldAtMs } = first
  const what = topic === null ? (laneKey === null ? 'a key' : `the key ${laneKey}`) : `the topic ${topic}`
  return {
    cause: 'paused',
    severity: 'warning',
    sentence:
      pauses.length === 1
        ? `${heldBy ?? 'An operator'} paused ${what}${reason === null ? '' : `: ${reason}`}.`
        : `Operators paused ${String(pauses.length)} topics or keys.`,
    sinceMs: heldAtMs,
    action: 'Resume when the reason no longer applies.',
  }
}

const severityOf = (forMs: number): VerdictProblem['severity'] => (forMs > tooOldMs ? 'critical' : 'warning')
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
const total = (rows: readonly CountedRow[]): number => sum(rows.map(({ count }) => count))
const groupsOf = (relays: readonly RelayFacts[]): string[] => [...new Set(relays.map(({ group }) => group))]
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

function isServed(relays: readonly RelayFacts[], topic: string): boolean {
  return relays.some(({ topics }) => topics === null || topics.includes(topic))
}

function rowsIn({ rows }: CountedEvents, ...states: readonly CountedState[]): CountedRow[] {
  return rows.filter(({ state }) => states.includes(state))
}

function longestDue(rows: readonly CountedRow[]): { readonly dueMs: number; readonly example: string | null } {
  const [row] = rows.filter(({ dueMs }) => dueMs !== null).toSorted((a, b) => (b.dueMs ?? 0) - (a.dueMs ?? 0))
  return { dueMs: row?.dueMs ?? 0, example: row?.example ?? null }
}

function earliest(times: readonly (number | null)[]): number | null {
  const known = times.filter((time) => time !== null)
  return known.length === 0 ? null : Math.min(...known)
}

function amount(count: number, precision: 'exactly' | 'at least', noun: string): string {
  return `${precision === 'exactly' ? '' : 'at least '}${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
}

/** Of scheduled and retrying events only one is known to be due. */
function events(rows: readonly CountedRow[], { more }: CountedEvents): string {
  const isTimed = ({ state }: CountedRow): boolean => state === 'scheduled' || state === 'retrying'
  const isCut = rows.some((row) => (isTimed(row) ? row.count > 1 : row.state === 'failed' ? more.failed : more.inLine))
  return amount(sum(rows.map((row) => (isTimed(row) ? 1 : row.count))), isCut ? 'at least' : 'exactly', 'event')
}

function eventName({ id, key }: EventFacts): string {
  return `event #${id}${key === null ? '' : ` of ${key}`}`
}

/** `the topic a`, `the topics a, b, c and 2 more` */
function named(noun: string, names: readonly string[]): string {
  const more = names.length > 3 ? ` and ${String(names.length - 3)} more` : ''
  return `the ${noun}${names.length === 1 ? '' : 's'} ${names.slice(0, 3).join(', ')}${more}`
}
