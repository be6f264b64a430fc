import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { isReading } from './access/access.ts'

/** Bytes of a form. */
const maxBody = 65_536

/** Express and others may have read the body already, or cut the path. */
type Incoming = (IncomingMessage | Http2ServerRequest) & { readonly originalUrl?: string; readonly body?: unknown }

/** A request of `node:http` or `node:http2` as the Fetch API has it. */
export async function toRequest(incoming: Incoming): Promise<Request> {
  const { method = 'GET', headers } = incoming
  const host = String(headers[':authority'] ?? headers.host ?? 'localhost')
  const { origin } = new URL(`${'encrypted' in incoming.socket ? 'https' : 'http'}://${host}`)
  const target = incoming.originalUrl ?? incoming.url ?? '/'
  // A proxy that removes a prefix can leave `//event`, which `new URL` alone reads as a host.
  const url = new URL(target.startsWith('/') ? origin + target : target, origin)
  const given = new Headers({ host })
  for (const [name, value] of Object.entries(headers))
    if (value !== undefined && !name.startsWith(':')) given.set(name, String(value))
  return new Request(url, { method, headers: given, body: isReading({ method }) ? null : await bodyOf(incoming) })
}

async function bodyOf(incoming: Incoming): Promise<string> {
  const { body } = incoming
  // Parsers of Express 4 give a request that they left alone an empty body.
  if (typeof body === 'object' && body !== null && Object.keys(body).length > 0)
    return new URLSearchParams(body as Record<string, string>).toString()
  let text = ''
  incoming.setEncoding('utf8')
  for await (const piece of incoming) {
    text += String(piece)
    if (text.length > maxBody) throw new Error('The form is larger than the dashboard sends any.')
  }
  return text
}

export async function writeResponse(outgoing: ServerResponse | Http2ServerResponse, response: Response): Promise<void> {
  const body = Buffer.from(await response.arrayBuffer())
  outgoing.statusCode = response.status
  for (const [name, value] of response.headers) {
    // The application around it may have set a cookie too.
    if (name === 'set-cookie') outgoing.appendHeader(name, value)
    else outgoing.setHeader(name, value)
  }
  outgoing.end(body)
}
