import { stringSerializers } from '@platformatic/kafka'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import * as kafkaJs from '../src/index.ts'
import { saslOf, sortedConfig } from '../src/kafkajs/config.ts'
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

describe.each(Object.entries(creators))('a wrong connection setting is refused by %s', (name, create) => {
  const [list, tls] = name.endsWith('kafkajs') ? ['brokers', 'ssl'] : ['bootstrapBrokers', 'tls']
  const sasl = { mechanism: 'PLAIN', username: 'shop', password: 'secret' }
  const ofClient: [object, string][] = name.endsWith('kafkajs')
    ? [
        [{ brokers: [{ host: 'kafka.invalid', port: 9092 }] }, 'config.brokers[0] must'],
        [{ socketFactory: async () => Promise.resolve() }, 'config.socketFactory cannot be async'],
      ]
    : [
        [{ bootstrapBrokers: [{ host: 'kafka.invalid', port: Number.NaN }] }, 'config.bootstrapBrokers[0] must'],
        [{ sasl: { ...sasl, mechanism: 'plain' } }, 'config.sasl.mechanism must be one of PLAIN'],
        [{ metrics: { registry: { getSingleMetric: () => undefined } } }, 'config.metrics must have the client'],
        [{ metrics: true }, 'config.metrics must have the client'],
      ]

  it.each<[object, string]>([
    ...ofClient,
    [{ [list]: ['a.invalid:9092,b.invalid:9092'] }, `config.${list}[0] must`],
    [{ [list]: [...brokers, 'SSL://kafka.invalid:9092'] }, `config.${list}[1] must`],
    [{ sasl: { ...sasl, password: undefined } }, 'config.sasl.password is required'],
    [{ sasl: { ...sasl, mechanism: 'SCRAM' } }, 'config.sasl.mechanism must'],
    [{ sasl: { mechanism: 'OAUTHBEARER' } }, 'is required for OAUTHBEARER'],
    [{ [tls]: { key: './key.pem' } }, `config.${tls}.key must be PEM`],
    [{ [tls]: { ca: ['./ca.pem'] } }, `config.${tls}.ca must be PEM`],
    [{ [tls]: { key: '-----BEGIN secret' } }, `config.${tls} cannot be used`],
  ])('%j', (more, words) => {
    expect(() => create(more)).toThrow(words)
    expect(() => create(more)).not.toThrow('secret')
  })

  it('but not a getter whose password is not loaded yet', () => {
    const later = Object.defineProperty({ ...sasl }, 'password', { get: () => undefined })
    expect(() => create({ sasl: later })).not.toThrow()
  })
})

describe('a configuration that is an instance of a class', () => {
  class Tls {
    readonly #name = 'shop'
    get servername(): string {
      return this.#name
    }
  }
  class Base {
    readonly #id = 'shop'
    readonly brokers = brokers
    readonly bootstrapBrokers = brokers
    get sasl(): never {
      return { mechanism: 'PLAIN', username: this.#id, password: 'secret' } as never
    }
    get ssl(): Tls {
      return new Tls()
    }
    describe(): string {
      return this.#id
    }
  }
  class Config extends Base {}

  it('gives each client the values of its getters', () => {
    const expected = { sasl: { mechanism: 'PLAIN' }, ssl: { servername: 'shop' } }
    expect(structuredClone(sortedConfig(new Config()).passed())).toMatchObject(expected)
    expect(JSON.parse(JSON.stringify(clientOptions(new Config(), 1000)))).toMatchObject(expected)
  })

  it('gets no warning for its methods', () => {
    expect(sortedConfig(new Config()).ignored).toEqual(['config.bootstrapBrokers'])
  })

  it.each(['retries', 'serializers'])('is refused for a getter of %s', (name) => {
    class Refused extends Base {}
    Object.defineProperty(Refused.prototype, name, { get: () => 3 })
    expect(() => platformatic.kafkaPublisher({ config: new Refused() })).toThrow(`config.${name}`)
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

it('a function for a token that never answers fails at the deadline of the login', async () => {
  const oauthBearerProvider = (): Promise<never> => new Promise(() => undefined)
  const { sasl } = saslOf({
    brokers,
    authenticationTimeout: 20,
    sasl: { mechanism: 'oauthbearer', oauthBearerProvider },
  })
  const provide = (sasl as { oauthBearerProvider: () => Promise<unknown> }).oauthBearerProvider
  await expect(provide()).rejects.toThrow('config.sasl.oauthBearerProvider failed: it did not answer within 20 ms')
})
