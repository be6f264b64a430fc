import { setTimeout as delay } from 'node:timers/promises'
import type { Receiver, ReceiverContext } from '@inorder/core'
import { startElasticMq, startProxy } from '@inorder/harness'
import { describe, type TestContext, test } from 'vitest'
import { sqsFifoPublisher, sqsFifoReceiver } from '../src/index.ts'
import { emulatorFixture } from './emulator-fixture.ts'
import { configFor, patience, publishAll, run } from './fixture.ts'

const waiting = { timeout: 60_000 }

/** Connects again after each fault, as a consumer does, until the test ends. */
function keepReceiving(
  { onTestFinished }: TestContext,
  receiver: Receiver,
  storeMs = 0,
): { offered: string[]; errors: string[] } {
  const stopping = new AbortController()
  const { signal } = stopping
  const [offered, errors]: [string[], string[]] = [[], []]
  const store: ReceiverContext['store'] = async (messages) => {
    offered.push(...messages.map((message) => message.decode().eventId))
    await delay(storeMs, undefined, { signal })
  }
  async function receive(): Promise<void> {
    while (!signal.aborted)
      await receiver.receive({ name: 'billing', store, signal }).catch((error: unknown) => errors.push(String(error)))
  }
  const ended = receive()
  onTestFinished(async () => {
    stopping.abort()
    await ended
  })
  return { offered, errors }
}

describe.concurrent('sqsFifoReceiver', async () => {
  const server = await startElasticMq()
  const { direct } = await emulatorFixture(() => Promise.resolve(server))
  const config = configFor(server.endpoint)

  /** Creates a queue with events of one key, and returns their ids. */
  async function filled(queue: string, length: number, bytes: number): Promise<string[]> {
    await direct.createQueue(queue)
    const publisher = sqsFifoPublisher({ config, queue })
    const events = run(length, { payload: Buffer.from(JSON.stringify('x'.repeat(bytes))) })
    await publisher.connect(patience())
    // Each event gets its own deadline, because a new emulator on a busy machine can need over 10 seconds for ten large events.
    for (const event of events) await publishAll(publisher, [event])
    await publisher.close()
    return events.map(({ eventId }) => eventId)
  }

  /** The proxy waits `delayMs` for each piece of 64 KiB. */
  async function narrow({ onTestFinished }: TestContext, delayMs: number): Promise<typeof config> {
    const proxy = await startProxy(server.port)
    proxy.delayMs = delayMs
    onTestFinished(() => proxy.close())
    return configFor(`http://127.0.0.1:${proxy.port}`)
  }

  test('keeps a page hidden while store takes 30 seconds', async (context) => {
    const ids = await filled('slow.fifo', 11, 10)
    const { offered, errors } = keepReceiving(context, sqsFifoReceiver({ config, queue: 'slow.fifo' }), 30_000)
    await context.expect.poll(() => offered.length, waiting).toBeGreaterThan(10)
    context.expect([offered, errors]).toEqual([ids, []])
  })

  test('asks for fewer messages after a page did not arrive in time', async (context) => {
    const ids = await filled('narrow.fifo', 10, 250_000)
    const receiver = sqsFifoReceiver({ config: await narrow(context, 500), queue: 'narrow.fifo' })
    const { offered } = keepReceiving(context, receiver)
    await context.expect.poll(() => offered.slice(0, 3), waiting).toEqual(ids.slice(0, 3))
  })

  test('names visibilityTimeoutMs when one message does not arrive in time, and raising it helps', async (context) => {
    const [, ids] = [await filled('large.fifo', 1, 250_000), await filled('patient.fifo', 1, 250_000)]
    const slow = { config: await narrow(context, 3500) }
    const { errors } = keepReceiving(context, sqsFifoReceiver({ ...slow, queue: 'large.fifo' }))
    const patient = sqsFifoReceiver({ ...slow, queue: 'patient.fifo', visibilityTimeoutMs: 30_000 })
    const { offered } = keepReceiving(context, patient)
    await context.expect.poll(() => errors.join(), waiting).toContain('raise visibilityTimeoutMs')
    await context.expect.poll(() => offered, { timeout: 80_000 }).toEqual(ids)
  })
})
