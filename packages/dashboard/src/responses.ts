import { createHash } from 'node:crypto'

const headers = {
  'content-security-policy': "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'cache-control': 'no-store',
}

export function send(status: number, body: string, type = 'text/html'): Response {
  return new Response(body, { status, headers: { ...headers, 'content-type': `${type}; charset=utf-8` } })
}

export function file(text: string, type: string): Response {
  const response = send(200, text, type)
  response.headers.set('cache-control', 'private, max-age=3600')
  return response
}

/** The browser resolves it against the page that it asked for. */
export function redirect(to: string): Response {
  // A name from the request, such as `https:example`, must not become another site.
  const location = URL.canParse(to) ? `./${to}` : to
  return new Response(null, { status: 303, headers: { ...headers, location } })
}

/** Lets the browser use this one inline script or style. */
export function allowInline(response: Response, kind: 'script' | 'style', text: string): void {
  const hash = createHash('sha256').update(text).digest('base64')
  const policy = response.headers.get('content-security-policy') ?? ''
  response.headers.set('content-security-policy', `${policy}; ${kind}-src 'self' 'sha256-${hash}'`)
}
