import { setImmediate, setTimeout } from 'node:timers/promises'
import { sleep } from '../../../src/entries/adapter.ts'
import type { Failure, OutboxEvent, RunResult } from '../../../src/index.ts'
import { createWatch } from '../../support/watch.ts'
import { type Call, type Caller, checkCall } from './check-call.ts'
import type { Model, ModelEvent } from './model.ts'
import type { Setup } from './setup.ts'

/** The type of an event names its destination. */
export const destinations = ['a', 'b', 'c'] as const
export type Destination = (typeof destinations)[number]

/** A `dead` destination reports that it is unavailable. A `hanging` one answers when its condition changes. */
export type Condition = 'healthy' | 'slow' | 'hanging' | 'dead'

/** Answers about one event. With `lost` the event arrives, and the relay receives `unknown`. */
export const refusals = ['rejected', 'permanent', 'transient', 'unknown', 'lost'] as const
export type Refusal = (typeof refusals)[number]

export interface Broker {
  /** Whether the whole broker is unavailable. */
  isDown: boolean
  /** How long each call occupies the one link to the broker. */
  callMs: number
  /** The answers for the next events; undefined acknowledges one. */
  answers: (Refusal | undefined)[]
  set(destination: Destination, condition: Condition): void
  /** Destinations that are dead or hanging. */
  stuck(): Destination[]
  hanging(): Call[]
  /** Ends the calls of a relay that stops. */
  disconnect(caller: Caller): void
  publish(caller: Caller, events: readonly OutboxEvent[], signal: AbortSignal): Promise<RunResult>
}

const slowCallMs = 5

/** A broker that checks each publish call against the model, and records its answers there. */
export function createBroker(model: Model, setup: Setup): Broker {
  const conditions = new Map<string, Condition>()
  const running = new Set<Call>()
  const disconnected = new Set<Caller>()
  const { changed, until } = createWatch()
  const cause = new Error('the script says no')
  let linkFreeAt = 0
  const hangs = ({ destination }: Call): boolean => conditions.get(destination) === 'hanging'

  function refuse(event: ModelEvent, refusal: Refusal): Failure {
    if (refusal === 'lost') event.hasArrived = true
    if (refusal !== 'transient') event.attempts += 1
    const isExhausted = event.attempts >= setup.options.maxAttempts
    if (isExhausted) model.count('maxAttempts')
    if ((isExhausted || refusal === 'permanent') && setup.options.onExhausted === 'skip') event.mayBeSkipped = true
    return { kind: refusal === 'lost' ? 'unknown' : refusal, cause }
  }

  function answer(call: Call, isLate: boolean): RunResult {
    const { caller, destination, events } = call
    if (broker.isDown || disconnected.has(caller)) return { acknowledged: 0, failure: { kind: 'unavailable', cause } }
    if (conditions.get(destination) === 'dead')
      return { acknowledged: 0, failure: { kind: 'unavailable', destination, cause } }
    for (const [acknowledged, { eventId, requeues }] of events.entries()) {
      const event = model.events.get(eventId)
      if (event === undefined) continue
      const refusal = hangs(call) ? 'unknown' : isLate ? 'lost' : broker.answers.shift()
      if (refusal !== undefined) return { acknowledged, failure: refuse(event, refusal) }
      event.hasArrived = true
      event.acknowledged.add(requeues)
    }
    return { acknowledged: events.length }
  }

  async function delay(call: Call, signal: AbortSignal): Promise<void> {
    await (conditions.get(call.destination) === 'slow' ? setTimeout(slowCallMs) : setImmediate())
    const onAbort = (): void => changed()
    signal.addEventListener('abort', onAbort)
    await until(() => !hangs(call) || signal.aborted || disconnected.has(call.caller) || undefined)
    signal.removeEventListener('abort', onAbort)
    if (signal.aborted && !disconnected.has(call.caller)) model.count('publishTimeoutMs')
  }

  /** Resolves with whether the call timed out in the queue of the link. */
  async function isLateOnLink(signal: AbortSignal): Promise<boolean> {
    if (broker.callMs === 0) return false
    linkFreeAt = Math.max(linkFreeAt, performance.now()) + broker.callMs
    if (await sleep(linkFreeAt - performance.now(), signal)) return false
    model.count('slow link')
    // As a closed connection does.
    linkFreeAt = 0
    return true
  }

  const broker: Broker = {
    isDown: false,
    callMs: 0,
    answers: [],
    set(destination, condition) {
      conditions.set(destination, condition)
      changed()
    },
    stuck: () => destinations.filter((each) => conditions.get(each) === 'dead' || conditions.get(each) === 'hanging'),
    hanging: () => [...running].filter(hangs),
    disconnect(caller) {
      disconnected.add(caller)
      changed()
    },
    async publish(caller, events, signal) {
      const known = events.map(({ eventId }) => model.events.get(eventId))
      const call: Call = { caller, events, destination: events[0]?.type ?? '', lane: known[0]?.lane }
      const names = known.map((event) => event?.name).join(', ')
      model.story.push(`  ${caller.name} sends ${names} to ${call.destination}`)
      model.count('calls')
      checkCall(model, setup, call, [...running])
      running.add(call)
      const isLate = await isLateOnLink(signal)
      await delay(call, signal)
      running.delete(call)
      const result = answer(call, isLate)
      if (result.failure !== undefined)
        model.story.push(`  ${known[result.acknowledged]?.name ?? ''} is ${result.failure.kind}`)
      return result
    },
  }
  return broker
}
