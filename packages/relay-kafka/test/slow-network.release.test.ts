import { randomBytes } from 'node:crypto'
import { exampleEvent } from '@inorder/conformance'
import type { OutboxEvent, Receiver, RunResult } from '@inorder/core'
import { startKafka, startProxy } from '@inorder/harness'
import { afterAll, describe, type TestContext, test } from 'vitest'
import { clients, type KafkaPublisherOptions } from './clients.ts'
import { observe } from './fixture.ts'
import { connect } from './receiver-connection.ts'

const clientNames = ['kafkajs', 'platformatic'] as const
const patience = { timeout: 100_000, interval: 500 }

describe('on a network that carries about 1 Mbit/s', { timeout: 150_000 }, async () => {
  const proxy = await startProxy(1)
  const server = await startKafka({ advertisedPort: proxy.port })
  proxy.retarget(server.port)
  const config = { brokers: [`127.0.0.1:${proxy.port}`] }

  afterAll(async () => {
    await proxy.close()
    await server.stop()
  })

  const eventsOf = (topic: string, length: number, bytes: number): OutboxEvent[] =>
    Array.from({ length }, () => exampleEvent({ topic, payload: randomBytes(bytes) }))

  /** Makes one call for each batch. */
  async function publish(
    client: (typeof clientNames)[number],
    batches: readonly OutboxEvent[][],
    options: Partial<KafkaPublisherOptions> = {},
  ): Promise<RunResult[]> {
    const publisher = clients[client].kafkaPublisher({ config, ...options })
    await publisher.connect(AbortSignal.timeout(30_000))
    const results: RunResult[] = []
    for (const batch of batches) results.push(await publisher.publish(batch, AbortSignal.timeout(30_000)))
    await publisher.close()
    return results
  }

  const direct = await observe(config)
  await direct.createTopic('backlog', 1)
  await direct.createTopic('large', 1, { 'max.message.bytes': '3000000' })
  for (const client of clientNames) await direct.createTopic(client, 1)
  await direct[Symbol.asyncDispose]()
  const backlog = eventsOf('backlog', 150, 30_000)
  const large = eventsOf('large', 1, 2_000_000)
  await publish('kafkajs', [...backlog.map((event) => [event]), large], { maxEventBytes: 3_000_000 })
  // The proxy waits this long for each piece of 64 KiB.
  proxy.delayMs = 500

  /** Connects again after each fault, as a consumer does, and resolves with the first batch. */
  async function firstBatch(context: TestContext, receiver: Receiver, group: string): Promise<string[]> {
    let connection = connect(context, receiver, group)
    const idsOrReconnect = async (): Promise<string[]> => {
      if ((await Promise.race([connection.ended, Promise.resolve()])) !== undefined)
        connection = connect(context, receiver, group)
      return connection.ids()
    }
    await context.expect.poll(idsOrReconnect, patience).not.toEqual([])
    return connection.ids()
  }

  describe.concurrent.each(clientNames)('with %s', (client) => {
    const { kafkaReceiver } = clients[client]

    test('a receiver asks for less after a fetch has timed out', async (context) => {
      const ids = await firstBatch(context, kafkaReceiver({ config, topic: 'backlog' }), `backlog-${client}`)
      context.expect(ids).toEqual(backlog.slice(0, ids.length).map(({ eventId }) => eventId))
    })

    test('a receiver names sessionTimeoutMs for a record that is too large, and raising it helps', async (context) => {
      const { ended } = connect(context, kafkaReceiver({ config, topic: 'large' }), `large-${client}`)
      context.expect(String(await ended)).toContain('raise sessionTimeoutMs')
      const patient = kafkaReceiver({ config, topic: 'large', sessionTimeoutMs: 40_000 })
      context.expect(await firstBatch(context, patient, `patient-${client}`)).toEqual([large[0]?.eventId])
    })

    test('a publisher names requestTimeoutMs for a batch that is too large, and raising it helps', async (context) => {
      const batch = eventsOf(client, 30, 30_000)
      const [late] = await publish(client, [batch])
      context.expect(String(late?.failure?.cause)).toContain('raise requestTimeoutMs')
      context.expect(await publish(client, [batch], { requestTimeoutMs: 20_000 })).toMatchObject([{ acknowledged: 30 }])
    })
  })
})
