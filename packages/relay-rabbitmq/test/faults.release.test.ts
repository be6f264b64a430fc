import { getEventListeners } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { exampleEvent as event } from '@inorder/conformance'
import type { OutboxEvent, Publisher } from '@inorder/core'
import { startProxy } from '@inorder/harness'
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { RabbitMqPublisherOptions } from '../src/index.ts'
import { eventually, idsOf, observe, publish, publishUntilAcknowledged, run, setUpBench } from './fixture.ts'

describe('faults of RabbitMQ', async () => {
  const bench = await setUpBench()
  const { server, idsIn } = bench
  const proxy = await startProxy(server.port)
  const url = server.url.replace(String(server.port), String(proxy.port))
  const unhandled: unknown[] = []
  const note = (error: unknown): void => void unhandled.push(error)
  process.on('unhandledRejection', note)
  process.on('uncaughtException', note)

  const connected = (options: Partial<RabbitMqPublisherOptions> = {}): Promise<Publisher> =>
    bench.connected({ url, ...options })

  /** Queues that survive a kill, which a quorum queue of a single node of this version does not. */
  async function createQueues(...names: string[]): Promise<void> {
    await using observer = await observe(server.url)
    for (const name of names) await observer.createQueue(name, { arguments: {} })
  }

  beforeEach(() => void unhandled.splice(0))

  afterEach(async () => {
    proxy.dropReplies = false
    proxy.refuse(false)
    proxy.thaw()
    expect(unhandled).toEqual([])
  })

  afterAll(async () => {
    process.off('unhandledRejection', note)
    process.off('uncaughtException', note)
    await proxy.close()
  })

  describe('never end the process: there is one connection afterwards, and everything arrives in order, after', () => {
    const faults: [string, () => unknown, number][] = [
      [
        'a channel that the server closed',
        async () => {
          await using observer = await observe(server.url)
          await observer.channel.deleteExchange('faulty')
          await observer.channel.assertExchange('faulty', 'fanout')
          await observer.channel.bindQueue('after faults', 'faulty', '')
        },
        3,
      ],
      ['all connections closed by an operator', () => server.ctl('close_all_connections', 'maintenance'), 1],
      ['a reset during a write', () => proxy.reset(), 3],
      [
        'a connection that ends during its handshake',
        async () => {
          proxy.refuse(true)
          proxy.reset()
          await delay(200)
          proxy.dropReplies = true
          proxy.refuse(false)
          await delay(200)
          proxy.dropReplies = false
          proxy.reset()
        },
        3,
      ],
      [
        'kill -9',
        async () => {
          await server.kill()
          await server.restart()
        },
        3,
      ],
    ]

    test.each(faults)('%s', { timeout: 120_000 }, async (name, fault, times) => {
      await createQueues('after faults')
      await using observer = await observe(server.url)
      await observer.channel.assertExchange('faulty', 'fanout')
      await observer.channel.bindQueue('after faults', 'faulty', '')
      await observer.channel.purgeQueue('after faults')
      const publisher = await connected({ exchange: 'faulty' })
      const lanes = Array.from({ length: 5 }, (_, n) =>
        Array.from({ length: 400 }, () => event({ key: `${name} ${n}` })),
      )
      let stop = false
      const sent: OutboxEvent[][] = []
      const going = lanes.map(async (lane) => {
        const mine: OutboxEvent[] = []
        sent.push(mine)
        for (const one of lane) {
          if (stop) return
          mine.push(one)
          // A server that was killed is away for a while.
          await publishUntilAcknowledged(publisher, [one], 100_000)
        }
      })
      for (let time = 0; time < times; time++) {
        await delay(100)
        await fault()
        await publishUntilAcknowledged(publisher, [event({ key: 'beacon' })], 60_000)
      }
      stop = true
      await Promise.all(going)
      const ids = [...new Set(await idsIn('after faults'))]
      for (const lane of sent) {
        const wanted = idsOf(lane)
        expect(ids.filter((id) => wanted.includes(id))).toEqual(wanted)
      }
      expect(sent.every((lane) => lane.length > 0)).toBe(true)
      await expect.poll(() => proxy.connections()).toBe(1)
    })
  })

  describe('a missing confirm', () => {
    test('is unknown at the deadline, the next attempt waits for the same confirm, and nothing is duplicated', async () => {
      await createQueues('late')
      const publisher = await connected()
      const events = run(3, { topic: 'late' })
      await publishUntilAcknowledged(publisher, run(1, { topic: 'late' }))
      server.pause()
      const started = performance.now()
      expect(await publish(publisher, events, 1000)).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
      // Long before the heartbeats end the connection.
      expect(performance.now() - started).toBeLessThan(5000)
      server.resume()
      // The confirm arrives after the call has ended.
      await eventually('it arrived', async () => (await idsIn('late')).length === 2)
      await publishUntilAcknowledged(publisher, run(1, { topic: 'late' }))
      await publishUntilAcknowledged(publisher, events)
      expect((await idsIn('late')).filter((id) => idsOf(events).includes(id))).toEqual(idsOf(events))
    })

    test('is unknown immediately for each of several when the connection closes, and a retry delivers all in order', async () => {
      await createQueues('lost')
      const publisher = await connected()
      const lanes = ['a', 'b', 'c'].map((key) => run(2, { topic: 'lost', key }))
      await publishUntilAcknowledged(publisher, run(1, { topic: 'lost' }))
      proxy.dropReplies = true
      const results = lanes.map((lane) => publish(publisher, lane, 20_000))
      await eventually('they arrived', async () => (await idsIn('lost')).length === 4)
      const started = performance.now()
      proxy.dropReplies = false
      proxy.reset()
      for (const result of await Promise.all(results))
        expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
      expect(performance.now() - started).toBeLessThan(5000)
      await Promise.all(lanes.map((lane) => publishUntilAcknowledged(publisher, lane)))
      const ids = await idsIn('lost')
      for (const lane of lanes) {
        const [first, second] = idsOf(lane)
        expect(ids.filter((id) => id === first || id === second)).toEqual([first, first, second])
      }
    })

    test('leaves no listener and no memory behind, even a hundred times', { timeout: 60_000 }, async () => {
      await createQueues('rounds')
      const publisher = await connected()
      const relay = new AbortController()
      const lane = run(100, { topic: 'rounds', payload: Buffer.alloc(100_000) })
      for (const one of lane) {
        proxy.freeze()
        expect((await publish(publisher, [one], 5)).failure?.kind).toMatch(/unknown|unavailable/)
        proxy.thaw()
        expect((await publisher.publish([one], relay.signal)).acknowledged).toBe(1)
        expect(getEventListeners(relay.signal, 'abort')).toEqual([])
      }
      expect(await idsIn('rounds')).toEqual(idsOf(lane))
      await expect.poll(() => proxy.connections()).toBe(1)
    })
  })

  // Documented for RabbitMQ: A relay freezes, and another relay takes over.
  test('a publish call that timed out at another relay can arrive late, as a duplicate with the same id', async () => {
    await createQueues('inherited')
    const [frozen, heir] = [await connected(), await bench.connected()]
    const events = run(3, { topic: 'inherited' })
    await publishUntilAcknowledged(frozen, events.slice(0, 1))
    // The relay's bytes are in flight and it does not react: none of its signals aborts.
    proxy.freeze()
    const late = frozen.publish(events.slice(1, 2), new AbortController().signal)
    await publishUntilAcknowledged(heir, events.slice(1))
    proxy.thaw()
    expect(await late).toMatchObject({ acknowledged: 1 })
    const [a, b, c] = idsOf(events)
    expect(await idsIn('inherited')).toEqual([a, b, c, b])
  })

  describe('check', () => {
    // Documented for RabbitMQ: You set `mandatory: false`.
    test('warns of unsafe options', async () => {
      const options = { exchange: 'amq.topic', mandatory: false, fence: 'none' as const, maxRunInFlight: 5 }
      const publisher = await connected({ url: `${url}?heartbeat=0`, ...options })
      const { ok, findings } = await publisher.check()
      expect(ok).toBe(true)
      expect(findings.map(({ what }) => what.split(':')[0])).toEqual([
        'mandatory is false, or a function',
        'fence is none',
        'maxRunInFlight is 5',
        expect.stringMatching(/^The heartbeat of amqp/),
      ])
    })

    test('reports a frozen server, instead of waiting for it', async () => {
      const publisher = await connected({ exchange: 'amq.topic', connectTimeoutMs: 3000 })
      server.pause()
      const { ok, findings } = await publisher.check()
      server.resume()
      expect(ok).toBe(false)
      expect(findings[0]?.what).toBe('RabbitMQ did not answer within 3000 ms')
      expect(await publisher.check()).toEqual({ ok: true, findings: [] })
    })

    test('reports an alarm immediately, although the server reads nothing', async () => {
      await createQueues('alarmed')
      const publisher = await connected()
      await server.ctl('set_vm_memory_high_watermark', '0.00001')
      const one = event({ topic: 'alarmed' })
      await publish(publisher, [one], 500)
      await expect
        .poll(async () => (await publisher.check()).findings[0]?.what)
        .toBe('RabbitMQ accepts no messages: low on memory')
      await server.ctl('set_vm_memory_high_watermark', '0.9')
      await publishUntilAcknowledged(publisher, [one])
      expect(await idsIn('alarmed')).toEqual([one.eventId])
    })
  })
})
