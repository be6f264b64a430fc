import { exampleEvent as event } from '@inorder/conformance'
import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import {
  createKafkaTopics,
  type KafkaServer,
  startKafka,
  startKafkaCluster,
  startProxy,
  type TcpProxy,
  until,
} from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { partitionOf } from '../src/record.ts'
import { kafkaPublisher, type KafkaPublisherOptions } from './clients.ts'
import { observe, type Observer } from './fixture.ts'
import { tapWire } from './wire-tap.ts'

const patience = { timeout: 30_000 }
const limited = { 'max.message.bytes': '2000' }
const configEntries = Object.entries(limited).map(([name, value]) => ({ name, value }))
const tooLarge = (topic: string): OutboxEvent => event({ topic, payload: Buffer.alloc(5000) })
const idsOf = (events: readonly { eventId: string }[]): string[] => events.map(({ eventId }) => eventId).sort()
const counts = (results: readonly RunResult[]): number[] => results.map(({ acknowledged }) => acknowledged)

/** Returns a new event for each partition of a topic. */
function spread(topic: string, partitions: number): OutboxEvent[] {
  return Array.from({ length: partitions }, (_, partition) => {
    for (let number = 0; ; number++) {
      const found = event({ topic, key: `key-${number}` })
      if (partitionOf(found, partitions) === partition) return found
    }
  })
}

async function open(port: number, options: Omit<KafkaPublisherOptions, 'config'> = {}): Promise<Publisher> {
  const publisher = kafkaPublisher({ config: { brokers: [`127.0.0.1:${port}`] }, ...options })
  onTestFinished(() => publisher.close())
  await until(() => publisher.connect(AbortSignal.timeout(20_000)), { timeoutMs: 30_000 })
  return publisher
}

/** Calls that begin together share a request, once the publisher has looked up their topics. */
function together(publisher: Publisher, events: readonly OutboxEvent[]): Promise<RunResult[]> {
  return Promise.all(events.map((each) => publisher.publish([each], AbortSignal.timeout(40_000))))
}

/** Publishes events that must all be acknowledged, and returns them. */
async function published(publisher: Publisher, events: OutboxEvent[]): Promise<OutboxEvent[]> {
  expect(await together(publisher, events)).toMatchObject(events.map(() => ({ acknowledged: 1 })))
  return events
}

async function startTwoNodes(settings: Record<string, string> = {}): Promise<{ port: number; direct: Observer }> {
  const nodes = await startKafkaCluster(2, { settings })
  for (const node of nodes) onTestFinished(() => node.stop())
  const direct = await observe({ brokers: nodes.map(({ broker }) => broker) })
  onTestFinished(() => direct.admin.disconnect())
  await expect.poll(async () => (await direct.admin.describeCluster()).brokers, patience).toHaveLength(2)
  return { port: nodes[0]?.port ?? Number.NaN, direct }
}

const placed = (...replicas: number[][]): { partition: number; replicas: number[] }[] =>
  replicas.map((each, partition) => ({ partition, replicas: each }))

