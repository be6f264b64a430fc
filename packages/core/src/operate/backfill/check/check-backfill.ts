import type { SqlSession } from '../../../contract/sql-client.ts'
import { named } from '../../../kit/wording.ts'
import { namesOf } from '../../../postgres/schema/names.ts'
import { isEvent } from '../../../postgres/schema/rows.sql.ts'
import { sum } from '../../health/facts.ts'
import { readWholeHistory } from '../../inspect/known-retentions.ts'
import type { InboxRecord } from '../../inspect/record.sql.ts'
import { readRecord } from '../../inspect/record.ts'
import { withReading } from '../../reading.ts'
import { listSchemas } from '../../schemas.ts'
import type { BackfillReport } from '../backfill-options.ts'
import { type Backfill, type BackfillParts, eachOutbox } from '../backfill-parts.ts'
import { copiesOf } from '../read/copies.ts'
import { fatesOf } from '../read/past.ts'
import { checkHandlers } from '../read/query-rows.ts'
import { onNewSnapshots } from '../read/snapshots.ts'
import { refuse } from '../refuse.ts'
import {
  countErasedStatement,
  firstRowStatement,
  hasEffectsStatement,
  hasReceivedStatement,
  hasTopicStatement,
  mayReadStatement,
  topicStateStatement,
} from './check-backfill.sql.ts'
import { type KeptEvents, refuseTwins, requireAllOrigins, requireRecentEvents } from './check-producers.ts'
import { compareWithLiveEvents } from './compare-query.ts'
import { withTrial } from './trial.ts'

/** What the checks have learned about the backfill of one topic. */
export interface BackfillPlan extends Pick<BackfillReport, 'types' | 'copied' | 'replaced' | 'erased'> {
  readonly receivedTopics: readonly string[]
  /** How long the outbox keeps a published event of the topic, in ms. */
  readonly keptMs: number
}

/** Finds the mistakes that would leave a wrong table, and counts what the backfill would do. It changes nothing. */
export async function checkBackfill(parts: BackfillParts): Promise<BackfillPlan> {
  const [backfill] = parts
  const { inbox, topic, query } = backfill
  refuseTwins(parts)
  const { record, replaced } = await withReading(inbox, inbox, async (session) => {
    const [unhandled, wasFromQuery] = (await session.run(topicStateStatement(inbox.names, topic))).rows[0] ?? []
    if (wasFromQuery === 't' && query === undefined)
      refuse(
        `The last backfill of ${topic} came from a query, so the events of the outbox may lack rows that the consumer has.`,
        'Give a query for the rows of the producer.',
        'query',
      )
    await requireReset(session, backfill)
    await requireResetForOthers(session, backfill)
    return { record: await readRecord(session, inbox.names), replaced: Number(unhandled) }
  })
  const outboxes = await eachOutbox(parts, (part) => checkOutbox(part, record))
  const isRead =
    record.arrivals.some((each) => each.topic === topic) || record.sources.some(({ name }) => name === topic)
  if (!isRead && !outboxes.some(({ isKnown }) => isKnown))
    refuse(
      `Neither the outbox nor the consumer has an event of the topic ${topic}.`,
      'Check its spelling. If the topic is new, wait for its first event.',
    )
  await requireRecentEvents(outboxes)
  await withReading(inbox, inbox, (session) => requireAllOrigins(session, parts))
  backfill.tell('count')
  const counts = new Map<string | null, number>()
  const erased = await eachOutbox(parts, (part) => readAll(part, counts))
  const [types, copied] = [[...counts.keys()].sort(), sum([...counts.values()])]
  requireEvents(backfill, copied)
  checkHandlers(backfill, types)
  if (query !== undefined) requireRightTopic(topic, types, record)
  return {
    types: types.map((type) => ({ topic, type, events: counts.get(type) ?? 0 })),
    copied,
    replaced,
    erased: sum(erased),
    keptMs: Math.min(...outboxes.map(({ keptMs }) => keptMs)),
    receivedTopics: record.arrivals.filter(isEvent).map((each) => each.topic),
  }
}

