import { afterAll, describe, expect, test } from 'vitest'
import { brokerOptions } from '../src/relay/broker-options.ts'
import { databaseFixture } from './database.ts'
import { folderWithConfig } from './program.ts'
import { type Ended, inorder, objects } from './terminal.ts'

const { url, pool, insert } = await databaseFixture()
afterAll(() => pool.end())

/** Variables without their prefix. */
type Variables = Readonly<Record<string, string>>

function run(args: readonly string[], variables: Variables, config?: string): Promise<Ended> {
  const env = Object.fromEntries(Object.entries(variables).map(([name, value]) => [`INORDER_${name}`, value]))
  return inorder(args, { env: { DATABASE_URL: url, ...env }, cwd: folderWithConfig(config), interruptAt: 'owns' })
}

const dryRun = ['relay', 'run', '--dry-run']
const redis = { BROKER_URL: 'redis://:hunter2@127.0.0.1:1' }
const kafka = { BROKER_URL: 'kafka://shop:hunter2@127.0.0.1:1' }
const sqs = { BROKER_URL: 'http://127.0.0.1:1/1/orders.fifo' }
const sns = { BROKER_URL: 'arn:aws:sns:eu-west-1:1:orders.fifo' }
const file = `import { handlerPublisher } from '@inorder/core/handlers'
export default { relay: { publisher: () => handlerPublisher({ orders: async () => {} }), group: 'file' } }`

describe('a relay of variables', () => {
  test.each<[Variables, string]>([
    [{ BROKER_ULR: 'redis://:hunter2@a' }, 'INORDER_BROKER_ULR needs INORDER_BROKER_URL'],
    [{ ...redis, RELY_TOPICS: 'orders' }, 'INORDER_RELY_TOPICS is not a variable'],
    [{ ...redis, relay_topics: 'orders' }, 'INORDER_relay_topics is not a variable'],
    [{ ...redis, PORT: '8080' }, 'INORDER_PORT is not a variable'],
    [{ ...redis, RELAY_MAX_ATEMPTS: '3' }, 'INORDER_RELAY_MAX_ATEMPTS is not an option'],
    [{ ...redis, RELAY_LEASE_MS: '10s' }, 'INORDER_RELAY_LEASE_MS must be a number from 300'],
    [{ ...redis, RELAY_TOPICS: 'a,,b' }, 'INORDER_RELAY_TOPICS every entry must be'],
    [{ ...redis, RELAY_PUBLISHER: 'kafka' }, 'INORDER_RELAY_PUBLISHER cannot be set'],
    [{ ...redis, BROKER_PASWORD: 'hunter2' }, 'INORDER_BROKER_PASWORD is not an option'],
    [{ ...redis, BROKER_EXCHANGE: 'events' }, 'For redis-streams: INORDER_BROKER_EXCHANGE is not an option'],
    [{ ...redis, BROKER_SASL: 'plain' }, 'INORDER_BROKER_SASL is for Kafka'],
    [{ ...redis, BROKER_PASSWORD: 'hunter2' }, 'INORDER_BROKER_URL has a password too'],
    [{ ...redis, BROKER_URL_FILE: 'url' }, 'INORDER_BROKER_URL and INORDER_BROKER_URL_FILE are both set'],
    [{ ...redis, BROKER_CA_FILE: 'hunter2' }, 'Cannot read the file of INORDER_BROKER_CA_FILE: ENOENT'],
    [{ ...redis, BROKER_CA: '-----BEGIN ' }, 'needs TLS: begin INORDER_BROKER_URL with rediss://'],
    [{ ...redis, BROKER_STREAM: '{type}' }, 'INORDER_BROKER_STREAM may have {topic}'],
    [{ ...redis, BROKER_STREAM: 'x.${topic}' }, 'without a dollar sign'],
    [{ ...redis, DASHBOARD_PORT: '7080' }, 'INORDER_DASHBOARD_PORT is not a variable'],
    [{ ...redis, BROKER_CONNECTION: '{"password":"hunter2"' }, 'INORDER_BROKER_CONNECTION cannot be set'],
    [{ ...redis, HTTP_PORT: 'http' }, 'INORDER_HTTP_PORT must be a whole number'],
    [{ ...redis, HTTP_HOST: '::' }, 'INORDER_HTTP_HOST needs INORDER_HTTP_PORT'],
    [{ ...redis, SCHEMA: 'a', SCHEMAS: 'b' }, 'INORDER_SCHEMAS and INORDER_SCHEMA are both set'],
    [{ ...kafka, BROKER_SHARDS: '4' }, 'For kafka: INORDER_BROKER_SHARDS is not an option'],
    [{ ...kafka, BROKER_SASL: 'gssapi' }, 'INORDER_BROKER_SASL must be one of plain'],
    [{ ...sqs, BROKER_PASSWORD: 'hunter2' }, 'are not for SQS'],
    [{ ...sns, BROKER_PASSWORD: 'hunter2' }, 'INORDER_BROKER_PASSWORD is not for SNS'],
    [{ ...sns, BROKER_TOPIC: 'other' }, 'INORDER_BROKER_TOPIC cannot be set'],
    [{ BROKER_URL: 'arn:aws:sns:eu-west-1:1:{topic}' }, 'must be the ARN of an SNS FIFO topic'],
    [{ BROKER_URL: 'kafka://shop@a' }, 'INORDER_BROKER_PASSWORD is missing'],
    [{ BROKER_URL: 'kafkas://a', BROKER_CA: 'ca.pem' }, 'path of such a file in INORDER_BROKER_CA_FILE'],
    [{ BROKER_URL: 'nats://shop:hunter2@a' }, 'INORDER_BROKER_URL must begin with kafka://'],
    [{ BROKER_URL: 'amqp://shop:hunter2' }, 'must have a host'],
    [{ BROKER_URL: 'amqp://shop:hunter2@a,amqp://shop:hunter2@b' }, 'must have a host'],
    [{ BROKER_URL: 'amqp://shop:hunter2%@a' }, 'has a % in its password'],
    [{ BROKER_URL: 'amqp://a?hartbeat=5' }, 'heartbeat, frameMax or channelMax'],
    [{ BROKER_URL: 'redis://a,b' }, 'begin it with redis+cluster://'],
  ])('refuses %j, and shows no password', async (variables, message) => {
    const { code, stdout, stderr } = await run(dryRun, variables)
    expect(stderr).toContain(message)
    expect(stdout + stderr).not.toContain('hunter2')
    expect(code).toBe(2)
  })

  test('takes names, lists, numbers and objects, and skips the variables of Kubernetes and of other commands', async () => {
    const ended = await run([...dryRun, '--json'], {
      ...kafka,
      RELAY_GROUP: '7',
      RELAY_TOPICS: '"orders, bills"\r',
      RELAY_MAX_ATTEMPTS: 'Infinity',
      RELAY_MAX_PER_SECOND: '{"bills":5}',
      RELAY_LISTEN: 'FALSE',
      RELAY_LEASE_MS: '',
      SCHEMAS: 'out*',
      PORT: 'tcp://10.0.0.1:8080',
      HTTP_PORT: 'tcp://10.0.0.1:8080',
      RELAY_PORT_8080_TCP_ADDR: '10.0.0.1',
      BROKER_SERVICE_HOST: '10.0.0.1',
      BROKER_SERVICE_PORT_AMQP: '5672',
      DASHBOARD_SECRET: 'hunter2',
      REQUIRE: 'all',
    })
    expect(ended).toMatchObject({ code: 0, stderr: '' })
    expect(objects(ended)).toEqual([
      {
        dryRun: true,
        settings: 'variables',
        outboxes: ['outbox'],
        publisher: 'kafka',
        broker: 'kafka://127.0.0.1:1',
        client: '@platformatic/kafka',
        group: '7',
        topics: ['orders', 'bills'],
        maxAttempts: 'Infinity',
        maxPerSecond: { bills: 5 },
        listen: false,
      },
    ])
  })

  test.each<[string, object]>([
    [
      'rediss+cluster://a,[::1]:7',
      {
        connection: {
          cluster: [
            { host: 'a', port: 6379 },
            { host: '::1', port: 7 },
          ],
          tls: {},
        },
      },
    ],
    [
      'kafka://a,[::1]:7',
      {
        config: {
          bootstrapBrokers: [
            { host: 'a', port: 9092 },
            { host: '::1', port: 7 },
          ],
        },
      },
    ],
    ['https://sqs.eu-west-1.amazonaws.com/1/a.fifo', { config: { region: 'eu-west-1' } }],
    [sns.BROKER_URL, { config: { region: 'eu-west-1' }, topic: sns.BROKER_URL }],
    ['amqp://shop:p@s/s#@a/%2F?heartbeat=5', { url: ['amqp://shop:p%40s%2Fs%23@a/%2F?heartbeat=5'], exchange: '' }],
  ])('reads the address %s', (address, options) => {
    expect(brokerOptions({ url: address }, {}, '@platformatic/kafka').options).toMatchObject(options)
  })

  test('is refused by doctor for the same mistake, and stops no other command', async () => {
    const variables = { ...redis, RELAY_MAX_ATEMPTS: '3' }
    expect(await run(['doctor'], variables)).toEqual(await run(dryRun, variables))
    expect(await run(['migrate', 'status'], { ...variables, TYPO: 'x' })).toMatchObject({ code: 0, stderr: '' })
  })
})

