import { exampleEvent as event } from '@inorder/conformance'
import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import { createKafkaTopics, type KafkaServer, startKafkaCluster, until } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { partitionOf } from '../src/record.ts'
import { kafkaPublisher } from './clients.ts'
import { observe, type Observer } from './fixture.ts'

const within = (ms: number): AbortSignal => AbortSignal.timeout(ms)

/** An event whose key belongs to this one of two partitions. */
function eventFor(topic: string, partition: number): OutboxEvent {
  for (let number = 0; ; number++) {
    const found = event({ topic, key: `key-${number}` })
    if (partitionOf(found, 2) === partition) return found
  }
}

describe('kafkaPublisher, while one node of the cluster is down,', () => {
  let nodes: readonly KafkaServer[] = []
  let direct: Observer
  const opened: Publisher[] = []

  async function open(): Promise<Publisher> {
    const publisher = kafkaPublisher({ config: { brokers: nodes.map(({ broker }) => broker) } })
    opened.push(publisher)
    await publisher.connect(within(20_000))
    return publisher
  }

  beforeAll(async () => {
    // A dead node is noticed after 3 s instead of 9.
    const settings = { 'broker.session.timeout.ms': '3000', 'broker.heartbeat.interval.ms': '500' }
    nodes = await startKafkaCluster(3, { settings })
    direct = await observe({ brokers: nodes.map(({ broker }) => broker) })
    await until(
      async () => {
        const { brokers } = await direct.admin.describeCluster()
        if (brokers.length < nodes.length) throw new Error(`${brokers.length} nodes are there`)
      },
      { timeoutMs: 60_000 },
    )
    const placed = (...replicas: number[][]): { partition: number; replicas: number[] }[] =>
      replicas.map((each, partition) => ({ partition, replicas: each }))
    await createKafkaTopics(direct.admin, [
      { topic: 'healthy', replicaAssignment: placed([2, 3, 1], [3, 2, 1]) },
      { topic: 'leaderless', replicaAssignment: placed([1], [2]) },
      {
        topic: 'short',
        replicaAssignment: placed([2, 1], [2, 3]),
        configEntries: [{ name: 'min.insync.replicas', value: '2' }],
      },
    ])
    await nodes[0]?.kill()
    await until(
      async () => {
        const known = direct.admin.fetchTopicMetadata({ topics: ['leaderless'] })
        const error = await known.then(() => 'every partition has a leader', String)
        if (!error.includes('no leader')) throw new Error(error)
      },
      { timeoutMs: 60_000 },
    )
  }, 180_000)

  afterAll(async () => {
    for (const publisher of opened) await publisher.close()
    await direct[Symbol.asyncDispose]()
    for (const node of nodes) await node.stop()
  })

  const acknowledged = expect.objectContaining({ acknowledged: 1 }) as RunResult

  test('connects, although a topic that it does not use has a partition without a leader', async () => {
    const publisher = await open()
    expect(await publisher.publish([eventFor('healthy', 0)], within(20_000))).toEqual(acknowledged)
  }, 60_000)

  test('stops only the topic with a partition without a leader, and reports it', async () => {
    const publisher = await open()
    const stopped = await publisher.publish([eventFor('leaderless', 0)], within(20_000))
    expect(stopped.failure).toMatchObject({ kind: 'unavailable', destination: 'leaderless' })
    expect(String(stopped.failure?.cause)).toContain('A partition of the topic leaderless has no leader')
    expect(await publisher.publish([eventFor('healthy', 1)], within(5000))).toEqual(acknowledged)
  }, 60_000)

  test('does not blame the events of a partition with too few replicas, and publishes to others', async () => {
    const publisher = await open()
    const { failure } = await publisher.publish([eventFor('short', 0)], within(3000))
    expect(failure).toMatchObject({ kind: 'unknown', destination: 'short', passing: true })
    expect(String(failure?.cause)).toContain('fewer in-sync replicas than required')
    expect(await publisher.publish([eventFor('short', 1)], within(20_000))).toEqual(acknowledged)
  }, 60_000)
})
