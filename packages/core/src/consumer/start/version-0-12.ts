import { hasUnknownPast, unnamedOrigin } from '../../postgres/schema/origin.sql.ts'
import {
  deploymentsWithHandler,
  firstSince,
  graceMs,
  type StartFacts,
  type StartQuestion,
  type TopicDeployment,
} from './start-facts.ts'

// This file serves the consumers that began with version 0.12 or earlier, and the messages of those versions, which have no origin.
// Brokers and inboxes keep such messages long after an upgrade.

/** The further facts about a topic that only this file needs. */
export interface Version012Facts {
  /** Whether version 0.12 has found that the consumer is not late, or has given it `startAt`. */
  readonly wasNeverLate: boolean
  /** Whether replicas ran before the inbox began to record its deployments. */
  readonly hasEarlierPast: boolean
  /** When the oldest event of the topic's first batch was created. */
  readonly firstCreatedAt: number | null
  /** Whether the consumer has begun its very first topic with one of an outbox's first 1,000 events. Version 0.12 would then wait for no other topic. */
  readonly hasYoungTopic: boolean
  /** Whether the messages of the topic that have no origin wait for a backfill. */
  readonly waitsForUnnamed: boolean
  readonly waitsForSome: boolean
  /** Whether the consumer handles some origin of the topic. This fact and the next leave out what it handles because of `startAt`. */
  readonly handlesSome: boolean
  /** Whether it handles the messages of the topic that have no origin. */
  readonly handlesUnnamed: boolean
  /** Whether it has one of an outbox's first 1,000 events without an origin, but no such message has had its turn yet. */
  readonly hasUndecidedFirst: boolean
}

type AllFacts = StartFacts & Version012Facts

/** Whether a consumer may begin with an undecided origin because of version 0.12. */
export function continuesVersion012(question: StartQuestion, facts: AllFacts): boolean {
  const handling = deploymentsWithHandler(question.topic, facts)
  if (!facts.waitsForSome && handling.some((each) => hasLetBegin(each, facts))) return true
  const joinedAt = firstSince(handling, facts)
  if (question.origin === unnamedOrigin) return seemsInTime(question.createdAt, facts, joinedAt)
  // The migration of an outbox gives the topics that it has already sent such an origin. It shares the answer of the earlier messages.
  if (!hasUnknownPast(question.origin)) return false
  const { handlesUnnamed, hasUndecidedFirst, firstCreatedAt } = facts
  return (
    handlesUnnamed || (hasUndecidedFirst && seemsInTime(firstCreatedAt ?? 0, { ...facts, hasFirst: true }, joinedAt))
  )
}

/** Whether this is a deployment of an earlier version, which has handled the topic or would have handled it. */
function hasLetBegin({ handlers, since, until }: TopicDeployment, facts: AllFacts): boolean {
  const { hasEarlierPast, deployments, wasNeverLate, firstArrivedAt, now } = facts
  // The first recorded deployment stands for the unrecorded deployments before it.
  if (hasEarlierPast && since === firstSince(deployments, facts)) return true
  return handlers.decidesStart !== true && (wasNeverLate || (firstArrivedAt ?? now) <= (until ?? now))
}

/** A message without an origin gets the guess of version 0.12. For such a message, `hasFirst` means any of an outbox's first 1,000 events. */
function seemsInTime(createdAt: number, facts: AllFacts, joinedAt: number): boolean {
  // A relay of version 0.12 runs beside newer relays.
  if (facts.handlesSome && createdAt >= joinedAt - graceMs) return true
  if (facts.waitsForSome) return false
  const isFurtherTopic = joinedAt > firstSince(facts.deployments, facts)
  return (
    (facts.firstCreatedAt ?? createdAt) >= joinedAt - graceMs &&
    (facts.hasFirst || isFurtherTopic || facts.hasYoungTopic)
  )
}
