import type { ReceiverState, ReceiverStatus } from './relay-state.ts'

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
