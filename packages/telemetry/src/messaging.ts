import type { OutboxEvent } from '@inorder/core'
import type { HandlerCall } from '@inorder/core/consumer'
import type { Attributes, Link, SpanContext } from '@opentelemetry/api'
import { creationOf } from './trace-context.ts'

/** The default names of the adapters, and their brokers' names in the messaging conventions. */
const systems: Readonly<Record<string, string>> = {
  inorder: 'rabbitmq',
  'sqs-fifo': 'aws_sqs',
  'sns-fifo': 'aws.sns',
  'redis-streams': 'redis_streams',
}

export function systemOf(publisher: string): string {
  return systems[publisher] ?? publisher
}

/** One link for each span that enqueued an event of the batch. */
export function linksOf(run: readonly OutboxEvent[]): Link[] {
  const spans = new Map<string, SpanContext>()
  for (const { headers } of run) {
    const creation = creationOf(headers)
    if (creation !== undefined) spans.set(`${creation.traceId}${creation.spanId}`, creation)
  }
  return [...spans.values()].map((span) => ({ context: span }))
}

/** Attributes of a send span by the messaging conventions 1.44; no key and no payload, which may be personal. */
export function sendAttributes(run: readonly OutboxEvent[], destination: string): Attributes {
  const [first] = run
  return {
    'messaging.operation.type': 'send',
    'messaging.destination.name': destination,
    ...(run.length === 1 && first !== undefined
      ? { 'messaging.message.id': first.eventId }
      : { 'messaging.batch.message_count': run.length }),
  }
}

/** Attributes of a process span. The system is not the broker, because a handler takes its event from the inbox. */
export function processAttributes({ consumer, handler, event }: HandlerCall): Attributes {
  return {
    'messaging.system': 'inorder',
    'messaging.operation.name': 'process',
    'messaging.operation.type': 'process',
    'messaging.destination.name': event.topic,
    'messaging.consumer.group.name': consumer,
    'messaging.message.id': event.eventId,
    'inorder.handler': handler,
  }
}
