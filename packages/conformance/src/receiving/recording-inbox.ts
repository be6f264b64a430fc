import { setTimeout as delay } from 'node:timers/promises'
import type { DeliveredEvent, ReceivedMessage } from '@inorder/core'
import { orAbort } from '@inorder/core/adapter'

/** A message as `store` received it. */
export interface Offered {
  /** The event id, or `raw` as text for a message that cannot be decoded. An inbox recognises duplicates by it. */
  readonly id: string
  readonly event: DeliveredEvent | undefined
}

export interface StoreCall {
  readonly messages: readonly Offered[]
  /** How many messages the inbox had at the time of the call. */
  readonly storedBefore: number
}

/**
 * - `commit`: the batch is stored, and `store` resolves.
 * - `abort`: the connection ends, and the batch is not stored.
 * - `commit-and-abort`: the batch is stored, but the connection ends before `store` resolves.
 */
export type HoldEnd = 'commit' | 'abort' | 'commit-and-abort'

/** Makes the next batch with a new message wait, and every batch that shares a new message with it, as their inserts would. */
export interface Hold {
  readonly ids: ReadonlySet<string>
  end(how: HoldEnd): void
}

/** An inbox in memory that records every call of `store`. */
export interface RecordingInbox {
  readonly calls: readonly StoreCall[]
  /** The position of each stored message in the inbox, by its id. */
  readonly stored: ReadonlyMap<string, number>
  store(messages: readonly ReceivedMessage[], connection: AbortController): Promise<void>
  hold(): Hold
}

export function recordingInbox(): RecordingInbox {
  const calls: StoreCall[] = []
  const stored = new Map<string, number>()
  let held: { readonly ids: Set<string>; readonly ended: Promise<HoldEnd> } | undefined

  function endOf(messages: readonly Offered[]): Promise<HoldEnd> {
    const fresh = messages.filter(({ id }) => !stored.has(id))
    const hold = held
    if (hold?.ids.size === 0) for (const { id } of fresh) hold.ids.add(id)
    // An insert takes time, in which a receiver that does not wait for it can overtake it.
    return hold !== undefined && fresh.some(({ id }) => hold.ids.has(id)) ? hold.ended : delay(1, 'commit')
  }

  return {
    calls,
    stored,
    async store(received, connection) {
      const { signal } = connection
      signal.throwIfAborted()
      const messages = received.map(offered)
      calls.push({ messages, storedBefore: stored.size })
      const end = await orAbort(endOf(messages), signal)
      if (end !== 'abort') for (const { id } of messages) if (!stored.has(id)) stored.set(id, stored.size)
      if (end !== 'commit') connection.abort(new Error('The suite ends this connection in the middle of a batch'))
      signal.throwIfAborted()
    },
    hold() {
      const ids = new Set<string>()
      const { promise: ended, resolve } = Promise.withResolvers<HoldEnd>()
      held = { ids, ended }
      return {
        ids,
        end(how) {
          held = undefined
          resolve(how)
        },
      }
    },
  }
}

function offered(message: ReceivedMessage): Offered {
  try {
    const event = message.decode()
    return { id: event.eventId, event }
  } catch {
    const id = JSON.stringify(message.raw ?? null, (_, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    )
    return { id, event: undefined }
  }
}
