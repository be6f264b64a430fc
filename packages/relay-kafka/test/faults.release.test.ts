import { cpSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { exampleEvent as event } from '@inorder/conformance'
import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import { type KafkaServer, startKafka, startProxy, type TcpProxy, until } from '@inorder/harness'
import kafkajs from 'kafkajs'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { clientName, kafkaPublisher, type KafkaPublisherOptions } from './clients.ts'
import { observe, type Observer } from './fixture.ts'
import { tapWire } from './wire-tap.ts'

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs

const within = (ms: number): AbortSignal => AbortSignal.timeout(ms)
/** Before a request of the client times out, which takes 5 s, or its attempts end, which takes 15 s. */
const soonMs = 4500

describe('kafkaPublisher', () => {
  let proxy: TcpProxy
  let server: KafkaServer
  /** Past the proxy, as a user that nothing is denied to. */
  let direct: Observer
  let opened: Publisher[] = []

  beforeAll(async () => {
    proxy = await startProxy(1)
    server = await startKafka({
      advertisedPort: proxy.port,
      users: { admin: 'secret' },
      settings: {
        'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
        'super.users': 'User:admin',
        'allow.everyone.if.no.acl.found': 'true',
      },
    })
    proxy.retarget(server.port)
    const sasl = { mechanism: 'plain', username: 'admin', password: 'secret' } as const
    direct = await observe({ brokers: [server.secured?.sasl ?? ''], sasl })
  })

  afterEach(async () => {
    proxy.dropReplies = false
    proxy.thaw()
    for (const publisher of opened) await publisher.close()
    opened = []
  })

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await proxy.close()
    await server.stop()
  })

  async function open(options: Omit<KafkaPublisherOptions, 'config'> = {}): Promise<Publisher> {
    const publisher = kafkaPublisher({ config: { brokers: [`127.0.0.1:${proxy.port}`] }, ...options })
    opened.push(publisher)
    await publisher.connect(within(20_000))
    return publisher
  }

  const idsIn = async (topic: string): Promise<string[]> => (await direct.read(topic)).map(({ eventId }) => eventId)
  const messageOf = ({ failure }: RunResult): string => String((failure?.cause as Error | undefined)?.message)

  // Documented for Kafka: Batches cannot overtake each other.
  test.each([true, false])(
    'has at most one request in flight to a partition, however many publish calls overlap: idempotent %s',
    async (idempotent) => {
      const topic = `overlapping-${idempotent}`
      await direct.createTopic(topic, 3)
      using tap = tapWire(proxy.port)
      const publisher = await open({ idempotent })
      const events = Array.from({ length: 100 }, (_, key) => event({ topic, key: `key-${key}` }))
      const firstIsInFlight = tap.nextProduced()
      const overlapping = events.map(async (each, index) => {
        // In the middle of what was sent before them; the second half when a request has certainly no answer yet.
        for (let turn = 0; turn < index % 50; turn++) await new Promise(setImmediate)
        if (index >= 50) await firstIsInFlight
        return publisher.publish([each], within(20_000))
      })
      const results = await Promise.all(overlapping)
      expect(results.every(({ acknowledged }) => acknowledged === 1)).toBe(true)
      expect((await idsIn(topic)).sort()).toEqual(events.map(({ eventId }) => eventId).sort())
      expect(tap.targets().flat().length).toBeGreaterThan(3)
      expect(tap.mostAtOnce()).toBe(1)
    },
  )

  test('finds the one event that its topic refuses, and the rest of its request is acknowledged', async () => {
    await direct.createTopic('limited', 1, { 'max.message.bytes': '1000000' })
    const publisher = await open({ maxEventBytes: 2_000_000, maxBatchBytes: 4_000_000 })
    const sizes = Array.from({ length: 41 }, (_, key) => (key === 20 ? 1_200_000 : 50_000))
    const events = sizes.map((size, key) => event({ topic: 'limited', key: `key-${key}`, payload: Buffer.alloc(size) }))
    const results = await Promise.all(events.map((each) => publisher.publish([each], within(20_000))))
    expect(results.map(({ acknowledged }) => acknowledged)).toEqual(sizes.map((size) => (size > 1_000_000 ? 0 : 1)))
    const refused = results[20] ?? { acknowledged: Number.NaN }
    expect(refused.failure).toMatchObject({ kind: 'permanent', destination: 'limited' })
    expect(messageOf(refused)).toMatch(/^The topic limited refused the record of 1200\d\d\d bytes.*max\.message\.bytes/)
  })

  test('replaces its producer when Kafka has lost the sequence of its batches, and loses nothing', async () => {
    await direct.createTopic('rewound', 1)
    const publisher = await open()
    const [first, second, third] = [0, 1, 2].map(() => event({ topic: 'rewound' })) as [
      OutboxEvent,
      OutboxEvent,
      OutboxEvent,
    ]
    await publisher.publish([first], within(20_000))
    const log = join(server.folder, 'log', 'rewound-0')
    const backup = join(server.folder, 'backup')
    cpSync(log, backup, { recursive: true })
    await publisher.publish([second, second], within(20_000))
    // A broker that comes back from a backup, or a new leader that lacks what the old one had.
    await server.kill()
    rmSync(log, { recursive: true })
    cpSync(backup, log, { recursive: true })
    await server.restart()
    const refused = await publisher.publish([third], within(20_000))
    expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown', destination: 'rewound' } })
    expect(refused.failure?.cause).toMatchObject({ type: 'OUT_OF_ORDER_SEQUENCE_NUMBER' })
    expect(await publisher.publish([third], within(20_000))).toMatchObject({ acknowledged: 1 })
    expect(await idsIn('rewound')).toEqual([first.eventId, third.eventId])
  }, 120_000)

  // Documented for Kafka: A record that was never written does not count as published.
  test('never lets a batch pass as the repetition of one whose answer was lost', async () => {
    await direct.createTopic('swallowed', 1)
    const publisher = await open({ requestTimeoutMs: 1000 })
    const [first, second, third] = ['a', 'b', 'c'].map((key) => event({ topic: 'swallowed', key })) as [
      OutboxEvent,
      OutboxEvent,
      OutboxEvent,
    ]
    await publisher.publish([first], within(20_000))
    proxy.dropReplies = true
    const pending = publisher.publish([second], within(20_000))
    await expect.poll(() => idsIn('swallowed')).toEqual([first.eventId, second.eventId])
    const denied = {
      resourceType: AclResourceTypes.TOPIC,
      resourceName: 'swallowed',
      resourcePatternType: ResourcePatternTypes.LITERAL,
      principal: 'User:ANONYMOUS',
      host: '*',
      operation: AclOperationTypes.WRITE,
      permissionType: AclPermissionTypes.DENY,
    }
    const allowed = { ...denied, operation: AclOperationTypes.DESCRIBE, permissionType: AclPermissionTypes.ALLOW }
    await direct.admin.createAcls({ acl: [denied, allowed] })
    await direct.rulesInForce(2)
    proxy.dropReplies = false
    const stopped = await pending
    expect(stopped).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'swallowed' } })
    expect(messageOf(stopped)).toContain('Grant it Write and Describe')
    await direct.admin.deleteAcls({ filters: [denied, allowed] })
    await direct.rulesInForce(0)
    expect(await publisher.publish([third], within(20_000))).toMatchObject({ acknowledged: 1 })
    expect(await idsIn('swallowed')).toEqual([first, second, third].map(({ eventId }) => eventId))
  })

  // Documented for Kafka: A request times out, and reaches Kafka later.
  test('answers unknown at the deadline when a send never returns; a late arrival is a duplicate with the same id', async () => {
    await direct.createTopic('silent', 1)
    const publisher = await open()
    const [first, late] = [event({ topic: 'silent' }), event({ topic: 'silent' })]
    await publisher.publish([first], within(20_000))
    proxy.freeze()
    const began = performance.now()
    const result = await publisher.publish([late], within(1000))
    expect(performance.now() - began).toBeLessThan(soonMs)
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown', destination: 'silent' } })
    proxy.thaw()
    await expect.poll(() => idsIn('silent'), { timeout: 10_000 }).toEqual([first.eventId, late.eventId])
    expect(await publisher.publish([late], within(20_000))).toMatchObject({
      acknowledged: 1,
      receipts: [{ position: '0:2' }],
    })
    expect(await idsIn('silent')).toEqual([first.eventId, late.eventId, late.eventId])
  })

  test('stops every attempt and timer of the client by the deadline of its publish call and by close', async () => {
    await direct.createTopic('retried', 1)
    const timers = (): number => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length
    const timersBefore = timers()
    using tap = tapWire(proxy.port)
    const publisher = await open({ requestTimeoutMs: 300 })
    await publisher.publish([event({ topic: 'retried' })], within(20_000))
    proxy.dropReplies = true
    const before = tap.produced()
    const began = performance.now()
    const result = await publisher.publish([event({ topic: 'retried' })], within(2000))
    expect(performance.now() - began).toBeLessThan(soonMs)
    expect(result.failure).toMatchObject({ kind: 'unknown', destination: 'retried' })
    const tries = tap.produced()
    // @platformatic/kafka first asks again who leads the partition, which gets no answer either.
    expect(tries - before).toBeGreaterThan(clientName === 'kafkajs' ? 1 : 0)
    await publisher.close()
    expect(tap.openSockets()).toBe(0)
    expect(tap.produced()).toBe(tries)
    // kafkajs cannot cancel its short pause between two lookups. It must end without another connection or request.
    await until(() => expect(timers()).toBeLessThanOrEqual(timersBefore), { timeoutMs: 1000 })
    expect([tap.openSockets(), tap.produced()]).toEqual([0, tries])
  })

  test('ends at its deadline when a topic lookup gets no answer, and then uses a new connection', async () => {
    await direct.createTopic('known', 1)
    await direct.createTopic('unheard', 1)
    const publisher = await open()
    await publisher.publish([event({ topic: 'known' })], within(20_000))
    proxy.strand()
    const began = performance.now()
    const result = await publisher.publish([event({ topic: 'unheard' })], within(700))
    expect(performance.now() - began).toBeLessThan(soonMs)
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'unheard' } })
    expect(await publisher.publish([event({ topic: 'unheard' })], within(soonMs))).toMatchObject({ acknowledged: 1 })
  })

  test('continues with the other topics after one of them was deleted', async () => {
    await direct.createTopic('deleted', 1)
    await direct.createTopic('kept', 1)
    const publisher = await open()
    for (const topic of ['deleted', 'kept']) await publisher.publish([event({ topic })], within(20_000))
    await direct.admin.deleteTopics({ topics: ['deleted'] })
    await expect.poll(() => direct.admin.listTopics()).not.toContain('deleted')
    // Its producer has to ask where the topics are, as after an election.
    proxy.reset()
    const absent = {
      what: 'Cannot check the topic deleted. The topic deleted does not exist. Create it, then its events are published',
    }
    await expect.poll(async () => (await publisher.check()).findings).toContainEqual(expect.objectContaining(absent))
    const again = event({ topic: 'kept' })
    const first = await publisher.publish([again], within(4000))
    if (first.acknowledged === 0) expect(first.failure).toMatchObject({ kind: 'unknown', destination: 'kept' })
    expect(await publisher.publish([again], within(20_000))).toMatchObject({ acknowledged: 1 })
    await publisher.publish([event({ topic: 'deleted' })], within(2000))
    const gone = await publisher.publish([event({ topic: 'deleted' })], within(20_000))
    expect(gone).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'deleted' } })
    expect(messageOf(gone)).toBe('The topic deleted does not exist. Create it, then its events are published')
  }, 60_000)

  // Documented for Kafka: A record that was never written does not count as published.
  test('accepts only answers that name the partition: a topic recreated with fewer partitions loses nothing', async () => {
    await direct.createTopic('recreated', 6)
    const publisher = await open()
    const acknowledged: string[] = []
    /** One event for each of some keys in separate partitions; returns the kinds of their failures. */
    const publishSome = async (): Promise<(string | undefined)[]> => {
      const events = Array.from({ length: 12 }, (_, key) => event({ topic: 'recreated', key: `key-${key}` }))
      const results = await Promise.all(events.map((each) => publisher.publish([each], within(20_000))))
      for (const [index, each] of events.entries())
        if (results[index]?.acknowledged === 1) acknowledged.push(each.eventId)
      return results.map(({ failure }) => failure?.kind)
    }
    await publishSome()
    acknowledged.length = 0
    await direct.admin.deleteTopics({ topics: ['recreated'] })
    await expect.poll(() => direct.admin.listTopics()).not.toContain('recreated')
    await direct.createTopic('recreated', 1)
    // It has to ask where the partitions are.
    proxy.reset()
    expect(await publishSome()).toContain('unknown')
    expect(new Set(await publishSome())).toEqual(new Set([undefined]))
    expect(await idsIn('recreated')).toEqual(expect.arrayContaining(acknowledged))
  }, 60_000)

  test('compresses with gzip, and its records are read back unchanged', async () => {
    await direct.createTopic('gzip', 1)
    const publisher = await open({ compression: 'gzip' })
    const payload = Buffer.alloc(500_000, 'inorder')
    await publisher.publish([event({ topic: 'gzip', payload })], within(20_000))
    const [found] = await direct.read('gzip')
    expect(found?.payload?.equals(payload)).toBe(true)
    const segment = statSync(join(server.folder, 'log', 'gzip-0', '00000000000000000000.log'))
    expect(segment.size).toBeLessThan(20_000)
  })
})
