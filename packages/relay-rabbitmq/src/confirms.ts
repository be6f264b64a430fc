import { wireNames } from '@inorder/core/internal/kit'
import { keepTraces } from '@inorder/core/adapter'
import type { ChannelModel, Message, Options } from 'amqplib'

/**
 * The outcome of a publish call. `denied`: the server closed the channel for this message, and has not stored it.
 * `unfit`: it cannot be encoded. `lost`: unknown, because the connection or the channel closed before the answer.
 */
export type Answer =
  | 'confirmed'
  | 'returned'
  | 'refused'
  | { readonly denied: Denial }
  | { readonly unfit: unknown }
  | { readonly lost: unknown }

export interface Denial {
  readonly code: number
  readonly message: string
}

export interface Outgoing {
  readonly exchange: string
  readonly routingKey: string
  readonly body: Buffer
  readonly properties: Options.Publish
}

/** The same for all attempts of an event until it is requeued. Two of them are never in flight together. */
export function idOf({ messageId, headers }: Pick<Options.Publish, 'messageId' | 'headers'>): string {
  return `${String(messageId)} ${String((headers as Record<string, unknown> | undefined)?.[wireNames.requeues])}`
}

/** A channel whose messages are confirmed. */
export interface Confirms {
  /** Never rejects. */
  send(message: Outgoing): Promise<Answer>
  close(): Promise<void>
}

/** Errors of a publish call for which the server closes a channel: not allowed, no exchange, too large. */
const denials: ReadonlySet<unknown> = new Set([403, 404, 406])

export interface ConfirmsEnd {
  /** Before any message of the channel receives its answer. */
  readonly onEnd: () => void
  /** The server closed the channel for one of these, without naming it. All of them are `lost`. */
  readonly onDoubt: (ids: readonly string[]) => void
}

export async function openConfirms(model: ChannelModel, { onEnd, onDoubt }: ConfirmsEnd): Promise<Confirms> {
  const channel = await model.createConfirmChannel()
  const waiting = new Map<string, (answer: Answer) => void>()
  const returned = new Set<string>()
  let reason: unknown = new Error('The channel was closed')
  channel.on('error', (error) => (reason = error))
  channel.on('return', (message: Message) => returned.add(idOf(message.properties)))
  channel.on('close', () => {
    onEnd()
    const ids = [...waiting.keys()]
    const isDenial = denials.has((reason as Partial<Denial>).code)
    if (isDenial && ids.length > 1) onDoubt(ids)
    const answer = isDenial && ids.length === 1 ? { denied: reason as Denial } : { lost: reason }
    for (const settle of waiting.values()) settle(answer)
    waiting.clear()
  })

  function write(message: Outgoing, settle: (answer: Answer) => void): void {
    const { exchange, routingKey, body, properties } = message
    const id = idOf(properties)
    waiting.set(id, settle)
    const onConfirm = (error: unknown): void => {
      // The server reports a missing queue before it confirms. An error here is a refusal or the end of the channel,
      // whose reason follows shortly.
      const refusal = isRefusal(error)
      if (!refusal && error !== null && error !== undefined) return
      waiting.delete(id)
      const wasReturned = returned.delete(id)
      settle(refusal ? 'refused' : wasReturned ? 'returned' : 'confirmed')
    }
    const headers = (properties.headers ?? {}) as Record<string, string>
    keepTraces([headers], () => channel.publish(exchange, routingKey, body, properties, onConfirm))
  }

  return {
    send: (message) =>
      new Promise<Answer>((resolve) => {
        try {
          write(message, resolve)
        } catch (error) {
          waiting.delete(idOf(message.properties))
          resolve(isOver(error) ? { lost: error } : { unfit: error })
        }
      }),
    close: () => channel.close(),
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof Error && error.message === 'message nacked'
}

/** amqplib's error for a channel or a connection that has been closed. */
function isOver(error: unknown): boolean {
  return error instanceof Error && error.name === 'IllegalOperationError'
}
