import { setImmediate as nextTurn } from 'node:timers/promises'
import { exampleEvent as event } from '@inorder/conformance'
import { startProxy, startRedis } from '@inorder/harness'
import type { Publisher } from '@inorder/core'
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import { redisStreamsPublisher, type RedisStreamsOptions } from '../src/index.ts'
import { eventually, holdBackAndRetry, idsOf, observe, publish, publishUntilAcknowledged, run } from './fixture.ts'

const server = await startRedis({ appendOnly: true })
const proxy = await startProxy(server.port)
const observer = observe(server.url)
const { redis } = observer
const open: Publisher[] = []
/** Far more than a limit of 100 ms and a fence of 500 ms, and less than the 5 s of everything that would wait without them. */
const soonMs = 4000

async function connected(options: Partial<RedisStreamsOptions> = {}): Promise<Publisher> {
  const publisher = redisStreamsPublisher({ connection: `redis://127.0.0.1:${String(proxy.port)}`, ...options })
  open.push(publisher)
  await publisher.connect(AbortSignal.timeout(5000))
  return publisher
}

/** Publishes so that the request is at the server, or in a buffer in between, and then times out. */
function giveUp(publisher: Publisher, events: Parameters<Publisher['publish']>[0]) {
  return publish(publisher, events, 100)
}

beforeEach(async () => {
  await redis.flushall()
})

afterEach(async () => {
  await Promise.all(open.splice(0).map((publisher) => publisher.close()))
})

afterAll(async () => {
  await observer[Symbol.asyncDispose]()
  await proxy.close()
  await server.stop()
})

test('lost replies are unknown within the deadline and the fence, and a retry keeps the order', async () => {
  const publisher = await connected()
  const events = run(6)
  await publishUntilAcknowledged(publisher, events.slice(0, 2))
  proxy.dropReplies = true
  const started = performance.now()
  const result = await giveUp(publisher, events.slice(2, 4))
  expect(performance.now() - started).toBeLessThan(soonMs)
  expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
  proxy.dropReplies = false
  proxy.reset()
  await publishUntilAcknowledged(publisher, events.slice(2))
  const [a, b, c, d, e, f] = idsOf(events)
  expect(await observer.eventIds('orders')).toEqual([a, b, c, d, c, d, e, f])
})

