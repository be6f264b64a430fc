import type { Receiver } from '@inorder/core'
import { AckPolicy, connect, millis, nanos } from 'nats'
import { readMessage } from './message.ts'

export interface NatsReceiverOptions {
  readonly servers: string
  readonly stream: string
  /** When NATS delivers an unacknowledged message again, in ms. Default 3,000. After a crash the stream waits this long. */
  readonly ackWaitMs?: number
}

/** How long one request waits for the next message. */
const expiresMs = 1000

/** Moves the messages of a stream to the inbox of a consumer. All its replicas share one durable consumer of NATS. */
export function natsReceiver({ servers, stream, ackWaitMs = 3000 }: NatsReceiverOptions): Receiver {
  return {
    name: 'nats',
    async receive({ name, store, signal }) {
      // After a lost connection, the consumer calls `receive` again.
      const nats = await connect({ servers, reconnect: false, timeout: 5000, pingInterval: 5000 })
      try {
        const { consumers } = await nats.jetstreamManager()
        await consumers.add(stream, {
          durable_name: name,
          ack_policy: AckPolicy.Explicit,
          // No gap: NATS delivers the next message to any replica only after the acknowledgement of this one.
          max_ack_pending: 1,
          ack_wait: nanos(ackWaitMs),
        })
        const consumer = await nats.jetstream().consumers.get(stream, name)
        while (!signal.aborted) {
          const message = await consumer.next({ expires: expiresMs })
          if (message === null) continue
          const { seq, subject, headers: header, data } = message
          const raw = { stream, seq, subject, headers: [...(header ?? [])], data }
          // The stream keeps acknowledged messages, so a consumer that was deleted reads them again.
          const storedAt = new Date(millis(message.info.timestampNanos))
          await store([{ raw, storedAt, decode: () => readMessage({ header, data }) }])
          await message.ackAck()
        }
      } finally {
        await nats.close()
      }
    },
  }
}
