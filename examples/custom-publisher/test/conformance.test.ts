import { conformanceCases, exampleEvent, receiverCases } from '@inorder/conformance'
import type { Arrival, DeliveredEvent, ReceivedMessage } from '@inorder/core'
import { connect, DiscardPolicy, nanos } from 'nats'
import { afterAll, describe, expect, test } from 'vitest'
import { natsPublisher } from '../src/nats-publisher.ts'
import { natsReader } from '../src/nats-reader.ts'
import { natsReceiver } from '../src/nats-receiver.ts'
import { startNats, startProxy } from './servers.ts'

describe('the adapter for NATS', async () => {
  const server = await startNats()
  const proxy = await startProxy(server.port)
  const nats = await connect({ servers: server.url })
  const manager = await nats.jetstreamManager()

  afterAll(async () => {
    await nats.close()
    proxy.close()
    await server.stop()
  })

  async function createStream(name: string): Promise<void> {
    await manager.streams.add({ name, subjects: [`${name}.*`] })
  }

  const cases = conformanceCases({
    createPublisher: () => natsPublisher({ servers: `nats://127.0.0.1:${proxy.port}` }),
    // Port 1 is reserved and nothing listens there.
    createUnreachablePublisher: () => natsPublisher({ servers: 'nats://127.0.0.1:1' }),
    createTopic: createStream,
    async read(stream) {
      const names = await manager.streams.names(`${stream}.*`).next()
      if (names.length === 0) return []
      const events: DeliveredEvent[] = []
      for await (const arrival of natsReader(nats, [stream]).read(AbortSignal.timeout(10_000)))
        if ('event' in arrival) events.push(arrival.event)
      return events
    },
    // A missing stream accepts nothing.
    poison: (event) => ({ ...event, topic: `${event.topic}-missing` }),
    withholdTopic: (topic) => () => createStream(topic),
    loseAcknowledgements() {
      proxy.dropReplies = true
      return () => {
        proxy.dropReplies = false
        proxy.reset()
      }
    },
    stall() {
      proxy.pause()
      return () => proxy.resume()
    },
  })

  for (const { name, run, skipped } of cases) if (skipped === undefined) test(name, run, 60_000)

  const receiving = receiverCases({
    createPublisher: () => natsPublisher({ servers: server.url }),
    createReceiver: (stream) => natsReceiver({ servers: `nats://127.0.0.1:${proxy.port}`, stream, ackWaitMs: 500 }),
    createTopic: createStream,
    sendForeign: (stream, text) => nats.jetstream().publish(`${stream}.foreign`, text),
    cutConnections: () => proxy.reset(),
    expires: true,
    patienceMs: 90_000,
  })

  for (const { name, run, skipped } of receiving) if (skipped === undefined) test(name, run, 120_000)

  test('every case runs except those it does not claim', () => {
    const skipped = [...cases, ...receiving].flatMap((each) =>
      each.skipped === undefined ? [] : [`${each.name}: ${each.skipped}`],
    )
    expect(skipped).toEqual([
      'with total order, runs of different keys arrive in one order: its order is that of each key',
    ])
  })

  test('says when NATS got a message, and fails when its consumer was deleted', async () => {
    await createStream('lost')
    await nats.jetstream().publish('lost.a', 'first')
    const { time } = await manager.streams.getMessage('lost', { seq: 1 })
    const stored: ReceivedMessage[] = []
    const store = async (messages: readonly ReceivedMessage[]): Promise<void> => void stored.push(...messages)
    const ended = natsReceiver({ servers: server.url, stream: 'lost' })
      .receive({ name: 'billing', store, signal: AbortSignal.timeout(10_000) })
      .catch(String)
    await expect.poll(() => stored, { timeout: 10_000 }).toHaveLength(1)
    await manager.consumers.delete('lost', 'billing')
    expect.soft(Math.abs(Number(stored[0]?.storedAt) - time.getTime())).toBeLessThanOrEqual(1)
    // If the deletion overtakes the receiver's acknowledgement, NATS answers with 503, which means that nobody responds.
    expect(await ended).toMatch(/consumer (not found|deleted)|NatsError: 503/)
  }, 30_000)

  test('reads only messages that exist, and fails when its connection ends', async () => {
    await createStream('gaps')
    const own = await connect({ servers: server.url })
    async function positions(afterEach?: () => Promise<void>): Promise<string[]> {
      const arrivals: Arrival[] = []
      for await (const arrival of natsReader(own, ['gaps']).read(AbortSignal.timeout(10_000))) {
        arrivals.push(arrival)
        await afterEach?.()
      }
      return arrivals.map(({ position }) => position)
    }
    expect.soft(await positions()).toEqual([])
    for (const text of ['a', 'b', 'c']) await nats.jetstream().publish('gaps.a', text)
    await manager.streams.deleteMessage('gaps', 2)
    expect.soft(await positions()).toEqual(['1', '3'])
    await expect(positions(() => own.close())).rejects.toThrow('CONNECTION_CLOSED')
  })

  test('reports a full stream as an outage, and detects a short deduplication window', async () => {
    const publisher = natsPublisher({ servers: server.url, streams: ['full', 'missing'] })
    const window = { duplicate_window: nanos(1000), max_age: nanos(3_600_000) }
    await manager.streams.add({
      name: 'full',
      subjects: ['full.*'],
      max_msgs: 1,
      discard: DiscardPolicy.New,
      ...window,
    })
    await publisher.connect(AbortSignal.timeout(5000))
    const { findings } = await publisher.check()
    expect(findings.map(({ severity, what }) => [severity, what.slice(0, 40)])).toEqual([
      ['warning', 'The stream full drops repetitions for 10'],
      ['error', 'The stream missing: NatsError: stream no'],
    ])
    const events = ['a', 'b'].map((key) => exampleEvent({ topic: 'full', key }))
    const result = await publisher.publish(events, AbortSignal.timeout(5000))
    expect(result).toMatchObject({ acknowledged: 1, failure: { kind: 'unavailable', destination: 'full' } })
    await publisher.close()
  })
})
