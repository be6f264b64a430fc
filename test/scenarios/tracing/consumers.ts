import type { DestinationReader } from '@inorder/core'
import { propagation, ROOT_CONTEXT, SpanKind, trace } from '@opentelemetry/api'
import { connect } from 'amqplib'
import kafkajs from 'kafkajs'

/** The header `traceparent` of each message, by the payload of the message. */
export type Traceparents = Record<string, string | undefined>

/** Consumes `count` messages like an application with an instrumentation. */
export type Consume = (count: number) => Promise<Traceparents>

export function kafkaConsumer(brokers: readonly string[], topic: string): Consume {
  return async (count) => {
    const kafka = new kafkajs.Kafka({ brokers: [...brokers], logLevel: kafkajs.logLevel.NOTHING })
    const consumer = kafka.consumer({ groupId: topic })
    await consumer.connect()
    await consumer.subscribe({ topic, fromBeginning: true })
    const seen: Traceparents = {}
    await new Promise<void>((resolve, reject) => {
      consumer
        .run({
          eachMessage({ message }) {
            seen[String(message.value)] = message.headers?.traceparent?.toString()
            if (Object.keys(seen).length === count) resolve()
            return Promise.resolve()
          },
        })
        .catch(reject)
    })
    // The span of the last message ends when its handler has returned.
    await consumer.disconnect()
    return seen
  }
}

export function rabbitMqConsumer(url: string, queue: string): Consume {
  return async (count) => {
    const model = await connect(url)
    const channel = await model.createChannel()
    const seen: Traceparents = {}
    await new Promise<void>((resolve, reject) => {
      channel
        .consume(queue, (message) => {
          if (message === null) return
          seen[message.content.toString()] = message.properties.headers?.traceparent as string | undefined
          channel.ack(message)
          if (Object.keys(seen).length === count) resolve()
        })
        .catch(reject)
    })
    await model.close()
    return seen
  }
}

/** For brokers whose clients have no instrumentation that reads messages: the consumer takes the context out itself. */
export function readingConsumer(reader: DestinationReader): Consume {
  return async () => {
    const seen: Traceparents = {}
    for await (const arrival of reader.read(AbortSignal.timeout(60_000))) {
      if (!('event' in arrival)) continue
      const { headers, payload, topic } = arrival.event
      seen[Buffer.from(payload ?? []).toString()] = headers.traceparent
      const creation = propagation.extract(ROOT_CONTEXT, headers)
      trace.getTracer('billing').startSpan(`process ${topic}`, { kind: SpanKind.CONSUMER }, creation).end()
    }
    return seen
  }
}
