import { randomBytes, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { exampleEvent, receiverCases } from '@inorder/conformance'
import { fromPg, type OutboxEvent, type Receiver } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { freshDatabase, startKafka, startProxy, until } from '@inorder/harness'
import kafkajs, { type KafkaConfig } from 'kafkajs'
import pg from 'pg'
import { afterAll, describe, expect, test } from 'vitest'
import { expectCount } from '../../core/test/support/broker-count.ts'
import type { KafkaReceiverOptions } from '../src/index.ts'
import { partitionOfKey } from '../src/record.ts'
import { clientName, clients } from './clients.ts'
import { all, observe } from './fixture.ts'
import { connect } from './receiver-connection.ts'
import { emptyFirstFetch, tapWire } from './wire-tap.ts'

const { AclOperationTypes, AclPermissionTypes, AclResourceTypes, ResourcePatternTypes } = kafkajs

const soon = (): AbortSignal => AbortSignal.timeout(30_000)
const idsOf = (events: readonly OutboxEvent[]): string[] => events.map(({ eventId }) => eventId)
const sessionTimeoutMs = 4000
const manyKeys = Array.from({ length: 20 }, (_, index) => `order-${index}`)
const clientNames = ['kafkajs', 'platformatic'] as const
type ClientName = (typeof clientNames)[number]

const untilStop = (signal: AbortSignal): Promise<unknown> => once(signal, 'abort')

/** Resolves with its notices. */
async function check(receiver: Receiver): Promise<string[]> {
  const notices: string[] = []
  await receiver.check?.({ name: 'billing', signal: soon(), notice: (what, fix) => notices.push(`${what} ${fix}`) })
  return notices
}

describe('kafkaReceiver', { timeout: 90_000 }, async () => {
  const proxy = await startProxy(1)
  const server = await startKafka({
    advertisedPort: proxy.port,
    users: { shop: 'open-sesame' },
    settings: {
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': 'User:ANONYMOUS',
      'auto.create.topics.enable': 'true',
      'group.min.session.timeout.ms': String(sessionTimeoutMs),
      'log.cleaner.backoff.ms': '100',
    },
  })
  proxy.retarget(server.port)
  const config = { brokers: [`127.0.0.1:${proxy.port}`] }
  const direct = await observe(config)
  const plainProducer = direct.kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
  await plainProducer.connect()

  afterAll(async () => {
    await plainProducer.disconnect()
    await direct[Symbol.asyncDispose]()
    await proxy.close()
    await server.stop()
  })

  const receiverOf = (
    client: ClientName,
    topic: string | string[],
    more: Partial<KafkaReceiverOptions> = {},
  ): Receiver => clients[client].kafkaReceiver({ config, topic, sessionTimeoutMs, ...more })

  /** Tests use its name for their group too. */
  async function newTopic(partitions = 1, settings: Record<string, string> = {}): Promise<string> {
    const topic = `t${randomBytes(6).toString('hex')}`
    await direct.createTopic(topic, partitions, settings)
    return topic
  }

  /** Publishes `length` events of each key, with a new producer. */
  async function publish(topic: string, length = 1, keys = ['a'], part: Partial<OutboxEvent> = {}): Promise<string[]> {
    const publisher = clients.kafkajs.kafkaPublisher({ config })
    const runs = keys.map((key) => Array.from({ length }, () => exampleEvent({ topic, key, ...part })))
    await publisher.connect(soon())
    const results = await Promise.all(runs.map((run) => publisher.publish(run, soon())))
    await publisher.close()
    expect(results.flatMap(({ failure }) => failure ?? [])).toEqual([])
    return idsOf(runs.flat())
  }

  const sendForeign = (topic: string, value: string, partition = 0): Promise<unknown> =>
    plainProducer.send({ topic, messages: [{ value, partition, headers: { constructor: 'x' } }] })

  async function offsetsOf(topic: string, groupId = topic): Promise<string[]> {
    const [found] = await direct.admin.fetchOffsets({ groupId, topics: [topic] })
    return (found?.partitions ?? []).sort((a, b) => a.partition - b.partition).map(({ offset }) => offset)
  }

  /** How many partitions each member has, as Kafka's tools see it. */
  async function sharesOf(group: string): Promise<number[]> {
    const [found] = (await direct.admin.describeGroups([group])).groups
    if (found?.state !== 'Stable') return []
    const { members } = found
    const decoded = members.map((member) => kafkajs.AssignerProtocol.MemberAssignment.decode(member.memberAssignment))
    return decoded.map((each) => Object.values(each?.assignment ?? {}).flat().length).sort()
  }

  // The release run repeats them with the other client.
  describe.concurrent.each([clientName] as const)('over %s', (client) => {
    const cases = receiverCases({
      createPublisher: () => clients[client].kafkaPublisher({ config }),
      createReceiver: (topic) => receiverOf(client, topic),
      createTopic: (topic) => direct.createTopic(topic),
      sendForeign,
      holdMs: sessionTimeoutMs + 2000,
      patienceMs: 40_000,
    })
    for (const { name, run } of cases) test(name, run)

    test('two replicas of a consumer apply each event once and in order, although one stops', async (context) => {
      const [topic, keys] = [await newTopic(4), ['a', 'b', 'c', 'd', 'e', 'f']]
      const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 20 })
      context.onTestFinished(() => pool.end())
      await pool.query('create table effects (position serial, key text, id text)')
      const replicas = [1, 2].map(() =>
        createConsumer({
          name: topic,
          client: fromPg(pool),
          db: pool,
          receiver: receiverOf(client, topic),
          concurrency: 3,
          handlers: {
            [topic]: ({ key, eventId }, { tx }) =>
              tx.query('insert into effects (key, id) values ($1, $2)', [key, eventId]),
          },
          onSignal: () => undefined,
        }),
      )
      for (const replica of replicas) context.onTestFinished(() => replica.stop())
      const send = (): Promise<string[]> => publish(topic, 10, keys, { type: null })
      const sent = [await send()]
      await replicas[0]?.migrate()
      await Promise.all(replicas.map((replica) => replica.start()))
      await context.expect.poll(() => sharesOf(topic)).toEqual([2, 2])
      sent.push(await send())
      await replicas[0]?.stop()
      sent.push(await send())
      const effects = async (): Promise<string[]> =>
        (await pool.query<{ id: string }>('select id from effects order by key, position')).rows.map(({ id }) => id)
      const byKey = keys.flatMap((_, key) => sent.flatMap((ids) => ids.slice(key * 10, key * 10 + 10)))
      await context.expect.poll(effects).toEqual(byKey)
    })

    // Documented for Kafka: A rebalance skips no record.
    test('a rebalance does not wait for store, and the next owner gets the same batch', async (context) => {
      const topic = await newTopic(2)
      await Promise.all([sendForeign(topic, 'first', 0), sendForeign(topic, 'second', 1)])
      const waiting = connect(context, receiverOf(client, topic), topic, untilStop)
      await context.expect.poll(() => waiting.ids().sort()).toEqual(['first', 'second'])
      const other = connect(context, receiverOf(client, topic), topic)
      await context.expect.poll(() => sharesOf(topic)).toEqual([1, 1])
      await context.expect.poll(async () => (await offsetsOf(topic)).sort()).toEqual(['0', '1'])
      await waiting.stop()
      await context.expect.poll(() => other.ids().sort()).toEqual(['first', 'second'])
      expect(waiting.batches).toHaveLength(1)
    })

    test('a stop leaves the group', async (context) => {
      const topic = await newTopic()
      const { stop } = connect(context, receiverOf(client, topic, { sessionTimeoutMs: 600_000 }), topic)
      await context.expect.poll(() => sharesOf(topic)).toEqual([1])
      expect(await stop()).toBeUndefined()
      expect((await direct.admin.describeGroups([topic])).groups).toMatchObject([{ members: [] }])
    })

    test('it reads a list of topics, and partitions that are added', async (context) => {
      const [topic, other] = [await newTopic(), await newTopic(1, { 'compression.type': 'gzip' })]
      const { ids, notices } = connect(context, receiverOf(client, [topic, other]), topic)
      await Promise.all([sendForeign(topic, 'a'), sendForeign(other, 'b')])
      await context.expect.poll(() => ids().sort()).toEqual(['a', 'b'])
      await direct.admin.createPartitions({ topicPartitions: [{ topic, count: 2 }] })
      await context.expect.poll(() => sharesOf(topic)).toEqual([3])
      const later = await publish(topic, 1, ['a', 'b', 'c', 'd', 'e', 'f'])
      await context.expect.poll(() => ids().slice(2).sort()).toEqual(later.sort())
      await context.expect.poll(() => offsetsOf(topic)).not.toContain('0')
      expect(notices).toEqual([])
    })

    test('it counts what waits in all partitions', async (context) => {
      const topic = await newTopic(2)
      await publish(topic, 2, manyKeys)
      await expectCount(context, receiverOf(client, topic), topic, 2 * manyKeys.length)
    })

    test.for([
      ['reports added partitions that relays use while older events are unread', manyKeys, 1],
      ['does not report added partitions that no relay uses', [], 0],
    ] as const)('it %s', async ([, laterKeys, reports], context) => {
      const topic = await newTopic(2)
      const sent = await publish(topic, 1, manyKeys)
      await direct.admin.createPartitions({ topicPartitions: [{ topic, count: 3 }] })
      await context.expect.poll(() => direct.admin.fetchTopicOffsets(topic)).toHaveLength(3)
      sent.push(...(await publish(topic, 1, [...laterKeys])))
      const { ids, notices } = connect(context, receiverOf(client, topic), topic)
      await context.expect.poll(() => ids().sort()).toEqual(sent.sort())
      expect(notices).toEqual(Array(reports).fill(expect.stringMatching(/^damage: .* grew to 3 partitions/)))
    })

    test('it does not report added partitions if it has caught up, also before it knows of them', async (context) => {
      const topic = await newTopic(2)
      const sent = await publish(topic, 1, manyKeys)
      const { ids, notices } = connect(context, receiverOf(client, topic, { sessionTimeoutMs: 600_000 }), topic)
      await context.expect.poll(ids).toHaveLength(sent.length)
      await direct.admin.createPartitions({ topicPartitions: [{ topic, count: 3 }] })
      await context.expect.poll(() => direct.admin.fetchTopicOffsets(topic)).toHaveLength(3)
      const inOldPartitions = manyKeys.filter((key) => partitionOfKey(Buffer.from(key), 3) < 2)
      sent.push(...(await publish(topic, 1, inOldPartitions)))
      await context.expect.poll(ids).toHaveLength(sent.length)
      expect(notices).toEqual([])
    })

    // Documented for Kafka: Compaction or retention deletes unread records.
    test('it reports records that were deleted unread, and continues with the oldest', async (context) => {
      const topic = await newTopic()
      const first = await publish(topic)
      const opened = new AbortController()
      const wait = (): unknown => opened.signal.aborted || once(opened.signal, 'abort')
      const { ids, notices } = connect(context, receiverOf(client, topic), topic, wait)
      await context.expect.poll(ids).toEqual(first)
      const later = await publish(topic, 5)
      await direct.admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '4' }] })
      opened.abort()
      await context.expect.poll(ids).toEqual([...first, ...later.slice(3)])
      expect(notices).toEqual([expect.stringMatching(/^damage: .*deleted the offsets 1 to 3 before they were read/)])
    })

    async function startingAt(startAt: Date, topic: string): Promise<Receiver> {
      const receiver = receiverOf(client, topic)
      await receiver.check?.({ name: topic, startAt, signal: soon() })
      return { ...receiver, receive: (given) => receiver.receive({ ...given, startAt }) }
    }

    test('a group with an offset in one partition ignores startAt in all', async (context) => {
      const topic = await newTopic(2, { 'retention.ms': '-1' })
      const messages = [0, 0, 1].map((partition, index) => ({ value: `m${index}`, partition, timestamp: '1000' }))
      await plainProducer.send({ topic, messages })
      await direct.admin.setOffsets({ groupId: topic, topic, partitions: [{ partition: 0, offset: '1' }] })
      const { ids } = connect(context, await startingAt(new Date(2000), topic), topic)
      await context.expect.poll(() => ids().sort()).toEqual(['m1', 'm2'])
    })

    test.for([
      [1500, 1],
      [2500, 0],
      [9000, 0],
    ] as const)('startAt %i gives %i notices if the oldest record is from 2000', async ([time, count], context) => {
      const topic = await newTopic(1, { 'retention.ms': '-1' })
      await plainProducer.send({
        topic,
        messages: ['1000', '2000', '3000'].map((at) => ({ value: at, timestamp: at })),
      })
      await direct.admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '1' }] })
      const { ids, notices } = connect(context, await startingAt(new Date(time), topic), topic)
      const expected = [...['2000', '3000'].filter((at) => Number(at) >= time), ...(await publish(topic))]
      await context.expect.poll(ids).toEqual(expected)
      expect(notices).toEqual(Array(count).fill(expect.stringContaining('may have been after startAt')))
    })

    test('it says when a record was sent or appended, and nothing if its time is none', async (context) => {
      // With the default retention, Kafka would delete the records from 1970 at its next check.
      const topic = await newTopic(1, { 'retention.ms': '-1' })
      const stamped = await newTopic(1, { 'message.timestamp.type': 'LogAppendTime' })
      const startedAt = Date.now()
      const messages = ['1000', '5000', '-1'].map((timestamp) => ({ value: '', timestamp }))
      await plainProducer.send({ topic, messages })
      await plainProducer.send({ topic: stamped, messages })
      await publish(topic, 1, ['a'], { createdAt: new Date(0) })
      const recent: unknown = expect.toSatisfy((time: Date) => +time >= startedAt && +time <= Date.now())
      const sent = connect(context, receiverOf(client, topic), topic)
      const appended = connect(context, receiverOf(client, stamped), stamped)
      await context.expect.poll(() => sent.storedAt).toEqual([new Date(1000), new Date(5000), undefined, recent])
      await context.expect.poll(() => appended.storedAt).toEqual([recent, recent, recent])
    })

    test('it asks for the same offset again after an answer without records, and so does the reader', async (context) => {
      const topic = await newTopic()
      const sent = await publish(topic, 3)
      using first = emptyFirstFetch(topic, 3n)
      const read = await all(clients[client].kafkaReader({ config, topics: [topic] }))
      using second = emptyFirstFetch(topic, 3n)
      const { ids } = connect(context, receiverOf(client, topic), topic)
      await context.expect.poll(() => offsetsOf(topic)).toEqual(['3'])
      expect([first.isDone(), second.isDone()]).toEqual([true, true])
      expect({ received: ids(), read: read.length }).toEqual({ received: sent, read: 3 })
    })

    test('it omits aborted transactions, and waits for an open one', async (context) => {
      const topic = await newTopic()
      const producer = direct.kafka.producer({ transactionalId: randomUUID(), createPartitioner: () => () => 0 })
      await producer.connect()
      context.onTestFinished(() => producer.disconnect())
      await sendForeign(topic, 'before')
      const aborted = await producer.transaction()
      await aborted.send({ topic, messages: [{ value: 'aborted' }] })
      const { ids } = connect(context, receiverOf(client, topic), topic)
      await context.expect.poll(ids).toEqual(['before'])
      await aborted.abort()
      const kept = await producer.transaction()
      await kept.send({ topic, messages: [{ value: 'kept' }] })
      await kept.commit()
      await context.expect.poll(() => offsetsOf(topic)).toEqual(['5'])
      expect(ids()).toEqual(['before', 'kept'])
    })

    test('it reads a backlog in batches of a few MiB, and skips no partition that got nothing', async (context) => {
      const topic = await newTopic(12)
      const keys = Array.from({ length: 24 }, (_, key) => String(key))
      const sent = await publish(topic, 1, keys, { payload: Buffer.alloc(900_000) })
      const { ids, batches } = connect(context, receiverOf(client, topic), topic)
      await context.expect.poll(() => ids().sort()).toEqual(sent.sort())
      expect(Math.max(...batches.map(({ length }) => length))).toBeLessThanOrEqual(9)
    })

    // Documented for Kafka: A consumer does not start on a compacted topic.
    test('it refuses a compacted topic, and reads one that was compacted earlier', async (context) => {
      const compacting = { 'cleanup.policy': 'compact,delete', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0.01' }
      const [topic, other] = [await newTopic(1, compacting), await newTopic()]
      await expect(check(receiverOf(client, [other, topic]))).rejects.toMatchObject({
        code: 'QUEUE_UNSAFE',
        message: expect.stringMatching(`${topic}.*Set cleanup.policy to delete.*accept: \\['compaction']`) as string,
      })
      await check(clients[client].kafkaReceiver({ config, topic, accept: ['compaction'] }))
      // Kafka keeps the last batch of each producer although it is empty.
      await publish(topic, 3)
      const left = [...(await publish(topic)), ...(await publish(topic, 1, ['b']))]
      await context.expect.poll(async () => (await direct.read(topic)).length).toBe(2)
      const { ids } = connect(context, receiverOf(client, [topic, other]), topic)
      await context.expect.poll(ids).toEqual(left)
    })

    test('it reports a missing topic, and does not create it', async (context) => {
      const topic = `missing-${client}`
      const receiver = receiverOf(client, topic)
      await expect(check(receiver)).rejects.toThrow(`The topic ${topic} does not exist`)
      expect(String(await connect(context, receiver, topic).ended)).toContain(`The topic ${topic} does not exist`)
      expect(await direct.admin.listTopics()).not.toContain(topic)
    })

    test('it reads snappy, or names the missing codec and commits nothing behind it', async (context) => {
      const topic = await newTopic(1, { 'compression.type': 'snappy' })
      const sent = await publish(topic)
      const { ended, ids } = connect(context, receiverOf(client, topic), topic)
      if (client === 'platformatic') return context.expect.poll(ids).toEqual(sent)
      expect(String(await ended)).toContain('Register one in its CompressionCodecs')
      expect(await offsetsOf(topic)).toEqual(['0'])
    })

    test('it names a session timeout that the broker refuses, and a group of another library', async (context) => {
      const topic = await newTopic()
      const hasty = connect(context, receiverOf(client, topic, { sessionTimeoutMs: 3000 }), topic)
      expect(String(await hasty.ended)).toContain('Set sessionTimeoutMs between')
      const old = direct.kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 })
      context.onTestFinished(() => old.disconnect())
      await old.subscribe({ topic })
      await old.run({ eachMessage: () => Promise.resolve() })
      const { ended } = connect(context, receiverOf(client, topic), topic)
      expect(String(await ended)).toContain('Consumers of another library are in the group')
    })

    test('it needs a right to the group, and gives a notice if it may not read the settings', async (context) => {
      const topic = await newTopic()
      const sent = await publish(topic)
      const allow = (resourceType: kafkajs.AclResourceTypes): Promise<unknown> => {
        const user = { principal: 'User:shop', host: '*', permissionType: AclPermissionTypes.ALLOW }
        const what = { resourceType, resourceName: topic, resourcePatternType: ResourcePatternTypes.LITERAL }
        return direct.admin.createAcls({ acl: [{ ...user, ...what, operation: AclOperationTypes.READ }] })
      }
      const sasl: KafkaConfig['sasl'] = { mechanism: 'plain', username: 'shop', password: 'open-sesame' }
      const receiver = receiverOf(client, topic, { config: { brokers: [server.secured?.sasl ?? ''], sasl } })
      const problem = (): Promise<string> => check(receiver).then(() => 'none', String)
      expect(await problem()).toContain(`no right to the topic ${topic}`)
      await allow(AclResourceTypes.TOPIC)
      await context.expect.poll(problem).toBe('none')
      expect(await check(receiver)).toEqual([expect.stringContaining('Grant its user DescribeConfigs')])
      expect(String(await connect(context, receiver, topic).ended)).toContain(`no right to the group ${topic}`)
      await allow(AclResourceTypes.GROUP)
      // The broker applies changes in order, so the rule is in force when a later topic exists.
      await newTopic()
      await context.expect.poll(connect(context, receiver, topic).ids).toEqual(sent)
    })
  })

  test.for(clientNames)('joins over %s with versions that Redpanda 24.3 has', async (client, context) => {
    const [topic, joinGroup, syncGroup] = [await newTopic(), 11, 14]
    const sent = await publish(topic)
    using wire = tapWire(proxy.port)
    await expect.poll(connect(context, receiverOf(client, topic), topic).ids).toEqual(sent)
    expect(wire.versionOf(joinGroup)).toBeLessThanOrEqual(6)
    expect(wire.versionOf(syncGroup)).toBeLessThanOrEqual(4)
  })

  test('fails on a silent connection, and another replica gets its partitions after the session timeout', async (context) => {
    const both = await Promise.all(
      clientNames.map(async (client) => {
        const topic = await newTopic()
        const sent = await publish(topic)
        const stranded = connect(context, receiverOf(client, topic), topic, untilStop)
        await expect.poll(stranded.ids).toEqual(sent)
        return { client, topic, sent, stranded }
      }),
    )
    proxy.strand()
    await Promise.all(
      both.map(async ({ client, topic, sent, stranded }) => {
        await expect.poll(connect(context, receiverOf(client, topic), topic).ids).toEqual(sent)
        expect(String(await stranded.ended)).toContain('no answer within 10000 ms')
      }),
    )
    proxy.reset()
  })

  test('continues at its offsets after the broker was killed', async (context) => {
    const topic = await newTopic()
    const before = await publish(topic)
    const groups = clientNames.map((client) => ({ receiver: receiverOf(client, topic), name: `${topic}-${client}` }))
    const interrupted = groups.map(({ receiver, name }) => connect(context, receiver, name))
    for (const { ids } of interrupted) await expect.poll(ids).toEqual(before)
    for (const { name } of groups) await expect.poll(() => offsetsOf(topic, name)).toEqual(['1'])
    await server.kill()
    for (const { ended } of interrupted) expect(await ended).toBeInstanceOf(Error)
    await server.restart()
    await until(() => direct.admin.fetchTopicOffsets(topic), { timeoutMs: 30_000 })
    const after = await publish(topic)
    const resumed = groups.map(({ receiver, name }) => connect(context, receiver, name))
    for (const { ids } of resumed) await expect.poll(ids).toEqual(after)
  })

  test('closes every connection at a stop, even while the broker is frozen', async (context) => {
    const topic = await newTopic()
    await Promise.all([plainProducer.disconnect(), direct.admin.disconnect()])
    const running = clientNames.map((client) => connect(context, receiverOf(client, topic), `${topic}-${client}`))
    const sent = await publish(topic)
    for (const { ids } of running) await expect.poll(ids).toEqual(sent)
    server.pause()
    const joining = clientNames.map((client) => connect(context, receiverOf(client, topic), topic))
    const ends = await Promise.all([...running, ...joining].map(({ stop }) => stop()))
    server.resume()
    expect(ends).toEqual([undefined, undefined, undefined, undefined])
    await expect.poll(() => proxy.connections()).toBe(0)
  })
})
