import type { Failure } from '@inorder/core'
import type { Answer } from './confirms.ts'

/** What an answer means for the event, or undefined when the destination has stored it. */
export function failureOf(answer: Answer, destination: string): Failure | undefined {
  if (answer === 'confirmed') return undefined
  if (answer === 'returned') return unroutable(destination)
  if (answer === 'refused') return refused(destination)
  if ('lost' in answer) return { kind: 'unknown', destination, cause: answer.lost }
  if ('unfit' in answer) {
    const cause = new Error('The event cannot be encoded as an AMQP message', { cause: answer.unfit })
    return { kind: 'permanent', destination, cause }
  }
  const { code, message } = answer.denied
  if (code === preconditionFailed) {
    const what = 'RabbitMQ refuses this event. Set maxEventBytes to the max_message_size of the server'
    return { kind: 'permanent', destination, cause: new Error(`${what}: ${message}`, { cause: answer.denied }) }
  }
  const what = `This user may not publish to ${destination}`
  return { kind: 'unavailable', destination, cause: new Error(`${what}: ${message}`, { cause: answer.denied }) }
}

/** Whether the broker has certainly not stored the event. */
export function isCertain(failure: Failure | undefined): boolean {
  return failure !== undefined && failure.kind !== 'unknown'
}

/** The error for which only the message is at fault: it is too large. */
export const preconditionFailed = 406

/** RabbitMQ accepted the message and had no queue for it. */
function unroutable(destination: string): Failure {
  const what = `No queue is bound for ${destination}. Bind one. If your queue is already bound, give the publisher that queue's exchange, in the option exchange or in INORDER_BROKER_EXCHANGE`
  return { kind: 'unavailable', destination, cause: new Error(what) }
}

/** A full queue that rejects, or one without a quorum. Another queue of a fan-out may have the message. */
function refused(destination: string): Failure {
  const cause = new Error(`RabbitMQ refused a message for ${destination}: a queue behind it is full or has no quorum`)
  return { kind: 'unavailable', destination, cause }
}

/** The exchange could not be checked: it does not exist, or this user may not read it. Nothing was published. */
export function exchangeFailure(error: unknown, exchange: string, destination: string): Failure {
  const cause = new Error(`Cannot publish to the exchange ${exchange}. Declare it, or grant this user the permission`, {
    cause: error,
  })
  return { kind: 'unavailable', destination, cause }
}
