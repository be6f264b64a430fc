import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as Core from '@inorder/core'
import type * as Consumer from '@inorder/core/consumer'
import { readOrders } from '@inorder/harness'
import { anybody, type BrokerAddress } from '@inorder/harness-brokers'
import type * as Kafka from '@inorder/relay-kafka'
import type * as RabbitMq from '@inorder/relay-rabbitmq'
import type * as Redis from '@inorder/relay-redis-streams'
import type * as Sqs from '@inorder/relay-sqs-fifo'
import type * as Telemetry from '@inorder/telemetry'

// The built packages of the checkout that this process measures.

const { checkout } = readOrders() as { readonly checkout: string }

/** The checkout's own package.json says where an entry point is, because the file may differ between versions. */
async function load<Module>(name: string, entry = '.'): Promise<Module> {
  const folder = join(checkout, 'packages', name)
  const { exports } = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8')) as {
    exports: Record<string, { default: string } | undefined>
  }
  const file = exports[entry]?.default
  if (file === undefined) throw new Error(`The package in ${folder} has no entry point ${entry}.`)
  return (await import(pathToFileURL(join(folder, file)).href)) as Module
}

export const { createOutbox, fromDrizzle, fromPg } = await load<typeof Core>('core')
export const { createConsumer, inBatches } = await load<typeof Consumer>('core', './consumer')
export const { createTelemetry, traceContext } = await load<typeof Telemetry>('telemetry')

export async function publisherTo(address: BrokerAddress, destination: string): Promise<Core.Publisher> {
  const to = (): string => destination
  if (address.kind === 'kafka')
    return (await load<typeof Kafka>('relay-kafka')).kafkaPublisher({
      config: { brokers: [...address.brokers] },
      topic: to,
    })
  if (address.kind === 'rabbitmq')
    return (await load<typeof RabbitMq>('relay-rabbitmq')).rabbitMqPublisher({
      url: address.url,
      exchange: '',
      routingKey: to,
    })
  if (address.kind === 'sqs')
    return (await load<typeof Sqs>('relay-sqs-fifo')).sqsFifoPublisher({
      config: { ...anybody, endpoint: address.endpoint },
      queue: `${destination}.fifo`,
    })
  return (await load<typeof Redis>('relay-redis-streams')).redisStreamsPublisher({
    connection: address.url,
    stream: to,
  })
}

export async function receiverOf(address: BrokerAddress, destination: string): Promise<Core.Receiver> {
  if (address.kind === 'kafka')
    return (await load<typeof Kafka>('relay-kafka')).kafkaReceiver({
      config: { brokers: [...address.brokers] },
      topic: destination,
    })
  if (address.kind === 'rabbitmq')
    return (await load<typeof RabbitMq>('relay-rabbitmq')).rabbitMqReceiver({ url: address.url, queue: destination })
  if (address.kind === 'sqs') throw new TypeError('No part of this benchmark receives from SQS.')
  return (await load<typeof Redis>('relay-redis-streams')).redisStreamsReceiver({
    url: address.url,
    stream: destination,
  })
}
