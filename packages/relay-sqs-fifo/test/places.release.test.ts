import { DeleteQueueCommand } from '@aws-sdk/client-sqs'
import { createOutbox, fromPg, type Publisher } from '@inorder/core'
import { startFauxqs } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { freshOutbox } from '../../core/test/support/fresh-outbox.ts'
import { sqsFifoPublisher, sqsFifoReader } from '../src/index.ts'
import { configFor, patience, publishAll, readAll, run } from './fixture.ts'
import { emulatorFixture } from './emulator-fixture.ts'

describe('sqsFifoPublisher with a faulty queue or endpoint', async () => {
  const { direct, sqsProxy } = await emulatorFixture(startFauxqs)
  let created = 0

  /** A publisher that uses the topic as the queue, and an existing queue. */
  async function open(): Promise<{ publisher: Publisher; queue: string }> {
    const queue = `places-${created++}.fifo`
    await direct.createQueue(queue)
    const publisher = sqsFifoPublisher({ config: configFor(sqsProxy.endpoint), queue: ({ topic }) => topic })
    await publisher.connect(patience())
    onTestFinished(() => publisher.close())
    return { publisher, queue }
  }

  test('a queue that is not a FIFO queue is unavailable, with the reason, and no other queue waits', async () => {
    const { publisher, queue } = await open()
    const [wrong, right] = [run(1, { topic: 'orders' }), run(1, { topic: queue })]
    const results = await Promise.all([wrong, right].map((events) => publisher.publish(events, patience())))
    expect(results[0]).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'orders' } })
    expect(String(results[0]?.failure?.cause)).toMatch(/queue orders is not a FIFO queue: .*ends with \.fifo/)
    expect(results[1]).toMatchObject({ acknowledged: 1 })
  })

  test('a missing queue is unavailable and named, and no other queue waits', async () => {
    const { publisher, queue } = await open()
    const [wrong, right] = [run(1, { topic: 'missing.fifo' }), run(1, { topic: queue })]
    const results = await Promise.all([wrong, right].map((events) => publisher.publish(events, patience())))
    expect(results[0]).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: 'missing.fifo' } })
    expect(String(results[0]?.failure?.cause)).toMatch(/QueueDoesNotExist/)
    expect(results[1]).toMatchObject({ acknowledged: 1 })
  })

  const unreachable: [string, () => string, RegExp][] = [
    ['no server listens', () => 'http://127.0.0.1:1', /SQS at http:\/\/127\.0\.0\.1:1 cannot be used: .*ECONNREFUSED/],
    [
      'no address of a name is reachable',
      () => 'http://localhost:1',
      /http:\/\/localhost:1 cannot be used: .*ECONNREFUSED/,
    ],
    [
      'there is no TLS',
      () => `https://127.0.0.1:${sqsProxy.port}`,
      /https:\/\/127\.0\.0\.1:\d+ cannot be used: .*(wrong version|packet length)/i,
    ],
    ['the name is unknown', () => 'http://sqs.invalid', /http:\/\/sqs\.invalid cannot be used: .*sqs\.invalid/],
  ]

  test.each(unreachable)('an endpoint where %s is refused by connect with its address', async (_, endpoint, words) => {
    const publisher = sqsFifoPublisher({ config: configFor(endpoint()), queue: 'orders.fifo' })
    await expect(publisher.connect(patience())).rejects.toThrow(words)
    await publisher.close()
  })

  test('an endpoint that loses its TLS while events wait is unavailable, and no event is unknown', async () => {
    const { queue } = await open()
    const url = await direct.urlOf(queue)
    const publisher = sqsFifoPublisher({ config: configFor(`https://127.0.0.1:${sqsProxy.port}`), queue: url ?? '' })
    sqsProxy.fault = () => undefined
    await expect(publisher.connect(patience())).resolves.toBeUndefined()
    const result = await publisher.publish(run(1), patience())
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
    await publisher.close()
  })

  test('wrong credentials are refused by connect', async () => {
    sqsProxy.fault = () => ({ status: 403, error: 'InvalidClientTokenId' })
    onTestFinished(() => {
      sqsProxy.fault = () => undefined
    })
    const publisher = sqsFifoPublisher({ config: configFor(sqsProxy.endpoint), queue: 'orders.fifo' })
    await expect(publisher.connect(patience())).rejects.toThrow(/InvalidClientTokenId/)
    await publisher.close()
  })

  test('a queue that is deleted and recreated continues in order, and other queues never waited', {
    timeout: 60_000,
  }, async () => {
    const [lost, kept] = [`lost-${created}.fifo`, `kept-${created++}.fifo`]
    for (const queue of [lost, kept]) await direct.createQueue(queue)
    const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 12 })
    const outbox = createOutbox({ client: fromPg(pool) })
    const publisher = sqsFifoPublisher({
      config: configFor(sqsProxy.endpoint),
      queue: ({ topic }) => topic,
      queues: [lost],
    })
    const closed: string[] = []
    const relay = outbox.relay({
      publisher,
      backoffMaxMs: 1000,
      onSignal(signal) {
        if (signal.kind === 'breaker' && signal.open) closed.push(signal.destination)
      },
    })
    await relay.start()
    const write = async (topic: string): Promise<string[]> => {
      const events = Array.from({ length: 6 }, (_, index) => ({ topic, key: `k${index % 2}`, payload: { index } }))
      return (await outbox.transaction(pool, (tx) => outbox.enqueue(tx, events))).map(({ eventId }) => eventId)
    }
    const published = (topic: string, count: number): Promise<void> =>
      expect
        .poll(
          async () => {
            const sql = `select count(*)::int n from outbox.events where status = 'published' and topic = $1`
            return (await pool.query<{ n: number }>(sql, [topic])).rows[0]?.n
          },
          { timeout: 30_000 },
        )
        .toBe(count)

    const first = await write(lost)
    await published(lost, 6)
    expect((await direct.read(lost)).map(({ eventId }) => eventId).toSorted()).toEqual(first.toSorted())
    await direct.client.send(new DeleteQueueCommand({ QueueUrl: await direct.urlOf(lost) }))
    const waiting = await write(lost)
    await expect.poll(() => closed).toContain(lost)
    await write(kept)
    await published(kept, 6)
    expect(closed).not.toContain(kept)

    await direct.createQueue(lost)
    const later = await write(lost)
    await published(lost, 18)
    const seen = await direct.read(lost)
    const ids = [...waiting, ...later]
    for (const key of ['k0', 'k1']) {
      const own = ids.filter((_, index) => `k${index % 2}` === key)
      const after = seen.filter((event) => event.key === key && ids.includes(event.eventId))
      expect(after.map(({ eventId }) => eventId)).toEqual(own)
    }
    const { rows } = await pool.query('select 1 from outbox.events where attempts > 0')
    expect(rows).toEqual([])
    await relay.stop()
    await outbox.close()
    await pool.end()
  })

  test("a reader does not count its own messages as those of a consumer, while the queue's counts are late", async () => {
    const { publisher, queue } = await open()
    await publishAll(publisher, run(3, { topic: queue }))
    let late = 3
    let hasReceived = false
    sqsProxy.fault = (operation) => {
      hasReceived ||= operation === 'ReceiveMessage'
      return operation === 'GetQueueAttributes' && hasReceived && late-- > 0
        ? { reply: { Attributes: { ApproximateNumberOfMessagesNotVisible: '3' } } }
        : undefined
    }
    onTestFinished(() => {
      sqsProxy.fault = () => undefined
    })
    const reader = sqsFifoReader({ config: configFor(sqsProxy.endpoint), queues: [queue], remove: true })
    expect(await readAll(reader, patience())).toHaveLength(3)
    expect(late).toBeLessThan(0)
  })

  test('a queue in another region than the client is refused by connect', async () => {
    const queue = 'arn:aws:sqs:eu-central-1:123456789012:orders.fifo'
    const publisher = sqsFifoPublisher({ config: configFor(sqsProxy.endpoint), queue })
    await expect(publisher.connect(patience())).rejects.toThrow(/is in eu-central-1, but the client uses us-east-1/)
    await publisher.close()
  })

  test('a queue that reports more messages than it returns proves nothing to a reader', async () => {
    const { publisher, queue } = await open()
    sqsProxy.fault = (operation) =>
      operation === 'GetQueueAttributes' ? { reply: { Attributes: { ApproximateNumberOfMessages: '500' } } } : undefined
    onTestFinished(() => {
      sqsProxy.fault = () => undefined
    })
    const reader = sqsFifoReader({ config: configFor(sqsProxy.endpoint), queues: [queue], remove: true })
    await expect(readAll(reader, patience())).rejects.toThrow(
      /reports 500 messages and 0 delayed ones, but delivers none/,
    )

    const write = (key: string): Promise<unknown> => publishAll(publisher, run(1, { topic: queue, key }))
    await write('old')
    const reading = (async () => {
      for await (const { position } of reader.read(patience())) await write(position)
    })()
    const words = /delivered 1 of about 500 messages, and then only newer ones\. Stop its publishers/
    await expect(reading).rejects.toThrow(words)
  })
})
