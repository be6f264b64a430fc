import { execFile } from 'node:child_process'
import { pbkdf2Sync, randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { rootCertificates } from 'node:tls'
import { promisify } from 'node:util'
import { SNS } from '@aws-sdk/client-sns'
import { CreateQueueCommand, SQSClient } from '@aws-sdk/client-sqs'
import type { DestinationReader } from '@inorder/core'
import {
  available,
  createKafkaTopics,
  freePort,
  type KafkaOptions,
  type KafkaServer,
  type OwnServer,
  type ServerName,
  startElasticMq,
  startFauxqs,
  startKafka,
  startRabbitMq,
  startRedis,
} from '@inorder/harness'
import { kafkaReader } from '@inorder/relay-kafka'
import { rabbitMqReader } from '@inorder/relay-rabbitmq'
import { redisStreamsReader } from '@inorder/relay-redis-streams'
import { sqsFifoReader } from '@inorder/relay-sqs-fifo'
import { Connection } from '@platformatic/kafka'
import { alterUserScramCredentialsV0 } from '@platformatic/kafka/apis'
import { connect } from 'amqplib'
import kafkajs from 'kafkajs'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { KafkaClient } from '../../../packages/cli/src/kafka-client.ts'
import { publisherOf } from '../../../packages/cli/src/relay/environment-publisher.ts'
import { relayVariables } from '../../../packages/cli/src/relay/variables.ts'
import { databaseFixture } from '../../../packages/cli/test/database.ts'
import { installationWith } from '../../../packages/cli/test/installation.ts'
import { startInorder } from '../../../packages/cli/test/program.ts'
import { readAll } from './read-all.ts'

interface Broker {
  readonly server: OwnServer
  readonly variables: Readonly<Record<string, string>>
  readonly reader: DestinationReader
}

const password = 'hunter2@/%:x'

async function kafka(_folder: string, options: KafkaOptions = {}): Promise<Broker & { readonly server: KafkaServer }> {
  const server = await startKafka({ ...options, users: { shop: password, ...options.users } })
  const config = { brokers: [server.broker] }
  const admin = new kafkajs.Kafka({ ...config, logLevel: kafkajs.logLevel.NOTHING }).admin()
  await admin.connect()
  await createKafkaTopics(admin, [{ topic: 'shop.orders', numPartitions: 2 }])
  await admin.disconnect()
  const variables = {
    INORDER_BROKER_URL: `kafkas://${String(server.secured?.saslTls)}`,
    INORDER_BROKER_USER: 'shop',
    INORDER_BROKER_PASSWORD: password,
    INORDER_BROKER_SASL: 'SCRAM-SHA-256',
    INORDER_BROKER_CA: String(server.secured?.certificate()),
    INORDER_BROKER_TOPIC: 'shop.{topic}',
  }
  return { server, variables, reader: kafkaReader({ config, topics: ['shop.orders'] }) }
}

async function queueAt(endpoint: string) {
  const credentials = { accessKeyId: 'x', secretAccessKey: password }
  const config = { endpoint, region: 'us-east-1', credentials }
  const client = new SQSClient(config)
  const queue = { QueueName: 'orders.fifo', Attributes: { FifoQueue: 'true' } }
  const { QueueUrl: url = '' } = await client.send(new CreateQueueCommand(queue))
  client.destroy()
  const login = {
    AWS_REGION: config.region,
    AWS_ACCESS_KEY_ID: credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    AWS_EC2_METADATA_DISABLED: 'true',
  }
  return { config, login, url }
}

async function sqs(): Promise<Broker> {
  const server = await startElasticMq()
  const { config, login, url } = await queueAt(server.endpoint)
  const variables = {
    ...login,
    INORDER_BROKER_URL: server.endpoint + new URL(url).pathname.replace('orders', '{topic}'),
    INORDER_BROKER_QUEUES: 'orders.fifo',
  }
  return { server, variables, reader: sqsFifoReader({ config, queues: ['orders.fifo'], remove: true }) }
}

async function sns(): Promise<Broker> {
  const server = await startFauxqs()
  const { config, login } = await queueAt(server.endpoint)
  const client = new SNS(config)
  const { TopicArn = '' } = await client.createTopic({ Name: 'orders.fifo', Attributes: { FifoTopic: 'true' } })
  await client.subscribe({ TopicArn, Protocol: 'sqs', Endpoint: TopicArn.replace(':sns:', ':sqs:') })
  client.destroy()
  const variables = {
    ...login,
    INORDER_BROKER_URL: TopicArn.replace('orders', '{topic}'),
    AWS_ENDPOINT_URL: server.endpoint,
  }
  return { server, variables, reader: sqsFifoReader({ config, queues: ['orders.fifo'], remove: true }) }
}

async function rabbitMq(folder: string): Promise<Broker> {
  const server = await startRabbitMq({ tls: true, settings: { default_user: 'shop', default_pass: password } })
  const login = `shop:${encodeURIComponent(password)}`
  const url = server.url.replace('guest:guest', login)
  const model = await connect(url)
  const channel = await model.createChannel()
  await channel.assertExchange('events', 'direct')
  const queues = ['orders.0', 'orders.1']
  for (const queue of queues) {
    await channel.assertQueue(queue)
    await channel.bindQueue(queue, 'events', queue)
  }
  await model.close()
  writeFileSync(join(folder, 'ca.pem'), String(server.tls?.ca))
  const variables = {
    INORDER_BROKER_URL: `amqps://${login}@localhost:${await freePort()},localhost:${String(server.tls?.port)}`,
    INORDER_BROKER_CA_FILE: join(folder, 'ca.pem'),
    INORDER_BROKER_EXCHANGE: 'events',
    INORDER_BROKER_SHARDS: '2',
  }
  return { server, variables, reader: rabbitMqReader({ url, queues }) }
}

const canStart = (name: ServerName): boolean => available(name, { own: true }) && available('openssl')

async function certificateIn(folder: string): Promise<{ cert: string; key: string }> {
  const [cert, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')]
  await promisify(execFile)('openssl', [
    ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '1'],
    ...['-subj', '/CN=localhost', '-addext', 'subjectAltName=IP:127.0.0.1', '-out', cert, '-keyout', key],
  ])
  return { cert, key }
}

/** It demands a certificate of the client. */
async function redis(folder: string): Promise<Broker> {
  const { cert, key } = await certificateIn(folder)
  const secret = join(folder, 'password')
  writeFileSync(secret, `${password}\r\n`)
  const port = String(await freePort())
  const server = await startRedis({
    user: ['shop', 'on', `>${password}`, '~*', '+@all'],
    config: { 'tls-port': port, 'tls-cert-file': cert, 'tls-key-file': key, 'tls-ca-cert-file': cert },
  })
  const variables = {
    INORDER_BROKER_URL: `"rediss://shop@127.0.0.1:${port}/3"\r`,
    INORDER_BROKER_PASSWORD_FILE: secret,
    INORDER_BROKER_CA_FILE: cert,
    INORDER_BROKER_CERT_FILE: cert,
    INORDER_BROKER_KEY_FILE: key,
    INORDER_BROKER_STREAM: 'shop:{topic}',
  }
  return { server, variables, reader: redisStreamsReader({ connection: `${server.url}/3`, streams: ['shop:orders'] }) }
}

describe.each<[ServerName | 'fauxqs', (folder: string) => Promise<Broker>]>([
  ['kafka', kafka],
  ['elasticmq', sqs],
  ['fauxqs', sns],
  ['rabbitmq', rabbitMq],
  ['redis', redis],
])('a relay of variables alone, with %s,', (name, start) => {
  const isInstalled = name === 'fauxqs' || canStart(name)
  test.skipIf(!isInstalled)('publishes its topics in order, and shows no password', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'inorder-variables-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const { server, variables, reader } = await start(folder)
    onTestFinished(() => server.stop())
    const { url, pool } = await databaseFixture()
    onTestFinished(() => pool.end())
    await pool.query(`select outbox.enqueue('orders', 'order-7', to_jsonb(n)) from generate_series(1, 3) n;
      select outbox.enqueue('mails', 'jane', '0')`)
    const env = { ...variables, DATABASE_URL: url, INORDER_RELAY_TOPICS: 'orders', INORDER_HTTP_PORT: '0' }

    const relay = startInorder(['relay', 'run'], folder, onTestFinished, env)
    const doctor = await startInorder(['doctor', '--json'], folder, onTestFinished, env).end
    expect(doctor.stdout).toContain('"id":"publisher"')
    expect(doctor.stdout).not.toContain('Cannot reach')
    // Only the variables for Kafka and SNS name no destination.
    const saysUnchecked = /No topic was checked.*INORDER_BROKER_TOPICS/.test(doctor.stdout)
    expect(saysUnchecked, doctor.stdout).toBe(name === 'kafka' || name === 'fauxqs')
    if (name === 'rabbitmq') expect(doctor.stdout).toContain('does not cover queues behind an exchange')
    const pending = async (): Promise<unknown[]> =>
      (await pool.query<object>(`select topic from outbox.events where status <> 'published'`)).rows
    await expect.poll(pending).toEqual([{ topic: 'mails' }])
    expect((await readAll(reader)).map(({ event }) => Buffer.from(event.payload ?? []).toString())).toEqual([
      '1',
      '2',
      '3',
    ])
    expect((await fetch(`http://127.0.0.1${await relay.shows(/(?<=0\.0\.0\.0):\d+/)}/readyz`)).status).toBe(200)

    await server.kill()
    await pool.query(`select outbox.enqueue('orders', 'order-7', '4')`)
    await relay.shows(/is unavailable/)
    relay.process.kill('SIGTERM')
    const ended = await relay.end
    expect(ended.how).toBe(0)
    expect(JSON.stringify([ended, doctor])).not.toContain('hunter2')
  })
})

