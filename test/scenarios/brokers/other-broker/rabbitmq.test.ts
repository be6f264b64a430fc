import { available, type RabbitMqServer, startRabbitMq } from '@inorder/harness'
import { rabbitMqPublisher } from '@inorder/relay-rabbitmq'
import { type Channel, connect } from 'amqplib'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { testEveryBroker } from './every-broker.ts'
import { isAdmitted, type NamedBroker, newName, openShop, type TwoBrokers, usualName, waiting } from './shop.ts'

describe.skipIf(!available('rabbitmq', { own: true }))('a relay to RabbitMQ', () => {
  const open = new AsyncDisposableStack()
  let server: RabbitMqServer
  let brokers: TwoBrokers
  let channel: Channel

  async function start(): Promise<NamedBroker> {
    const started = (server = open.use(await startRabbitMq()))
    const model = open.adopt(await connect(started.url), (each) => each.close())
    const observer = (channel = await model.createChannel())
    return {
      publisher: (host) => rabbitMqPublisher({ url: started.url.replace('127.0.0.1', host), exchange: '' }),
      create: (topic) => observer.assertQueue(topic),
      count: async (topic) => (await observer.checkQueue(topic)).messageCount,
    }
  }

  beforeAll(async () => {
    brokers = { other: await start(), production: await start() }
  }, 240_000)
  afterAll(() => open.disposeAsync())

  test('makes its own broker log no error, in a first start, a rollout and the leases after them', async () => {
    const shop = await openShop(brokers)
    for (const name of [usualName, usualName, newName]) await shop.running(brokers.production, name)
    const { rows } = await shop.pool.query<{ now: Date }>('select now()')
    const older = async (): Promise<unknown> =>
      (await shop.pool.query('select from outbox.brokers where seen_at <= $1', [rows[0]?.now])).rowCount
    await expect.poll(older, waiting).toBe(0)
    // The log is written in order, so it is complete up to this error.
    const probe = await (await open.adopt(connect(server.url), async (each) => (await each).close())).createChannel()
    await expect(probe.on('error', () => undefined).checkQueue('end-of-test')).rejects.toThrow('NOT_FOUND')
    await expect.poll(() => server.log(), waiting).toContain('end-of-test')
    expect(server.log().match(/caused a channel exception.*/g)).toEqual([expect.stringContaining('end-of-test')])
  })

  testEveryBroker(() => brokers)

  test('starts in a rollout after the queue with the id was deleted', async () => {
    const shop = await openShop(brokers)
    const old = await shop.running(brokers.production, usualName)
    const { rows } = await shop.pool.query<{ id: string }>('select id from outbox.brokers')
    for (const { id } of rows) await channel.deleteQueue(id)
    await isAdmitted(await shop.start(brokers.production, usualName))
    await old.stop()
    expect(await shop.publish()).toEqual([50, 0])
  })
})
