import type { OutboxEvent } from '@inorder/core'
import { startProxy, startRedis } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { slotOf } from '../src/slot.ts'
import { ownCluster, ownerOf } from './own-cluster.ts'
import { eventually, holdBackAndRetry, idsOf, publish, publishUntilAcknowledged, run } from './fixture.ts'
import { replica } from './replica.ts'

const { servers, clients, cluster, open, connected, topicsOfEach, idsIn } = await ownCluster()

test('each shard is published to the node that serves it, and read back in order', async () => {
  const publisher = await connected({ shards: 16 })
  const lanes = Array.from({ length: 40 }, (_, lane) => run(20, { topic: 'sharded', key: String(lane) }))
  await Promise.all(lanes.map((events) => publishUntilAcknowledged(publisher, events)))
  const lengths = await Promise.all(clients.map(async (client) => (await client.keys('{sharded:*')).length))
  expect(lengths.reduce((sum, length) => sum + length)).toBe(16)
  expect(Math.min(...lengths)).toBeGreaterThan(0)
  const found = await idsIn('sharded', 16)
  expect(found).toHaveLength(800)
  for (const events of lanes) {
    const ids = new Set(idsOf(events))
    expect(found.filter((id) => ids.has(id))).toEqual(idsOf(events))
  }
})

test('the slot of a stream is the one that the cluster computes', async () => {
  for (const name of ['orders', '{orders:3}', '{orders:3}:seen', 'a{b}{c}', '{}orders', 'a{b', 'a}b{c}', 'Größe 😀']) {
    expect([name, slotOf(name)]).toEqual([name, await clients[0]?.cluster('KEYSLOT', name)])
  }
})

/** Steps of moving a stream's slot from one node to another, as redis-cli does it. */
async function move(stream: string, from: number, to: number) {
  const slot = slotOf(stream)
  const ids = await Promise.all(clients.map(async (client) => String(await client.call('CLUSTER', 'MYID'))))
  const [source, target] = [clients[from], clients[to]]
  const [sourceId, targetId] = [ids[from] ?? '', ids[to] ?? '']
  await target?.call('CLUSTER', 'SETSLOT', slot, 'IMPORTING', sourceId)
  await source?.call('CLUSTER', 'SETSLOT', slot, 'MIGRATING', targetId)
  return {
    migrate: () => source?.call('MIGRATE', '127.0.0.1', servers[to]?.port ?? 0, stream, 0, 5000),
    async finish() {
      const others = clients.filter((client) => client !== target && client !== source)
      for (const client of [target, source, ...others]) await client?.call('CLUSTER', 'SETSLOT', slot, 'NODE', targetId)
      // A node without this information would be asked to release a slot that it does not have.
      for (const client of clients)
        await eventually('every node knows', async () => (await ownerOf(client, stream)) === servers[to]?.port)
    },
  }
}

test('a receiver follows its stream while the slot moves, and after it has moved', async () => {
  const [topic = ''] = await topicsOfEach('followed')
  const publisher = await connected()
  const events = run(3, { topic })
  const { connect, stored } = replica({ connection: { cluster }, stream: topic })
  void connect()
  const each = async (index: number): Promise<void> => {
    await publishUntilAcknowledged(publisher, events.slice(index, index + 1))
    await eventually('it is stored', () => new Set(stored).size > index)
  }
  await each(0)
  const steps = await move(topic, 0, 1)
  await steps.migrate()
  await each(1)
  await steps.finish()
  await each(2)
  expect([...new Set(stored)]).toEqual(idsOf(events))
})

test('a receiver reads the other nodes while one is down, and reports that one', async () => {
  const [near = '', far = ''] = await topicsOfEach('partial')
  const events = run(2, { topic: near })
  await publishUntilAcknowledged(await connected(), events)
  await using closed = await startProxy(servers[1]?.port ?? 0)
  closed.refuse(true)
  const natMap = { [`127.0.0.1:${servers[1]?.port}`]: { host: '127.0.0.1', port: closed.port } }
  const { connect, stored } = replica({ connection: { cluster, natMap }, stream: [far, near] })
  expect(String(await connect())).toContain(`Connecting to Redis at 127.0.0.1:${closed.port}`)
  expect(stored).toEqual(idsOf(events))
})

test('while a slot moves, its streams are published to the node that has them', async () => {
  const [topic = ''] = await topicsOfEach('moving')
  const publisher = await connected()
  const events = run(4, { topic })
  const each = async (index: number): Promise<void> => {
    expect(await publish(publisher, events.slice(index, index + 1))).toMatchObject({ acknowledged: 1 })
  }
  await each(0)
  const steps = await move(topic, 0, 1)
  await each(1)
  await steps.migrate()
  await each(2)
  expect(await clients[1]?.call('CLUSTER', 'COUNTKEYSINSLOT', slotOf(topic))).toBe(1)
  await steps.finish()
  await each(3)
  expect(await idsIn(topic)).toEqual(idsOf(events))
})

test('a slot that moves repeatedly under load loses nothing, duplicates nothing and keeps the order', async () => {
  const [topic = ''] = await topicsOfEach('nomad')
  const publisher = await connected()
  const lanes = Array.from({ length: 4 }, (): OutboxEvent[] => [])
  const failures: string[] = []
  let moves = 0
  let at = 0
  let publishing = lanes.length
  let acknowledged = 0
  const work = lanes.map(async (events, lane) => {
    // For as long as it takes to move the slot a few times.
    while (events.length < 300 || moves < 4) {
      const next = run(1, { topic, key: String(lane) })
      events.push(...next)
      failures.push(...(await publishUntilAcknowledged(publisher, next)))
      acknowledged += 1
    }
    publishing -= 1
  })
  while (publishing > 0) {
    const to = (at + 1) % servers.length
    const steps = await move(topic, at, to)
    await steps.migrate()
    await steps.finish()
    at = to
    moves += 1
    // If it moved faster than clients can learn its address, nothing would ever reach it.
    const before = acknowledged
    await eventually('an event between two moves', () => publishing === 0 || acknowledged > before)
  }
  await Promise.all(work)
  expect(failures.filter((kind) => kind !== 'unavailable')).toEqual([])
  const found = await idsIn(topic)
  expect(found).toHaveLength(lanes.flat().length)
  for (const events of lanes) {
    const ids = new Set(idsOf(events))
    expect(found.filter((id) => ids.has(id))).toEqual(idsOf(events))
  }
})

