import type { Arrival, DestinationReader } from '@inorder/core'
import type { NatsConnection, NatsError, StoredMsg } from 'nats'
import { readMessage } from './message.ts'

/** The code of JetStream for a message that was deleted. */
const noMessage = 10_037

/** Reads streams back from their first message to their last, for the proof. Leaves no trace in them. */
export function natsReader(nats: NatsConnection, streams: readonly string[]): DestinationReader {
  async function* read(signal: AbortSignal): AsyncGenerator<Arrival, void> {
    const manager = await nats.jetstreamManager()
    for (const stream of streams) {
      const { state } = await manager.streams.info(stream)
      // A stream that never had a message begins at 0.
      for (let seq = Math.max(1, state.first_seq); seq <= state.last_seq; seq++) {
        signal.throwIfAborted()
        const message = await manager.streams.getMessage(stream, { seq }).catch((error: unknown) => {
          // After any other error, such as a timeout, the message may exist.
          if ((error as NatsError).api_error?.err_code === noMessage) return undefined
          throw new Error(`Reading message ${seq} of the stream ${stream}: ${String(error)}`, { cause: error })
        })
        if (message !== undefined) yield arrivalOf(stream, message)
      }
    }
  }

  return { name: 'nats', empties: false, read }
}

function arrivalOf(destination: string, message: StoredMsg): Arrival {
  const place = { destination, position: String(message.seq) }
  try {
    return { ...place, event: readMessage(message) }
  } catch (error) {
    return { ...place, foreign: String(error) }
  }
}