describe.each<[ServerName, (folder: string) => Promise<Broker>, string]>([
  ['kafka', kafka, 'INORDER_BROKER_PASSWORD'],
  ['rabbitmq', rabbitMq, 'INORDER_BROKER_URL'],
  ['redis', redis, 'INORDER_BROKER_PASSWORD'],
])('the publisher of variables, with %s,', (name, start, secret) => {
  test.skipIf(!canStart(name))('reads rotated files again, and outlasts their removal', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'inorder-variables-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const { server, variables } = await start(folder)
    onTestFinished(() => server.stop())
    for (const variable of [secret, 'INORDER_BROKER_CA']) {
      const { [variable]: given, ...others } = variables
      const current = given ?? readFileSync(String(variables[`${variable}_FILE`]), 'utf8')
      const file = join(folder, variable)
      writeFileSync(file, variable === secret ? current.replace('hunter2', 'expired') : String(rootCertificates[0]))
      const publisher = await publisherOf(relayVariables({ ...others, [`${variable}_FILE`]: file }))
      const connectOnce = () => publisher.connect(AbortSignal.timeout(30_000)).finally(() => publisher.close())
      await expect(connectOnce()).rejects.toThrow()
      writeFileSync(file, current)
      await connectOnce()
      rmSync(file)
      await connectOnce()
    }
  })
})

