import type { Socket } from 'node:net'
import { exampleEvent as event } from '@inorder/conformance'
import { connect } from 'amqplib'
import { describe, expect, test } from 'vitest'
import { decodeMessage, rabbitMqReader } from '../src/index.ts'
import { readerPromises } from './reader-promises.ts'
import { arrivalsOf, idsOf, publish, publishUntilAcknowledged, run, setUpBench } from './fixture.ts'

const classic = { arguments: {} }

describe('queues of RabbitMQ', async () => {
  const bench = await setUpBench({ plugins: ['rabbitmq_consistent_hash_exchange'] })
  const { server, observer, connected, idsIn } = bench
  const { channel } = observer

  readerPromises(bench)

  /** The messages that a consumer receives, until there are `count`. It returns those that `refuse` selects, once. */
  async function consume(
    queue: string,
    count: number,
    options: { prefetch?: number; refuse?: (id: string) => boolean } = {},
  ): Promise<string[]> {
    const { prefetch = 1, refuse = () => false } = options
    const own = await observer.model.createChannel()
    await own.prefetch(prefetch)
    const got: string[] = []
    await new Promise<void>((resolve) => {
      void own.consume(queue, (message) => {
        if (message === null) return
        const { eventId } = decodeMessage(message)
        const isFirst = !got.includes(eventId)
        got.push(eventId)
        if (isFirst && refuse(eventId)) own.nack(message)
        else own.ack(message)
        if (got.length === count) resolve()
      })
    })
    await own.close()
    return got
  }

  describe('the order of a key', () => {
    const ordered = { 'x-queue-type': 'quorum', 'x-single-active-consumer': true, 'x-delivery-limit': 20 }
    // RabbitMQ 4 has a delivery limit by default, and -1 turns it off. RabbitMQ 3 refuses that value.
    const hasDefaultLimit = Number.parseInt(observer.model.connection.serverProperties.version, 10) >= 4
    const unlimited = { 'x-queue-type': 'quorum', ...(hasDefaultLimit && { 'x-delivery-limit': -1 }) }

    // Documented for RabbitMQ: Your plain AMQP clients take several messages at a time, or requeue a message.
    test('is kept by one active consumer of several, even when it is killed: the next one continues with its messages', async () => {
      await observer.createQueue('active', { arguments: ordered })
      const lanes = ['a', 'b', 'c', 'd'].map((key) => run(25, { topic: 'active', key }))
      const publisher = await connected()
      await Promise.all(lanes.map((lane) => publishUntilAcknowledged(publisher, lane)))
      const handled: string[] = []
      const both: string[] = []
      const consumers = await Promise.all([connect(server.url), connect(server.url)])
      const done = new Promise<void>((resolve) => {
        for (const [index, model] of consumers.entries()) {
          model.on('error', () => undefined)
          void (async () => {
            const own = await model.createChannel()
            await own.prefetch(1)
            await own.consume('active', (message) => {
              if (message === null) return
              handled.push(decodeMessage(message).eventId)
              both.push(String(index))
              // The first one dies with a message in its hands.
              if (handled.length === 40)
                (model.connection as unknown as { stream: Socket }).stream.destroy(new Error('killed'))
              else own.ack(message)
              if (new Set(handled).size === 100) resolve()
            })
          })()
        }
      })
      await done
      expect(new Set(both).size).toBe(2)
      // One duplicate: the message that the first one held.
      expect(handled.length).toBe(101)
      expect(handled[40]).toBe(handled[39])
      for (const lane of lanes) {
        const wanted = idsOf(lane)
        expect([...new Set(handled)].filter((id) => wanted.includes(id))).toEqual(wanted)
      }
      await Promise.all(consumers.map((model) => model.close().catch(() => undefined)))
    })

    // Documented for RabbitMQ: Your plain AMQP clients take several messages at a time, or requeue a message.
    test('is lost by two consumers at the same time, which process one key in parallel', async () => {
      await observer.createQueue('competing', classic)
      const events = run(2, { topic: 'competing' })
      await publishUntilAcknowledged(await connected(), events)
      const held: string[] = []
      const channels = await Promise.all([observer.model.createChannel(), observer.model.createChannel()])
      for (const own of channels) {
        await own.prefetch(1)
        await own.consume('competing', (message) => message && held.push(decodeMessage(message).eventId))
      }
      await expect.poll(() => held.length).toBe(2)
      await Promise.all(channels.map((own) => own.close()))
    })

    // Documented for RabbitMQ: Your plain AMQP clients take several messages at a time, or requeue a message.
    test('is lost by a prefetch above 1, which returns a message behind those already delivered', async () => {
      await observer.createQueue('prefetched', { arguments: ordered })
      const [first, second, third] = run(3, { topic: 'prefetched' })
      if (!first || !second || !third) throw new Error('there are three')
      await publishUntilAcknowledged(await connected(), [first, second, third])
      const got = await consume('prefetched', 4, { prefetch: 3, refuse: (id) => id === first.eventId })
      expect(got).toEqual(idsOf([first, second, third, first]))
    })

    // Documented for RabbitMQ: Your plain AMQP clients take several messages at a time, or requeue a message.
    test.each([
      ['is kept with a delivery limit: a returned message comes first', ordered, [0, 1, 1, 2, 3]],
      ['is lost without one: a returned message comes last', unlimited, [0, 1, 2, 3, 1]],
    ])('of a quorum queue %s', async (name, args, order) => {
      await observer.createQueue(name, { arguments: args })
      const events = run(4, { topic: name })
      await publishUntilAcknowledged(await connected(), events)
      const got = await consume(name, 5, { refuse: (id) => id === events[1]?.eventId })
      expect(got).toEqual(order.map((index) => events[index]?.eventId))
    })

    test('continues behind a message that reached its delivery limit and moved to the dead-letter exchange', async () => {
      await observer.createQueue('dead', classic)
      const args = {
        ...ordered,
        'x-delivery-limit': 2,
        'x-dead-letter-exchange': '',
        'x-dead-letter-routing-key': 'dead',
      }
      await observer.createQueue('limited', { arguments: args })
      const [first, second] = run(2, { topic: 'limited' })
      await publishUntilAcknowledged(await connected(), run(0).concat(first ?? [], second ?? []))
      const own = await observer.model.createChannel()
      await own.prefetch(1)
      const got: (string | undefined)[] = []
      await own.consume('limited', (message) => {
        if (message === null) return
        const { eventId } = decodeMessage(message)
        got.push(eventId)
        if (eventId === first?.eventId) own.reject(message)
        else own.ack(message)
      })
      await expect.poll(() => got.at(-1)).toBe(second?.eventId)
      expect(got).toEqual([first, first, first, second].map((one) => one?.eventId))
      await expect.poll(() => idsIn('dead')).toEqual([first?.eventId])
      await own.close()
    })

    test('is kept by a queue with priorities, because events have none', async () => {
      await observer.createQueue('priorities', { arguments: { 'x-max-priority': 10 } })
      const events = run(20, { topic: 'priorities', headers: { priority: '9' } })
      await publishUntilAcknowledged(await connected(), events)
      expect(await idsIn('priorities')).toEqual(idsOf(events))
    })

    // Documented for RabbitMQ: You set `maxRunInFlight` above 1.
    // Documented for RabbitMQ: An event cannot overtake a refused event.
    test.each([
      ['is kept with one event in flight', 1, true],
      ['can be lost with several in flight', 20, false],
    ])('at a full queue with a consumer %s', { timeout: 60_000 }, async (_, maxRunInFlight, isKept) => {
      const queue = `full at ${maxRunInFlight}`
      await observer.createQueue(queue, { arguments: { 'x-max-length': 5, 'x-overflow': 'reject-publish' } })
      const publisher = await connected({ maxRunInFlight })
      const seen: string[] = []
      const own = await observer.model.createChannel()
      await own.prefetch(1)
      await own.consume(queue, (message) => {
        if (message === null) return
        seen.push(decodeMessage(message).eventId)
        own.ack(message)
      })
      const inOrder: boolean[] = []
      for (let round = 0; round < (isKept ? 3 : 30) && !inOrder.includes(false); round++) {
        const events = run(100, { topic: queue })
        await publishUntilAcknowledged(publisher, events)
        await expect.poll(() => seen).toContain(events.at(-1)?.eventId)
        const firsts = [...new Set(seen)].filter((id) => idsOf(events).includes(id))
        inOrder.push(firsts.join() === idsOf(events).join())
      }
      expect(inOrder.includes(false)).toBe(!isKept)
      await own.close()
    })

    // Documented for RabbitMQ: You change the number of queues for a topic.
    test('is kept by a hash exchange over the key, until another queue is bound', async () => {
      await channel.assertExchange('hash', 'x-consistent-hash', { arguments: { 'hash-header': 'outbox-key' } })
      const queues = ['hash 1', 'hash 2', 'hash 3']
      for (const queue of queues) {
        await observer.createQueue(queue, classic)
        await channel.bindQueue(queue, 'hash', '10')
      }
      const publisher = await connected({ exchange: 'hash' })
      const keys = Array.from({ length: 40 }, (_, n) => `key-${n}`)
      const queuesOfKeys = async (): Promise<Map<string, Set<string>>> => {
        const lanes = keys.map((key) => run(3, { topic: 'orders', key }))
        await Promise.all(lanes.map((lane) => publishUntilAcknowledged(publisher, lane)))
        const where = new Map(keys.map((key) => [key, new Set<string>()]))
        const seen: string[] = []
        for (const arrival of await arrivalsOf(rabbitMqReader({ url: server.url, queues, remove: true }))) {
          if ('foreign' in arrival) throw new Error(arrival.foreign)
          where.get(arrival.event.key ?? '')?.add(arrival.destination)
          seen.push(arrival.event.eventId)
        }
        for (const lane of lanes) expect(seen.filter((id) => idsOf(lane).includes(id))).toEqual(idsOf(lane))
        return where
      }
      const before = await queuesOfKeys()
      expect([...before.values()].every(({ size }) => size === 1)).toBe(true)
      expect(new Set([...before.values()].map(([queue]) => queue)).size).toBe(3)
      await observer.createQueue('hash 4', classic)
      queues.push('hash 4')
      await channel.bindQueue('hash 4', 'hash', '10')
      const after = await queuesOfKeys()
      expect(keys.some((key) => !before.get(key)?.has([...(after.get(key) ?? [])][0] ?? ''))).toBe(true)
    })
  })

  describe('an acknowledged message', () => {
    // Documented for RabbitMQ: The queue has a TTL or a length limit, or is deleted.
    test('is dropped by a queue with a length limit, unless that rejects', async () => {
      await observer.createQueue('short', { arguments: { 'x-max-length': 2 } })
      const events = run(5, { topic: 'short' })
      expect(await publishUntilAcknowledged(await connected(), events)).toEqual([])
      expect(await idsIn('short')).toEqual(idsOf(events.slice(3)))
    })

    // Documented for RabbitMQ: The queue has a TTL or a length limit, or is deleted.
    test('is dropped when its time to live has expired', async () => {
      await observer.createQueue('short-lived', { arguments: { 'x-message-ttl': 1 } })
      expect(await publishUntilAcknowledged(await connected(), run(3, { topic: 'short-lived' }))).toEqual([])
      await expect.poll(async () => (await channel.checkQueue('short-lived')).messageCount).toBe(0)
    })

    // Documented for RabbitMQ: The queue has a TTL or a length limit, or is deleted.
    test('is dropped when a policy limits a longer queue, although it rejects, unless it rejected before', async () => {
      const publisher = await connected()
      const policy = (queue: string, definition: object): Promise<string> =>
        server.ctl('set_policy', queue, `^${queue}$`, JSON.stringify(definition), '--apply-to', 'queues')
      const length = async (queue: string): Promise<number> => (await channel.checkQueue(queue)).messageCount
      for (const queue of ['at once', 'in two steps']) {
        await observer.createQueue(queue, classic)
        expect(await publishUntilAcknowledged(publisher, run(5, { topic: queue }))).toEqual([])
      }
      const limit = { 'max-length': 1, overflow: 'reject-publish' }
      await policy('at once', limit)
      await expect.poll(() => length('at once')).toBe(1)
      await policy('in two steps', { overflow: 'reject-publish' })
      await policy('in two steps', limit)
      // It rejects from the moment in which the limit holds, and has everything from before.
      await expect
        .poll(async () => (await publish(publisher, run(1, { topic: 'in two steps' }))).failure?.kind)
        .toBe('unavailable')
      expect(await length('in two steps')).toBeGreaterThanOrEqual(5)
    })

    // Documented for RabbitMQ: The exchange has an alternate exchange.
    test('may be at the alternate exchange, without any notice', async () => {
      await channel.assertExchange('elsewhere', 'fanout')
      await observer.createQueue('elsewhere', classic)
      await channel.bindQueue('elsewhere', 'elsewhere', '')
      await channel.assertExchange('with an alternate', 'direct', { alternateExchange: 'elsewhere' })
      const one = event({ topic: 'nobody' })
      expect(await publishUntilAcknowledged(await connected({ exchange: 'with an alternate' }), [one])).toEqual([])
      expect(await idsIn('elsewhere')).toEqual([one.eventId])
    })
  })
})
