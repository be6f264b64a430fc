import { canHandle, type EventKind, handlerIn } from '../../contract/handler-set.ts'
import { lateMs } from '../health/problem.ts'
import type { Arrivals, InboxRecord, KnownSource } from '../inspect/record.sql.ts'
import { currentDeployments, mistypedHandler, ranDuring, type TimeRange, unusedHandlers } from '../inspect/record.ts'
import type { SentRow } from './deliveries.sql.ts'

// These pure functions answer from the record of an inbox whether an absent event should have arrived. Times are microseconds.

/** The record, completed with what the other tables of the inbox say about the time before the record. */
export interface InboxHistory extends InboxRecord {
  /** The first start of a consumer with `startAt: 'now'`, which earlier releases stored too. */
  readonly firstStart: number | undefined
}

type Expectation = 'missing' | 'beforeStart' | 'unknown' | 'unwanted'

/** A queue's name says nothing about its topics. If all events of a topic were lost, only an unused handler points to them. */
export function isRead(record: InboxRecord, { topic, type }: EventKind): boolean {
  if (hasReceived(record, topic) || record.sources.some(({ name }) => name === topic)) return true
  return unusedHandlers(record).some((name) => name === topic || name === type)
}

/** Whether the consumer reads a source whose topics cannot be told from its name. */
function mayReadAnyTopic(record: InboxRecord): boolean {
  return currentDeployments(record).some(
    ({ sources }) => sources?.some(({ name }) => !hasReceived(record, name)) ?? true,
  )
}

/** Whether a comparison is incomplete without this kind, because the consumer has a handler for it and receives it, or may receive it. */
export function isBlindSpot(record: InboxRecord, kind: EventKind, leftOutBy: 'filter' | 'record'): boolean {
  const sets = currentDeployments(record).map(({ handlers }) => handlers)
  if (leftOutBy === 'record') return mayReadAnyTopic(record) && sets.some((set) => handlerIn(set, kind) !== undefined)
  const isReceived =
    record.sources.some(({ name }) => name === kind.topic) ||
    record.arrivals.some(({ topic, type }) => topic === kind.topic && (type ?? kind.type) === kind.type)
  return isReceived && sets.some((set) => canHandle(set, kind))
}

/** Decides what it means that the inbox does not have an event. */
export function expectationOf(history: InboxHistory, sent: SentRow): Expectation {
  if (!isWanted(history, sent)) return 'unwanted'
  const arrivals = history.arrivals.filter(({ topic }) => topic === sent.topic).sort((a, b) => a.firstAt - b.firstAt)
  const sources = firstSources(history, sent.topic, arrivals[0])
  if (isAfterLastRead(history, sent, sources, arrivals)) return mayReadAnyTopic(history) ? 'unknown' : 'unwanted'
  const answers = new Set(sources.map((source) => bySource(source, sent)))
  const [agreed = 'unknown'] = answers.size === 1 ? answers : []
  if (agreed === 'beforeStart' && mayHaveReadBefore(history, sent, sources)) return 'unknown'
  const answer = agreed === 'unknown' ? byEvidence(history, sent, sources, arrivals[0]) : agreed
  return answer === 'missing' ? byFirstHandler(history, sent, arrivals) : answer
}

const hasReceived = ({ arrivals }: InboxRecord, name: string): boolean => arrivals.some(({ topic }) => topic === name)

/** When the broker first got an event. A relay stores `published_at` a moment later, and a replay overwrites it. */
function firstSent({ isRequeued, createdAt, readyAt, at }: SentRow): TimeRange {
  return [isRequeued ? createdAt : Math.min(at, Math.max(readyAt, at - 1000 * lateMs)), at]
}

function byStart(start: number, sent: SentRow): Expectation {
  const [earliest, latest] = firstSent(sent)
  if (earliest >= start) return 'missing'
  return sent.isRequeued && latest >= start ? 'unknown' : 'beforeStart'
}

/** An event is wanted if it has a handler now, or had one when it was published. If no handlers are known, every event is wanted. */
function isWanted(record: InboxRecord, sent: SentRow): boolean {
  const { deployments, arrivals, since, hasEarlierPast } = record
  if (deployments.length === 0) return true
  const able = deployments.filter(({ handlers }) => canHandle(handlers, sent))
  if (able.some((each) => each.until === null || ranDuring(each, firstSent(sent)))) return true
  const isEarlier = hasEarlierPast && firstSent(sent)[0] < (since ?? Infinity)
  if (
    isEarlier &&
    arrivals.some(({ topic, type, wasHandled }) => wasHandled === true && (type ?? topic) === (sent.type ?? sent.topic))
  )
    return true
  return mistypedHandler(record, sent) !== undefined
}

