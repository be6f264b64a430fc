import { createOutbox, fromPg, type RelayOptions } from '@inorder/core'
import type { Consumer } from '@inorder/core/consumer'
import { handlerPublisher } from '@inorder/core/handlers'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import { expect, onTestFinished, test } from 'vitest'
import { consumerToken, InorderModule, InorderOutbox } from '../src/index.ts'
import { shopPool, startApplication } from './shop-fixture.ts'

const handlers = { orders: () => Promise.reject(new Error('no stock')) }

test.each([
  ['forRoot', 'no logger of its own', ['Nest']],
  ['forRelay', 'no logger of its own', ['Nest']],
  ['forConsumer', 'no logger of its own', ['Nest']],
  ['forRoot', 'its own logger', ['own']],
  ['forRoot', 'a logger on the outbox', ['own']],
  ['forRelay', 'a logger on the outbox', ['own']],
  ['forRoot', 'onSignal', []],
  ['forRoot', "Nest's logger turned off", ['process warnings']],
] as const)('%s with %s logs a failed event to %j', async (method, setup, expected) => {
  const written = new Set<string>()
  function loggerNamed(name: string) {
    const write = (text: unknown): void => {
      if (String(text).includes('no stock')) written.add(name)
    }
    return { log: write, warn: write, error: write }
  }
  const { warn } = loggerNamed('process warnings')
  process.on('warning', warn)
  onTestFinished(() => void process.off('warning', warn))

  const client = fromPg(await shopPool())
  const broker = memoryBroker()
  const own = { logger: loggerNamed('own') }
  const outbox = createOutbox({ client, ...(setup === 'a logger on the outbox' && own) })
  const relay: RelayOptions = {
    publisher: method === 'forConsumer' ? memoryPublisher(broker) : handlerPublisher(handlers),
    maxAttempts: 1,
    ...(setup === 'its own logger' && own),
    ...(setup === 'onSignal' && { onSignal: () => undefined }),
  }
  const useFactory = () => ({ client, receiver: memoryReceiver(broker), handlers, maxAttempts: 1 })
  const modules = {
    forRoot: [InorderModule.forRoot({ outbox, relay })],
    forRelay: [InorderModule.forRoot({ outbox }), InorderModule.forRelay({ useFactory: () => relay })],
    forConsumer: [
      InorderModule.forRoot({ outbox, relay }),
      InorderModule.forConsumer({ name: 'shop', migrate: true, useFactory }),
    ],
  }
  const application = await startApplication(modules[method], [])
  if (setup !== "Nest's logger turned off") application.useLogger(loggerNamed('Nest'))
  onTestFinished(() => application.useLogger(false))

  await outbox.transaction((tx) => outbox.enqueue(tx, { topic: 'orders', key: 'a', payload: 1 }))
  await application.get(InorderOutbox).relay?.drain()
  if (method === 'forConsumer') {
    await broker.untilReceived('shop', { signal: AbortSignal.timeout(20_000) })
    await application.get<Consumer>(consumerToken('shop')).drain()
  }
  await application.close()
  expect([...written]).toEqual(expected)
})