test('a slot without a node (CLUSTERDOWN) blocks only its own streams, until a node serves it', async () => {
  const publisher = await connected()
  const [topic = '', other = ''] = await topicsOfEach('orphan')
  const events = run(3, { topic })
  await publishUntilAcknowledged(publisher, events.slice(0, 1))
  for (const client of clients) await client.call('CLUSTER', 'DELSLOTS', slotOf(topic))
  const refused = await publish(publisher, events.slice(1))
  expect(refused).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: topic } })
  expect(String(refused.failure?.cause)).toContain('CLUSTERDOWN Hash slot not served')
  await eventually('the publisher knows', async () =>
    String((await publish(publisher, events.slice(1))).failure?.cause).includes('No node of the cluster serves'),
  )
  expect(await publish(publisher, run(1, { topic: other }))).toMatchObject({ acknowledged: 1 })
  await clients[0]?.call('CLUSTER', 'ADDSLOTS', slotOf(topic))
  await publishUntilAcknowledged(publisher, events.slice(1))
  expect(await idsIn(topic)).toEqual(idsOf(events))
})

describe('over a faulty network', () => {
  /** Proxies in front of all nodes; the nodes still announce their own addresses. */
  async function proxied() {
    const proxies = await Promise.all(servers.map(({ port }) => startProxy(port)))
    const natMap = Object.fromEntries(
      servers.map(({ port }, index) => [`127.0.0.1:${port}`, { host: '127.0.0.1', port: proxies[index]?.port ?? 0 }]),
    )
    const seeds = proxies.map(({ port }) => ({ host: '127.0.0.1', port }))
    return {
      proxies,
      connection: { cluster: seeds, natMap },
      [Symbol.asyncDispose]: async () => {
        await Promise.all(open.splice(0).map((publisher) => publisher.close()))
        await Promise.all(proxies.map((proxy) => proxy.close()))
      },
    }
  }

  test('a lost connection to one node makes its events in flight unknown, and no others', async () => {
    await using network = await proxied()
    const publisher = await connected({ connection: network.connection })
    const topics = await topicsOfEach('torn')
    const events = topics.map((topic) => run(3, { topic }))
    const [broken] = network.proxies
    if (broken === undefined) throw new Error('No proxy')
    broken.dropReplies = true
    const outcomes = Promise.all(events.map((each) => publish(publisher, each)))
    await eventually('the node has the run', async () => (await clients[0]?.xlen(topics[0] ?? '')) === 3)
    broken.dropReplies = false
    broken.reset()
    expect((await outcomes).map(({ acknowledged, failure }) => failure?.kind ?? acknowledged)).toEqual([
      'unknown',
      3,
      3,
    ])
    await publishUntilAcknowledged(publisher, run(1, { topic: topics[0] ?? '' }))
    // Nothing was resent automatically.
    expect(await clients[0]?.xlen(topics[0] ?? '')).toBe(4)
  })

  test('a publish call that timed out never arrives after its successors', async () => {
    await using network = await proxied()
    const publisher = await connected({ connection: network.connection })
    const [topic = ''] = await topicsOfEach('late')
    const [slow] = network.proxies
    if (slow === undefined) throw new Error('No proxy')
    const [m1, m2] = await holdBackAndRetry(publisher, slow, topic)
    expect(await idsIn(topic)).toEqual([m1, m2])
  })
})

test('an address outside a cluster is refused, and a cluster node configured as a single server is reported', async () => {
  await using single = await startRedis()
  const wrong = connected({ connection: { cluster: [{ host: '127.0.0.1', port: single.port }] } })
  await expect(wrong).rejects.toThrow(new RegExp(`127\\.0\\.0\\.1:${single.port}.*cluster support disabled`))
  const publisher = await connected({ connection: servers[0]?.url ?? '' })
  expect((await publisher.check()).findings.map(({ fix }) => fix)).toContain(
    'Set connection: { cluster: [{ host, port }] }',
  )
  const [, elsewhere = ''] = await topicsOfEach('elsewhere')
  const { failure } = await publish(publisher, run(1, { topic: elsewhere }))
  expect(failure).toMatchObject({ kind: 'unavailable', destination: elsewhere })
  expect(String(failure?.cause)).toMatch(/MOVED .*connection: \{ cluster: /)
})

test('a node that is down blocks only its own streams, also at connect, and recovers', async () => {
  const publisher = await connected()
  const topics = await topicsOfEach('down')
  for (const topic of topics) await publishUntilAcknowledged(publisher, run(1, { topic }))
  await servers[1]?.kill()
  const late = await connected()
  for (const each of [publisher, late]) {
    const kinds = await Promise.all(topics.map(async (topic) => (await publish(each, run(1, { topic }))).failure))
    expect(kinds).toMatchObject([undefined, { destination: topics[1] }, undefined])
    expect((await each.check()).findings.filter(({ severity }) => severity === 'error')).toHaveLength(1)
  }
  await servers[1]?.restart()
  for (const each of [publisher, late]) await publishUntilAcknowledged(each, run(2, { topic: topics[1] ?? '' }))
})
