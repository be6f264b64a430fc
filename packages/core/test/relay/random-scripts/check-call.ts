import { isDeepStrictEqual } from 'node:util'
import type { OutboxEvent } from '../../../src/index.ts'
import { requeuedFirstHeader } from '../../../src/postgres/schema/origin.sql.ts'
import type { Model, ModelEvent } from './model.ts'
import type { Setup } from './setup.ts'

/** A relay as the checks know it. */
export interface Caller {
  readonly name: string
  /** The tick at which it sent the last poll that it has processed. */
  polledAt: number
  /** It keeps the slots of its calls until they end. */
  isStopping?: true
}

/** A publish call. */
export interface Call {
  readonly caller: Caller
  readonly destination: string
  readonly lane: string | undefined
  readonly events: readonly OutboxEvent[]
}

/** Fails the model if a call that begins now breaks a promise. `running` are the calls that have no answer yet. */
export function checkCall(model: Model, setup: Setup, call: Call, running: readonly Call[]): void {
  const { caller, lane } = call
  for (const sent of call.events) {
    const event = model.events.get(sent.eventId)
    const wrong =
      event === undefined
        ? 'that no writer wrote'
        : (wrongContent(event, sent, caller) ?? wrongRow(model, event, sent, caller) ?? wrongPlace(event, sent, call))
    if (wrong !== undefined) model.fail(`${caller.name} sent ${event?.name ?? sent.eventId} ${wrong}`)
  }
  const other = running.find((each) => each.lane === lane && (each.caller === caller || !model.isDisturbed))
  if (other !== undefined) model.fail(`${caller.name} began a call for a key that ${other.caller.name} is publishing`)
  checkLimits(model, setup, call, [call, ...running.filter((each) => each.caller === caller)])
}

function wrongContent(event: ModelEvent, sent: OutboxEvent, { polledAt }: Caller): string | undefined {
  if (sent.topic !== event.topic || sent.key !== event.key) return 'with another topic or key'
  const { [requeuedFirstHeader]: firstMark, ...headers } = sent.headers
  if (firstMark !== undefined && sent.requeues === 0)
    return 'with the mark that only a requeue gives the first event of a topic'
  if (!isDeepStrictEqual(headers, sent.payload === null ? {} : { name: event.name }))
    return `with the headers ${JSON.stringify(sent.headers)}`
  if (sent.payload === null) return event.erasedAt === undefined ? 'without its payload' : undefined
  if (!event.payload.equals(sent.payload)) return `with the payload ${Buffer.from(sent.payload).toString()}`
  return polledAt > (event.erasedAt ?? Infinity) ? 'with its content, which was erased before its last poll' : undefined
}

function wrongRow(model: Model, event: ModelEvent, sent: OutboxEvent, { polledAt }: Caller): string | undefined {
  if (event.state !== 'committed' && polledAt > event.stateAt) return `that was ${event.state} before its last poll`
  if ([event.topic, event.lane].some((target) => polledAt > (model.pauses.get(target) ?? Infinity)))
    return 'that was paused before its last poll'
  if (sent.attempt > event.attempts + 1) return `as attempt ${sent.attempt} after ${event.attempts} failures`
  if (event.acknowledged.has(sent.requeues) && !event.wasRescheduled && !model.isDisturbed)
    return 'again, and nothing explains it'
  return undefined
}

function wrongPlace(event: ModelEvent, sent: OutboxEvent, { events, lane, destination }: Call): string | undefined {
  if (event.lane !== lane || sent.type !== destination) return 'in a call for another key or destination'
  const earlier = events.slice(0, events.indexOf(sent)).map(({ eventId }) => eventId)
  if (earlier.includes(event.eventId)) return 'twice in one call'
  const skipped = event.before.find((each) => !each.hasArrived && !each.mayBeSkipped && !earlier.includes(each.eventId))
  return skipped && `before ${skipped.name}`
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)

/** Payload bytes of each event, the largest first. */
const sizesOf = (calls: readonly Call[]): number[] =>
  calls.flatMap(({ events }) => events.map(({ payload }) => payload?.length ?? 0)).sort((a, b) => b - a)

function checkLimits(model: Model, { options }: Setup, call: Call, calls: readonly Call[]): void {
  const sizesAt = (to: string): number[] => sizesOf(calls.filter(({ destination }) => destination === to))
  const [batch, all] = [sizesOf([call]), sizesOf(calls)]
  const [size = 0] = batch
  // A destination with nothing in flight may send one event when slow ones have taken the room.
  const extra = [...new Set(calls.map(({ destination }) => destination))].map((to) => sizesAt(to)[0] ?? 0)
  const large = all.find((bytes) => bytes > Math.min(options.maxInFlightBytes / 2, options.batchBytes * 4)) ?? 0
  const limits = [
    { name: 'batchSize', used: batch.length, allowance: 0, next: 1 },
    { name: 'batchBytes', used: sum(batch), allowance: batch.length === 1 ? size : 0, next: size },
    { name: 'maxInFlightPerDestination', used: sizesAt(call.destination).length, allowance: 0, next: 1 },
    { name: 'maxInFlight', used: all.length, allowance: extra.length, next: 1 },
    { name: 'maxInFlightBytes', used: sum(all), allowance: sum(extra) + large, next: size },
  ] as const
  for (const { name, used, allowance, next } of limits) {
    if (used + next > options[name]) model.count(name)
    if (used > options[name] + allowance) model.fail(`${call.caller.name} has ${used} with ${name} ${options[name]}`)
  }
}
