import type { FailureKind } from '@inorder/core'
import { describe, expect, it } from 'vitest'
import { failureOfAnswer, failureOfSilence, waitMs } from '../src/failure.ts'

const place = 'https://shop.example'
const answer = { retryAfter: undefined, text: '' }

describe('an answer', () => {
  it.each([200, 201, 202, 204, 299])('with status %i accepts the event', (status) => {
    expect(failureOfAnswer({ ...answer, status }, place)).toBeUndefined()
  })

  it.each<[FailureKind, number[]]>([
    ['unavailable', [300, 301, 302, 303, 307, 308, 429, 502, 503, 504]],
    ['transient', [408, 425]],
    ['permanent', [410, 413]],
    ['rejected', [400, 401, 403, 404, 405, 409, 415, 418, 422, 451]],
    ['unknown', [500, 501, 507, 520, 599, 999, 100]],
  ])('is %s with each of %j', (kind, statuses) => {
    for (const status of statuses)
      expect(failureOfAnswer({ ...answer, status }, place), String(status)).toMatchObject({ kind, destination: place })
  })

  it('shows its status and the beginning of its body', () => {
    const failure = failureOfAnswer({ ...answer, status: 404, text: 'No such shop' }, place)
    expect(String(failure?.cause)).toBe('Error: https://shop.example answered 404 Not Found: No such shop')
    expect(failure?.cause).toMatchObject({ status: 404, destination: place })
  })

  it('names the shortest wait, also for an event that is too large only now', () => {
    expect(failureOfAnswer({ status: 429, retryAfter: '120', text: '' }, place)).toMatchObject({
      waitAtLeastMs: 120_000,
      cause: { message: expect.stringContaining('it asks for a wait of 120 s') as string },
    })
    expect(failureOfAnswer({ status: 413, retryAfter: '1', text: '' }, place)).toMatchObject({ kind: 'rejected' })
  })
})

describe('the header Retry-After', () => {
  const now = Date.parse('2026-01-02T03:04:05Z')

  it.each([
    ['0', 0],
    ['1.5', 1500],
    ['99999999999999999999', 3_600_000],
    ['120', 120_000],
    ['Fri, 02 Jan 2026 03:05:05 GMT', 60_000],
    ['Friday, 02-Jan-26 03:05:05 GMT', 60_000],
    ['Fri, 02 Jan 2026 03:00:00 GMT', 0],
    ['Sat, 03 Jan 2026 03:04:05 GMT', 3_600_000],
    ['soon', undefined],
    [undefined, undefined],
  ])('%s means a wait of %s ms', (text, ms) => {
    expect(waitMs(text, now)).toBe(ms)
  })
})

describe('a request without an answer', () => {
  const cause = new Error('reset')

  it('is unavailable when the connection was never ready, because nothing was sent', () => {
    expect(failureOfSilence({ connected: false, cause }, place)).toMatchObject({
      kind: 'unavailable',
      destination: place,
    })
  })

  it('is unknown afterwards', () => {
    expect(failureOfSilence({ connected: true, cause }, place)).toMatchObject({ kind: 'unknown', cause: { cause } })
  })
})

describe('the advice for a certificate', () => {
  const textOf = (code: string, tls?: { ca: string }): string =>
    String(failureOfSilence({ connected: false, cause: { code } }, place, tls).cause)

  it.each(['DEPTH_ZERO_SELF_SIGNED_CERT', 'UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY'])(
    'adds an authority after %s, and removes none',
    (code) => {
      expect(textOf(code)).toContain('NODE_EXTRA_CA_CERTS')
      expect(textOf(code)).not.toContain('tls.ca')
    },
  )

  it('names tls.ca if that option is set, because Node.js then ignores NODE_EXTRA_CA_CERTS', () => {
    expect(textOf('SELF_SIGNED_CERT_IN_CHAIN', { ca: 'PEM' })).toContain('add its authority to tls.ca')
  })

  it.each(['CERT_HAS_EXPIRED', 'ERR_TLS_CERT_ALTNAME_INVALID'])('names no authority after %s', (code) => {
    expect(textOf(code)).toBe(`Error: Cannot connect to ${place}`)
  })
})
