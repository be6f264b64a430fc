import { randomBytes } from 'node:crypto'
import { exampleEvent as event } from '@inorder/conformance'
import type { Publisher, RunResult } from '@inorder/core'
import { type KafkaServer, startKafka } from '@inorder/harness'
import type { SASLCustomAuthenticator } from '@platformatic/kafka'
import kafkajs, { type KafkaConfig } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { clients, kafkaPublisher, type KafkaPublisherOptions, kafkaReader } from './clients.ts'
import { all, observe, type Observer } from './fixture.ts'

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs

const soon = (): AbortSignal => AbortSignal.timeout(20_000)
const passwords = { shop: 'open-sesame', guest: 'let-me-in' }
type User = keyof typeof passwords

describe('kafkaPublisher and kafkaReader', () => {
  let server: KafkaServer
  let direct: Observer

  beforeAll(async () => {
    server = await startKafka({
      users: passwords,
      settings: {
        'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
        'super.users': 'User:ANONYMOUS',
      },
    })
    direct = await observe({ brokers: [server.broker] })
    for (const topic of ['orders', 'denied', 'unreadable']) await direct.createTopic(topic, 1)
    await direct.admin.createAcls({
      acl: [
        ...['WRITE', 'READ', 'DESCRIBE_CONFIGS'].map((operation) => allow('shop', 'orders', operation)),
        allow('shop', 'denied', 'DESCRIBE'),
        allow('shop', 'unreadable', 'WRITE'),
        allow('guest', 'orders', 'DESCRIBE'),
      ],
    })
    await direct.rulesInForce(6)
  })

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await server.stop()
  })

  const allow = (
    user: User,
    topic: string,
    operation: string,
  ): Parameters<typeof direct.admin.createAcls>[0]['acl'][0] => ({
    resourceType: AclResourceTypes.TOPIC,
    resourceName: topic,
    resourcePatternType: ResourcePatternTypes.LITERAL,
    principal: `User:${user}`,
    host: '*',
    operation: AclOperationTypes[operation as 'WRITE'],
    permissionType: AclPermissionTypes.ALLOW,
  })

  const secured = (): NonNullable<KafkaServer['secured']> => {
    if (server.secured === undefined) throw new Error('started without users')
    return server.secured
  }
  const ssl = (): { ca: string[] } => ({ ca: [secured().certificate()] })
  const plain = (username: User = 'shop', password: string = passwords[username]): Pick<KafkaConfig, 'sasl'> => ({
    sasl: { mechanism: 'plain', username, password },
  })
  const scram = (password: string = passwords.shop): Pick<KafkaConfig, 'sasl'> => ({
    sasl: { mechanism: 'scram-sha-256', username: 'shop', password },
  })

  async function open(
    config: KafkaConfig,
    options: Omit<KafkaPublisherOptions, 'config'> = {},
  ): Promise<Publisher & AsyncDisposable> {
    const publisher = kafkaPublisher({ config, ...options })
    await publisher.connect(soon())
    return Object.assign(publisher, { [Symbol.asyncDispose]: () => publisher.close() })
  }

  const messageOf = ({ failure }: RunResult): string => String((failure?.cause as Error | undefined)?.message)

  test.each<[string, () => KafkaConfig]>([
    ['neither TLS nor a user', () => ({ brokers: [server.broker], ssl: false })],
    ['a password without TLS', () => ({ brokers: [secured().sasl], ...plain() })],
    ['SCRAM', () => ({ brokers: [secured().sasl], ...scram() })],
    ['TLS', () => ({ brokers: [secured().tls], ssl: ssl() })],
    ['SCRAM over TLS', () => ({ brokers: [secured().saslTls], ssl: ssl(), ...scram() })],
    ['TLS by host name', () => ({ brokers: [secured().tls.replace('127.0.0.1', 'localhost')], ssl: ssl() })],
  ])('publish and read with the same configuration as kafkajs: with %s', async (_, config) => {
    await using publisher = await open(config())
    const one = event()
    expect(await publisher.publish([one], soon())).toMatchObject({ acknowledged: 1 })
    const found = await all(kafkaReader({ config: config(), topics: ['orders'] }), soon())
    expect(found.at(-1)).toMatchObject({ event: { eventId: one.eventId } })
  })

  test.each<[string, () => KafkaConfig, RegExp]>([
    [
      'an unreachable address',
      () => ({ brokers: ['127.0.0.1:1'] }),
      /at 127\.0\.0\.1:1 cannot be used.*config\.(b|bootstrapB)rokers/,
    ],
    // No name server is asked for this one, which might be slow.
    [
      'an unknown host',
      () => ({ brokers: ['nowhere..invalid:9092'] }),
      /nowhere\.\.invalid.*config\.(b|bootstrapB)rokers/,
    ],
    [
      'a wrong password',
      () => ({ brokers: [secured().sasl], ...plain('shop', 'wrong-one') }),
      /refused the user.*Correct config\.sasl/,
    ],
    [
      'a wrong password for SCRAM',
      () => ({ brokers: [secured().sasl], ...scram('wrong-one') }),
      /refused the user.*Correct config\.sasl/,
    ],
    [
      'no user on a server that needs one',
      () => ({ brokers: [secured().sasl] }),
      /closed the connection.*config\.sasl/,
    ],
    [
      'a user on a server without authentication',
      () => ({ brokers: [server.broker], ...plain() }),
      /asks for no user there.*config\.sasl/,
    ],
    ['no TLS on a port with it', () => ({ brokers: [secured().tls] }), /closed the connection.*give config\.(ssl|tls)/],
    [
      'a user without TLS on a port with it',
      () => ({ brokers: [secured().saslTls], ...plain() }),
      /closed the connection.*give config\.(ssl|tls)/,
    ],
    [
      'TLS on a port without it',
      () => ({ brokers: [server.broker], ssl: ssl() }),
      /no connection with TLS.*Check config\.(ssl|tls)/,
    ],
    [
      'an untrusted certificate',
      () => ({ brokers: [secured().tls], ssl: true }),
      /certificate that is not trusted.*config\.(ssl|tls)\.ca/,
    ],
    [
      'a certificate for another name',
      () => ({ brokers: [secured().tls], ssl: { ...ssl(), servername: 'other.invalid' } }),
      /certificate for another name.*config\.(ssl|tls)\.servername/,
    ],
    [
      'a user without write permission',
      () => ({ brokers: [secured().sasl], ...plain('guest') }),
      /lets the user write nowhere.*Write/,
    ],
  ])('report a wrong setting by name and quickly, without the password: %s', async (_, config, words) => {
    const began = performance.now()
    const refusal: unknown = await open(config()).catch((error: unknown) => error)
    expect(refusal).toBeInstanceOf(Error)
    const { message } = refusal as Error
    expect(message).toMatch(words)
    expect(message).toContain(String(config().brokers))
    expect(message).not.toMatch(/wrong-one|open-sesame|let-me-in/)
    // Before the connection timeout, which would be reported instead.
    expect(performance.now() - began).toBeLessThan(8000)
  })

  const noVault = (): never => {
    throw Object.assign(new Error('the vault is closed'), { code: 'ECONNREFUSED' })
  }

  const rejecting = (): Promise<never> => Promise.resolve().then(noVault)
  const afterAnswer: SASLCustomAuthenticator = (_, connection, send) => send(connection, Buffer.from('\0a\0b'), noVault)

  test.each([
    ['platformatic', 'authenticate', { authenticate: noVault }],
    ['platformatic', 'authenticate', { authenticate: rejecting }],
    ['platformatic', 'authenticate', { authenticate: afterAnswer }],
    ['platformatic', 'authBytesValidator', { authBytesValidator: noVault }],
    ['platformatic', 'authBytesValidator', { authBytesValidator: rejecting }],
    ['kafkajs', 'authenticationProvider', { authenticationProvider: () => ({ authenticate: noVault }) }],
    ['platformatic', 'password', { password: noVault }],
    ['platformatic', 'password', { mechanism: 'scram-sha-256', password: () => Promise.resolve().then(noVault) }],
  ] as const)('name the error of a function for credentials, with %s: %s', async (client, name, more) => {
    const config = { brokers: [secured().sasl], sasl: { ...plain().sasl, ...more } } as KafkaConfig
    const words = new RegExp(`config\\.sasl\\.${name} failed: the vault is closed[^]*Correct`)
    await expect(clients[client].kafkaPublisher({ config }).connect(soon())).rejects.toThrow(words)
    await expect(all(clients[client].kafkaReader({ config, topics: ['orders'] }))).rejects.toThrow(words)
  })

  describe.each(['kafkajs', 'platformatic'] as const)('with %s', (client) => {
    test.each([
      ['checkServerIdentity', noVault, 'the vault is closed'],
      ['checkServerIdentity', rejecting, 'it returned a promise'],
      ['checkServerIdentity', () => new Error('not the pinned key'), 'not the pinned key'],
      ['lookup', noVault, 'the vault is closed'],
      ['lookup', rejecting, 'the vault is closed'],
    ])('name the error of a function for TLS: %s, case %#', async (name, call, reason) => {
      const config = { brokers: [secured().tls.replace('127.0.0.1', 'localhost')], ssl: { ...ssl(), [name]: call } }
      const words = new RegExp(`config\\.(ssl|tls)\\.${name} failed: ${reason}.*what it calls$`)
      await expect(clients[client].kafkaPublisher({ config }).connect(soon())).rejects.toThrow(words)
      await expect(all(clients[client].kafkaReader({ config, topics: ['orders'] }))).rejects.toThrow(words)
    })
  })

  test.each<[string, keyof typeof clients, object, RegExp]>([
    ['socketFactory', 'kafkajs', { socketFactory: noVault }, /the vault is closed\. Check config\.socketFactory$/],
    ['a promise of a socket', 'kafkajs', { socketFactory: () => rejecting() }, /socketFactory returned a promise/],
    ['brokers', 'kafkajs', { brokers: rejecting }, /the vault is closed\. Check config\.brokers$/],
    [
      'a user name that is not text',
      'platformatic',
      { sasl: { ...scram().sasl, username: () => Promise.resolve({}) } },
      /config\.sasl\.username failed: it must give text, got object/,
    ],
  ])('name another function that fails: %s', async (_, client, more, words) => {
    const config = { brokers: [secured().sasl], ...more }
    await expect(clients[client].kafkaPublisher({ config }).connect(soon())).rejects.toThrow(words)
  })

  test.each<[keyof typeof clients, object]>([
    ['kafkajs', { ssl: { pskCallback: noVault } }],
    ['platformatic', { ssl: { pskCallback: rejecting } }],
    ['kafkajs', { logLevel: 5, logCreator: noVault }],
    ['kafkajs', { logLevel: 5, logCreator: () => rejecting }],
  ])('warn of a failing function that a connection does not need, with %s: %o', async (client, more) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    const config = { brokers: [secured().tls], ...more, ssl: { ...ssl(), ...(more as { ssl?: object }).ssl } }
    const publisher = clients[client].kafkaPublisher({ config })
    await publisher.connect(soon())
    await publisher.close()
    expect(warn).toHaveBeenCalledWith(expect.stringMatching(/config\.(.*pskCallback|logCreator)/), 'InorderWarning')
  })

  test('log in with functions of @platformatic/kafka that work', async () => {
    const authenticate: SASLCustomAuthenticator = (_, connection, send, username, password, __, done) =>
      send(connection, Buffer.from(`\0${String(username)}\0${String(password)}`), done)
    const authBytesValidator = vi.fn((bytes: Buffer, done: (error: null, bytes: Buffer) => void) => done(null, bytes))
    const sasl = { ...plain().sasl, authenticate, authBytesValidator }
    const checkServerIdentity = vi.fn()
    const config = { brokers: [secured().saslTls], sasl, ssl: { ...ssl(), checkServerIdentity } } as KafkaConfig
    const publisher = clients.platformatic.kafkaPublisher({ config })
    await publisher.connect(soon())
    await publisher.close()
    expect(authBytesValidator).toHaveBeenCalled()
    expect(checkServerIdentity).toHaveBeenCalled()
  })

  test('stop at a topic that the user may not write, and continue with the others', async () => {
    await using publisher = await open({ brokers: [secured().sasl], ...scram() })
    for (const topic of ['denied', 'secret']) {
      const stopped = await publisher.publish([event({ topic })], soon())
      expect(stopped).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: topic } })
      expect(messageOf(stopped)).toBe(`The user has no right to the topic ${topic}. Grant it Write and Describe`)
      expect(await publisher.publish([event()], soon())).toMatchObject({ acknowledged: 1 })
    }
    expect(await publisher.publish([event({ topic: 'unreadable' })], soon())).toMatchObject({ acknowledged: 1 })
    await expect(
      all(kafkaReader({ config: { brokers: [secured().sasl], ...scram() }, topics: ['unreadable'] })),
    ).rejects.toThrow('The user has no right to the topic unreadable. Grant it Read and Describe')
  })

  test('stop at a topic that is invalid, missing or has too few partitions', async () => {
    await using publisher = await open({ brokers: [server.broker] })
    const stops = async (topic: string, words: string | RegExp, by = publisher): Promise<void> => {
      const result = await by.publish([event({ topic })], soon())
      expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: topic } })
      expect(messageOf(result)).toMatch(words)
    }
    await stops('missing', 'The topic missing does not exist. Create it')
    await stops('orders/eu', /^orders\/eu is no name that a topic of Kafka can have.*option topic/)
    await stops('x'.repeat(250), 'is no name')
    await using pinned = Object.assign(kafkaPublisher({ config: { brokers: [server.broker] }, partitions: 2 }), {
      [Symbol.asyncDispose]: () => pinned.close(),
    })
    await pinned.connect(soon())
    await stops('orders', 'The topic orders has 1 partitions, the option partitions is 2', pinned)
    expect((await pinned.check()).findings).toContainEqual(expect.objectContaining({ severity: 'error' }))
    expect(await publisher.publish([event()], soon())).toMatchObject({ acknowledged: 1 })
  })

  test('stop at a topic that refuses the clock of this machine, and fail no event for it', async () => {
    // A record is always older than 0 ms when it has been compressed after it got its time.
    await direct.createTopic('timed', 1, { 'message.timestamp.before.max.ms': '0' })
    await using publisher = await open({ brokers: [server.broker] }, { compression: 'gzip' })
    const refused = await publisher.publish([event({ topic: 'timed', payload: randomBytes(900_000) })], soon())
    expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'timed' } })
    expect(messageOf(refused)).toMatch(/refuses the time of this machine.*message\.timestamp\.after\.max\.ms/)
    expect(await publisher.publish([event()], soon())).toMatchObject({ acknowledged: 1 })
  })

  test('accept every key, header and body', async () => {
    await direct.createTopic('strange', 1)
    await using publisher = await open({ brokers: [server.broker] })
    const parts = [
      { key: '' },
      { key: null },
      { key: 'a\0b' },
      { key: 'k'.repeat(100_000) },
      { payload: Buffer.alloc(0) },
      { payload: null },
      { payload: Buffer.from([0, 255]) },
      { headers: { '': 'no name', long: 'v'.repeat(100_000), emoji: '😀', 'n\0l': '\0' } },
    ]
    for (const part of parts)
      expect(await publisher.publish([event({ topic: 'strange', ...part })], soon())).toMatchObject({ acknowledged: 1 })
    expect(await direct.read('strange')).toMatchObject(parts)
    const large = await publisher.publish([event({ topic: 'strange', payload: Buffer.alloc(1_000_000) })], soon())
    expect(large).toMatchObject({ acknowledged: 0, failure: { kind: 'permanent', destination: 'strange' } })
    expect(messageOf(large)).toMatch(/^The record has 1000\d\d\d bytes, maxEventBytes is 1000000$/)
  })

  // Documented for Kafka: Compaction or retention deletes unread records.
  test.each<[string, Record<string, string>]>([
    ['one replica', {}],
    ['every write is refused', { 'min.insync.replicas': '2' }],
    ['may become leader', { 'unclean.leader.election.enable': 'true' }],
    ['compaction', { 'cleanup.policy': 'compact' }],
    ['max.message.bytes is 1000,', { 'max.message.bytes': '1000' }],
    ['retention.ms is 60000', { 'retention.ms': '60000' }],
    ['retention.bytes is 1000000', { 'retention.bytes': '1000000' }],
  ])('warn of an unsafe topic: %s', async (words, settings) => {
    const topic = `checked-${Object.keys(settings)[0] ?? 'nothing'}`
    await direct.createTopic(topic, 1, settings)
    const publisher = kafkaPublisher({ config: { brokers: [server.broker] }, topics: [topic] })
    await publisher.connect(soon())
    const { ok, findings } = await publisher.check()
    await publisher.close()
    const found = findings.map(({ what }) => what)
    expect(found).toContainEqual(expect.stringContaining(`topic ${topic}, `))
    expect(found.some((what) => what.includes(words))).toBe(true)
    expect(found).toHaveLength(Object.keys(settings).length + 1)
    expect(ok).toBe(settings['min.insync.replicas'] === undefined)
  })

  test('wait for a connection that is being opened before they check or publish', async () => {
    const publisher = kafkaPublisher({ config: { brokers: [server.broker] }, topics: ['missing'] })
    const early = await publisher.check()
    expect(early.findings.map(({ what }) => what)).toEqual([expect.stringContaining('call connect first')])
    const connecting = publisher.connect(soon())
    const [{ findings }, result] = await Promise.all([publisher.check(), publisher.publish([event()], soon())])
    await connecting
    await publisher.close()
    expect(findings.map(({ what }) => what)).toEqual([expect.stringContaining('The topic missing does not exist')])
    expect(result).toMatchObject({ acknowledged: 1 })
  })

  test('report a topic that is missing or whose settings they may not read', async () => {
    const config = { brokers: [secured().sasl], ...plain() }
    const publisher = kafkaPublisher({ config, topics: ['orders', 'unreadable', 'missing'] })
    await publisher.connect(soon())
    const { findings } = await publisher.check()
    await publisher.close()
    const of = (topic: string): string[] =>
      findings.flatMap(({ what }) => (what.includes(`topic ${topic}`) ? [what] : []))
    expect(of('orders')).toEqual([expect.stringContaining('one replica')])
    expect(of('unreadable')).toEqual([
      expect.stringContaining('may not be read'),
      expect.stringContaining('one replica'),
    ])
    expect(of('missing')).toEqual([expect.stringContaining('has no right')])
  })
})
