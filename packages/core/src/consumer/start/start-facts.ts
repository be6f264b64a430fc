import { fateOf, type HandlerSet } from '../../contract/handler-set.ts'

// All times in this file are ms since 1970. They are by the clock of the inbox's database, unless a comment names another clock.

/** What an inbox has decided about one topic and origin. It is a row of the table `starts`. */
export interface Start {
  readonly waits: boolean
  readonly reason: 'was there' | 'first event' | 'backfill' | 'startAt' | 'version 0.12' | 'joined late'
  /** The consumer skips the messages that the broker had before this time. */
  readonly skipsBefore: number | null
}

/** A replica asks this when an event of a topic and origin has its turn, until the answer is that the consumer handles them. */
export interface StartQuestion {
  readonly topic: string
  readonly origin: string
  /** When the event that has its turn was created, by the clock of its outbox. */
  readonly createdAt: number
  /** If the consumer has the option `startAt`, this turns the time at which it joined the topic into the option's `skipsBefore`. */
  readonly startAt: ((joinedAt: number) => number | null) | undefined
}

/** A row of the table `deployments`, as it matters for one topic. */
export interface TopicDeployment {
  readonly handlers: HandlerSet
  /** It is false if the topic has always come from a source of its name, and this deployment did not read that source. */
  readonly reads: boolean
  readonly since: number
  readonly until: number | null
}

/** What an inbox knows about a topic and one of its origins. */
export interface StartFacts {
  readonly now: number
  /** The latest decision about this origin. */
  readonly stored: Start | null
  /** Whether the latest backfill of the topic has covered this origin. */
  readonly isBackfilled: boolean
  /** Whether the broker has delivered the first event of this origin. */
  readonly hasFirst: boolean
  readonly deployments: readonly TopicDeployment[]
  /** The types of the topic that the inbox has received. Null stands for all types that no deployment has named. */
  readonly types: readonly (string | null)[]
  /** When the inbox stored its first event of the topic. */
  readonly firstArrivedAt: number | null
  /** What the option `startAt` has decided for another origin of the topic. */
  readonly chosen: Start | null
  /** Whether the topic's sources began at their oldest message, so that `startAt` would have left out some messages. */
  readonly beganAtOldest: boolean
}

/** A consumer's first deployment may come this long after its topic. After that it waits even if the broker has every event, because a mailer may not want them. */
export const graceMs = 3_600_000

/** Lists the deployments that had a handler for some events of the topic. */
export function deploymentsWithHandler(topic: string, { deployments, types }: StartFacts): TopicDeployment[] {
  return deployments.filter(
    ({ reads, handlers }) => reads && types.some((type) => fateOf(handlers, { topic, type }) === 'handled'),
  )
}

export const ranAt = ({ since, until }: TopicDeployment, time: number): boolean =>
  since <= time && time <= (until ?? Infinity)

/** Returns when the first of these deployments began, or the present time if there is none. */
export const firstSince = (deployments: readonly TopicDeployment[], { now }: StartFacts): number =>
  deployments.reduce((first, { since }) => Math.min(first, since), now)
