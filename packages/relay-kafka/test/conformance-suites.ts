import { randomBytes } from 'node:crypto'
import { conformanceCases } from '@inorder/conformance'
import type { Publisher } from '@inorder/core'
import { startKafka, startProxy } from '@inorder/harness'
import { afterAll, describe, expect, test } from 'vitest'
import type { KafkaPublisherOptions } from '../src/index.ts'
import { clients } from './clients.ts'
import { observe } from './fixture.ts'

const maxMessageBytes = 3_000_000

/** The title of a suite, its client, and the options of its publisher. */
type Variant = readonly [string, keyof typeof clients, Omit<KafkaPublisherOptions, 'config'>]

/** Starts a Kafka, and defines the conformance tests for each variant. */
export async function conformanceSuites(variants: readonly Variant[]): Promise<void> {
  // Clients connect to the broker's advertised address, which must be that of the proxy.
  const proxy = await startProxy(1)
  const server = await startKafka({
    advertisedPort: proxy.port,
    settings: { 'message.max.bytes': String(maxMessageBytes) },
  })
  proxy.retarget(server.port)
  const direct = await observe({ brokers: [`127.0.0.1:${proxy.port}`] })

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await proxy.close()
    await server.stop()
  })

  describe.each(variants)('%s', (_, client, options) => {
    const create = (port: number): Publisher =>
      clients[client].kafkaPublisher({
        config: { brokers: [`127.0.0.1:${port}`] },
        maxEventBytes: 5_000_000,
        ...options,
      })
    const cases = conformanceCases({
      createPublisher: () => create(proxy.port),
      // Port 1 is reserved and nothing listens there.
      createUnreachablePublisher: () => create(1),
      createTopic: (topic) => direct.createTopic(topic),
      read: (topic) => direct.read(topic),
      poison: (event) => ({ ...event, payload: randomBytes(maxMessageBytes + 1) }),
      withholdTopic: (topic) => () => direct.createTopic(topic),
      loseAcknowledgements() {
        proxy.dropReplies = true
        return () => {
          proxy.dropReplies = false
          proxy.reset()
        }
      },
      stall() {
        server.pause()
        return () => server.resume()
      },
      patienceMs: 20_000,
    })

    for (const { name, run, skipped } of cases) if (skipped === undefined) test(name, run, 60_000)

    test('every case runs except those about a fence, total ordering and deduplication, which Kafka does not claim', () => {
      const skipped = cases.flatMap((each) => (each.skipped === undefined ? [] : [`${each.name}: ${each.skipped}`]))
      expect(skipped).toEqual([
        'with total order, runs of different keys arrive in one order: its order is that of each key',
        'a broker with deduplication drops duplicates: the broker drops none',
        'a publish call that timed out does not arrive after its successors: its fence is none',
      ])
    })
  })
}
