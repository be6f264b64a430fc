import type { OutboxEvent, Publisher } from '@inorder/core'
import { handlerPublisher, transient } from '@inorder/core/handlers'
import { describe, test } from 'vitest'
import { type ConformanceSubject, conformanceCases, type Delivered } from '../src/index.ts'

/** Whether the handlers end when their signal aborts, or continue until the stall ends. */
type SignalUse = 'heed their signal' | 'ignore their signal'

function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true })
  })
}

/** A publisher whose broker is a handler: the events that it recorded were delivered. */
function subject(signalUse: SignalUse, maxRun: number, refusal: (cause: Error) => Error): ConformanceSubject {
  const delivered: Delivered[] = []
  const poisoned = new Set<string>()
  let stall: Promise<void> | undefined
  let losing = false

  async function handle(event: OutboxEvent, { signal }: { signal: AbortSignal }): Promise<void> {
    const stalled = stall
    await (signalUse === 'heed their signal' && stalled !== undefined
      ? Promise.race([stalled, aborted(signal)])
      : stalled)
    if (signalUse === 'heed their signal' || stalled === undefined) signal.throwIfAborted()
    if (poisoned.has(event.eventId)) throw refusal(new Error('The handler refuses this event'))
    delivered.push(event)
    if (losing) await aborted(signal)
  }

  return {
    createPublisher() {
      const publisher: Publisher = handlerPublisher({}, { otherwise: handle })
      return { ...publisher, capabilities: { ...publisher.capabilities, maxRun } }
    },
    read: (topic) => Promise.resolve(delivered.filter((event) => event.topic === topic)),
    poison(event) {
      poisoned.add(event.eventId)
      return event
    },
    loseAcknowledgements() {
      losing = true
      return () => {
        losing = false
      }
    },
    stall() {
      let end = (): void => undefined
      stall = new Promise((resolve) => (end = resolve))
      return () => {
        stall = undefined
        end()
      }
    },
    patienceMs: 10_000,
    quietMs: 60,
  }
}

// A relay never passes it a batch of more than one event, but it keeps the contract for one too.
describe.each<[SignalUse, string, number, (cause: Error) => Error]>([
  ['heed their signal', 'rejected', 1, (cause) => cause],
  ['heed their signal', 'rejected', 100, (cause) => cause],
  ['heed their signal', 'transient', 100, transient],
  ['ignore their signal', 'rejected', 1, (cause) => cause],
])('handlerPublisher, whose handlers %s and refuse as %s, in batches of %i', (signalUse, _, maxRun, refusal) => {
  for (const { name, skipped, run } of conformanceCases(subject(signalUse, maxRun, refusal)))
    test.skipIf(skipped !== undefined)(skipped === undefined ? name : `${name} (skipped: ${skipped})`, run)
})