describe('on one node', { timeout: 90_000 }, () => {
  let proxy: TcpProxy
  let server: KafkaServer
  /** This client connects past the proxy. */
  let direct: Observer

  beforeAll(async () => {
    proxy = await startProxy(1)
    server = await startKafka({ advertisedPort: proxy.port, users: { admin: 'secret' } })
    proxy.retarget(server.port)
    const sasl = { mechanism: 'plain', username: 'admin', password: 'secret' } as const
    direct = await observe({ brokers: [server.secured?.sasl ?? ''], sasl })
  }, 120_000)

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await proxy.close()
    await server.stop()
  })

  test.each([true, false])('a request waits for all in-sync replicas: idempotent %s', async (idempotent) => {
    const topic = `replicated-${idempotent}`
    await direct.createTopic(topic, 1)
    using tap = tapWire(proxy.port)
    await published(await open(proxy.port, { idempotent }), spread(topic, 1))
    expect(new Set(tap.acks())).toEqual(new Set([-1]))
  })

  // Documented for Kafka: A shared request is as safe as separate requests.
  test.each([true, false])(
    'a refused batch neither fails, doubles nor loses the batches beside it: idempotent %s',
    async (idempotent) => {
      const [healthy, refusing] = [`healthy-${idempotent}`, `refusing-${idempotent}`]
      await direct.createTopic(healthy, 3)
      await direct.createTopic(refusing, 1, limited)
      using tap = tapWire(proxy.port)
      const publisher = await open(proxy.port, { idempotent })
      await published(publisher, spread(refusing, 1))
      const first = await published(publisher, spread(healthy, 3))
      const [second, before] = [spread(healthy, 3), tap.produced()]
      const results = await together(publisher, [tooLarge(refusing), ...second])
      expect(counts(results)).toEqual([0, 1, 1, 1])
      expect(results[0]?.failure).toMatchObject({ kind: 'permanent', destination: refusing })
      const third = await published(publisher, spread(healthy, 3))
      expect(idsOf(await direct.read(healthy))).toEqual(idsOf([...first, ...second, ...third]))
      expect(tap.targets()[before]).toHaveLength(idempotent ? 4 : 1)
    },
  )

  test('a deleted topic does not fail or double the other batches of its request', async () => {
    await direct.createTopic('kept', 3)
    await direct.createTopic('deleted', 1)
    using tap = tapWire(proxy.port)
    const publisher = await open(proxy.port)
    await published(publisher, spread('deleted', 1))
    const first = await published(publisher, spread('kept', 3))
    await direct.admin.deleteTopics({ topics: ['deleted'] })
    await expect.poll(() => direct.admin.listTopics(), patience).not.toContain('deleted')
    const before = tap.produced()
    const refused = together(publisher, spread('deleted', 1))
    const second = await published(publisher, spread('kept', 3))
    const third = await published(publisher, spread('kept', 3))
    expect(await refused).toMatchObject([{ acknowledged: 0, failure: { kind: 'unavailable', destination: 'deleted' } }])
    expect(tap.targets()[before]).toHaveLength(4)
    expect(idsOf(await direct.read('kept'))).toEqual(idsOf([...first, ...second, ...third]))
  })

  // Documented for Kafka: A failing partition leaves the shared requests.
  test('a partition that keeps failing stays out of the requests of healthy partitions', async () => {
    await direct.createTopic('steady', 3)
    await direct.createTopic('failing', 1, limited)
    using tap = tapWire(proxy.port)
    const publisher = await open(proxy.port)
    await published(publisher, [...spread('steady', 3), ...spread('failing', 1)])
    const requests = []
    for (let round = 0; round < 3; round++) {
      const before = tap.produced()
      expect(counts(await together(publisher, [...spread('steady', 3), tooLarge('failing')]))).toEqual([1, 1, 1, 0])
      requests.push(tap.produced() - before)
    }
    // In the first round, the shared request fails and its four batches are repeated.
    expect(requests).toEqual([5, 2, 2])
  })

  // Documented for Kafka: A shared request is as safe as separate requests.
  test('later batches never pass as the repetition of a shared request whose answer was lost', async () => {
    await direct.createTopic('swallowed', 3)
    using tap = tapWire(proxy.port)
    const publisher = await open(proxy.port, { requestTimeoutMs: 1500 })
    const first = await published(publisher, spread('swallowed', 3))
    const [second, before] = [spread('swallowed', 3), tap.produced()]
    proxy.dropReplies = true
    const results = await together(publisher, second)
    proxy.dropReplies = false
    expect(results.map(({ failure }) => failure?.kind)).toEqual(['unknown', 'unknown', 'unknown'])
    expect(tap.targets()[before]).toHaveLength(3)
    proxy.reset()
    await expect.poll(async () => (await publisher.check()).ok, patience).toBe(true)
    const third = await published(publisher, spread('swallowed', 3))
    expect(idsOf(await direct.read('swallowed'))).toEqual(idsOf([...first, ...second, ...third]))
  })

  // Documented for Kafka: A shared request is as safe as separate requests.
  test('calls that wait behind a shared request whose answer was lost are written once', async () => {
    await direct.createTopic('queued', 3)
    using tap = tapWire(proxy.port)
    const publisher = await open(proxy.port)
    const first = await published(publisher, spread('queued', 3))
    const before = tap.produced()
    proxy.dropReplies = true
    const second = published(publisher, spread('queued', 3))
    await tap.nextProduced()
    const third = published(publisher, spread('queued', 3))
    await expect.poll(() => direct.read('queued'), patience).toHaveLength(6)
    proxy.dropReplies = false
    proxy.reset()
    const later = await Promise.all([second, third])
    expect(idsOf(await direct.read('queued'))).toEqual(idsOf([...first, ...later.flat()]))
    expect(tap.targets()[before]).toHaveLength(3)
    expect(tap.mostAtOnce()).toBe(1)
  })

  // Documented for Kafka: A shared request is as safe as separate requests.
  test('a partition that is gone is not acknowledged together with a partition that exists', async () => {
    await direct.createTopic('shrunk', 3)
    const publisher = await open(proxy.port)
    await published(publisher, spread('shrunk', 3))
    await direct.admin.deleteTopics({ topics: ['shrunk'] })
    await expect.poll(() => direct.admin.listTopics(), patience).not.toContain('shrunk')
    await direct.createTopic('shrunk', 1)
    // The new producer finds one partition, while the publisher still remembers three.
    await publisher.close()
    await publisher.connect(AbortSignal.timeout(20_000))
    const events = spread('shrunk', 3)
    expect(counts(await together(publisher, events))).toEqual([1, 0, 0])
    expect(idsOf(await direct.read('shrunk'))).toEqual(idsOf(events.slice(0, 1)))
  })
})

