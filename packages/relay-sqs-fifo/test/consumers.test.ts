import {
  ChangeMessageVisibilityCommand,
  DeleteMessageCommand,
  GetQueueAttributesCommand,
  type Message,
  ReceiveMessageCommand,
  SendMessageCommand,
} from '@aws-sdk/client-sqs'
import type { OutboxEvent, Publisher } from '@inorder/core'
import { startElasticMq, startFauxqs } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { decodeMessage, sqsFifoPublisher, type SqsFifoPublisherOptions } from '../src/index.ts'
import { configFor, type Observer, patience, publishAll, run } from './fixture.ts'
import { emulatorFixture } from './emulator-fixture.ts'

const visibleAfterSeconds = 30
const idsOf = (messages: readonly Message[]): string[] => messages.map((message) => decodeMessage(message).eventId)

/** What the consumers of a queue do. */
interface Consumers {
  /** Up to ten messages, which no other consumer gets for 30 s. */
  readonly receive: () => Promise<Message[]>
  readonly remove: (messages: readonly Message[]) => Promise<void>
  /** No other consumer gets it for this many seconds from now. */
  readonly hold: (message: Message, seconds: number) => Promise<void>
}

async function consumersOf(direct: Observer, queue: string): Promise<Consumers> {
  const { client } = direct
  const QueueUrl = await direct.urlOf(queue)
  const taking = { MaxNumberOfMessages: 10, VisibilityTimeout: visibleAfterSeconds, MessageAttributeNames: ['All'] }
  return {
    receive: async () => (await client.send(new ReceiveMessageCommand({ QueueUrl, ...taking }))).Messages ?? [],
    async remove(messages) {
      for (const { ReceiptHandle } of messages) await client.send(new DeleteMessageCommand({ QueueUrl, ReceiptHandle }))
    },
    async hold({ ReceiptHandle }, VisibilityTimeout) {
      await client.send(new ChangeMessageVisibilityCommand({ QueueUrl, ReceiptHandle, VisibilityTimeout }))
    },
  }
}

async function connected(endpoint: string, options: SqsFifoPublisherOptions): Promise<Publisher> {
  const publisher = sqsFifoPublisher({ config: configFor(endpoint), ...options })
  await publisher.connect(patience())
  onTestFinished(() => publisher.close())
  return publisher
}

