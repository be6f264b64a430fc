import { setImmediate } from 'node:timers/promises'
import type { ConformanceSubject, ReceiverSubject } from '@inorder/conformance'
import { memoryBroker, memoryPublisher, memoryReceiver } from '../src/index.ts'

/** A receiver may have to read 1,100 events in this time, next to four other cases. On a busy machine that takes seconds. */
const patienceMs = 10_000

/** The in-process broker as the suite sees it. */
export function memorySubject(): ConformanceSubject {
  const broker = memoryBroker()
  const unreachable = memoryBroker()
  unreachable.unavailable()
  return {
    createPublisher: () => memoryPublisher(broker, { maxEventBytes: 2_000_000 }),
    createUnreachablePublisher: () => memoryPublisher(unreachable),
    read: (destination) => Promise.resolve(broker.to(destination)),
    poison(event) {
      broker.reject({ eventId: event.eventId })
      return event
    },
    loseAcknowledgements: () => broker.loseAcknowledgement({ times: Infinity }).end,
    stall: () => broker.hang().end,
    withholdTopic: (topic) => broker.unavailable({ destination: topic }).end,
    patienceMs,
    quietMs: 60,
  }
}

export function memoryReceiverSubject(): ReceiverSubject {
  const broker = memoryBroker()
  return {
    createPublisher: () => memoryPublisher(broker),
    createReceiver: (topic) => memoryReceiver(broker, { destinations: [topic] }),
    sendForeign: (topic, text) => broker.addForeign(topic, text),
    async cutConnections() {
      const outage = broker.unavailable()
      await setImmediate()
      outage.end()
    },
    patienceMs,
    quietMs: 20,
    holdMs: 500,
  }
}