// Documented for Kafka: A shared request is as safe as separate requests.
test('a leader that moves away from a shared request causes no loss and no duplicate', async () => {
  const { port, direct } = await startTwoNodes()
  await createKafkaTopics(direct.admin, [{ topic: 'moved', replicaAssignment: placed([1], [1], [2]), configEntries }])
  using tap = tapWire(port)
  const [unaware, informed] = [await open(port), await open(port)]
  const written = [
    ...(await published(unaware, spread('moved', 3))),
    ...(await published(informed, spread('moved', 3))),
  ]
  const partitionAssignment = [{ partition: 1, replicas: [2] }]
  await direct.admin.alterPartitionReassignments({ topics: [{ topic: 'moved', partitionAssignment }] })
  await expect
    .poll(async () => (await direct.admin.fetchTopicMetadata({ topics: ['moved'] })).topics[0]?.partitions, patience)
    .toContainEqual(expect.objectContaining({ partitionId: 1, leader: 2 }))

  // This producer sends two partitions to the old leader, which writes only one of them.
  const before = tap.produced()
  written.push(...(await published(unaware, spread('moved', 3))))
  expect(tap.targets()[before]).toEqual(['moved 0', 'moved 1'])
  expect(idsOf(await direct.read('moved'))).toEqual(idsOf(written))

  // A new producer knows the new leader. It would split the two partitions over both nodes, and one node refuses its part.
  await informed.close()
  await informed.connect(AbortSignal.timeout(20_000))
  const events = spread('moved', 3).map((each, at) => (at === 0 ? { ...each, payload: Buffer.alloc(5000) } : each))
  expect(counts(await together(informed, events))).toEqual([0, 1, 1])
  written.push(...events.slice(1), ...(await published(informed, spread('moved', 3))))
  expect(idsOf(await direct.read('moved'))).toEqual(idsOf(written))
}, 180_000)

// Documented for Kafka: A failing partition leaves the shared requests.
test('a partition that keeps waiting for a replica does not keep delaying the other partitions of its leader', async () => {
  // A follower gets new records only after ten minutes, and counts as in sync for that long.
  const { port, direct } = await startTwoNodes({
    'replica.fetch.min.bytes': '100000000',
    'replica.fetch.wait.max.ms': '600000',
    'replica.lag.time.max.ms': '600000',
    'replica.socket.timeout.ms': '600000',
  })
  await createKafkaTopics(direct.admin, [
    { topic: 'quick', replicaAssignment: placed([1], [1]) },
    { topic: 'slow', replicaAssignment: placed([1, 2], [1, 2], [1, 2]), configEntries },
  ])
  using tap = tapWire(port)
  const publisher = await open(port)
  const slowRequests = (): number => tap.targets().filter((each) => each.includes('slow 2')).length
  const healthy = (): Promise<OutboxEvent[]> => published(publisher, spread('quick', 2))
  async function expectHealthyToPass(): Promise<void> {
    await expect.poll(() => tap.isInFlight('slow 2'), patience).toBe(true)
    const before = slowRequests()
    for (let round = 0; round < 5; round++) await healthy()
    // Kafka has still not answered that request of the slow partition.
    expect([slowRequests(), tap.isInFlight('slow 2')]).toEqual([before, true])
  }

  // A refused record makes the publisher look up the slow topic, without waiting for its follower.
  await together(
    publisher,
    spread('slow', 3)
      .slice(0, 1)
      .map((each) => ({ ...each, payload: Buffer.alloc(5000) })),
  )
  await healthy()
  const sent = tap.produced()
  const [beside, first] = [healthy(), together(publisher, spread('slow', 3).slice(2))]
  await beside
  expect(tap.targets()[sent]).toHaveLength(3)
  await expectHealthyToPass()
  expect(await first).toMatchObject([{ acknowledged: 0, failure: { kind: 'unknown' } }])
  const second = together(publisher, spread('slow', 3).slice(2))
  await expectHealthyToPass()
  await publisher.close()
  expect(counts(await second)).toEqual([0])
}, 180_000)