describe('the order of a key in SQS', async () => {
  const server = await startFauxqs()
  const { direct } = await emulatorFixture(async () => server)

  // Documented for SQS: Your plain SQS client handles a batch in parallel, or continues after a failure.
  test('is kept while a message is processed: no consumer receives the next one', async () => {
    const queue = 'one-at-a-time.fifo'
    await direct.createQueue(queue)
    const events = run(2)
    await publishAll(await connected(server.endpoint, { queue }), events)
    const { receive, remove } = await consumersOf(direct, queue)
    const first = await receive()
    expect(idsOf(first)).toEqual([events[0]?.eventId])
    expect(await receive()).toEqual([])
    await remove(first)
    expect(idsOf(await receive())).toEqual([events[1]?.eventId])
  })

  // Documented for SQS: Your plain SQS client handles a batch in parallel, or continues after a failure.
  test('is lost when processing exceeds the visibility timeout, unless that is extended', async () => {
    const queue = 'slow-work.fifo'
    await direct.createQueue(queue)
    const [first, second] = run(2) as [OutboxEvent, OutboxEvent]
    await publishAll(await connected(server.endpoint, { queue }), [first, second])
    const { receive, remove, hold } = await consumersOf(direct, queue)
    const [slow] = (await receive()) as [Message]
    server.passTime(20_000)
    await hold(slow, visibleAfterSeconds)
    server.passTime(20_000)
    expect(await receive()).toEqual([])
    server.passTime(20_000)
    // Another consumer finishes both while the first one still processes the first.
    const again = await receive()
    expect(idsOf(again)).toEqual([first.eventId])
    await remove(again)
    expect(idsOf(await receive())).toEqual([second.eventId])
  })

  // Documented for SQS: The relay repeats a send after more than five minutes.
  test('is kept by a retry after more than five minutes, whose duplicate has the same id and comes before the next event', async () => {
    const queue = 'late-retry.fifo'
    await direct.createQueue(queue)
    const publisher = await connected(server.endpoint, { queue })
    const [first, second] = run(2) as [OutboxEvent, OutboxEvent]
    await publishAll(publisher, [first])
    server.passTime(299_000)
    await publishAll(publisher, [first])
    server.passTime(2_000)
    await publishAll(publisher, [first])
    await publishAll(publisher, [second])
    const ids = [first.eventId, first.eventId, second.eventId]
    expect((await direct.read(queue)).map(({ eventId }) => eventId)).toEqual(ids)
  })

  // Documented for SQS: The queue has a dead-letter queue.
  test('continues behind a message that was received too often and moved to the dead-letter queue', async () => {
    const [queue, dead] = ['redriven.fifo', 'dead.fifo']
    await direct.createQueue(dead)
    const asked = new GetQueueAttributesCommand({ QueueUrl: await direct.urlOf(dead), AttributeNames: ['QueueArn'] })
    const deadLetterTargetArn = (await direct.client.send(asked)).Attributes?.QueueArn
    await direct.createQueue(queue, { RedrivePolicy: JSON.stringify({ deadLetterTargetArn, maxReceiveCount: 1 }) })
    const [first, second] = run(2) as [OutboxEvent, OutboxEvent]
    await publishAll(await connected(server.endpoint, { queue }), [first, second])
    const { receive, hold } = await consumersOf(direct, queue)
    const [failed] = (await receive()) as [Message]
    await hold(failed, 0)
    expect(idsOf(await receive())).toEqual([second.eventId])
    expect((await direct.read(dead)).map(({ eventId }) => eventId)).toEqual([first.eventId])
  })

  // Documented for SQS: Another program sends to the same queue.
  test('has a gap when another sender has used the deduplication id of an event', async () => {
    const queue = 'shared.fifo'
    await direct.createQueue(queue)
    const [event] = run(1) as [OutboxEvent]
    const foreign = { MessageGroupId: 'another', MessageDeduplicationId: event.eventId, MessageBody: 'another' }
    await direct.client.send(new SendMessageCommand({ QueueUrl: await direct.urlOf(queue), ...foreign }))
    await publishAll(await connected(server.endpoint, { queue }), [event])
    expect((await direct.messages(queue)).map(({ Body }) => Body)).toEqual(['another'])
  })

  type Place = Pick<SqsFifoPublisherOptions, 'groupBy'> & { readonly queue: string }
  const changes: [string, Place, Place][] = [
    ['queue', { queue: 'before.fifo' }, { queue: 'after.fifo' }],
    ['groupBy', { queue: 'regrouped.fifo' }, { queue: 'regrouped.fifo', groupBy: 'queue' }],
  ]

  // Documented for SQS: You change the publisher's `queue` or `groupBy`.
  test.each(changes)('is lost by another %s: the next event no longer waits for the last', async (_, before, after) => {
    const queues = [...new Set([before.queue, after.queue])]
    for (const queue of queues) await direct.createQueue(queue)
    const [first, second] = run(2) as [OutboxEvent, OutboxEvent]
    await publishAll(await connected(server.endpoint, before), [first])
    await publishAll(await connected(server.endpoint, after), [second])
    const given: string[] = []
    for (const queue of queues) given.push(...idsOf(await (await consumersOf(direct, queue)).receive()))
    expect(given).toEqual([first.eventId, second.eventId])
  })
})

/** It delivers several messages of a group at the same time, as SQS does. */
describe('several messages of a key in one call', async () => {
  const { direct, sqsProxy } = await emulatorFixture(startElasticMq)

  // Documented for SQS: Your plain SQS client handles a batch in parallel, or continues after a failure.
  test('stay in order when the consumer stops at the first failure, and do not when it continues', async () => {
    const queue = 'several.fifo'
    await direct.createQueue(queue)
    const events = run(3)
    const ids = events.map(({ eventId }) => eventId)
    await publishAll(await connected(sqsProxy.endpoint, { queue }), events)
    const { receive, remove, hold } = await consumersOf(direct, queue)
    const taken = await receive()
    expect(idsOf(taken)).toEqual(ids)
    for (const message of taken) await hold(message, 0)
    const again = (await receive()) as [Message, ...Message[]]
    expect(idsOf(again)).toEqual(ids)
    const [failed, ...others] = again
    await remove(others)
    await hold(failed, 0)
    expect(idsOf(await receive())).toEqual(ids.slice(0, 1))
  })
})