test.each([[dryRun], [['doctor']]])('a relay of a file wins, and %j names each unused variable', async (args) => {
  const { code, stderr } = await run(args, { ...redis, RELAY_GROUP: 'other', VERSION: '7' }, file)
  expect(code).not.toBe(2)
  expect(stderr.match(/INORDER_\w+(?=, because the configuration file has relay| is not a variable)/g)).toEqual([
    'INORDER_BROKER_URL',
    'INORDER_RELAY_GROUP',
    'INORDER_VERSION',
  ])
})

describe('relay run --dry-run', () => {
  test.each([[[]], [['--schemas', 'out*']]])('with %j shows the relay, and writes nothing', async (more) => {
    await insert(1)
    const { code, stdout } = await run([...dryRun, ...more], {}, file)
    expect(stdout).toMatch(/^outboxes +outbox\n(.*\n)+group +file\n/m)
    expect(code).toBe(0)
    const written = `select from outbox.events where status <> 'pending' union all select from outbox.relays`
    expect((await pool.query(written)).rowCount).toBe(0)
  })

  test.each<[string[], string, number, string]>([
    [['--schema', 'nowhere'], file, 1, 'npx @inorder/cli --schema nowhere migrate up'],
    [['--schemas', 'outbox,nowhere'], file, 1, 'npx @inorder/cli --schema nowhere migrate up'],
    [['--schemas', 'out*'], file.replace('group', 'gruop'), 2, 'gruop is not an option'],
  ])('with %j reports what would stop the relay', async (more, config, code, message) => {
    expect(await run([...dryRun, ...more], {}, config)).toMatchObject({
      code,
      stderr: expect.stringContaining(message) as string,
    })
  })
})
