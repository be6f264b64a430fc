import { stringSerializers } from '@platformatic/kafka'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import * as kafkaJs from '../src/index.ts'
import { saslOf } from '../src/kafkajs/config.ts'
import { clientOptions } from '../src/platformatic/config.ts'
import * as platformatic from '../src/platformatic/index.ts'

const brokers = ['kafka.invalid:9092']
const topics = ['orders']

/** None of them connects. */
const creators = {
  'the publisher of kafkajs': (more: object) => kafkaJs.kafkaPublisher({ config: { brokers, ...more } }),
  'the reader of kafkajs': (more: object) => kafkaJs.kafkaReader({ config: { brokers, ...more }, topics }),
  'the publisher of platformatic': (more: object) =>
    platformatic.kafkaPublisher({ config: { bootstrapBrokers: brokers, ...more } }),
  'the reader of platformatic': (more: object) =>
    platformatic.kafkaReader({ config: { bootstrapBrokers: brokers, ...more }, topics }),
  'the receiver of kafkajs': (more: object) => kafkaJs.kafkaReceiver({ config: { brokers, ...more }, topic: topics }),
  'the receiver of platformatic': (more: object) =>
    platformatic.kafkaReceiver({ config: { bootstrapBrokers: brokers, ...more }, topic: 'orders' }),
}

function watchWarnings(): readonly unknown[] {
  const spy = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => {
    spy.mockRestore()
  })
  return spy.mock.calls
}

describe('options of the client', () => {
  it.each(Object.entries({ serializers: stringSerializers, beforeSerialization: () => undefined, registry: {} }))(
    'that would change records are refused by the publisher, and not by the reader: %s',
    (name, value) => {
      const warnings = watchWarnings()
      expect(() => creators['the publisher of platformatic']({ [name]: value })).toThrow(`config.${name}`)
      creators['the reader of platformatic']({ [name]: value })
      expect(warnings).toHaveLength(1)
    },
  )

  it.each(Object.entries(creators))('that have no effect are named in a warning by %s', (_, create) => {
    const warnings = watchWarnings()
    create({ clientId: 'shop', ssl: {}, serializers: undefined })
    expect(warnings).toEqual([])
    create({ acks: 0, groupId: 'billing' })
    expect(warnings).toEqual([[expect.stringContaining('config.acks, config.groupId'), 'InorderWarning']])
  })

  it('get to it only if they are for reaching the cluster', () => {
    const reaching = { bootstrapBrokers: brokers, clientId: 'shop', tls: {}, connectTimeout: 7, connectionsMaxIdle: 9 }
    const all = { ...reaching, producerId: 7n, transactionalId: 'shop', ofALaterVersion: true }
    expect(clientOptions(all, 1000)).toEqual(clientOptions(reaching, 1000))
    expect(clientOptions(all, 1000)).toMatchObject(reaching)
  })
})

describe('a valid connection setting of @platformatic/kafka', () => {
  const sixth = [{ host: '::1', port: 9092 }]

  it.each<[string, Partial<platformatic.KafkaConfig>, object]>([
    ['a broker with an IPv6 address', { bootstrapBrokers: sixth }, { bootstrapBrokers: sixth, tlsServerName: false }],
    ['the server name in tls', { tls: { servername: 'shop' } }, { tlsServerName: 'shop' }],
    ['the server name in ssl', { ssl: { servername: 'shop' } }, { tlsServerName: 'shop' }],
    ['tlsServerName', { tls: { servername: 'shop' }, tlsServerName: 'other' }, { tlsServerName: 'other' }],
    ['no server name, so the host is named', { tls: {} }, { tlsServerName: true }],
    ['undefined, which keeps our default', { clientId: undefined as never }, { clientId: 'inorder' }],
  ])('gets to the client: %s', (_, config, expected) => {
    expect({ tlsServerName: false, ...clientOptions({ bootstrapBrokers: brokers, ...config }, 1000) }).toMatchObject(
      expected,
    )
  })
})

it('the function that gives kafkajs a token is named with its error', async () => {
  const oauthBearerProvider = vi.fn().mockResolvedValueOnce({ value: 'token' }).mockRejectedValue(new Error('no vault'))
  const { sasl } = saslOf({ brokers, sasl: { mechanism: 'oauthbearer', oauthBearerProvider } })
  const provide = (sasl as { oauthBearerProvider: () => Promise<unknown> }).oauthBearerProvider
  expect(await provide()).toEqual({ value: 'token' })
  await expect(provide()).rejects.toThrow('config.sasl.oauthBearerProvider failed: no vault')
})
