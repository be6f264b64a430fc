import { OutboxError, type Receiver, type ReceiverContext } from '@inorder/core'
import { checkOptions, listOption } from '@inorder/core/adapter'
import { inside, type MemoryBroker } from './broker.ts'
import { type Group, messageOf } from './message-log.ts'
import { destinationName } from './options.ts'

export interface MemoryReceiverOptions {
  /** The destinations whose events the consumer receives. Default: all destinations. */
  readonly destinations?: readonly string[]
}

/**
 * A receiver for a broker inside this process. Each consumer name receives every message, from the oldest. Its replicas take
 * turns, and a batch that one of them did not store is delivered again.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 */
export function memoryReceiver(broker: MemoryBroker, options: MemoryReceiverOptions = {}): Receiver {
  checkOptions('memoryReceiver', options, { destinations: listOption(destinationName) })
  const { faults, log, changed } = broker[inside]
  if (log === undefined) {
    const message = "keeps no messages with recording: 'count'. Remove that option"
    throw new OutboxError('OPTIONS_INVALID', `memoryReceiver: broker ${message}`, {
      problems: [{ path: 'broker', message }],
    })
  }

  const connect = ({ name, startAt }: Omit<ReceiverContext, 'store'>): Group => {
    const outage = faults.unavailable(undefined)
    outage?.hit()
    if (outage !== undefined) throw new Error('The in-process broker is unavailable')
    return log.join(name, options.destinations, startAt)
  }

  return {
    name: 'memory',
    hasHistory: true,
    isEphemeral: true,
    messageOf,
    check: (context) => Promise.resolve(context).then(connect).then(changed),
    async receive(context) {
      const { store, signal } = context
      for (;;) {
        signal.throwIfAborted()
        const group = connect(context)
        if (!group.canTake()) {
          await broker.until(() => group.canTake() || faults.unavailable(undefined) !== undefined, { signal })
          continue
        }
        const batch = group.take()
        try {
          await store(batch.messages)
          batch.acknowledge()
        } finally {
          batch.release()
          changed()
        }
      }
    },
  }
}
