import { STATUS_CODES } from 'node:http'
import type { SecureContextOptions } from 'node:tls'
import type { Failure, FailureKind } from '@inorder/core'

/** What a receiver answered. */
export interface Answer {
  readonly status: number
  readonly retryAfter: string | undefined
  /** The address that a redirect points to, without the parts that may be secret. */
  readonly location?: string | undefined
  /** The beginning of the body, which often gives the reason. */
  readonly text: string
}

/** A request without an answer. */
export interface Silence {
  /** False when the connection was never ready, so that nothing was sent. */
  readonly connected: boolean
  readonly cause: unknown
}

/** The reason of a request that ended after `timeoutMs`. */
export class RequestTimeoutError extends Error {}

/** What an answer means for its event; undefined when the receiver accepted it. */
export function failureOfAnswer(
  { status, retryAfter, location, text }: Answer,
  destination: string,
): Failure | undefined {
  if (status >= 200 && status < 300) return undefined
  const waitAtLeastMs = waitMs(retryAfter, Date.now())
  const asked = waitAtLeastMs === undefined ? '' : `it asks for a wait of ${Math.ceil(waitAtLeastMs / 1000)} s`
  const words = [
    `${destination} answered ${status} ${STATUS_CODES[status] ?? ''}`.trimEnd(),
    hintOf(status, location),
    asked,
    text,
  ]
  // For `onFailed`, which removes an endpoint after a 410.
  const cause = Object.assign(new Error(words.filter((part) => part !== '').join(': ')), { status, destination })
  const kind = kindOf(status, waitAtLeastMs !== undefined)
  return { kind, destination, cause, ...(waitAtLeastMs === undefined ? {} : { waitAtLeastMs }) }
}

/** Whether a gateway reports that the receiver behind it has failed. */
export function isFromGateway(status: number): boolean {
  return status === 502 || status === 504
}

function kindOf(status: number, namesTime: boolean): FailureKind {
  // A redirect, too many requests and "service unavailable" apply to every event until the receiver or its URL changes.
  if ((status >= 300 && status < 400) || status === 429 || status === 503) return 'unavailable'
  if (isFromGateway(status)) return 'unavailable'
  // The request did not arrive completely, or came too early.
  if (status === 408 || status === 425) return 'transient'
  // Gone, and too large: never, unless the receiver names a time.
  if ((status === 410 || status === 413) && !namesTime) return 'permanent'
  if (status >= 400 && status < 500) return 'rejected'
  // The receiver failed, maybe after the event was processed. If only this event causes that, the
  // relay notices that others are acknowledged, and counts its attempts.
  return 'unknown'
}

/** Whether the answer to a HEAD request comes from a working receiver. Most refuse the method, some with 501. */
export function showsReceiver({ status }: Answer): boolean {
  return status < 300 || status === 501 || ['rejected', 'permanent'].includes(kindOf(status, false))
}

function hintOf(status: number, location: string | undefined): string {
  if (status >= 300 && status < 400)
    return location === undefined
      ? 'Redirects are not followed, and this one has no valid address. Ask the owner of the endpoint for its url'
      : `Redirects are not followed. If you trust the new address ${location} (shown without secrets or query), use it as the url of the endpoint`
  return status === 410 ? 'It wants no more events. Remove the endpoint' : ''
}

/** Until a destination is tried again, the relay does not notice that its events have a new endpoint. */
const longestWaitMs = 3_600_000

/** The header Retry-After in milliseconds: seconds or a date, an hour at most. Undefined without a valid one. */
export function waitMs(retryAfter: string | undefined, nowMs: number): number | undefined {
  if (retryAfter === undefined) return undefined
  const ms = /^\d+(\.\d+)?$/.test(retryAfter) ? Number(retryAfter) * 1000 : Date.parse(retryAfter) - nowMs
  return Number.isNaN(ms) ? undefined : Math.min(Math.max(0, ms), longestWaitMs)
}

/** The same failure for the key alone, without an effect on the destination that the relay assumes. */
export function ofKeyAlone(failure: Failure): Failure {
  if (failure.kind === 'unavailable') return { ...failure, kind: 'transient' }
  return failure.kind === 'unknown' ? { ...failure, passing: true } : failure
}

/** What a missing answer means for its event. */
export function failureOfSilence(
  { connected, cause }: Silence,
  destination: string,
  tls?: SecureContextOptions,
): Failure {
  if (!connected) {
    const what = `Cannot connect to ${destination}${authorityAdvice(cause, tls)}`
    return { kind: 'unavailable', destination, cause: new Error(what, { cause }) }
  }
  const timedOut = cause instanceof RequestTimeoutError ? { timedOut: true } : {}
  return { kind: 'unknown', destination, ...timedOut, cause: new Error(`No answer from ${destination}`, { cause }) }
}

/** No authority helps with an expired certificate or a wrong host name. The error of Node.js explains those. */
function authorityAdvice(cause: unknown, tls: SecureContextOptions | undefined): string {
  if (
    !/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_UNTRUSTED/.test(String((cause as { code?: unknown } | null)?.code))
  )
    return ''
  // The option `ca` replaces all other authorities for every endpoint, also the authorities in the file that
  // NODE_EXTRA_CA_CERTS names.
  return tls?.ca === undefined
    ? '. The certificate is not trusted: if it has a private authority, add that authority to the file that NODE_EXTRA_CA_CERTS names, and restart'
    : '. The certificate is not trusted: add its authority to tls.ca, because that option replaces the public authorities'
}
