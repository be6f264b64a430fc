import type { OutboxEvent } from '../../contract/event.ts'
import type { Answering, Publisher } from '../../contract/publisher.ts'
import type { RelayRules } from '../relay-rules.ts'
import { wholePublisher } from '../schedule/breaker.ts'
import { DeadlineError, type Deadlines } from './deadlines.ts'
import type { Outcome } from './outcome.ts'

/** Distinguishes an event that always times out from an outage, which looks the same to a publish call. */
export interface Timeouts {
  /** Makes the call for an event that timed out before, and asks at the same time whether its destination answers. */
  retry(event: OutboxEvent, destination: string, call: () => Promise<Outcome>): Promise<Outcome>
  /** Whether the destination of this event answers at all. Never rejects. */
  answers(event: OutboxEvent, destination: string): Promise<boolean>
  /** A call has ended. `stoppedAt` is the id of its first event without an acknowledgement. */
  ended(destination: string, outcome: Outcome, stoppedAt: string | undefined): void
}

interface Question {
  /** The event whose call follows it directly. */
  readonly eventId: string
  readonly answered: Promise<boolean>
  answer?: { readonly is: Answering; readonly at: number }
}

const several: unique symbol = Symbol('several')

/** A retry has only one event, so it cannot get smaller, and only more time gets it through a slow network. */
function withAdvice(outcome: Outcome): Outcome {
  const { failure } = outcome
  if (!(failure?.cause instanceof DeadlineError)) return outcome
  const fix = 'If the broker or the network is slow, raise publishTimeoutMs of the relay'
  return { ...outcome, failure: { ...failure, cause: new DeadlineError(`${failure.cause.message}. ${fix}`) } }
}

export function createTimeouts(publisher: Publisher, deadlines: Deadlines, rules: RelayRules['publish']): Timeouts {
  const open = new Map<string, Question>()
  /** For each destination, which event has timed out since its last acknowledgement. */
  const timedOut = new Map<string, string | typeof several>()

  async function answering(event: OutboxEvent, signal: AbortSignal): Promise<Answering> {
    if (publisher.answering !== undefined) return publisher.answering(event, signal)
    return (await publisher.check()).ok ? 'reads' : 'nothing'
  }

  /** In an outage every key retries, so they share one question. */
  function ask(event: OutboxEvent, destination: string): Question {
    const about = publisher.answering === undefined ? wholePublisher : destination
    const shared = open.get(about)
    if (shared !== undefined) return shared
    const answered = deadlines
      .run((signal) => answering(event, signal))
      .catch(() => ({ value: 'nothing' as const }))
      .then((answer) => {
        open.delete(about)
        if (answer !== undefined) question.answer = { is: answer.value, at: performance.now() }
        return answer !== undefined && answer.value !== 'nothing'
      })
    const question: Question = { eventId: event.eventId, answered }
    open.set(about, question)
    return question
  }

  return {
    async retry(event, destination, call) {
      const started = performance.now()
      // First, so that on a shared connection it does not wait behind the event.
      const question = ask(event, destination)
      // Handlers share no connection, and the handlers of a consumer have another option for their time.
      const outcome = rules.callsShareConnection ? withAdvice(await call()) : await call()
      const { answer } = question
      if (outcome.failure?.timedOut !== true || answer === undefined) return outcome
      // The other retries may have waited behind that call.
      if (question.eventId !== event.eventId && rules.callsShareConnection) return outcome
      // A later answer may be the end of an outage, which left the call too little time.
      if (answer.at > (started + performance.now()) / 2) return outcome
      // A destination can answer reads while every write hangs. A second event that times out suggests that.
      const isAlone = (timedOut.get(destination) ?? event.eventId) === event.eventId
      return { ...outcome, isEventAtFault: answer.is === 'writes' || (answer.is === 'reads' && isAlone) }
    },
    answers: (event, destination) => ask(event, destination).answered,
    ended(destination, { acknowledged, failure }, stoppedAt) {
      if (acknowledged > 0) timedOut.delete(destination)
      if (failure?.timedOut !== true || stoppedAt === undefined) return
      timedOut.set(destination, (timedOut.get(destination) ?? stoppedAt) === stoppedAt ? stoppedAt : several)
    },
  }
}
