import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { addressOf } from '../src/connection.ts'
import { rabbitMqPublisher, rabbitMqReader } from '../src/index.ts'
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
    const warning = [expect.stringContaining(`ignores ${names}.`), 'InorderWarning']
    expect(warn.mock.calls).toEqual(names === '' ? [] : [warning, warning])
  })

  test('take a URL object for its address, and not for options without a host', () => {
    expect(settingsOf({ url: new URL(url) as never, exchange: '' }).urls).toEqual([url])
  })

  test('with an IPv6 address are shown as a valid URL', () => {
    expect(addressOf({ hostname: '::1', port: 5673 })).toBe('amqp://[::1]:5673/')
  })
})
