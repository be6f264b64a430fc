import { conformanceCases } from '@inorder/conformance'
import { startProxy, startRabbitMq } from '@inorder/harness'
import { afterAll, describe, expect, test } from 'vitest'
import { rabbitMqPublisher, type RabbitMqPublisherOptions } from '../src/index.ts'
import { observe } from './fixture.ts'

describe('rabbitMqPublisher keeps the publish contract', async () => {
  const server = await startRabbitMq()
  const proxy = await startProxy(server.port)
  const direct = await observe(server.url)

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await proxy.close()
    await server.stop()
  })

  describe.each<[string, Pick<RabbitMqPublisherOptions, 'cloudEvents'>]>([
    ['with the usual options', {}],
    ['with CloudEvents', { cloudEvents: { source: '/shop' } }],
  ])('%s', (_, options) => {
    const create = (port: number): ReturnType<typeof rabbitMqPublisher> =>
      rabbitMqPublisher({ url: `amqp://guest:guest@127.0.0.1:${port}?heartbeat=2`, exchange: '', ...options })

    const cases = conformanceCases({
      createPublisher: () => create(proxy.port),
      // Port 1 is reserved and nothing listens there.
      createUnreachablePublisher: () => create(1),
      createTopic: (topic) => direct.createQueue(topic),
      read: (queue) => direct.read(queue),
      // A missing queue accepts nothing, and reports that without closing anything.
      poison: (event) => ({ ...event, topic: `${event.topic}-missing` }),
      withholdTopic: (topic) => () => direct.createQueue(topic),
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
      patienceMs: 15_000,
    })

    for (const { name, run, skipped } of cases) if (skipped === undefined) test(name, run, 60_000)

    test('every case runs except those it does not claim', () => {
      const skipped = cases.flatMap((each) => (each.skipped === undefined ? [] : [`${each.name}: ${each.skipped}`]))
      expect(skipped).toEqual([
        'with total order, runs of different keys arrive in one order: its order is that of each key',
        'a broker with deduplication drops duplicates: the broker drops none',
      ])
    })
  })
})
