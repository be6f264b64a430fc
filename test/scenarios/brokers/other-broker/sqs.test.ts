import { CreateQueueCommand, GetQueueAttributesCommand, GetQueueUrlCommand, SQSClient } from '@aws-sdk/client-sqs'
import { available, type ElasticMqServer, startElasticMq } from '@inorder/harness'
import { sqsFifoPublisher } from '@inorder/relay-sqs-fifo'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type NamedBroker, needsPerson, openShop, type TwoBrokers } from './shop.ts'

const login = { region: 'eu-central-1', credentials: { accessKeyId: 'test', secretAccessKey: 'test' } }

describe.skipIf(!available('elasticmq', { own: true }))('a relay to ElasticMQ, which stands in for SQS', () => {
  const open = new AsyncDisposableStack()
  let brokers: TwoBrokers

  function named({ endpoint }: ElasticMqServer): NamedBroker {
    const sqs = open.adopt(new SQSClient({ ...login, endpoint }), (each) => each.destroy())
    return {
      publisher: (host) =>
        sqsFifoPublisher({
          config: { ...login, endpoint: endpoint.replace('127.0.0.1', host) },
          queue: ({ topic }) => `${topic}.fifo`,
        }),
      create: (topic) =>
        sqs.send(new CreateQueueCommand({ QueueName: `${topic}.fifo`, Attributes: { FifoQueue: 'true' } })),
      async count(topic) {
        const { QueueUrl } = await sqs.send(new GetQueueUrlCommand({ QueueName: `${topic}.fifo` }))
        const { Attributes } = await sqs.send(new GetQueueAttributesCommand({ QueueUrl, AttributeNames: ['All'] }))
        return Number(Attributes?.ApproximateNumberOfMessages)
      },
    }
  }

  beforeAll(async () => {
    brokers = { production: named(open.use(await startElasticMq())), other: named(open.use(await startElasticMq())) }
  }, 120_000)
  afterAll(() => open.disposeAsync())

  const inRegion = (region: string): string => `sqs.${region}.amazonaws.com.test`

  test.each(['localhost', inRegion('us-east-1')])('stands by with the endpoint %s', async (host) => {
    const shop = await openShop(brokers)
    await shop.running(brokers.production, inRegion('eu-central-1'))
    await needsPerson(await shop.start(brokers.other, host))
    expect(await shop.publish()).toEqual([50, 0])
  })

  test('publishes through another endpoint of the same region', async () => {
    const shop = await openShop(brokers)
    const old = await shop.running(brokers.production, inRegion('eu-central-1'))
    await shop.running(brokers.production, 'vpce-1a2b.sqs.eu-central-1.vpce.amazonaws.com.test')
    await old.stop()
    expect(await shop.publish()).toEqual([50, 0])
  })
})
