import { commandFor } from '../../kit/printed-command.ts'
import { backfillPauseReason, waitingPauseHolder } from './backfill-marks.sql.ts'
import { beganAtMs } from './origin.sql.ts'

// The events of a topic and origin that a consumer has joined late wait for a destination of their own. A replica reports that
// destination as unavailable, and its log, `status` and the dashboard explain it with the words of this file.

export const lateStartPrefix = 'the past of '

export interface LateStart {
  readonly topic: string
  readonly origin: string
}

export const destinationOfLateStart = ({ topic, origin }: LateStart): string =>
  `${lateStartPrefix}${topic} from the origin ${origin}`

/** Returns undefined for any other destination. */
export function lateStartOf(destination: string): LateStart | undefined {
  const [, topic, origin = ''] =
    new RegExp(`^${lateStartPrefix}(.*) from the origin (\\S+)$`, 's').exec(destination) ?? []
  return topic === undefined ? undefined : { topic, origin }
}

/** For this long, the first event may still be on its way from another partition, in ms. With 12 partitions of Kafka it took 500 ms. */
const firstEventMs = 5000

/** Whether a wait has lasted so long that a person should end it. Earlier advice could make someone skip the events of a healthy start. */
export const needsAdvice = ({ origin }: LateStart, waitedMs: number): boolean =>
  waitedMs >= firstEventMs || beganAtMs(origin) === undefined

interface WaitWords {
  readonly sentence: string
  readonly action: string
}

/** Explains a wait that needs no advice yet. */
export const awaitsFirstEvent = (topic: string): WaitWords => ({
  sentence: `The topic ${topic} waits for its first event, which may still be on its way.`,
  action: 'Ask again in a few seconds.',
})

/** One way to end the wait. `code` is a command or an option, which a person copies. */
interface WayOn {
  readonly lead: string
  readonly code: string
  readonly note: string
}

/** The backfill comes first, because it is right whatever the consumer has missed. */
export const waysOn = (topic: string, consumer: string | undefined): WayOn[] => [
  {
    lead: "Run a backfill, with a query for the producer's rows",
    code: commandFor(undefined, 'backfill', { topic, consumer, query: 'YOUR_QUERY' }),
    note: 'Leave out --query only if the outbox has an event for every change since the first row.',
  },
  {
    lead: 'Only if you know that the consumer has missed nothing, deploy it with this option instead',
    code: "startAt: 'oldest'",
    note: "Remove the option afterwards. It has missed nothing if it continues the queue or group of a program that has applied the past. The same holds if it lacks the topic's first event only because that event's type is not routed to it, or because an earlier test has published that event.",
  },
  {
    lead: 'If it needs no past, as a mailer does not, deploy it with this option',
    code: "startAt: 'now'",
    note: 'It then skips the events from before its first deployment.',
  },
]

export const joinedLate = (topic: string, consumer: string | undefined): WaitWords => ({
  sentence: `The topic ${topic} waits for a backfill or for the option startAt, because the consumer has joined late, and would begin in the middle of its keys.`,
  action: waysOn(topic, consumer)
    .map(({ lead, code, note }) => `${lead}: \`${code}\`. ${note}`)
    .join(' '),
})

/** Version 0.12 has stored the wait as a pause, which stays until a newer replica runs. */
export function isLateStartPause(
  { topic, reason, heldBy }: Readonly<Record<'topic' | 'reason' | 'heldBy', string | null>>,
  { isInbox }: { readonly isInbox: boolean },
): boolean {
  return isInbox && topic !== null && reason === backfillPauseReason && heldBy === waitingPauseHolder
}
