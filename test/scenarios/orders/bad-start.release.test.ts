import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { available, borrowRedis, startProgram } from '@inorder/harness'
import { canStartBroker, startBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { exampleFolder } from '../../../tools/example/example-folder.ts'
import { type ExampleEnd, freshDatabases, startExample } from '../examples/start-example.ts'

const folder = exampleFolder('orders')
const mostMs = 30_000

async function start(args: readonly string[], variables: Record<string, string>): Promise<ExampleEnd> {
  return startExample(
    folder,
    { NODE_OPTIONS: '--conditions=@inorder/source', ...(await freshDatabases(folder)), ...variables },
    { mostMs, args },
  )
}

function expectOneLine(end: ExampleEnd, about: RegExp): void {
  expect(end.stderr.trim()).toMatch(about)
  expect(end.stderr.trim().split('\n')).toHaveLength(1)
  expect([end.how, end.leftRunning]).toEqual([1, []])
}

describe('the orders system reports in one line why it cannot start, and leaves nothing running', () => {
  const nowhere = '127.0.0.1:1'
  test.each([
    ['redis', { REDIS_URL: `redis://${nowhere}` }, /^REDIS_URL: .*ECONNREFUSED.*correct REDIS_URL\.$/],
    ['kafka', { KAFKA_BROKERS: nowhere }, /^KAFKA_BROKERS: .*ECONNREFUSED.*correct KAFKA_BROKERS\.$/],
    ['rabbitmq', { RABBITMQ_URL: `amqp://${nowhere}` }, /^RABBITMQ_URL: .*ECONNREFUSED.*correct RABBITMQ_URL\.$/],
    [
      'sqs',
      { SQS_ENDPOINT: `http://${nowhere}`, AWS_REGION: 'x', AWS_ACCESS_KEY_ID: 'x', AWS_SECRET_ACCESS_KEY: 'x' },
      /^SQS_ENDPOINT: .*ECONNREFUSED.*correct SQS_ENDPOINT\.$/,
    ],
  ])('an unreachable %s', { timeout: 2 * mostMs }, async (broker, variables, line) => {
    expectOneLine(await start(['--broker', broker], variables), line)
  })

  test('an unknown broker', { timeout: 2 * mostMs }, async () => {
    expectOneLine(await start(['--broker', 'nats'], {}), /^--broker must be one of redis, kafka, rabbitmq, sqs/)
  })

  test.each(['0', 'many'])('%s orders', { timeout: 2 * mostMs }, async (orders) => {
    expectOneLine(await start(['--orders', orders], {}), /^--orders must be a number from 1 on, not '\w+'\.$/)
  })

  test('an unreachable database', { timeout: 2 * mostMs }, async () => {
    const end = await start([], { DATABASE_URL: `postgres://${nowhere}/orders`, REDIS_URL: `redis://${nowhere}` })
    expectOneLine(end, /^DATABASE_URL: .*ECONNREFUSED.*correct DATABASE_URL\.$/)
  })

  test.skipIf(!available('redis'))('a port in use', { timeout: 4 * mostMs }, async () => {
    await using redis = await borrowRedis()
    await using server = createServer().listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const end = await start([], { REDIS_URL: redis.url, PORT: String(port) })
    expectOneLine(end, new RegExp(`^The port ${port} is taken\\. Set PORT to a free one\\.$`))
  })
})

test.skipIf(!canStartBroker('kafka'))(
  'the orders system sets up Kafka without a warning about a timer',
  { timeout: 4 * mostMs },
  async () => {
    await using kafka = await startBroker('kafka')
    const env = { ...(await freshDatabases(folder)), ...kafka.variables }
    const end = await startProgram(`${folder}/src/set-up.ts`, ['--broker', 'kafka'], env).end
    expect(end).toMatchObject({ how: 0, stderr: '' })
  },
)