test('a connection that breaks with replies outstanding is unknown immediately, and the client resends nothing', async () => {
  const publisher = await connected()
  proxy.dropReplies = true
  const events = run(3)
  const outcome = publish(publisher, events)
  await eventually('the server has the run', async () => (await redis.xlen('orders')) === 3)
  proxy.dropReplies = false
  proxy.reset()
  expect(await outcome).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
  await publishUntilAcknowledged(publisher, run(1, { topic: 'barrier' }))
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

test('lost requests are unknown, and a retry delivers each event once and in order', async () => {
  const publisher = await connected()
  proxy.dropRequests = true
  const events = run(4)
  expect(await giveUp(publisher, events.slice(0, 2))).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
  proxy.dropRequests = false
  proxy.reset()
  await publishUntilAcknowledged(publisher, events)
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

describe('a publish call that timed out', () => {
  /** m1 waits in a buffer; afterwards m1 and m2 are published again by the same relay. */
  async function freezeAndRetry(publisher: Publisher): Promise<{ seen: string[]; m1: string; m2: string }> {
    const [m1, m2] = [event(), event()]
    server.pause()
    const result = await giveUp(publisher, [m1])
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
    expect(await publish(publisher, [m1])).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
    server.resume()
    await publishUntilAcknowledged(publisher, [m1])
    await publishUntilAcknowledged(publisher, [m2])
    await publishUntilAcknowledged(publisher, run(1, { topic: 'barrier' }))
    return { seen: await observer.eventIds('orders'), m1: m1.eventId, m2: m2.eventId }
  }

  test('never arrives after its successors when the server was frozen', async () => {
    const publisher = await connected()
    for (let round = 0; round < 5; round++) {
      await redis.flushall()
      const { seen, m1, m2 } = await freezeAndRetry(publisher)
      expect(seen.lastIndexOf(m1)).toBeLessThan(seen.indexOf(m2))
    }
  })

  async function heldBack(publisher: Publisher): Promise<{ seen: string[]; m1: string; m2: string }> {
    const [m1, m2] = await holdBackAndRetry(publisher, proxy, 'orders')
    return { seen: await observer.eventIds('orders'), m1, m2 }
  }

  // Documented for Redis: A write that timed out cannot arrive after the same relay's next write.
  test('never arrives after its successors when the network delays it', async () => {
    const { seen, m1, m2 } = await heldBack(await connected())
    expect(seen).toEqual([m1, m2])
  })

  test('arrives late without a fence, which shows that the fixture causes the fault', async () => {
    const { seen, m1, m2 } = await heldBack(await connected({ fence: 'none' }))
    expect(seen).toEqual([m1, m2, m1])
  })

  test('is also dropped when the publisher was closed and connected again', async () => {
    const publisher = await connected()
    const [m1, m2] = [event(), event()]
    server.pause()
    const outcome = publish(publisher, [m1])
    // It is sent in the next turn of the event loop, with whatever else is published in this one.
    await nextTurn()
    const started = performance.now()
    await publisher.close()
    expect(performance.now() - started).toBeLessThan(soonMs)
    expect(await outcome).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
    server.resume()
    await publisher.connect(AbortSignal.timeout(5000))
    await publishUntilAcknowledged(publisher, [m1])
    await publishUntilAcknowledged(publisher, [m2])
    const seen = await observer.eventIds('orders')
    expect(seen.lastIndexOf(m1.eventId)).toBeLessThan(seen.indexOf(m2.eventId))
  })
})

test('one publish call that times out makes the others in flight unknown immediately', async () => {
  const publisher = await connected()
  proxy.dropReplies = true
  const started = performance.now()
  const patient = publish(publisher, run(1, { key: 'other' }))
  const { failure } = await giveUp(publisher, run(1))
  expect([failure?.kind, (await patient).failure?.kind]).toEqual(['unknown', 'unknown'])
  expect(performance.now() - started).toBeLessThan(soonMs)
  proxy.dropReplies = false
  proxy.reset()
})

// Documented for Redis: A relay freezes, and another relay takes over.
test('a publish call that timed out at another relay can arrive late, as a duplicate with the same id', async () => {
  const frozen = await connected()
  const heir = await connected({ connection: server.url })
  const events = run(3)
  await publishUntilAcknowledged(frozen, events.slice(0, 1))
  // The relay's bytes are in flight and it does not react: none of its signals aborts.
  proxy.freeze()
  const late = frozen.publish(events.slice(1, 2), new AbortController().signal)
  await publishUntilAcknowledged(heir, events.slice(1))
  proxy.thaw()
  expect(await late).toMatchObject({ acknowledged: 1 })
  const [a, b, c] = idsOf(events)
  const seen = await observer.eventIds('orders')
  expect(seen).toEqual([a, b, c, b])
  expect([...new Set(seen)]).toEqual([a, b, c])
})

test('the fence kills only its own connection', async () => {
  const [first, second] = [
    await connected({ name: 'first' }),
    await connected({ name: 'second', connection: server.url }),
  ]
  const before = await redis.client('LIST')
  const other = /id=(\d+) .*name=second-/.exec(String(before))?.[1]
  proxy.dropRequests = true
  await giveUp(first, run(1))
  proxy.dropRequests = false
  // The connection attempt from that time would otherwise wait for an answer to a dropped request.
  proxy.reset()
  await publishUntilAcknowledged(first, run(1))
  expect(await publish(second, run(1))).toMatchObject({ acknowledged: 1 })
  expect(String(await redis.client('LIST'))).toContain(`id=${String(other)} `)
})

test('a server that is down at the start refuses connect, and a later connect succeeds', async () => {
  await server.kill()
  const publisher = redisStreamsPublisher({ connection: server.url })
  open.push(publisher)
  await expect(publisher.connect(AbortSignal.timeout(2000))).rejects.toThrow(/ECONNREFUSED/)
  const refused = event()
  expect(await publish(publisher, [refused])).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
  await server.restart()
  await publisher.connect(AbortSignal.timeout(5000))
  const events = run(2)
  await publishUntilAcknowledged(publisher, events)
  // What was refused while the server was down was not queued anywhere.
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

test('connect to a frozen server fails by the deadline of its signal', async () => {
  server.pause()
  try {
    const publisher = redisStreamsPublisher({ connection: server.url })
    open.push(publisher)
    const started = performance.now()
    await expect(publisher.connect(AbortSignal.timeout(200))).rejects.toThrow()
    expect(performance.now() - started).toBeLessThan(soonMs)
  } finally {
    server.resume()
  }
})

test('a server killed under load loses no acknowledged event, and the order is kept', async () => {
  const publisher = await connected({ connection: server.url })
  const lanes = Array.from({ length: 10 }, (_, lane) => run(200, { key: String(lane) }))
  const work = Promise.all(
    lanes.map(async (events) => {
      for (let at = 0; at < events.length; at += 10)
        await publishUntilAcknowledged(publisher, events.slice(at, at + 10))
    }),
  )
  await eventually('the load is on', async () => (await redis.xlen('orders')) > 200)
  await server.kill()
  await server.restart()
  await work
  await eventually('the observer is back', () =>
    redis.ping().then(
      () => true,
      () => false,
    ),
  )
  const delivered = await observer.read('orders')
  for (const [lane, events] of lanes.entries()) {
    const seen = idsOf(delivered.filter(({ key }) => key === String(lane)))
    expect([...new Set(seen)]).toEqual(idsOf(events))
  }
})

test('publish calls in flight at close are settled, and nothing arrives afterwards', async () => {
  const publisher = await connected()
  proxy.delayMs = 30
  const lanes = Array.from({ length: 50 }, (_, lane) => run(5, { key: String(lane) }))
  const outcomes = Promise.all(lanes.map((events) => publish(publisher, events)))
  // They are sent in the next turn of the event loop.
  await nextTurn()
  await publisher.close()
  const atClose = await redis.xlen('orders')
  proxy.delayMs = 0
  for (const { acknowledged, failure } of await outcomes) expect([acknowledged, failure?.kind]).toEqual([0, 'unknown'])
  await publisher.connect(AbortSignal.timeout(5000))
  await publishUntilAcknowledged(publisher, run(1, { topic: 'barrier' }))
  expect(await redis.xlen('orders')).toBe(atClose)
})

test('a publish call that times out between the two calls for an unknown script is not sent', async () => {
  const publisher = await connected()
  await redis.script('FLUSH')
  proxy.delayMs = 40
  // The first call is answered NOSCRIPT after about 80 ms, when the signal has aborted already.
  const events = run(2)
  const result = await publish(publisher, events, 60)
  proxy.delayMs = 0
  expect(result.acknowledged).toBe(0)
  await publishUntilAcknowledged(publisher, run(1, { topic: 'barrier' }))
  expect(await redis.exists('orders')).toBe(0)
  await publishUntilAcknowledged(publisher, events)
  expect(await observer.eventIds('orders')).toEqual(idsOf(events))
})

test('close leaves no connection open', async () => {
  const publisher = await connected({ name: 'leaver' })
  expect(String(await redis.client('LIST'))).toContain('name=leaver-')
  await publisher.close()
  await eventually('the server sees it gone', async () => !String(await redis.client('LIST')).includes('name=leaver-'))
})
