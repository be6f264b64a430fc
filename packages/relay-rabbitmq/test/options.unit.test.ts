import { errorText } from '@inorder/core/internal/kit'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { inspect } from '../src/check.ts'
import { addressNow } from '../src/client-options.ts'
import { addressOf, adviceFor } from '../src/connection.ts'
import { rabbitMqPublisher, rabbitMqReader, rabbitMqReceiver, type RabbitMqReceiverOptions } from '../src/index.ts'
import { settingsOf } from '../src/options.ts'
import type { Session } from '../src/session.ts'

const url = 'amqp://rabbit.invalid'

describe('options of amqplib', () => {
  test.each<[string, object]>([
    ['', { url: `${url}?heartbeat=5&frameMax=8192`, socket: { servername: 'shop', clientProperties: { team: 'a' } } }],
    ['url.host, url.user', { url: [{ host: 'a' }, { host: 'b', user: 'shop' }] }],
    ['url?cacertfile', { url: `${url}?cacertfile=ca.pem` }],
    ['socket.heartbeat, socket.port', { socket: { heartbeat: 5, port: 1 } }],
    ['socket.recovery', { socket: { recovery: true } }],
    ['socket.clientProperties.capabilities', { socket: { clientProperties: { capabilities: {} } } }],
  ])('that have no effect are named in one warning: %s', (names, options) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    rabbitMqPublisher({ url, exchange: '', ...options })
    rabbitMqReader({ url, queues: ['orders'], ...options })
    rabbitMqReceiver({ url, queue: 'orders', ...options })
    const warning = [expect.stringContaining(`ignores ${names}.`), 'InorderWarning']
    expect(warn.mock.calls).toEqual(names === '' ? [] : [warning, warning, warning])
  })

  test('take a URL object for its address, and not for options without a host', () => {
    expect(settingsOf({ url: new URL(url) as never, exchange: '' }).urls).toEqual([url])
  })

  test('with an IPv6 address are shown as a valid URL', () => {
    expect(addressOf({ hostname: '::1', port: 5673 })).toBe('amqp://[::1]:5673/')
  })
})

test.each<[string[], unknown]>([
  [['options'], undefined],
  [['url', 'queue'], {}],
  [['queue', 'prefetch', 'url'], { url: 'http://me:secret@host', queue: '', prefetch: 1 }],
  [['url'], { url: 'amqp://me:secret@rabbit.invalid?heartbeat=0', queue: 'billing' }],
  [['bindings'], { url, queue: 'billing', bindings: [{ exchange: 'shop' }] }],
  [['bindings'], { url, queue: 'billing', bindings: [{ exchange: '', routingKey: 'billing' }] }],
  [
    ['queueArguments', 'queueArguments'],
    { url, queue: 'q', queueArguments: { 'x-expires': 1, 'x-delivery-limit': 20 } },
  ],
])('wrong options of a receiver are refused in one error: %s', (paths, options) => {
  const message: unknown = expect.not.stringContaining('secret')
  const problems = paths.map((path): unknown => expect.objectContaining({ path }))
  expect(() => rabbitMqReceiver(options as RabbitMqReceiverOptions)).toThrow(
    expect.objectContaining({ code: 'OPTIONS_INVALID', message, problems }),
  )
})

describe('the size of frames', () => {
  test('is one that RabbitMQ 4.1 accepts, whatever default amqplib has', () => {
    expect(addressNow(url)).toContain('frameMax=131072')
    expect(addressNow({ hostname: 'rabbit.invalid' })).toMatchObject({ frameMax: 131_072 })
  })

  test.each([0, 8192])('stays %i if the user has set that', (frameMax) => {
    expect(addressNow(`${url}?frameMax=${frameMax}`)).toBe(`${url}?frameMax=${frameMax}&heartbeat=10`)
    expect(addressNow({ frameMax })).toMatchObject({ frameMax })
  })
})

test.each(['CERT_HAS_EXPIRED', 'ERR_TLS_CERT_ALTNAME_INVALID'])('no authority is advised after %s', (code) => {
  expect(adviceFor(code)).not.toMatch(/authority|password/)
})

test('a finding keeps every word when the doctor hides secrets, although its exchange has the name of one', async () => {
  const session = {
    forget: () => undefined,
    checkExchange: () => Promise.reject(new Error('NOT_FOUND')),
    denials: new Map([['shop/tokens', new Error('ACCESS_REFUSED')]]),
  } as unknown as Session
  const findings = await inspect(session, settingsOf({ url, exchange: 'tokens' }), [])
  expect(findings.map(({ what }) => errorText(what)).join()).toMatch(/NOT_FOUND.*ACCESS_REFUSED/)
})
