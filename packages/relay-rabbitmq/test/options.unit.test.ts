import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { addressOf } from '../src/connection.ts'
import { rabbitMqPublisher, rabbitMqReader, rabbitMqReceiver, type RabbitMqReceiverOptions } from '../src/index.ts'
import { settingsOf } from '../src/options.ts'

const url = 'amqp://rabbit.invalid'

describe('options of amqplib', () => {
  test.each<[string, object]>([
    ['', { url: `${url}?heartbeat=5&frameMax=8192`, socket: { servername: 'shop', clientProperties: { team: 'a' } } }],
    ['url.host, url.user', { url: [{ host: 'a' }, { host: 'b', user: 'shop' }] }],
    ['url?cacertfile', { url: `${url}?cacertfile=ca.pem` }],
    ['socket.heartbeat, socket.port', { socket: { heartbeat: 5, port: 1 } }],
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
