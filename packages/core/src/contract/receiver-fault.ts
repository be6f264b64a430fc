import type { BrokerBacklog, ReceiverState, ReceiverStatus } from './relay-state.ts'

export interface ReceiverFault {
  /** Follows the name of a replica or of the consumer. */
  readonly what: string
  readonly fix: string
}

/** A reconnect or a retried insert takes less, in ms. */
const toleratedMs = 3000

const waits = 'Messages wait at the broker for as long as it keeps them.'

const faults: Partial<Record<ReceiverStatus, ReceiverFault>> = {
  connecting: {
    what: 'cannot receive from the broker',
    fix: `Bring the broker back, create what is missing there, or correct the settings of the receiver. ${waits}`,
  },
  refused: {
    what: 'will not receive, because a setting of the queue would lose or reorder events',
    fix: `Change the setting that the error names. The consumer checks again every 5 s. ${waits}`,
  },
  'not-storing': {
    what: 'cannot store messages in the inbox',
    fix: `Fix what the error of the database names. The consumer keeps retrying. ${waits}`,
  },
}

/** What an operator must know of a receiver, for the verdict and the doctor. Undefined when it works, or may in a moment. */
export function receiverFault({ status, forMs }: ReceiverState): ReceiverFault | undefined {
  return status === 'refused' || forMs >= toleratedMs ? faults[status] : undefined
}

type Replicas = readonly { readonly state: { readonly receiver?: ReceiverState; readonly atMs?: number } }[]

/** Messages at the broker, by the latest heartbeat that has a count. Undefined if no replica knows. */
export function messagesAtBroker(replicas: Replicas): number | undefined {
  const counted = replicas.map(({ state }) => state).filter(({ receiver }) => receiver?.backlog !== undefined)
  return counted.toSorted((a, b) => (b.atMs ?? 0) - (a.atMs ?? 0))[0]?.receiver?.backlog?.messages
}

/** The takeover after a killed replica takes less with Kafka's default, in ms. */
const toleratedStallMs = 20_000

/** Messages that no replica gets although all are connected. One replica alone cannot know, because another may be the active one. */
export function stallOf(replicas: Replicas): (ReceiverFault & Required<BrokerBacklog>['stalled']) | undefined {
  const stalls = replicas.flatMap(({ state: { receiver } }) =>
    receiver?.status === 'receiving' ? (receiver.backlog?.stalled ?? []) : [],
  )
  const [shortest] = stalls.toSorted((a, b) => a.forMs - b.forMs)
  if (shortest === undefined || stalls.length < replicas.length || shortest.forMs < toleratedStallMs) return undefined
  return {
    ...shortest,
    what: `is connected, but does not get the messages that wait in ${shortest.where}`,
    fix: `Look at the broker for another program that has taken them, or for an open transaction of a producer. ${waits}`,
  }
}
