import type { OutboxEvent } from '../../contract/event.ts'
import type { Answering, Publisher } from '../../contract/publisher.ts'
import type { RelayRules } from '../relay-rules.ts'
import { wholePublisher } from '../schedule/breaker.ts'
import { DeadlineError, type Deadlines } from './deadlines.ts'
import type { Outcome } from './outcome.ts'

// A publish call can time out because of its event, because the broker is down, or because it waited behind other calls. Only the
// first cause should use up the event's attempts.
//
// The first timeout of an event counts no attempt. The relay then retries the event without the rest of its batch, and at the same time
// asks the publisher whether the destination answers. If the retry times out too, although that answer came in the first half of the
// call, the relay counts an attempt. So an event that always times out fails after `maxAttempts`, even on a topic without other traffic.
// A destination can answer reads while every write hangs. So an answer to a read counts only if no other event has timed out since the
// destination's last acknowledgement.
//
// On a slow network, calls queue up until the last calls time out. The relay recognises such a queue by two signs: earlier calls took
// more than half of the timeout, and no later call overtook them. It then counts no attempt. It also limits the events in flight to half
// of the number that the broker acknowledged during the timeout, and doubles that limit again while calls hardly wait. A publisher with
// several independent connections can hide the queue, because the calls on one connection overtake the calls on another.
//
// Calls also queue up behind a call that hangs. If no later call overtakes them, only the first call can use up an attempt. An adapter may
// put several calls into one request, and then the first call is not always the cause. The relay waits a random time before each retry,
// which separates such calls.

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
