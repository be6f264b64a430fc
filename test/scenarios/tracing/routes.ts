import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import type { Publisher } from '@inorder/core'
import { type BrokerAddress, publisherFor, readerFor } from '@inorder/harness-brokers'
import { httpPublisher } from '@inorder/relay-http'
import { type Consume, kafkaConsumer, rabbitMqConsumer, readingConsumer, type Traceparents } from './consumers.ts'

/** A publisher, and a consumer of what it publishes. */
interface Route {
  readonly publisher: Publisher
  readonly consume: Consume
  stop?(): Promise<void>
}

export async function throughBroker(address: BrokerAddress, topic: string): Promise<Route> {
  const publisher = await publisherFor(address)
  if (address.kind === 'kafka') return { publisher, consume: kafkaConsumer(address.brokers, topic) }
  if (address.kind === 'rabbitmq') return { publisher, consume: rabbitMqConsumer(address.url, topic) }
  return { publisher, consume: readingConsumer(await readerFor(address, [topic])) }
}

export async function webhooks(): Promise<Route> {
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
