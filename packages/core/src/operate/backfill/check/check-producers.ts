import type { SqlSession } from '../../../contract/sql-client.ts'
import { printedFlags } from '../../../kit/printed-command.ts'
import { isUuid } from '../../../kit/uuid.ts'
import { plural } from '../../../kit/wording.ts'
import { renewOriginSql, unnamedOrigin } from '../../../postgres/schema/origin.sql.ts'
import { readFacts } from '../../inspect/event-facts.sql.ts'
import { readSent, sentByEventIdStatement } from '../../verify/deliveries.sql.ts'
import { askEnd } from '../../verify/read-ends.ts'
import type { Backfill, BackfillParts } from '../backfill-parts.ts'
import { refuse } from '../refuse.ts'
import {
  hasWaitingEventStatement,
  messagesOfAPage,
  otherOriginsStatement,
  recentMessagesStatement,
} from './check-producers.sql.ts'

export function refuseTwins(parts: BackfillParts): void {
  const twin = parts.find(({ origin }, index) => parts.findIndex((other) => other.origin === origin) < index)
  if (twin !== undefined)
    refuse(
      `Two of the outboxes have the origin ${twin.origin}, so the inbox cannot tell their events apart.`,
      twin.origin === unnamedOrigin
        ? 'Upgrade their producers from version 0.12 first.'
        : `Check the addresses. If one database is a copy of the other, run this in the copy, restart its relays, and let the consumer read its backlog: ${renewOriginSql(twin.outbox.names, twin.topic)}`,
    )
}

/** A topic gets its origin at its first sending. The inbox could not match the messages of earlier events with a backfill that lacks that origin. */
export async function refuseUnsentEvents(outbox: Backfill['outbox'], topic: string): Promise<void> {
  if ((await askEnd(outbox, hasWaitingEventStatement(outbox.names, topic))).length > 0)
    refuse(
      `The outbox has events of ${topic}, but no relay of this version has sent that topic yet. The consumer could not recognise their messages after the backfill.`,
      'Let a relay publish an event of the topic, and run the backfill again.',
    )
}

/** A backfill replaces the whole topic, so it needs every outbox from which the inbox has had an event of that topic. */
export async function requireAllOrigins(session: SqlSession, parts: BackfillParts): Promise<void> {
  const [{ inbox, topic, replaces }, origins] = [parts[0], parts.map(({ origin }) => origin)]
  const { rows } = await session.run(otherOriginsStatement(inbox.names, topic, [...origins, ...replaces]))
  const others = rows as readonly [origin: string, since: string, key: string | null][]
  if (others.length === 0) return
  const described = others.slice(0, 5).map(([origin, since, key]) => {
    const who =
      origin === unnamedOrigin ? 'version 0.12 or from another program' : `the origin ${origin} since ${since}`
    return `from ${who}${key === null ? '' : `, last with the key ${key}`}`
  })
  refuse(
    `The consumer has had events of ${topic} that do not name these outboxes: ${described.join('; ')}${others.length > 5 ? '; and more' : ''}. A backfill would delete those events, and a reset their effects.`,
    `Give every outbox that writes the topic. If these outboxes have sent those events before an upgrade, or if their producer is gone, add ${printedFlags({ replaces: [...replaces, ...others.map(([origin]) => origin)] }).join(' ')}.`,
  )
}

/** An outbox has every event of its own that is younger than `youngerThanMs`, unless the event precedes its first row. */
export interface KeptEvents extends Backfill {
  readonly youngerThanMs: number
  readonly firstId: number
  readonly firstCreatedAt: number
}

interface Message {
  readonly id: string
  readonly eventId: string
  readonly origin: string | null
  readonly outboxId: number | null
  readonly createdAt: number
  readonly ageMs: number
}

const isKept = ({ outboxId, createdAt, ageMs }: Message, kept: KeptEvents): boolean =>
  ageMs < kept.youngerThanMs && !((outboxId ?? Infinity) < kept.firstId && createdAt <= kept.firstCreatedAt)

/** A physical copy, as for staging, has the origin of its original, and `replaces` can be a mistake. So the events are looked up too. */
export async function requireRecentEvents(parts: BackfillParts<KeptEvents>): Promise<void> {
  const [{ inbox, topic, signal }, origins] = [parts[0], new Set<unknown>(parts.map(({ origin }) => origin))]
  const mayBeFrom = ({ origin }: Message, part: KeptEvents): boolean => origin === part.origin || !origins.has(origin)
  // The inbox is read first, so that the outboxes have every event that the inbox had.
  async function check(after?: string): Promise<string | undefined> {
    signal.throwIfAborted()
    const messages = readFacts<Message>(await askEnd(inbox, recentMessagesStatement(inbox.names, topic, after)))
    let lacking = messages.filter((each) => parts.every((part) => !mayBeFrom(each, part) || isKept(each, part)))
    for (const part of parts) {
      const ids = lacking.flatMap((each) => (mayBeFrom(each, part) && isUuid(each.eventId) ? each.eventId : []))
      const rows = ids.length === 0 ? [] : await askEnd(part.outbox, sentByEventIdStatement(part.outbox.names, ids))
      const sent = new Set(readSent(rows).map(({ eventId }) => eventId))
      lacking = lacking.filter(({ eventId }) => !sent.has(eventId))
    }
    const examples = lacking.slice(0, 3).map(({ eventId }) => eventId)
    if (lacking.length > 0)
      refuse(
        `The consumer has ${plural(lacking.length, 'recent event')} of ${topic} that ${parts.length > 1 ? 'these outboxes lack' : 'this outbox lacks'}, such as ${examples.join(', ')}.`,
        'Check that no address leads to a copy of a database, and that no producer is left out. If a restore or a discard has removed events from an outbox, discard those that still wait in the inbox. Handled events count until 100 newer events of the topic have arrived.',
      )
    return messages[messagesOfAPage - 1]?.id
  }
  await check()
  for (let after: string | undefined = '0'; after !== undefined;) after = await check(after)
}
