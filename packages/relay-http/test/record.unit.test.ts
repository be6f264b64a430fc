import { exampleEvent as event } from '@inorder/conformance'
import { Webhook } from 'standardwebhooks'
import { describe, expect, it } from 'vitest'
import { bodyOf, decodeRequest, headersOf, signaturesOf } from '../src/record.ts'

const text = 'MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw'
const secret = Buffer.from(text, 'base64')
const other = Buffer.alloc(32, 7)
const id = 'msg_p5jXN8AQM9LWM0D4loKWxJek'

describe('a signature', () => {
  // The vectors of the libraries of Standard Webhooks.
  it.each([
    ['text', Buffer.from('{"test": 2432232314}'), 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE='],
    [
      'every byte',
      Uint8Array.from({ length: 256 }, (_, byte) => byte),
      'v1,sEcZ042G8Crqgxbybb3y0eDxQR3TcfYsk11I1XULhSI=',
    ],
  ])('of %s is that of the specification', (_, body, signature) => {
    expect(signaturesOf(id, 1614265330, body, [secret])).toBe(signature)
  })

  it('is accepted by a receiver with any of the secrets, and by no other', () => {
    const one = event({ payload: Buffer.from('{"total":"10 €"}') })
    const headers = headersOf(one, [other, secret], 'standard', Date.now())
    for (const known of [text, other.toString('base64')])
      expect(new Webhook(known).verify(Buffer.from(bodyOf(one)), headers)).toEqual({ total: '10 €' })
    expect(() => new Webhook(Buffer.alloc(24).toString('base64')).verify('{"total":"10 €"}', headers)).toThrow()
    expect(() => new Webhook(text).verify('{"total":"99 €"}', headers)).toThrow()
  })
})

describe('the headers of a request', () => {
  it('are those of Standard Webhooks and the content type, and reveal nothing else', () => {
    const one = event({ headers: { tenant: 'a' } })
    expect(headersOf(one, [secret], 'standard', 1_614_265_330_999)).toEqual({
      'content-type': 'application/json',
      'user-agent': 'inorder',
      'webhook-id': one.eventId,
      'webhook-timestamp': '1614265330',
      'webhook-signature': expect.stringMatching(/^v1,[\w+/]{43}=$/) as string,
    })
  })

  it('have the origin only when they contain all, apart from a header of the event with the same name', () => {
    const one = event({ origin: '7@1767312379536123', headers: { 'inorder-origin': 'mine' } })
    expect(headersOf(one, [secret], 'standard', 0)).not.toHaveProperty('inorder-origin')
    const decoded = decodeRequest(headersOf(one, [secret], 'all', 0), bodyOf(one))
    expect(decoded).toMatchObject({ origin: one.origin, headers: one.headers })
  })

  it('return every event unchanged when they contain all', () => {
    const headers = { traceparent: '00-1-2-01', 'Host ': 'a\r\nb', 'transfer-encoding': 'chunked', ö: '100 % 😀' }
    for (const payload of [Buffer.from('a'), Buffer.alloc(0), null]) {
      const one = event({ key: 'ö/%2F "1"\n', type: null, headers, payload })
      const sent = headersOf(one, [secret], 'all', Date.now())
      expect(Object.values(sent).filter((value) => !/^[ -~]*$/.test(value))).toEqual([])
      expect(sent).toMatchObject({ traceparent: '00-1-2-01' })
      expect(sent).not.toHaveProperty('transfer-encoding')
      expect(decodeRequest(sent, bodyOf(one))).toEqual(one)
    }
  })

  it('are no event without those', () => {
    expect(() => decodeRequest({ 'content-type': 'text/plain' }, Buffer.alloc(0))).toThrow('outbox-event-id is missing')
  })
})
