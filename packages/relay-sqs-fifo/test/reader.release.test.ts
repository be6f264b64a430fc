import { DeleteMessageCommand, ReceiveMessageCommand, SendMessageCommand } from '@aws-sdk/client-sqs'
import { exampleEvent } from '@inorder/conformance'
import type { Arrival } from '@inorder/core'
import { startElasticMq, startFauxqs } from '@inorder/harness'
import { afterAll, describe, expect, test } from 'vitest'
import { sqsFifoPublisher, sqsFifoReader } from '../src/index.ts'
import { configFor, observe, publishAll, readAll, run } from './fixture.ts'

const signal = new AbortController().signal

describe('sqsFifoReader', () => {
  test('refuses invalid options before it connects, and names each', () => {
    const wrong = { topics: [], config: {}, client: { send: 1, config: {} }, queues: ['orders'] }
    expect(() => sqsFifoReader(wrong as never)).toThrow(
      /topics is not an option.*queues.*\.fifo.*config cannot be given/s,
    )
    expect(() => sqsFifoReader({ queues: [], remove: true })).toThrow(/queues must be a non-empty list/)
  })
})

const emulators = [
  ['ElasticMQ', startElasticMq],
  ['fauxqs', startFauxqs],
] as const

describe.each(emulators)('on %s', (_, start) => {
  describe('sqsFifoReader', async () => {
    const server = await start()
    const direct = observe(server.endpoint)
    const config = configFor(server.endpoint)
    let created = 0

    afterAll(async () => {
      await direct[Symbol.asyncDispose]()
      await server.stop()
    })

    async function newQueue(): Promise<string> {
      const name = `read-${created++}.fifo`
      await direct.createQueue(name)
      return name
    }

    async function urlOf(queue: string): Promise<string> {
      const url = await direct.urlOf(queue)
      if (url === undefined) throw new Error(`${queue} is missing`)
      return url
    }

    test('returns the events of several queues unchanged, each key in order, and leaves the queues empty', async () => {
      const queues = [await newQueue(), await newQueue()]
      const publisher = sqsFifoPublisher({ config, queue: ({ topic }) => topic, binary: 'base64' })
      await publisher.connect(signal)
      const written = queues.map((topic) =>
        ['a', 'b'].map((key) => run(13, { topic, key, headers: { tenant: 'x' }, payload: Buffer.from([0, 1, 255]) })),
      )
      const receipts = await Promise.all(written.flat().map((events) => publishAll(publisher, events)))
      await publisher.close()

      const arrivals = await readAll(sqsFifoReader({ config, queues, remove: true }), signal)
      for (const [index, destination] of queues.entries()) {
        for (const [lane, key] of ['a', 'b'].entries()) {
          const of = arrivals.filter((arrival) => arrival.destination === destination && eventOf(arrival).key === key)
          expect(of.map(eventOf)).toMatchObject(written[index]?.[lane] ?? [])
          // Only single messages have a sequence number in the answer of ElasticMQ.
          const positions = receipts[index * 2 + lane]?.flatMap(({ position }) => position ?? []) ?? []
          if (positions.length > 0) expect(of.map(({ position }) => position)).toEqual(positions)
          expect(new Set(of.map(({ position }) => position)).size).toBe(13)
        }
      }
      expect(arrivals).toHaveLength(52)
      expect(await readAll(sqsFifoReader({ config, queues, remove: true }), signal)).toEqual([])
    })

    test('returns messages of other producers as foreign, and continues behind them', async () => {
      const queue = await newQueue()
      const QueueUrl = await urlOf(queue)
      const foreign = ['not json', '{"headers":{}}', 'null', '{"headers":{},"payload":"x"}']
      for (const [index, MessageBody] of foreign.entries()) {
        const ids = { MessageGroupId: 'g', MessageDeduplicationId: `foreign-${index}` }
        await direct.client.send(new SendMessageCommand({ QueueUrl, MessageBody, ...ids }))
      }
      const publisher = sqsFifoPublisher({ config, queue })
      await publisher.connect(signal)
      const [event = exampleEvent()] = run(1)
      await publishAll(publisher, [event])
      await publisher.close()

      const arrivals = await readAll(sqsFifoReader({ client: direct.client, queues: [queue], remove: true }), signal)
      const words = arrivals.flatMap((arrival) => ('foreign' in arrival ? [arrival.foreign] : []))
      expect(words).toHaveLength(foreign.length)
      for (const why of words) expect(why).toMatch(/^Not an event of an outbox: /)
      expect(arrivals.flatMap((arrival) => ('event' in arrival ? [arrival.event.eventId] : []))).toEqual([
        event.eventId,
      ])
    })

    test('leaves a page in the queue that its receiver did not accept', async () => {
      const queue = await newQueue()
      const publisher = sqsFifoPublisher({ config, queue })
      await publisher.connect(signal)
      const events = run(3)
      await publishAll(publisher, events)
      await publisher.close()

      const stop = new AbortController()
      const reader = sqsFifoReader({ config, queues: [queue], remove: true })
      for await (const arrival of reader.read(signal)) {
        expect(eventOf(arrival).eventId).toBe(events[0]?.eventId)
        break
      }
      const aborted = (async () => {
        for await (const arrival of reader.read(stop.signal)) stop.abort(new Error(`Enough at ${arrival.position}`))
      })()
      await expect(aborted).rejects.toThrow(/^Enough at/)
      const arrivals = await readAll(reader, signal)
      expect(arrivals.map((arrival) => eventOf(arrival).eventId)).toEqual(events.map(({ eventId }) => eventId))
    })

    test('reads nothing with an aborted signal', async () => {
      const reader = sqsFifoReader({ config, queues: [await newQueue()], remove: true })
      await expect(readAll(reader, AbortSignal.abort(new Error('Too late')))).rejects.toThrow('Too late')
    })

    test('refuses to check a queue whose messages are with a consumer, with their number and the fix', async () => {
      const queue = await newQueue()
      const publisher = sqsFifoPublisher({ config, queue })
      await publisher.connect(signal)
      await publishAll(publisher, run(2))
      await publisher.close()
      const QueueUrl = await urlOf(queue)
      const taken = await direct.client.send(new ReceiveMessageCommand({ QueueUrl, MaxNumberOfMessages: 1 }))
      const reader = sqsFifoReader({ config, queues: [queue], remove: true })
      await expect(readAll(reader, signal)).rejects.toThrow(
        /queue read-\d+\.fifo .*1 of its messages .*a queue that no consumer needs/s,
      )

      const [{ ReceiptHandle } = {}] = taken.Messages ?? []
      await direct.client.send(new DeleteMessageCommand({ QueueUrl, ReceiptHandle }))
      expect(await readAll(reader, signal)).toHaveLength(1)
    })

    test.each([
      ['has a message at a consumer', undefined, /1 of its messages are in flight/],
      ['does not exist', 'missing.fifo', /QueueDoesNotExist/],
    ])('deletes nothing from any queue if its last queue %s', async (_state, last, refusal) => {
      const [idle, busy] = [await newQueue(), await newQueue()]
      const publisher = sqsFifoPublisher({ config, queue: ({ topic }) => topic })
      await publisher.connect(signal)
      for (const topic of [idle, busy])
        for (const key of ['a', 'b']) await publishAll(publisher, run(1, { topic, key }))
      await publisher.close()
      const QueueUrl = await urlOf(busy)
      const taken = await direct.client.send(new ReceiveMessageCommand({ QueueUrl, MaxNumberOfMessages: 1 }))

      const refused = readAll(
        sqsFifoReader({ config, queues: [idle, last ?? busy], remove: true }),
        AbortSignal.timeout(10_000),
      )
      await expect(refused).rejects.toThrow(refusal)

      const [{ ReceiptHandle } = {}] = taken.Messages ?? []
      await direct.client.send(new DeleteMessageCommand({ QueueUrl, ReceiptHandle }))
      expect(await readAll(sqsFifoReader({ config, queues: [idle, busy], remove: true }), signal)).toHaveLength(3)
    })

    test('names the queue and the address of a missing queue', async () => {
      const reader = sqsFifoReader({ config, queues: ['missing.fifo'], remove: true })
      const words = new RegExp(`The queue missing\\.fifo at ${server.endpoint} cannot be read: QueueDoesNotExist`)
      await expect(readAll(reader, signal)).rejects.toThrow(words)
    })

    test('names the queue and the address of an endpoint that does not answer', async () => {
      const reader = sqsFifoReader({ config: configFor('http://127.0.0.1:1'), queues: ['orders.fifo'], remove: true })
      const words = /The queue orders\.fifo at http:\/\/127\.0\.0\.1:1 cannot be read: .*ECONNREFUSED/
      await expect(readAll(reader, signal)).rejects.toThrow(words)
    })

    test('ends although a producer continues, and returns everything from before its start', async () => {
      const queue = await newQueue()
      const publisher = sqsFifoPublisher({ config, queue })
      await publisher.connect(signal)
      const events = run(20, { key: 'before' })
      await publishAll(publisher, events)
      const before = events.map(({ eventId }) => eventId)
      const seen: string[] = []
      for await (const arrival of sqsFifoReader({ config, queues: [queue], remove: true }).read(signal)) {
        seen.push(eventOf(arrival).eventId)
        // Faster than it reads, as soon as it has the messages from before.
        const more = before.every((id) => seen.includes(id)) ? 20 : 5
        if (seen.length % 10 === 1) await publishAll(publisher, run(more, { key: 'more' }))
      }
      await publisher.close()
      expect(seen).toEqual(expect.arrayContaining(before))
      expect(seen.length).toBeGreaterThan(before.length)
    })
  })
})

function eventOf(arrival: Arrival): Extract<Arrival, { event: unknown }>['event'] {
  if ('foreign' in arrival) throw new Error(`Foreign: ${arrival.foreign}`)
  return arrival.event
}
