import { once } from 'node:events'
import { connect as connectSocket } from 'node:net'
import { SQS } from '@aws-sdk/client-sqs'
import { anybody } from '@inorder/harness-brokers'
import { type ChannelModel, type ConfirmChannel, connect } from 'amqplib'
import { Redis } from 'ioredis'
import kafkajs, { type KafkaConfig } from 'kafkajs'
import type { CampaignAddress } from '../broker.ts'

// These are the clients that people write by hand, with the defaults of each library. A message is the id of its event.

export const plainDestination = 'plain'

export interface PlainClient extends AsyncDisposable {
  /** How many loops call `receive` side by side. Default: 1. */
  readonly loops?: number
  /** Rejects unless the broker has accepted all messages. */
  send(ids: readonly string[]): Promise<unknown>
  /** Receives some messages, or until the connection ends. Its caller repeats it. */
  receive(onMessage: (id: string) => void): Promise<unknown>
}

const ignore = (): undefined => undefined

/** The same address with the port of another proxy. */
export const urlAt = (url: string, port: number): string => url.replace(/(?<=127\.0\.0\.1:)\d+/, String(port))

/** Kafka tells its clients where to connect, so only their sockets can lead them through another proxy. */
export function kafkaAt(port: number): KafkaConfig {
  return {
    brokers: [`127.0.0.1:${port}`],
    socketFactory: ({ onConnect }) => connectSocket({ host: '127.0.0.1', port }, onConnect),
  }
}

export function plainClientAt(address: CampaignAddress, port: number): PlainClient {
  switch (address.kind) {
    case 'redis':
      return redis(urlAt(address.url, port))
    case 'kafka':
      return kafka(port)
    case 'rabbitmq':
      return rabbitMq(urlAt(address.url, port))
    case 'sqs':
      return sqs(urlAt(address.endpoint, port))
    case 'webhook':
      return webhook(urlAt(address.url, port))
  }
}

function redis(url: string): PlainClient {
  const client = new Redis(url).on('error', ignore)
  let lastId = '0'
  return {
    send: (ids) => Promise.all(ids.map((id) => client.xadd(plainDestination, '*', 'id', id))),
    async receive(onMessage) {
      const answer = await client.xread('BLOCK', 1000, 'STREAMS', plainDestination, lastId)
      for (const [entryId, [, id = '']] of answer?.[0]?.[1] ?? []) {
        onMessage(id)
        lastId = entryId
      }
    },
    [Symbol.asyncDispose]: () => Promise.resolve().then(() => client.disconnect()),
  }
}

function kafka(port: number): PlainClient {
  const config = { ...kafkaAt(port), logLevel: kafkajs.logLevel.NOTHING }
  const producer = new kafkajs.Kafka(config).producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
  // With its default pauses, which double up to 30 s, kafkajs sleeps through the good times, and would be no measure.
  // A consumer's own `retry` does not cover its reconnecting, so its client needs the same pauses.
  const retry = { initialRetryTime: 200, maxRetryTime: 500, retries: 1000 }
  const consumer = new kafkajs.Kafka({ ...config, retry }).consumer({
    groupId: plainDestination,
    retry,
    maxWaitTimeInMs: 500,
  })
  const closed = new AbortController()
  return {
    async send(ids) {
      await producer.connect()
      await producer.send({ topic: plainDestination, messages: ids.map((value) => ({ value })) })
    },
    async receive(onMessage) {
      await consumer.subscribe({ topic: plainDestination, fromBeginning: true })
      await consumer.run({ eachMessage: ({ message }) => Promise.resolve(String(message.value)).then(onMessage) })
      // The consumer of kafkajs reconnects by itself.
      if (!closed.signal.aborted) await once(closed.signal, 'abort')
    },
    async [Symbol.asyncDispose]() {
      closed.abort()
      await Promise.all([producer.disconnect(), consumer.disconnect()])
    },
  }
}

function rabbitMq(url: string): PlainClient {
  let open: { readonly model: ChannelModel; readonly channel: ConfirmChannel } | undefined
  async function channelOf(): Promise<ConfirmChannel> {
    if (open !== undefined) return open.channel
    const model = (await connect(url)).on('error', ignore).on('close', () => (open = undefined))
    open = { model, channel: (await model.createConfirmChannel()).on('error', ignore) }
    return open.channel
  }
  return {
    async send(ids) {
      const channel = await channelOf()
      for (const id of ids) channel.sendToQueue(plainDestination, Buffer.from(id), { persistent: true })
      await channel.waitForConfirms()
    },
    async receive(onMessage) {
      const channel = await channelOf()
      await Promise.all([
        once(channel, 'close'),
        channel.consume(plainDestination, (message) => {
          if (message === null) return
          onMessage(String(message.content))
          channel.ack(message)
        }),
      ])
    },
    [Symbol.asyncDispose]: async () => open?.model.close(),
  }
}

function sqs(endpoint: string): PlainClient {
  const client = new SQS({ ...anybody, endpoint })
  let known: string | undefined
  const queueUrl = async (): Promise<string | undefined> =>
    (known ??= (await client.getQueueUrl({ QueueName: `${plainDestination}.fifo` })).QueueUrl)
  return {
    // An answer has at most ten messages.
    loops: 4,
    async send(ids) {
      const QueueUrl = await queueUrl()
      const entries = ids.map((id) => ({ Id: id, MessageBody: id, MessageGroupId: id, MessageDeduplicationId: id }))
      while (entries.length > 0) await client.sendMessageBatch({ QueueUrl, Entries: entries.splice(0, 10) })
    },
    async receive(onMessage) {
      const QueueUrl = await queueUrl()
      const { Messages = [] } = await client.receiveMessage({ QueueUrl, MaxNumberOfMessages: 10, WaitTimeSeconds: 1 })
      for (const { Body = '' } of Messages) onMessage(Body)
      const Entries = Messages.map(({ MessageId, ReceiptHandle }) => ({ Id: MessageId, ReceiptHandle }))
      if (Entries.length > 0) await client.deleteMessageBatch({ QueueUrl, Entries })
    },
    [Symbol.asyncDispose]: () => Promise.resolve().then(() => client.destroy()),
  }
}

function webhook(url: string): PlainClient {
  return {
    async send(ids) {
      for (const body of ids) {
        const { ok, status } = await fetch(url, { method: 'POST', body })
        if (!ok) throw new Error(`The endpoint answered ${status}.`)
      }
    },
    receive: () => Promise.reject(new Error('A webhook has no consumer.')),
    [Symbol.asyncDispose]: () => Promise.resolve(),
  }
}
