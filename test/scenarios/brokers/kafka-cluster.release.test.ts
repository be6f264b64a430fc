import { exampleEvent } from '@inorder/conformance'
import { available, createKafkaTopics, type KafkaServer, startKafkaCluster } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { consumerFixture } from '../../../packages/core/test/support/consumer-fixture.ts'
import { clientName, kafkaReceiver } from '../../../packages/relay-kafka/test/clients.ts'
import { type KafkaFixture, openKafkaFixture } from './kafka-fixture.ts'

const keys = Array.from({ length: 12 }, (_, number) => `key-${number}`)
/** The answer of Kafka. kafkajs puts it into an error of its retries. */
const notEnoughReplicas = expect.objectContaining(
  clientName === 'platformatic'
    ? { type: 'NOT_ENOUGH_REPLICAS' }
    : { cause: expect.objectContaining({ type: 'NOT_ENOUGH_REPLICAS' }) as Error },
) as Error
const safe = { 'min.insync.replicas': '2' }

describe.skipIf(!available('kafka'))('events in flight to a Kafka cluster', () => {
  let nodes: readonly KafkaServer[]

  beforeAll(async () => {
    // A dead node is noticed after 3 s instead of 9.
    const settings = { 'broker.session.timeout.ms': '3000', 'broker.heartbeat.interval.ms': '500' }
    nodes = await startKafkaCluster(3, { settings })
  }, 180_000)

  afterAll(async () => {
    for (const node of nodes) await node.stop()
  })

  // Documented for Kafka: Only one replica has acknowledged an event.
  test.each<[Record<string, string>, string[]]>([
    [safe, []],
    [{ 'min.insync.replicas': '1' }, ['an acknowledgement can mean one replica']],
    [{ ...safe, 'unclean.leader.election.enable': 'true' }, ['may become leader']],
    [{ 'min.insync.replicas': '4' }, ['every write is refused']],
  ])('are checked by the settings of their topic: %o', async (settings, words) => {
    await using fixture = await openKafkaFixture(nodes, { topics: ['checked'] })
    await fixture.createTopic('checked', 3, settings)
    const found = (await fixture.publisher.check()).findings.map(({ what }) => what)
    await fixture.admin.deleteTopics({ topics: ['checked'] })
    expect(found).toEqual(words.map((each) => expect.stringContaining(each) as string))
  })

  const nodeOf = (id: number | undefined): KafkaServer => {
    const node = nodes[(id ?? 0) - 1]
    if (node === undefined) throw new Error(`There is no node ${id}`)
    return node
  }

  /** When the relay first published an event of this partition after a moment, in ms since then. */
  const publishedAfter = (fixture: KafkaFixture, moment: number, key: string): number | undefined => {
    const hit = fixture.signals.find(
      ({ at, signal }) =>
        at > moment &&
        signal.kind === 'published' &&
        signal.acknowledged > 0 &&
        signal.events.some((each) => each.key === key),
    )
    return hit === undefined ? undefined : hit.at - moment
  }

  test('survive a killed leader: nothing is lost, each key stays in order, and they continue soon after the election', async () => {
    await using fixture = await openKafkaFixture(nodes)
    await fixture.createTopic('killed', 1, safe)
    const stopWriting = fixture.keepWriting('killed', keys)
    await fixture.published(100)
    const old = await fixture.leaderOf('killed', 0)
    await nodeOf(old).kill()
    await expect.poll(() => fixture.leaderOf('killed', 0), { timeout: 30_000, interval: 20 }).not.toBe(old)
    const elected = performance.now()
    await expect.poll(() => publishedAfter(fixture, elected, 'key-0'), { timeout: 30_000, interval: 20 }).toBeDefined()
    await stopWriting()
    await nodeOf(old).restart()
    await fixture.allPublished()
    await fixture.expectInOrder('killed')
    expect(publishedAfter(fixture, elected, 'key-0')).toBeLessThan(2000)
    expect(await fixture.count('attempts > 0')).toBe(0)
  }, 180_000)

  test('survive a frozen leader that continues after another was elected', async () => {
    await using fixture = await openKafkaFixture(nodes)
    await fixture.createTopic('frozen', 1, safe)
    const stopWriting = fixture.keepWriting('frozen', keys)
    await fixture.published(100)
    const old = await fixture.leaderOf('frozen', 0)
    nodeOf(old).pause()
    const frozen = performance.now()
    // Events in flight to the leader cannot be acknowledged any more, so these are acknowledged by the next one.
    await expect
      .poll(() => publishedAfter(fixture, frozen + 500, 'key-0'), { timeout: 60_000, interval: 20 })
      .toBeDefined()
    nodeOf(old).resume()
    await stopWriting()
    await fixture.allPublished()
    await fixture.expectInOrder('frozen')
    // Not only at the deadline of the publish.
    expect(publishedAfter(fixture, frozen + 500, 'key-0')).toBeLessThan(20_000)
    expect(await fixture.count('attempts > 0')).toBe(0)
  }, 180_000)

  test('follow a leader that hands over, without a gap in the order', async () => {
    await using fixture = await openKafkaFixture(nodes)
    await fixture.createTopic('moved', 3, safe)
    const stopWriting = fixture.keepWriting('moved', keys)
    await fixture.published(100)
    const old = await fixture.leaderOf('moved', 0)
    await nodeOf(old).restart()
    await expect.poll(() => fixture.leaderOf('moved', 0), { timeout: 30_000 }).not.toBe(old)
    await stopWriting()
    await fixture.allPublished()
    await fixture.expectInOrder('moved')
  }, 180_000)

  // Each node fails once, so the coordinator of the group moves as well as the leaders.
  test('take effect once and in order while each node is killed or frozen in turn', async () => {
    await using fixture = await openKafkaFixture(nodes)
    await fixture.createTopic('orders', 6, safe)
    await using billing = await consumerFixture()
    const config = { brokers: nodes.map(({ broker }) => broker) }
    for (const _ of ['one', 'other']) await billing.started({ receiver: kafkaReceiver({ config, topic: 'orders' }) })
    const written: string[] = []
    async function write(): Promise<void> {
      const events = keys.map((key) => ({ topic: 'orders', key, payload: Buffer.from(`${key} ${written.length}`) }))
      written.push(...events.map(({ payload }) => payload.toString()))
      await fixture.write(events)
    }
    const applied = (): Promise<void> =>
      expect.poll(() => billing.effects(), { timeout: 90_000 }).toHaveLength(written.length)
    const inSync = async (): Promise<boolean> =>
      (await fixture.admin.fetchTopicMetadata({ topics: ['orders', '__consumer_offsets'] })).topics.every(
        ({ partitions }) => partitions.every(({ isr }) => isr.length === nodes.length),
      )
    await write()
    await applied()
    for (const [index, node] of nodes.entries()) {
      await expect.poll(inSync, { timeout: 90_000 }).toBe(true)
      await write()
      if (index === 1) node.pause()
      else await node.kill()
      await write()
      await applied().finally(() => (index === 1 ? node.resume() : node.restart()))
    }
    const ofKeys = (labels: string[]): string[][] =>
      keys.map((key) => labels.filter((each) => each.startsWith(`${key} `)))
    expect(ofKeys(await billing.effects())).toEqual(ofKeys(written))
  }, 480_000)

  test('wait for missing replicas: no attempt is counted, nothing is skipped', async () => {
    await using fixture = await openKafkaFixture(nodes)
    // With every replica required, one that is missing is one too few.
    await fixture.createTopic('strict', 3, { 'min.insync.replicas': '3' })
    await fixture.write(keys.map((key) => ({ topic: 'strict', key, payload: {} })))
    await fixture.allPublished()
    await nodes[0]?.kill()
    for (let round = 0; round < 5; round++)
      await fixture.write(keys.map((key) => ({ topic: 'strict', key, payload: {} })))
    await expect.poll(() => fixture.failures().length, { timeout: 60_000 }).toBeGreaterThan(0)
    expect(fixture.failures()).toContainEqual(expect.objectContaining({ kind: 'unknown', cause: notEnoughReplicas }))
    await nodes[0]?.restart()
    await fixture.allPublished()
    await fixture.expectInOrder('strict')
    expect(await fixture.count('attempts > 0')).toBe(0)
  }, 180_000)

  test('wait while most of the cluster is down, and continue when it is back', async () => {
    await using fixture = await openKafkaFixture(nodes, {}, 5000)
    await fixture.createTopic('gone', 3, safe)
    await fixture.write(keys.map((key) => ({ topic: 'gone', key, payload: {} })))
    await fixture.allPublished()
    await Promise.all([nodes[0]?.kill(), nodes[1]?.kill()])
    for (let round = 0; round < 5; round++)
      await fixture.write(keys.map((key) => ({ topic: 'gone', key, payload: {} })))
    await expect.poll(() => fixture.failures().length, { timeout: 60_000 }).toBeGreaterThan(0)
    await Promise.all([nodes[0]?.restart(), nodes[1]?.restart()])
    await fixture.allPublished()
    await fixture.expectInOrder('gone')
    expect(await fixture.count('attempts > 0')).toBe(0)
  }, 180_000)

  // Documented for Kafka: You add partitions to a topic.
  test('stay in their partitions when some are added, if their number is pinned', async () => {
    await using fixture = await openKafkaFixture(nodes, { partitions: 3, metadataMaxAgeMs: 100 })
    await fixture.createTopic('grown', 3, safe)
    const stopWriting = fixture.keepWriting('grown', keys)
    await fixture.published(100)
    await fixture.admin.createPartitions({ topicPartitions: [{ topic: 'grown', count: 6 }] })
    await fixture.published(400)
    await stopWriting()
    await fixture.allPublished()
    await fixture.expectInOrder('grown')
    const ends = await fixture.admin.fetchTopicOffsets('grown')
    expect(
      ends
        .filter(({ high }) => high !== '0')
        .map(({ partition }) => partition)
        .sort(),
    ).toEqual([0, 1, 2])
    expect((await fixture.publisher.check()).findings).toEqual([])
  }, 120_000)

  test('wait for a missing topic: the others are published immediately, and it recovers when it is created', async () => {
    await using fixture = await openKafkaFixture(nodes)
    for (const topic of ['first', 'third']) await fixture.createTopic(topic, 3, safe)
    await fixture.write(['first', 'second', 'third'].map((topic) => ({ topic, key: topic, payload: {} })))
    await fixture.published(2)
    const tries = (): number =>
      fixture.signals.filter(({ signal }) => signal.kind === 'published' && signal.destination === 'second').length
    await expect.poll(tries, { timeout: 20_000 }).toBeGreaterThan(2)
    expect(await fixture.count('attempts > 0')).toBe(0)
    await fixture.createTopic('second', 3, safe)
    await fixture.allPublished()
    expect(await fixture.expectInOrder('first', 'second', 'third')).toEqual({ duplicates: 0 })
    expect(await fixture.count('attempts > 0')).toBe(0)
  }, 60_000)

  test('continue behind one that is too large: it is held immediately, and the others spend no attempt', async () => {
    await using fixture = await openKafkaFixture(nodes, { maxEventBytes: 1_000_000 })
    await fixture.createTopic('limited', 1, { ...safe, 'max.message.bytes': '500000' })
    const body = (size: number): Buffer => Buffer.alloc(size)
    await fixture.write(keys.map((key) => ({ topic: 'limited', key, payload: body(50_000) })))
    await fixture.write([{ topic: 'limited', key: 'key-3', payload: body(700_000) }])
    await fixture.write(keys.map((key) => ({ topic: 'limited', key, payload: body(50_000) })))
    await fixture.published(2 * keys.length - 1)
    await expect.poll(() => fixture.count(`status = 'held' and octet_length(payload) = 700000`)).toBe(1)
    expect(await fixture.count(`status = 'pending' and key = 'key-3'`)).toBe(1)
    expect(await fixture.count(`status <> 'held' and attempts > 0`)).toBe(0)
  }, 60_000)
})

