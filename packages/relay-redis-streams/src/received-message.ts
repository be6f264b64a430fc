import type { BrokerMessage, ReceivedMessage } from '@inorder/core'
import { lossAdvice, rawBytes, rawHeaders, rawText } from '@inorder/core/adapter'
import { timeOf } from './entry-id.ts'
import { baseOf, decodeEntry } from './record.ts'
import type { Answer } from './take.ts'

export function messagesOf(stream: string, group: string, { state, id, entries, lost }: Answer): ReceivedMessage[] {
  if (state === 'gap') {
    const which = `${lost === 0 ? 'Entries' : `${lost} or more entries`} after ${id} of the stream ${stream}`
    return [loss({ stream, removedAfter: id }, `${which} were removed before the group ${group} read them`)]
  }
  return entries.map(({ id: entryId, fields }) =>
    fields === null
      ? loss(
          { stream, removed: entryId },
          `The entry ${entryId} of the stream ${stream} was removed while it was pending`,
        )
      : receivedOf(stream, entryId, fields),
  )
}

export function receivedOf(stream: string, id: string, fields: readonly Buffer[]): ReceivedMessage {
  const storedAt = timeOf(id)
  return { raw: { stream, id, fields }, ...(storedAt && { storedAt }), decode: () => decodeEntry(fields) }
}

const bodyFields = ['payload', 'data', 'body', 'value']

/** An entry has only fields. If no field has a usual name for a body, the body is all fields as JSON. */
export function messageOf(raw: object): BrokerMessage | undefined {
  if (!('stream' in raw)) return undefined
  const { stream, id, fields } = raw as { stream: string; id: string; fields: readonly unknown[] }
  const pairs = fields.flatMap((name, index) => (index % 2 === 0 ? [[rawText(name), fields[index + 1]]] : []))
  const body = bodyFields.map((field) => pairs.find(([name]) => name === field)).find(Boolean)
  const headers = rawHeaders(pairs.filter((pair) => pair !== body))
  return {
    topic: baseOf(stream),
    key: headers['key'] ?? null,
    headers,
    body: rawBytes(body?.[1] ?? JSON.stringify(headers)),
    position: stream === baseOf(stream) ? id : `${stream} ${id}`,
  }
}

/** Reports with the same `raw` become one row of the inbox. */
export function loss(raw: object, what: string): ReceivedMessage {
  return {
    raw,
    isDamage: true,
    decode() {
      throw new Error(`${what}. ${lossAdvice}. To prevent this, raise the limit at which the stream is trimmed`)
    },
  }
}
