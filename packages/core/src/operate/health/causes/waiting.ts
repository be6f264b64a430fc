import { kindText, unknownTypes } from '../../../contract/handler-set.ts'
import { consumerOfSchema } from '../../../kit/printed-command.ts'
import { awaitsFirstEvent, joinedLate, lateStartOf, needsAdvice } from '../../../postgres/schema/late-start.ts'
import type { Vocabulary } from '../../../postgres/schema/vocabulary.ts'
import type { EventFacts, LineFacts } from '../../inspect/event-facts.sql.ts'
import { rowsIn, total, type VerdictFacts } from '../facts.ts'
import { type DoctorEntry, type Judged, severityOf } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

/** A destination that a replica reports as unavailable, because its events wait for a handler or a backfill. */
interface ReportedWait extends DoctorEntry {
  readonly destination: string
  readonly sinceMs: number | null
  /** How long it had lasted at the heartbeat that has reported it. */
  readonly forMs?: number
  readonly cause: string
}

const kind = { cause: 'unavailable', check: 'relay-publishers' } as const

/** Reports the waits that need a person. The wait for the copies of an earlier topic ends by itself, so it is no problem. */
export function waiting(facts: VerdictFacts, reported: readonly ReportedWait[]): (Judged | undefined)[] {
  return [...waitsForPast(facts, reported), waitsForHandler(facts, reported)]
}

/** The sentence of the verdict takes at most this many kinds of event from the counts. */
const mostKinds = 20

const deployHandler =
  'Deploy a version of the consumer that has a handler for each of these types, or a handler of null to ignore it. The events and their keys then continue in order.'

function waitsForHandler(
  { nowMs, relays, counted }: VerdictFacts,
  reported: readonly ReportedWait[],
): Judged | undefined {
  const entries = reported.filter(({ destination }) => destination === unknownTypes)
  const [first] = entries
  if (first === undefined) return undefined
  const replicas = relays.filter(({ state }) =>
    state.unavailable?.some(({ destination }) => destination === unknownTypes),
  )
  const rows = counted.rows.filter(({ wait }) => wait?.waitsFor === 'handler')
  // The counts may be a sample, and the lists of the replicas may be some seconds old.
  const ofRows = rows.slice(0, mostKinds).map(({ topic, wait }) => kindText({ topic, type: wait?.type ?? null }))
  const kinds = [...new Set([...replicas.flatMap(({ state }) => state.withoutHandler ?? []), ...ofRows])]
  return {
    ...kind,
    severity: severityOf(nowMs - (first.sinceMs ?? nowMs)),
    sentence: `Events${kinds.length === 0 ? '' : ` of ${kinds.join(', ')}`} wait, because the consumer has no handler for them.`,
    sinceMs: first.sinceMs,
    error: first.cause,
    action: deployHandler,
    entries,
    event: rows.toSorted((a, b) => (b.ageMs ?? 0) - (a.ageMs ?? 0))[0]?.example ?? null,
  }
}

/** Reports each topic that the consumer has joined late. A replica forgets its wait in a restart, so the oldest event counts too. */
function waitsForPast(facts: VerdictFacts, reported: readonly ReportedWait[]): Judged[] {
  const { nowMs, counted } = facts
  const waits = reported.flatMap((entry) => {
    const late = lateStartOf(entry.destination)
    return late === undefined ? [] : { entry, topic: late.topic, isLate: needsAdvice(late, entry.forMs ?? 0) }
  })
  return [...Map.groupBy(waits, ({ topic }) => topic)].map(([topic, ofTopic]) => {
    const entries = ofTopic.map(({ entry }) => entry)
    const oldestMs = counted.rows.find((row) => row.topic === topic && row.wait?.waitsFor === 'past')?.ageMs ?? 0
    const wait = { ...kind, sinceMs: Math.min(entries[0]?.sinceMs ?? nowMs, Math.round(nowMs - oldestMs)), entries }
    return ofTopic.some(({ isLate }) => isLate)
      ? { ...wait, ...lateStart(facts, topic) }
      : { ...wait, severity: 'warning', ...awaitsFirstEvent(topic) }
  })
}

export function lateStart(
  { counted, terms }: VerdictFacts,
  topic: string,
): Pick<Judged, 'severity' | 'sentence' | 'action' | 'lateStart'> {
  const consumer = consumerOfSchema(terms.schema)
  const blocked = rowsIn(counted, 'blocked').filter((row) => row.topic === topic)
  const events = { count: total(blocked), more: counted.more.inLine }
  return { severity: 'critical', ...joinedLate(topic, consumer), lateStart: { topic, consumer, events } }
}

/** For an event that waits for a handler or a backfill, or is behind such an event. */
export function whyWaiting(event: EventFacts, line: LineFacts | undefined, terms: Vocabulary): WhyAnswer | undefined {
  const first = line?.stop ?? { ...event, waitsFor: line?.waitsFor }
  const state = 'unavailable'
  switch (first.waitsFor) {
    case undefined:
      return undefined
    case 'handler':
      return {
        state,
        sentence: `Its key waits at an event without a handler. This costs no attempts. The replica has no handler for events of ${kindText(first)}.`,
        action: deployHandler,
      }
    case 'earlier-copies':
      return {
        state,
        sentence:
          'It waits until the consumer has handled the copies that come before it in a backfill of several topics. This costs no attempts.',
        action: 'Wait, or end what stops those topics. The replica then handles everything automatically, in order.',
      }
    case 'past': {
      const isLate = line?.owner?.state.unavailable?.some(({ destination, forMs }) => {
        const late = lateStartOf(destination)
        return late?.topic === event.topic && needsAdvice(late, forMs)
      })
      const advice = joinedLate(event.topic, consumerOfSchema(terms.schema))
      return { state, ...(isLate === true ? advice : awaitsFirstEvent(event.topic)) }
    }
  }
}
