import { conformanceCases } from '@inorder/conformance'
import { type ElasticMqServer, type FauxqsServer, startProxy } from '@inorder/harness'
import { afterAll, describe, expect, test } from 'vitest'
import { sqsFifoPublisher, type SqsFifoPublisherOptions } from '../src/index.ts'
import { configFor, observe } from './fixture.ts'

/** The title of a suite, and the options of its publisher. */
type Form = readonly [string, Pick<SqsFifoPublisherOptions, 'format' | 'binary' | 'cloudEvents'>]

/** Starts an emulator of SQS, and defines the conformance tests for each form of a message. */
export function conformanceSuites(start: () => Promise<ElasticMqServer | FauxqsServer>, forms: readonly Form[]): void {
  describe('sqsFifoPublisher keeps the publish contract', async () => {
    const server = await start()
    const proxy = await startProxy(server.port)
    const direct = observe(server.endpoint)

    afterAll(async () => {
      await direct[Symbol.asyncDispose]()
      await proxy.close()
      await server.stop()
    })

    describe.each(forms)('with %s', (__, options) => {
      const create = (port: number): ReturnType<typeof sqsFifoPublisher> =>
        sqsFifoPublisher({
          config: configFor(`http://127.0.0.1:${port}`),
          queue: ({ topic }) => `${topic}.fifo`,
          ...options,
        })
      const cases = conformanceCases({
        createPublisher: () => create(proxy.port),
        // Port 1 is reserved and nothing listens there.
        createUnreachablePublisher: () => create(1),
        createTopic: (topic) => direct.createQueue(`${topic}.fifo`),
        read: (queue) => direct.read(queue),
        // A missing queue accepts nothing.
        poison: (event) => ({ ...event, topic: `${event.topic}-missing` }),
        withholdTopic: (topic) => () => direct.createQueue(`${topic}.fifo`),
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
        ])
      })
    })
  })
}
