import { randomUUID } from 'node:crypto'
import { SQS } from '@aws-sdk/client-sqs'
import { connect } from 'amqplib'
import { Redis } from 'ioredis'
import kafkajs from 'kafkajs'
import { anybody, type BrokerAddress } from '../broker-address.ts'

export interface PlainMessage {
  readonly key: string
  readonly body: string
  readonly headers: Readonly<Record<string, string>>
}

/** Sends messages with the broker's own client, as another team would. The broker drops no repeat. */
export async function produce(address: BrokerAddress, topic: string, messages: readonly PlainMessage[]): Promise<void> {
  switch (address.kind) {
    case 'redis': {
      const redis = new Redis(address.url)
      await Promise.all(
        messages.map(({ key, body, headers }) =>
          redis.xadd(topic, '*', ...Object.entries({ key, body, ...headers }).flat()),
        ),
      )
      redis.disconnect()
      return
    }
    case 'kafka': {
      const kafka = new kafkajs.Kafka({ brokers: [...address.brokers], logLevel: kafkajs.logLevel.NOTHING })
      const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
      await producer.connect()
      await producer.send({
        topic,
        messages: messages.map(({ key, body, headers }) => ({ key, value: body, headers })),
      })
      return producer.disconnect()
    }
    case 'rabbitmq': {
      const model = await connect(address.url)
      const channel = await model.createConfirmChannel()
      for (const { body, headers } of messages)
        channel.sendToQueue(topic, Buffer.from(body), { headers, messageId: randomUUID() })
      await channel.waitForConfirms()
      return model.close()
    }
    case 'sqs': {
      const sqs = new SQS({ ...anybody, endpoint: address.endpoint })
      const { QueueUrl } = await sqs.getQueueUrl({ QueueName: `${topic}.fifo` })
      const entries = messages.map(({ key, body, headers }, index) => ({
        Id: String(index),
        MessageBody: body,
        MessageGroupId: key,
        MessageDeduplicationId: randomUUID(),
        MessageAttributes: Object.fromEntries(
          Object.entries(headers).map(([name, StringValue]) => [name, { DataType: 'String', StringValue }]),
        ),
      }))
      while (entries.length > 0) await sqs.sendMessageBatch({ QueueUrl, Entries: entries.splice(0, 10) })
      sqs.destroy()
    }
  }
}
