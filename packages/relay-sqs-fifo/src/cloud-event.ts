/** The member with the payload, as it follows the attributes. */
const dataMember = ',"data":'

/**
 * The body of a CloudEvent in JSON: its attributes, and the payload as the last member. JSON stays unchanged, other
 * text is a string. Everything else is `data_base64`: invalid UTF-8, characters that SQS refuses, an empty payload, and
 * invalid JSON with a JSON content type. A tombstone has no member.
 *
 * @param takes whether SQS accepts a text unchanged.
 */
export function cloudEventBody(
  attributes: Readonly<Record<string, string>>,
  payload: Uint8Array | null,
  takes: (text: string) => boolean,
): string {
  const head = JSON.stringify(attributes).slice(0, -1)
  if (payload === null) return `${head}}`
  const bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength)
  const data = dataOf(bytes, attributes.datacontenttype ?? '', takes)
  if (data === undefined) return `${head},"data_base64":"${bytes.toString('base64')}"}`
  return `${head}${dataMember}${data}}`
}

/**
 * The payload in such a body, byte for byte.
 *
 * @throws Error when it is none, or was rewritten on the way.
 */
export function payloadOfCloudEvent(body: string): Buffer | null {
  const event = parsed(body, 'its body') as { datacontenttype?: unknown; data?: unknown; data_base64?: unknown }
  if (typeof event.data_base64 === 'string') return Buffer.from(event.data_base64, 'base64')
  if (!('data' in event)) return null
  if (!isJsonType(String(event.datacontenttype))) return Buffer.from(String(event.data))
  // Only attributes precede it, whose text cannot have an unescaped quote. JSON.parse would return another text.
  const start = body.indexOf(dataMember)
  if (start === -1) throw new Error('Not an event of an outbox: its body was rewritten')
  return Buffer.from(body.slice(start + dataMember.length, -1))
}

function dataOf(bytes: Buffer, contentType: string, takes: (text: string) => boolean): string | undefined {
  const text = bytes.toString()
  if (text === '' || !Buffer.from(text).equals(bytes)) return undefined
  if (isJsonType(contentType)) return takes(text) && isJson(text) ? text : undefined
  if (!/^text\//i.test(contentType)) return undefined
  const quoted = JSON.stringify(text)
  return takes(quoted) ? quoted : undefined
}

function isJsonType(contentType: string): boolean {
  return /^[^/;]+\/(?:[^/;]+\+)?json\s*(?:;|$)/i.test(contentType)
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

/** @throws Error without a cause, because that of `JSON.parse` quotes the text. */
export function parsed(text: string, what: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error(`Not an event of an outbox: ${what} is not JSON`)
  }
}
