import { exampleEvent as event } from '@inorder/conformance'
import { describe, expect, test } from 'vitest'
import { rabbitMqReader } from '../src/index.ts'
import { arrivalsOf, type Bench, idsOf, publishUntilAcknowledged, refusal, run } from './fixture.ts'

const classic = { arguments: {} }

/** What a reader promises, on a server that has other tests too. */
export function readerPromises({ server, observer, connected, idsIn }: Bench): void {
  const { channel } = observer

  describe('a reader', () => {
    test('reads classic queues one at a time, and leaves every message in place', async () => {
      const events = run(250, { topic: 'looked-at' })
      const other = event({ topic: 'looked-at-too', payload: null })
      await observer.createQueue('looked-at', classic)
      await observer.createQueue('looked-at-too', { arguments: { 'x-single-active-consumer': true } })
      await publishUntilAcknowledged(await connected(), [...events, other])
      const reader = rabbitMqReader({ url: server.url, queues: ['looked-at', 'looked-at-too'] })
      expect(reader).toMatchObject({ name: 'rabbitmq', empties: false })
      for (let time = 0; time < 2; time++) {
        const arrivals = await arrivalsOf(reader)
        expect(arrivals.map(({ destination, position }) => `${destination} ${position}`)).toEqual([
          ...events.map((_, index) => `looked-at ${index + 1}`),
          'looked-at-too 1',
        ])
        expect(arrivals.map((arrival) => 'event' in arrival && arrival.event.eventId)).toEqual(
          idsOf([...events, other]),
        )
        expect(arrivals.at(-1)).toMatchObject({ event: { payload: null, key: other.key, topic: other.topic } })
      }
      expect((await channel.checkQueue('looked-at')).messageCount).toBe(250)
    })

    test('ends at the last message from before its start', async () => {
      await observer.createQueue('growing', classic)
      const publisher = await connected()
      const events = run(15, { topic: 'growing' })
      await publishUntilAcknowledged(publisher, events)
      const seen: string[] = []
      for await (const { position } of rabbitMqReader({ url: server.url, queues: ['growing'] }).read(
        AbortSignal.timeout(10_000),
      )) {
        seen.push(position)
        await publishUntilAcknowledged(publisher, run(2, { topic: 'growing' }))
      }
      expect(seen).toHaveLength(15)
      expect((await idsIn('growing')).slice(0, 15)).toEqual(idsOf(events))
    })

    test('returns messages of other producers, with the reason why they are not events', async () => {
      await observer.createQueue('foreign', classic)
      channel.sendToQueue('foreign', Buffer.from('hello'))
      await publishUntilAcknowledged(await connected(), [event({ topic: 'foreign' })])
      const [foreign, own] = await arrivalsOf(rabbitMqReader({ url: server.url, queues: ['foreign'] }))
      expect(foreign).toEqual({
        destination: 'foreign',
        position: '1',
        foreign: expect.stringContaining('the header outbox-event-id is missing') as string,
      })
      expect(own).toMatchObject({ position: '2', event: { topic: 'foreign' } })
    })

    test('that is stopped early returns its messages and closes its connection', async () => {
      const events = run(30, { topic: 'left' })
      await observer.createQueue('left', classic)
      await publishUntilAcknowledged(await connected(), events)
      const reader = rabbitMqReader({ url: server.url, queues: ['left'] })
      for await (const { position } of reader.read(AbortSignal.timeout(10_000))) if (position === '12') break
      expect((await channel.checkQueue('left')).messageCount).toBe(30)

      const aborter = new AbortController()
      const aborted = (async () => {
        for await (const { position } of reader.read(aborter.signal))
          if (position === '5') aborter.abort(new Error('enough'))
      })()
      await expect(aborted).rejects.toThrow('enough')
      await expect.poll(async () => (await channel.checkQueue('left')).messageCount).toBe(30)
      await expect.poll(() => server.ctl('list_connections', 'client_properties')).not.toContain('inorder-reader')
      expect(await idsIn('left')).toEqual(idsOf(events))
    })

    test.each([
      ['quorum', { 'x-queue-type': 'quorum' }],
      ['quorum and one active consumer', { 'x-queue-type': 'quorum', 'x-single-active-consumer': true }],
      ['classic', {}],
    ])('that removes messages takes the requested ones and keeps the rest in order: %s', async (name, args) => {
      const queue = `removed from ${name}`
      const events = run(45, { topic: queue })
      await observer.createQueue(queue, { arguments: args })
      await publishUntilAcknowledged(await connected(), events)
      const reader = rabbitMqReader({ url: server.url, queues: [queue], remove: true })
      expect(reader.empties).toBe(true)
      for await (const { position } of reader.read(AbortSignal.timeout(10_000))) if (position === '23') break
      await expect.poll(async () => (await channel.checkQueue(queue)).messageCount).toBe(23)
      const rest = await observer.read(queue)
      expect(idsOf(rest)).toEqual(idsOf(events.slice(22)))
      // The number of deliveries is not a header of the event.
      expect(rest[0]?.headers).toEqual({})
      expect((await channel.checkQueue(queue)).messageCount).toBe(0)
    })

    test('refuses to read a quorum queue without removing, which would change its order', async () => {
      await observer.createQueue('quorum')
      const events = run(3, { topic: 'quorum' })
      await publishUntilAcknowledged(await connected(), events)
      const words = await refusal(arrivalsOf(rabbitMqReader({ url: server.url, queues: ['quorum'] })))
      expect(words).toContain(`The queue quorum at amqp://127.0.0.1:${server.port} cannot be read`)
      expect(words).toContain('Use remove: true, or bind an additional classic queue')
      const message = await channel.get('quorum')
      expect(message).toMatchObject({ fields: { redelivered: false }, properties: { messageId: events[0]?.eventId } })
    })

    test('refuses a queue with consumers, a stream, and a missing queue, each by its name', async () => {
      await observer.createQueue('consumed', classic)
      const { consumerTag } = await channel.consume('consumed', () => undefined)
      await observer.createQueue('stream', { arguments: { 'x-queue-type': 'stream' } })
      const words = await Promise.all(
        ['consumed', 'stream', 'nowhere'].map((queue) =>
          refusal(arrivalsOf(rabbitMqReader({ url: server.url, queues: [queue], remove: true }))),
        ),
      )
      await channel.cancel(consumerTag)
      expect(words[0]).toContain('The queue consumed at amqp://127.0.0.1')
      expect(words[0]).toContain('it has 1. Bind an additional queue')
      expect(words[1]).toContain('The queue stream at amqp://127.0.0.1')
      expect(words[2]).toContain("no queue 'nowhere'")
      expect(words.join()).not.toContain('guest')
    })

    test('reports messages that went elsewhere while it read', async () => {
      await observer.createQueue('shared', classic)
      await publishUntilAcknowledged(await connected(), run(30, { topic: 'shared' }))
      const reading = (async () => {
        for await (const { position } of rabbitMqReader({ url: server.url, queues: ['shared'] }).read(
          AbortSignal.timeout(20_000),
        ))
          if (position === '1') await channel.purgeQueue('shared')
      })()
      expect(await refusal(reading)).toContain('some of its messages disappeared during the read')
    })
  })
}