/** Returns the sources through which a topic can first have come. A later source, such as a new broker, does not move its start. */
function firstSources(record: InboxRecord, topic: string, first: Arrivals | undefined): readonly KnownSource[] {
  const early = record.sources.filter(({ readFrom }) => readFrom <= (first?.firstAt ?? Infinity))
  const possible = early.length > 0 ? early : record.sources
  const named = possible.filter(({ name }) => name === topic)
  const unexplained = possible.filter(({ name }) => !hasReceived(record, name))
  const likely = [named, unexplained].find((list) => list.length > 0) ?? possible
  // The topic arrived before any source was recorded, so these sources do not say where it began.
  const wasReadBefore = early.length === 0 && (record.hasEarlierPast || record.deployments[0]?.sources === null)
  return wasReadBefore ? likely.map((source) => ({ ...source, began: 'unknown' })) : likely
}

function bySource({ began, beganAt }: KnownSource, sent: SentRow): Expectation {
  if (began === 'unknown') return 'unknown'
  return began === 'oldest' ? 'missing' : byStart(beganAt, sent)
}

/**
 * An inbox that finds a used group or a queue takes the earlier reader for another program. But if the inbox existed when the event
 * was published, it may have been that reader itself, and was then restored from a backup that is older than its first start.
 */
function mayHaveReadBefore({ since }: InboxRecord, sent: SentRow, sources: readonly KnownSource[]): boolean {
  return sent.at >= (since ?? Infinity) && sources.some(({ began }) => began === 'position')
}

/** Without a known start, an event is missing only if the consumer was running by then, or has received an older event of its topic. */
function byEvidence(
  history: InboxHistory,
  sent: SentRow,
  sources: readonly KnownSource[],
  first: Arrivals | undefined,
): Expectation {
  const byFirstStart = byStart(history.firstStart ?? -Infinity, sent)
  if (byFirstStart !== 'missing') return byFirstStart
  const readFrom = sources.at(-1)?.readFrom ?? history.deployments[0]?.since ?? Infinity
  // The partitions of a group that another program left do not all stand at the same time, so an older event proves nothing there.
  const isTakenOver = sources.some(({ began }) => began === 'position')
  const receivedFrom = (isTakenOver ? first?.firstAt : first?.firstCreatedAt) ?? Infinity
  return firstSent(sent)[0] >= Math.min(readFrom, receivedFrom) ? 'missing' : 'unknown'
}

/**
 * A queue often gets a new binding together with a new handler, and then older events of that kind were never sent to it. But the
 * record looks the same after a restore from a backup that is older than the handler, and then those events are lost.
 */
function byFirstHandler(
  { deployments, sources }: InboxRecord,
  sent: SentRow,
  arrivals: readonly Arrivals[],
): Expectation {
  const first = deployments.find(({ handlers }) => canHandle(handlers, sent))
  if (first === undefined || first === deployments[0]) return 'missing'
  if (sources.some(({ name, began }) => name === sent.topic && (began === 'oldest' || began === 'time')))
    return 'missing'
  const received = arrivals.find(({ type }) => type === sent.type)
  return byStart(Math.min(first.since, received?.firstCreatedAt ?? Infinity), sent) === 'missing'
    ? 'missing'
    : 'unknown'
}

/** Whether the consumer had given up a source of the event's topic by then, and has not received the topic since. */
function isAfterLastRead(
  { deployments }: InboxRecord,
  sent: SentRow,
  sources: readonly KnownSource[],
  arrivals: readonly Arrivals[],
): boolean {
  return sources.some((source) => {
    const readers = deployments.filter(
      (each) => each.sources?.some(({ name }) => name === source.name || name === sent.topic) ?? true,
    )
    const end = Math.max(...readers.map(({ until }) => until ?? Infinity))
    return readers.length > 0 && sent.at > end && !arrivals.some(({ firstAt, lastAt }) => (lastAt ?? firstAt) > end)
  })
}
