import { exampleEvent as event } from '@inorder/conformance'
import type { Arrival, OutboxEvent, Publisher } from '@inorder/core'
import { type KafkaServer, startKafka, startProxy, type TcpProxy } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as kafkaJs from '../src/index.ts'
import { clientName, kafkaPublisher, kafkaReader } from './clients.ts'
import { all, observe, type Observer } from './fixture.ts'

const soon = (): AbortSignal => AbortSignal.timeout(20_000)

describe('kafkaReader', () => {
  let proxy: TcpProxy
  let server: KafkaServer
  let direct: Observer
  let publisher: Publisher

  beforeAll(async () => {
    proxy = await startProxy(1)
    server = await startKafka({ advertisedPort: proxy.port, settings: { 'log.cleaner.backoff.ms': '100' } })
    proxy.retarget(server.port)
    direct = await observe({ brokers: [`127.0.0.1:${proxy.port}`] })
    publisher = kafkaPublisher({ config: config() })
    await publisher.connect(soon())
  })

  afterAll(async () => {
    await publisher.close()
    await direct[Symbol.asyncDispose]()
    await proxy.close()
    await server.stop()
  })

  const config = (): { brokers: string[] } => ({ brokers: [`127.0.0.1:${proxy.port}`] })
  const reader = (...topics: string[]): ReturnType<typeof kafkaReader> => kafkaReader({ config: config(), topics })
  const idsOf = (arrivals: readonly Arrival[]): string[] =>
    arrivals.map((each) => ('event' in each ? each.event.eventId : each.foreign))

  /** Publishes them in one batch for each key, and returns the receipts in order. */
  async function publish(events: readonly OutboxEvent[]): Promise<Map<string, string | undefined>> {
    const positions = new Map<string, string | undefined>()
    for (const key of new Set(events.map((each) => each.key))) {
      const run = events.filter((each) => each.key === key)
      const { acknowledged, receipts = [] } = await publisher.publish(run, soon())
      expect(acknowledged).toBe(run.length)
      for (const [index, { eventId }] of run.entries()) positions.set(eventId, receipts[index]?.position)
    }
    return positions
  }

  test('returns every event once, each key in order, at the position of its receipt', async () => {
    await direct.createTopic('many', 6)
    await direct.createTopic('empty')
    const events = Array.from({ length: 60 }, (_, number) =>
      event({ topic: 'many', key: `key-${number % 4}`, payload: Buffer.alloc(200_000, number) }),
    )
    const positions = await publish(events)
    const arrivals = await all(reader('empty', 'many'))
    expect(new Map(arrivals.map((each, index) => [idsOf(arrivals)[index], each.position]))).toEqual(positions)
    expect(arrivals).toHaveLength(events.length)
    for (const key of ['key-0', 'key-1', 'key-2', 'key-3']) {
      const found = arrivals.flatMap((each) => ('event' in each && each.event.key === key ? [each.event] : []))
      const sent = events.filter((each) => each.key === key)
      expect(found.map(({ payload }) => payload?.[0])).toEqual(sent.map(({ payload }) => payload?.[0]))
    }
  })

  test('ends at the last record from before its start, whatever is published since', async () => {
    await direct.createTopic('growing', 6)
    const some = (): OutboxEvent[] =>
      Array.from({ length: 12 }, (_, key) => event({ topic: 'growing', key: `key-${key}` }))
    await publish(some())
    let found = 0
    for await (const _ of reader('growing').read(soon())) {
      // Into partitions that are still to be read.
      if (found === 0) await publish(some())
      found += 1
    }
    expect(found).toBe(12)
  })

  test('marks records of other producers as foreign, and continues', async () => {
    await direct.createTopic('shared', 1)
    const producer = direct.kafka.producer({ createPartitioner: () => () => 0 })
    await producer.connect()
    await producer.send({ topic: 'shared', messages: [{ value: 'by hand' }] })
    await producer.disconnect()
    const own = event({ topic: 'shared' })
    await publish([own])
    expect(await all(reader('shared'))).toMatchObject([
      { destination: 'shared', position: '0:0', foreign: expect.stringContaining('outbox-event-id') as string },
      { destination: 'shared', position: '0:1', event: { eventId: own.eventId } },
    ])
  })

  test('returns headers named like inherited members unchanged', async () => {
    await direct.createTopic('headers', 1)
    const headers = { constructor: 'a', toString: 'b', valueOf: '', 'n\0l': '\0' }
    await publish([event({ topic: 'headers', headers })])
    expect(await all(reader('headers'))).toMatchObject([{ event: { headers } }])
  })

  test('reports a missing topic, and the address of the broker', async () => {
    await direct.createTopic('there', 1)
    await expect(all(reader('there', 'absent'))).rejects.toThrow(
      `The topic absent could not be read from Kafka at 127.0.0.1:${proxy.port}: it does not exist`,
    )
  })

  test('reads a topic that its broker compresses, or names the missing codec', async () => {
    await direct.createTopic('compressed', 1, { 'compression.type': 'lz4' })
    const one = event({ topic: 'compressed' })
    await publish([one])
    const reading = all(reader('compressed'), AbortSignal.timeout(5000))
    if (clientName === 'platformatic') expect(idsOf(await reading)).toEqual([one.eventId])
    else await expect(reading).rejects.toThrow(/lacks the codec \(LZ4 .*Register one in its CompressionCodecs/)
  })

  test('names the setting to check when no broker answers', async () => {
    const unreachable = kafkaReader({ config: { brokers: ['127.0.0.1:1'] }, topics: ['orders'] })
    await expect(all(unreachable)).rejects.toThrow(/orders.*127\.0\.0\.1:1.*Check config\.(b|bootstrapB)rokers/)
  })

  test('refuses wrong options, all in one error', () => {
    const wrong = { config: { brokers: [], retry: {} }, topics: [], groupId: 'mine' }
    expect(() => kafkaJs.kafkaReader(wrong)).toThrow(/topics.*config\.retry.*config\.brokers/s)
    expect(() => kafkaJs.kafkaReader(wrong)).toThrow(/groupId is not an option/)
  })

  test('skips what compaction has removed', async () => {
    const compacting = { 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0.01' }
    await direct.createTopic('compacted', 1, compacting)
    const runs = Array.from({ length: 3 }, () => Array.from({ length: 20 }, () => event({ topic: 'compacted' })))
    // Kafka keeps the last batch of each producer although it is empty.
    for (const run of runs) {
      const own = kafkaPublisher({ config: config() })
      await own.connect(soon())
      await own.publish(run, soon())
      await own.close()
    }
    const last = event({ topic: 'compacted', key: 'another' })
    await publish([last])
    const left = [runs.at(-1)?.at(-1)?.eventId, last.eventId]
    await expect.poll(async () => idsOf(await all(reader('compacted'), soon())), { timeout: 20_000 }).toEqual(left)
    expect(await direct.admin.fetchTopicOffsets('compacted')).toMatchObject([{ low: '0', high: '61' }])
  })

  test('omits aborted transactions, waits for an open one, and ends behind its marker', async () => {
    await direct.createTopic('transactions', 1)
    const [before, between] = [event({ topic: 'transactions' }), event({ topic: 'transactions' })]
    await publish([before])
    const producer = direct.kafka.producer({ transactionalId: 'mine', maxInFlightRequests: 1, idempotent: true })
    await producer.connect()
    const abandoned = await producer.transaction()
    await abandoned.send({ topic: 'transactions', messages: [{ key: 'x', value: 'abandoned' }] })
    await abandoned.abort()
    // Written behind the answer to the abort.
    const high = async (): Promise<unknown> => (await direct.admin.fetchTopicOffsets('transactions'))[0]?.high
    await expect.poll(high).toBe('3')
    await publish([between])
    const open = await producer.transaction()
    await open.send({ topic: 'transactions', messages: [{ key: 'x', value: 'kept' }] })

    const patience = new AbortController()
    const seen: Arrival[] = []
    const waiting = (async () => {
      for await (const arrival of reader('transactions').read(patience.signal)) seen.push(arrival)
    })()
    await expect.poll(() => idsOf(seen), { timeout: 10_000 }).toEqual([before.eventId, between.eventId])
    patience.abort(new Error('no more patience'))
    await expect(waiting).rejects.toThrow('no more patience')

    const complete = all(reader('transactions'), soon())
    await open.commit()
    await producer.disconnect()
    const arrivals = await complete
    expect(arrivals.map(({ position }) => position)).toEqual(['0:0', '0:3', '0:4'])
    expect(await high()).toBe('6')
  })

  test('closes its connections however it ends, and leaves no consumer group behind', async () => {
    await direct.createTopic('left', 1)
    await publish([event({ topic: 'left' }), event({ topic: 'left' })])
    const before = proxy.connections()
    await all(reader('left'))
    for await (const _ of reader('left').read(soon())) break
    await expect(all(reader('left', 'nowhere'))).rejects.toThrow('nowhere')
    await expect(all(reader('left'), AbortSignal.abort(new Error('at once')))).rejects.toThrow('at once')
    // Fewer when one of an earlier test had yet to end.
    await expect.poll(() => proxy.connections()).toBeLessThanOrEqual(before)
    expect(await direct.admin.listGroups()).toEqual({ groups: [] })
  })

  test('continues from its position after its connection broke and after the broker was down', async () => {
    await direct.createTopic('interrupted', 1)
    const events = Array.from({ length: 30 }, () => event({ topic: 'interrupted', payload: Buffer.alloc(500_000) }))
    await publish(events)
    const found: string[] = []
    for await (const arrival of reader('interrupted').read(AbortSignal.timeout(60_000))) {
      found.push(...idsOf([arrival]))
      if (found.length === 3) proxy.reset()
      if (found.length === 15) {
        await server.kill()
        await server.restart()
      }
    }
    expect(found).toEqual(events.map(({ eventId }) => eventId))
  }, 90_000)
})