/** Counts and tries all that one outbox would contribute. Resolves with the number of its erased events. */
function readAll(part: Backfill, counts: Map<string | null, number>): Promise<number> {
  const { outbox, query, hasDefinitions } = part
  const onSnapshot = onNewSnapshots()
  return onSnapshot(part, async (snapshot) => {
    const comparison = query === undefined ? undefined : await compareWithLiveEvents(snapshot, part, query)
    await withTrial(part, async (tryPage) => {
      for await (const page of copiesOf(snapshot, part)) {
        for (const { type } of page) counts.set(type, (counts.get(type) ?? 0) + 1)
        comparison?.see(page)
        const fates = hasDefinitions && query === undefined ? await fatesOf(part, page) : []
        if (hasDefinitions) await tryPage(page.filter((_, at) => fates[at] !== 'removed'))
        part.tell('count', sum([...counts.values()]))
      }
    })
    comparison?.end()
    return comparison ? 0 : Number((await snapshot.run(countErasedStatement(outbox.names, part))).rows[0]?.[0])
  })
}

export async function requireReset(session: SqlSession, { inbox, topic, reset }: Backfill): Promise<void> {
  if (reset === undefined && (await session.run(hasEffectsStatement(inbox.names, topic))).rows[0]?.[0] === 't')
    refuse(
      `The consumer has already handled events of ${topic}, and a backfill would repeat their effects.`,
      'Give a reset, which is a statement that deletes what its handlers have written.',
      'reset',
    )
}

/** A renamed consumer has an empty inbox and full tables. An inbox that this role cannot read may be its old one. */
async function requireResetForOthers(session: SqlSession, { inbox, topic, reset }: Backfill): Promise<void> {
  if (reset !== undefined) return
  for (const { schema, isInbox } of await listSchemas(session, ['*'])) {
    if (!isInbox || schema === inbox.names.schema) continue
    const names = namesOf(schema)
    const [readsEvents, readsTopics] = (await session.run(mayReadStatement(names))).rows[0] ?? []
    const question =
      readsEvents === 't'
        ? hasEffectsStatement(names, topic)
        : readsTopics === 't' && hasReceivedStatement(names, topic)
    if (question !== false && (await session.run(question)).rows[0]?.[0] !== 't') continue
    refuse(
      `The inbox ${schema} in the same database ${readsEvents === 't' ? 'has' : 'may have'} handled events of ${topic}. If that was this consumer under another name, a backfill would repeat their effects.`,
      'Give a reset, which is a statement that empties the tables to which its handlers of this topic write.',
      'reset',
    )
  }
}

function checkOutbox(
  backfill: Backfill,
  { arrivals }: InboxRecord,
): Promise<KeptEvents & { readonly keptMs: number; readonly isKnown: boolean }> {
  const { outbox, topic } = backfill
  return withReading(outbox, outbox, async (session) => {
    const [hasTopic, hasEvents] = (await session.run(hasTopicStatement(outbox.names, topic))).rows[0] ?? []
    const history = await readWholeHistory(session, outbox.names)
    const keptMs = history.keptMs(topic)
    if (keptMs < 60_000)
      refuse(
        `A backfill needs the outbox to keep the published events of ${topic} for at least a minute, but it keeps them for ${String(keptMs)} ms.`,
        'Raise retainPublishedMs of the relays until the backfill is done.',
      )
    const [firstId, firstCreatedAt] = (await session.run(firstRowStatement(outbox.names))).rows[0] ?? []
    return {
      ...backfill,
      keptMs,
      isKnown: hasTopic === 't' || (hasEvents !== 't' && !arrivals.some(isEvent)),
      // The margin covers the duration of the check, and the difference between two clocks.
      youngerThanMs: 0.75 * history.wholeMs(topic),
      firstId: Number(firstId),
      firstCreatedAt: Number(firstCreatedAt),
    }
  })
}

/** Without any event, a reset would only empty the tables, and a query would only drop the past. */
export function requireEvents({ topic, query, reset }: Backfill, events: number): void {
  if (events === 0 && (reset ?? query) !== undefined)
    refuse(
      `${query === undefined ? `The outbox has no event of ${topic} to copy` : `The query of ${topic} returns no row`}, so ${reset === undefined ? 'every key would begin in the middle' : 'the reset would leave the tables empty'}.`,
      'Check the address of the outbox, and the conditions that select the events.',
    )
}

function requireRightTopic(topic: string, types: readonly (string | null)[], { arrivals }: InboxRecord): void {
  const topics = arrivals.filter(({ type }) => type !== null && types.includes(type)).map((each) => each.topic)
  if (topics.length > 0 && !arrivals.some((each) => each.topic === topic))
    refuse(
      `The query returns types that the consumer has received only in ${named('topic', [...new Set(topics)])}.`,
      `Check that ${topic} is the topic of these rows.`,
    )
}
