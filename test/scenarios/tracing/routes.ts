import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import type { Publisher } from '@inorder/core'
import type { KafkaServer, RabbitMqServer } from '@inorder/harness'
import { httpPublisher } from '@inorder/relay-http'
import {
  type Destination,
  kafkaDestination,
  rabbitMqDestination,
  redisDestination,
  sqsDestination,
} from '../brokers/destinations.ts'
import { type Consume, kafkaConsumer, rabbitMqConsumer, readingConsumer, type Traceparents } from './consumers.ts'

/** A publisher, and a consumer of what it publishes. */
interface Route {
  readonly publisher: Publisher
  readonly consume: Consume
  stop(): Promise<void>
}

async function throughBroker(
  opening: Promise<Destination>,
  consumerOf: (opened: Destination) => Consume,
): Promise<Route> {
  const opened = await opening
  return { publisher: opened.publisher, consume: consumerOf(opened), stop: () => opened.server.stop() }
}

async function webhooks(): Promise<Route> {
  const seen: Traceparents = {}
  const server = createServer((request, response) => {
    void text(request).then((payload) => {
      seen[payload] = request.headers.traceparent?.toString()
      response.end()
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const endpoint = { url, secrets: `whsec_${Buffer.alloc(32).toString('base64')}` }
  return {
    publisher: httpPublisher({ endpoint, headers: 'all', allowAddresses: ['127.0.0.1'] }),
    consume: () => Promise.resolve(seen),
    stop: () => server[Symbol.asyncDispose](),
  }
}

export const routes = {
  kafka: () => throughBroker(kafkaDestination(), ({ server }) => kafkaConsumer((server as KafkaServer).broker)),
  rabbitmq: () =>
    throughBroker(rabbitMqDestination(), ({ server }) => rabbitMqConsumer((server as RabbitMqServer).url)),
  sqs: () => throughBroker(sqsDestination(), ({ reader }) => readingConsumer(reader)),
  redis: () => throughBroker(redisDestination(), ({ reader }) => readingConsumer(reader)),
  webhooks,
}
