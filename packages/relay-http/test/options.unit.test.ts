import { exampleEvent as event } from '@inorder/conformance'
import { retrySchedule } from '@inorder/core/internal/tools'
import { describe, expect, it } from 'vitest'
import { type HttpEndpoint, httpPublisher, type HttpPublisherOptions } from '../src/index.ts'

const secrets = [`whsec_${Buffer.alloc(24, 1).toString('base64')}`]
const endpoint: HttpEndpoint = { url: 'https://shop.example/hooks', secrets }

function problemOf(options: object): string {
  try {
    httpPublisher(options as HttpPublisherOptions)
    return 'none'
  } catch (error) {
    return String(error)
  }
}

describe('the options of httpPublisher', () => {
  it('are refused in one error, with unknown ones', () => {
    const problem = problemOf({
      endpoint: { url: 'ftp://a', secrets, key: 1 },
      timeoutMs: 0,
      allowAddresses: ['x'],
      retries: 3,
    })
    for (const part of [
      'endpoint.key is not an option',
      'timeoutMs must be',
      'allowAddresses must be a list of IP',
      'retries is not',
    ])
      expect(problem).toContain(part)
  })

  it.each([
    ['a missing endpoint', undefined, 'endpoint is required'],
    ['an address only', 'https://user:hidden@shop.example', 'endpoint must be an object with url and secrets'],
    ['another scheme', { url: 'ftp://shop.example', secrets }, 'endpoint.url must begin with https:// or http://'],
    [
      'a short secret',
      { ...endpoint, secrets: ['whsec_c2VjcmV0'] },
      'endpoint.secrets every entry must be whsec_ and 24',
    ],
    ['no secret', { ...endpoint, secrets: [] }, 'endpoint.secrets must be a non-empty list'],
    [
      'a private address',
      { url: 'http://user:hidden@2130706433/', secrets },
      'at 127.0.0.1, which is not a public address',
    ],
    ['a private IPv6 address', { url: 'http://[::ffff:a9fe:a9fe]/', secrets }, 'which is not a public address'],
  ])('refuse %s, and show no secret', (_, given, words) => {
    const problem = problemOf({ endpoint: given })
    expect(problem).toContain(words)
    expect(problem).not.toMatch(/c2VjcmV0|hidden/)
  })

  it('refuse a destination next to a fixed endpoint', () => {
    expect(problemOf({ endpoint, destination: () => 'a' })).toContain('destination needs a function as endpoint')
  })

  it('accept an address that is allowed', () => {
    const local = { url: 'http://127.0.0.1:3000', secrets }
    expect(problemOf({ endpoint: local, allowAddresses: ['127.0.0.0/8'] })).toBe('none')
  })
})

describe('the destination of an event', () => {
  const nameOf = (url: string, name?: string): string =>
    httpPublisher({ endpoint: () => ({ url, secrets, ...(name === undefined ? {} : { name }) }) }).destination(event())

  it('has no credentials, path or query, and differs with user, path and query', () => {
    const places = ['/', '/T0ken', '/other', '/?key=hidden', '/T0ken?key=hidden', '/T0ken?key=other']
    const names = places.flatMap((place) =>
      ['', 'user:hidden@'].map((user) => nameOf(`https://${user}a.example${place}`)),
    )
    for (const name of names) expect(name).toMatch(/^https:\/\/a\.example(#[\da-f]+)?$/)
    expect(new Set(names).size).toBe(12)
  })

  it('is the name of its endpoint', () => {
    expect(nameOf(endpoint.url, 'customer-7')).toBe('customer-7')
  })
})

describe('an event', () => {
  it.each([undefined, null])('whose endpoint is %s fails, with the reason', (nothing) => {
    const publisher = httpPublisher({ endpoint: () => nothing })
    expect(publisher.destination(event())).toBe('no endpoint')
    expect(publisher.validate?.(event())?.reason).toContain('returned no endpoint')
  })

  it('is retried for more than a day, also with the shortest waits', () => {
    const schedule = retrySchedule({}, httpPublisher({ endpoint }).capabilities.defaults)
    expect(schedule.lastsMs?.min).toBeGreaterThan(24 * 3_600_000)
  })

  it('that is too large, or has a content type that HTTP refuses, fails', () => {
    const publisher = httpPublisher({ endpoint, maxEventBytes: 3 })
    expect(publisher.validate?.(event({ payload: Buffer.alloc(4) }))?.reason).toContain('4 bytes, maxEventBytes is 3')
    expect(publisher.validate?.(event({ contentType: 'text/plain\r\nx: y' }))?.reason).toContain('content type')
    expect(publisher.validate?.(event())).toBeUndefined()
  })
})

it('the check says that it has looked at no endpoint', async () => {
  const publisher = httpPublisher({ endpoint })
  await publisher.connect(new AbortController().signal)
  const what = expect.stringContaining('No endpoint was checked') as string
  expect(await publisher.check()).toMatchObject({ ok: true, findings: [{ severity: 'warning', what }] })
  await publisher.close()
})
