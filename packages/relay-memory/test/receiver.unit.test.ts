import { exampleEvent } from '@inorder/conformance'
import type { ReceivedMessage, Receiver } from '@inorder/core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { type MemoryBroker, memoryBroker, memoryPublisher, memoryReceiver } from '../src/index.ts'

const soon = (): { signal: AbortSignal } => ({ signal: AbortSignal.timeout(20_000) })

async function publish(broker: MemoryBroker, ...topics: string[]): Promise<void> {
  const publisher = memoryPublisher(broker)
  await publisher.connect(soon().signal)
  for (const topic of topics) await publisher.publish([exampleEvent({ topic })], soon().signal)
}

function connect(receiver: Receiver, name: string, stored: ReceivedMessage[] = []) {
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  const store = (messages: readonly ReceivedMessage[]): Promise<void> => Promise.resolve(void stored.push(...messages))
  const ended = receiver.receive({ name, store, signal: stop.signal }).catch((error: unknown) => error)
  return { stored, ended, topics: () => stored.map((message) => message.decode().topic) }
}

describe('memoryReceiver', () => {
  test('gives each consumer name the messages of its destinations, and its replicas each message once', async () => {
    const broker = memoryBroker()
    await publish(broker, 'orders', 'mail')
    const audit = connect(memoryReceiver(broker), 'audit')
    const billing = connect(memoryReceiver(broker, { destinations: ['orders'] }), 'billing')
    connect(memoryReceiver(broker, { destinations: ['orders'] }), 'billing', billing.stored)
    await publish(broker, 'orders', 'mail')
    await Promise.all([broker.untilReceived('audit', soon()), broker.untilReceived('billing', soon())])
    expect(audit.topics()).toEqual(['orders', 'mail', 'orders', 'mail'])
    expect(billing.topics()).toEqual(['orders', 'orders'])
  })

  test('keeps equal foreign messages distinct, also after clear, and out of the deliveries', async () => {
    const broker = memoryBroker()
    const { stored } = connect(memoryReceiver(broker), 'billing')
    broker.addForeign('orders', 'hello')
    await broker.untilReceived('billing', soon())
    broker.clear()
    broker.addForeign('orders', 'hello')
    await broker.untilReceived('billing', soon())
    expect(stored.map(({ raw }) => raw)).toEqual(
      [0, 1].map((position) => ({ destination: 'orders', position, body: 'hello' })),
    )
    expect(broker.count).toBe(0)
  })

  test('starts at a time, and gives decode the key and the headers of a foreign message', async () => {
    const broker = memoryBroker()
    const receiver = memoryReceiver(broker)
    broker.addForeign('orders', 'old')
    await receiver.check?.({ name: 'billing', startAt: new Date(Date.now() + 1), ...soon() })
    const { stored } = connect(receiver, 'billing')
    broker.addForeign('orders', 'new', { key: 'a', headers: { id: '7' } })
    await broker.untilReceived('billing', soon())
    expect(stored.map(({ raw }) => receiver.messageOf?.(raw as object))).toEqual([
      { topic: 'orders', key: 'a', headers: { id: '7' }, body: Buffer.from('new'), position: '1' },
    ])
  })

  test('loses its connection in an outage of the broker, and cannot connect until it ends', async () => {
    const broker = memoryBroker()
    const receiver = memoryReceiver(broker)
    const { ended } = connect(receiver, 'billing')
    const outage = broker.unavailable()
    expect(await ended).toEqual(new Error('The in-process broker is unavailable'))
    await expect(receiver.check?.({ name: 'billing', ...soon() })).rejects.toThrow('unavailable')
    outage.end()
    await receiver.check?.({ name: 'billing', ...soon() })
  })

  test('refuses a broker that keeps no messages, and bad arguments', () => {
    expect(() => memoryReceiver(memoryBroker({ recording: 'count' }))).toThrow("with recording: 'count'")
    expect(() => memoryReceiver(memoryBroker(), { destinations: [] })).toThrow('destinations must be a non-empty list')
    expect(() => memoryBroker().addForeign('orders', {} as never)).toThrow('body must be text or bytes')
  })
})

test('untilReceived waits for a consumer that has not connected, and then for its store', async () => {
  const broker = memoryBroker()
  await publish(broker, 'orders')
  const steps: string[] = []
  const waited = broker.untilReceived('billing', soon()).then(() => steps.push('received'))
  const stop = new AbortController()
  const store = (): Promise<void> => new Promise(setImmediate).then(() => void steps.push('stored'))
  const ended = memoryReceiver(broker).receive({ name: 'billing', store, signal: stop.signal })
  await waited
  stop.abort(new Error('stopped'))
  await expect(ended).rejects.toThrow('stopped')
  expect(steps).toEqual(['stored', 'received'])
})
