import { compareTables, startConsumerAfter, type Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import { named, plural, span } from '../../../kit/wording.ts'
import { type CountedRow, lateMs } from '../../inspect/count-events.sql.ts'
import type { EventFacts, LineFacts } from '../../inspect/event-facts.sql.ts'
import { isServed, longestDue, rowsIn, sightedRows, total, type VerdictFacts } from '../facts.ts'
import { events, time } from '../phrases.ts'
import { type DoctorEntry, type Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'
import { findSlowDatabase } from './slow-database.ts'

/**
 * A new event is no problem yet: `relayMany` starts the relay of an outbox when it has work. An inbox needs no event for it:
 * without a replica, its events wait at the broker.
 */
export function noRelay(facts: VerdictFacts): Judged | undefined {
  const { nowMs, counted, relays, lastLeaseMs, lastPublishedAtMs, terms } = facts
  const due = counted.rows.filter(({ topic, dueMs }) => dueMs !== null && !isServed(relays, topic))
  const sighted = sightedRows(facts).filter(({ topic }) => !isServed(relays, topic))
  const unserved = [...due, ...sighted.filter(({ topic }) => !due.some((row) => row.topic === topic))]
  const { dueMs, example } = longestDue([...due, ...sighted])
  const effect = unserved.length === 0 ? '' : `, so ${events(unserved, counted)} cannot be published`
  const judged = {
    cause: 'no-relay',
    severity: terms.isInbox || dueMs >= lateMs ? 'critical' : 'remark',
    sinceMs: example === null ? (lastLeaseMs ?? null) : nowMs - dueMs,
    event: example,
  } as const
  if (relays.length > 0) {
    const kept = counted.rows.filter(({ topic, state }) => state !== 'failed' && !isServed(relays, topic))
    const topics = topicsOf([...kept, ...unserved])
    if (topics.length === 0) return undefined
    return {
      ...judged,
      sentence: `No relay serves ${named('topic', topics)}${effect}.`,
      action: 'Start a relay for these topics, or add them to a relay group.',
      check: 'topics',
      entries: topics.map((topic) => ({
        severity: 'error',
        evidence: { topic, events: Math.max(1, total(kept.filter((row) => row.topic === topic))) },
      })),
    }
  }
  const obstacle =
    facts.isReadOnly === true ? readOnly(terms) : lastLeaseMs === undefined ? undefined : findSlowDatabase(facts)
  // Relays that run cannot renew their leases in such a database, so to start one would not help.
  if (obstacle !== undefined)
    return {
      ...judged,
      sentence: `${obstacle.what}, and no ${terms.relay} has renewed its lease${effect}.`,
      action: obstacle.action,
      check: 'relays',
      entries: [{ ...noneAlive(facts), advice: obstacle.action }],
    }
  const isIdle = !terms.isInbox && unserved.length === 0 && rowsIn(counted, 'ready').length === 0
  // A replica that stops in an orderly way leaves no lease.
  const last = lastPublishedAtMs === null ? '' : ` The last event was handled ${span(nowMs - lastPublishedAtMs)} ago.`
  // A relay that gets no answer in time cannot report that, and leaves the same trace as one that has crashed.
  const ifRunning =
    lastLeaseMs === undefined
      ? ''
      : ` If a ${terms.relay} is running, its log says why it has no lease, for example because the database is slow or does not answer it.`
  const hints = `${terms.isInbox && judged.sinceMs === null ? last : ''}${ifRunning}`
  return {
    ...judged,
    sentence: terms.isInbox
      ? 'No replica of the consumer is running, so no event is received or handled.'
      : `No relay is running${effect}.`,
    action: `${terms.startRelay}${hints}`,
    ...(terms.isInbox && { actionIfNothingIsKept: `${startConsumerAfter(compareTables)}${hints}` }),
    check: 'relays',
    entries: [
      { ...noneAlive(facts), advice: `${isIdle ? adviceWhenIdle(terms) : terms.startRelayCommand}${ifRunning}` },
    ],
  }
}

function readOnly({ relay }: Vocabulary): { readonly what: string; readonly action: string } {
  const action = `If this server is a standby, ask its primary. Otherwise make the database writable, and running ${relay}s continue by themselves.`
  return { what: 'The database is read-only', action }
}

const topicsOf = (rows: readonly CountedRow[]): string[] => [...new Set(rows.map(({ topic }) => topic))]

function noneAlive({ counted, lastLeaseMs, terms }: VerdictFacts): DoctorEntry {
  const waiting = total(rowsIn(counted, 'ready'))
  return {
    severity: waiting > 0 || terms.isInbox ? 'error' : 'warning',
    what: `No ${terms.relay} is alive${waiting > 0 ? `, and ${counted.more.inLine ? 'at least ' : ''}${plural(waiting, 'event is', 'events are')} waiting to be ${terms.published}` : ''}.`,
    evidence: {
      waiting,
      oldestMs: counted.oldestMs === null ? null : Math.round(counted.oldestMs),
      lastLease: lastLeaseMs === undefined ? null : time(lastLeaseMs),
    },
  }
}

/** The finding stays a warning, because an idle outbox of `relayMany` looks the same as an outbox whose relay nobody has started. */
function adviceWhenIdle({ startRelayCommand }: Vocabulary): string {
  return `If relayMany or relay run --schemas is running for this outbox, do nothing, because they stop idle relays. Otherwise, new events will wait. ${startRelayCommand}`
}

export function whyNoRelay(
  { topic }: EventFacts,
  line: LineFacts | undefined,
  terms: Vocabulary,
): WhyAnswer | undefined {
  if (line?.groups.some(({ relays }) => relays > 0)) return undefined
  return {
    state: 'no-relay',
    sentence: `No live ${terms.relay} serves the topic ${topic}.`,
    action: terms.startRelayForTopic,
  }
}