describe.skipIf(!canStart('kafka'))('a relay of variables, on a Kafka with TLS and users,', () => {
  const folder = mkdtempSync(join(tmpdir(), 'inorder-variables-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  let broker: Awaited<ReturnType<typeof kafka>>
  let certificate: { cert: string; key: string }
  beforeAll(async () => {
    certificate = await certificateIn(folder)
    const settings = {
      'listener.name.ssl.ssl.client.auth': 'required',
      'ssl.truststore.type': 'PEM',
      'ssl.truststore.location': certificate.cert,
      // A login expires quickly, so that a connected relay soon needs its rotated password. It must last longer than
      // 10 seconds, because kafkajs logs in again that long before the end, and cannot publish otherwise.
      'connections.max.reauth.ms': '12000',
    }
    broker = await kafka(folder, { settings, users: { kafkajs: password, platformatic: password } })
    return () => broker.server.stop()
  }, 120_000)

  async function startRelay(client: KafkaClient, variables: NodeJS.ProcessEnv) {
    const { url, pool } = await databaseFixture()
    onTestFinished(() => pool.end())
    const env = { INORDER_BROKER_TOPIC: 'shop.{topic}', ...variables, DATABASE_URL: url }
    const relay = installationWith([client])(['relay', 'run'], env)
    const enqueue = () => pool.query(`select outbox.enqueue('orders', 'order-7', '1')`)
    const pending = async () => (await pool.query(`select from outbox.events where status <> 'published'`)).rowCount
    async function publishes(): Promise<void> {
      await enqueue()
      await expect.poll(pending, { timeout: 30_000 }).toBe(0)
    }
    return { relay, enqueue, publishes }
  }

  async function expectToPublish(client: KafkaClient, variables: NodeJS.ProcessEnv): Promise<void> {
    await (await startRelay(client, variables)).publishes()
  }

  async function changePassword(name: string, next: string): Promise<void> {
    const [salt, iterations, scramSha256] = [randomBytes(16), 4096, 1]
    const saltedPassword = pbkdf2Sync(next, salt, iterations, 32, 'sha256')
    const connection = new Connection('test')
    await connection.connect('127.0.0.1', broker.server.port)
    await alterUserScramCredentialsV0.api
      .async(connection, [], [{ name, mechanism: scramSha256, iterations, salt, saltedPassword }])
      .finally(() => connection.close())
  }

  describe.each<[KafkaClient, string]>([
    ['@platformatic/kafka', 'platformatic'],
    ['kafkajs', 'kafkajs'],
  ])('with only %s installed,', (client, user) => {
    test.each(['plain', 'scram-sha-256', 'scram-sha-512'])('logs in with %s over TLS', async (mechanism) => {
      await expectToPublish(client, { ...broker.variables, INORDER_BROKER_SASL: mechanism })
    })

    test('shows its client certificate, and publishes with gzip', async () => {
      await expectToPublish(client, {
        INORDER_BROKER_URL: `kafkas://${String(broker.server.secured?.tls)}`,
        INORDER_BROKER_CA: broker.variables.INORDER_BROKER_CA,
        INORDER_BROKER_CERT_FILE: certificate.cert,
        INORDER_BROKER_KEY_FILE: certificate.key,
        INORDER_BROKER_COMPRESSION: 'gzip',
      })
    })

    test('does not trust a broker whose certificate has an unknown authority', async () => {
      const { relay } = await startRelay(client, { ...broker.variables, INORDER_BROKER_CA: undefined })
      expect(await relay.shows(/certificate that is not trusted/)).toBeDefined()
    })

    test('continues with a rotated password when Kafka refuses the password of its connection', async () => {
      const file = join(folder, user)
      writeFileSync(file, password)
      const { relay, enqueue, publishes } = await startRelay(client, {
        ...broker.variables,
        INORDER_BROKER_USER: user,
        INORDER_BROKER_PASSWORD: undefined,
        INORDER_BROKER_PASSWORD_FILE: file,
      })
      await publishes()
      await changePassword(user, 'rotated')
      // A client logs in again only when it has something to send.
      const writer = setInterval(() => void enqueue(), 200)
      await relay.shows(/refused the user/).finally(() => clearInterval(writer))
      writeFileSync(file, 'rotated')
      await publishes()
    })
  })

  test.each(['snappy', 'lz4', 'zstd'])('publishes with %s over @platformatic/kafka', async (compression) => {
    await expectToPublish('@platformatic/kafka', { ...broker.variables, INORDER_BROKER_COMPRESSION: compression })
  })

  test('reaches an IPv6 address with @platformatic/kafka', async () => {
    const url = `kafka://[::ffff:127.0.0.1]:${broker.server.port}`
    await expectToPublish('@platformatic/kafka', { INORDER_BROKER_URL: url })
  })
})
