import { unescape } from 'node:querystring'

interface SentRequest {
  readonly url: URL
  readonly headers: Readonly<Record<string, string>>
  readonly body?: Uint8Array
}

const word = /[\p{L}\p{N}]+/gu
const fieldName = /"\w+":/g

/**
 * Many servers quote the address, the headers or the values that they refuse, and their answer goes into logs and stored errors. So this
 * hides each word of an answer that the request also had. The names of JSON fields stay, because they often explain the refusal.
 */
export function withoutSent(answer: string, { url, headers, body }: SentRequest): string {
  const login = unescape(`${url.username}:${url.password}`)
  // Node.js sends the login of an address as a header, in base64.
  const address = [login, Buffer.from(login).toString('base64'), url.pathname, url.search].join(' ')
  const values = new TextDecoder().decode(body).replace(fieldName, ' ')
  const all = [address, ...Object.values(headers), unescaped(values)].join(' ')
  const words = `${all} ${unescape(all)}`.match(word) ?? []
  const sent = new Set(words.map(stemOf))
  return unescaped(unescape(answer)).replace(word, (each) => (sent.has(stemOf(each)) ? '***' : each))
}

/** A server may change the case of a word that it quotes, or cut its end off. */
function stemOf(text: string): string {
  return text.slice(0, 8).toLowerCase()
}

/** Servers differ in which characters they escape in JSON, and an escape would change the words around it. */
function unescaped(json: string): string {
  return json.replace(/\\(?:u([\da-fA-F]{4})|[bfnrt]|(\\))/g, (_, code?: string, backslash?: string) =>
    code === undefined ? (backslash ?? ' ') : String.fromCharCode(Number.parseInt(code, 16)),
  )
}
