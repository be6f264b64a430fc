import { createHash, createHmac, timingSafeEqual } from 'node:crypto'

/** Refuses a request, or passes it to `answer` with the name under which the visitor's actions are recorded. */
export type Guard = (
  request: Request,
  answer: (request: Request, actor: string) => Promise<Response>,
) => Promise<Response>

/** The hidden field with which a form proves that it comes from a page of the dashboard. */
export const tokenField = 'form-token'

export function isReading({ method }: Pick<Request, 'method'>): boolean {
  return method === 'GET' || method === 'HEAD'
}

/** Why a form is taken for that of another site; undefined when it is the dashboard's own. Pure. */
export function formRefusal({ headers, url }: Request, form: string, token: string): string | undefined {
  const refused = 'Another site sent this request. Actions are accepted only from the dashboard itself.'
  // No page can change this header, but browsers send it only over TLS and to localhost.
  const fetchSite = headers.get('sec-fetch-site')
  if (fetchSite !== null) return fetchSite === 'same-origin' ? undefined : refused
  const origin = headers.get('origin') ?? ''
  const from = /^https?:/.test(origin) && URL.canParse(origin) ? new URL(origin).host : undefined
  const host = headers.get('host') ?? new URL(url).host
  const forwardedHost = firstOf(headers, 'x-forwarded-host')
  if (from !== undefined && (from === host || from === forwardedHost)) return undefined
  // A proxy may hide the host that the browser asked for.
  if (isSame(new URLSearchParams(form).get(tokenField) ?? '', token)) return undefined
  return `${refused} It came from ${from ?? 'no origin'}, and asks for ${forwardedHost ?? host}. If both are the dashboard, reload the page with the form, or let the proxy send the browser's host and port in X-Forwarded-Host.`
}

/** Each proxy adds its value to a header. The first is that of the browser. */
export function firstOf(headers: Headers, name: string): string | undefined {
  return headers.get(name)?.split(',')[0]?.trim().toLowerCase()
}

/** A value that only the owner of the secret can compute, and that does not reveal it. */
export function signature(secret: string, purpose: string): string {
  return createHmac('sha256', secret).update(purpose).digest('base64url').slice(0, 22)
}

/** Takes the same time wherever the texts differ. */
export function isSame(given: string, expected: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(given), digest(expected))
}
