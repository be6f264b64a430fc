import { isUtf8 } from 'node:buffer'
import { asBuffer } from '../../../kit/adapter/raw-message.ts'
import { reasonOf } from '../../../kit/reason-of.ts'
import type { BrokerMessage } from '../../../contract/receiver.ts'
import type { ForeignMessage } from './decoder.ts'

/** What text has in the place of a byte that is not valid UTF-8. */
const replacement = '\uFFFD'

/**
 * Calls `read` with the message and its `text`, and refuses an event that was garbled by that text. An invalid body alone is no
 * reason to refuse: `decode` may take an ASCII id from a body in Latin-1, and pass the bytes on unchanged.
 */
export function readWithText<Event extends { readonly payload: Uint8Array | null }>(
  message: BrokerMessage,
  read: (message: ForeignMessage) => Event,
): Event {
  const body = asBuffer(message.body ?? new Uint8Array())
  let text: string | undefined
  const hasReadInvalidText = (): boolean => text !== undefined && !isUtf8(body)
  let event: Event
  try {
    event = read({
      ...message,
      get text() {
        // Unlike a Buffer, a TextDecoder drops a byte order mark, which JSON.parse refuses.
        return (text ??= new TextDecoder().decode(body))
      },
    })
  } catch (cause) {
    if (!hasReadInvalidText()) throw cause
    throw new Error(`Its body is not valid UTF-8, and decode failed: ${reasonOf(cause)}`, { cause })
  }
  if (hasReadInvalidText() && isGarbled(event, body))
    throw new Error(
      'Its body is not valid UTF-8, so its text would arrive garbled. Let a decode function convert the bytes in body, and return the converted text as payload',
    )
  return event
}

function isGarbled({ payload, ...fields }: { readonly payload: Uint8Array | null }, body: Buffer): boolean {
  if (JSON.stringify(fields).includes(replacement)) return true
  return payload !== null && asBuffer(payload).includes(replacement) && !body.includes(asBuffer(payload))
}