test.skipIf(!available('kafka'))(
  'timeouts on a quiet topic cost no attempt while its leader or a replica is frozen',
  async () => {
    // The cluster does not notice the frozen node, and the others keep answering for it.
    const nodes = await startKafkaCluster(3, { settings: { 'broker.session.timeout.ms': '120000' } })
    for (const node of nodes) onTestFinished(() => node.stop())
    await using leader = await openKafkaFixture(nodes, { requestTimeoutMs: 1000 }, 3000)
    // Its calls end before the leader reports the replica.
    await using replica = await openKafkaFixture(nodes, { requestTimeoutMs: 3000 }, 2000)
    const cases = [
      { fixture: leader, topic: 'leader', replicas: [1, 2, 3] },
      { fixture: replica, topic: 'replica', replicas: [2, 1, 3] },
    ]
    for (const { fixture, topic, replicas } of cases) {
      await createKafkaTopics(fixture.admin, [{ topic, replicaAssignment: [{ partition: 0, replicas }] }])
      await fixture.write([{ topic, key: 'k', payload: 'first' }])
      await fixture.allPublished()
    }
    nodes[0]?.pause()
    try {
      for (const { fixture, topic } of cases) {
        const failures = (): number => fixture.failures().length
        const before = failures()
        await fixture.write([{ topic, key: 'k', payload: 'waits' }])
        await expect.poll(failures, { timeout: 100_000 }).toBeGreaterThan(before + 3)
        expect.soft(await fixture.count('id > 1 and attempts > 0'), topic).toBe(0)
        // Some of these calls ended before they sent anything, so ask directly too.
        const answer = fixture.publisher.answering?.(exampleEvent({ topic }), AbortSignal.timeout(5000))
        expect.soft(await answer?.catch(() => 'nothing'), topic).toBe('nothing')
      }
    } finally {
      nodes[0]?.resume()
    }
  },
  400_000,
)
