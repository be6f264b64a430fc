import { receiverCases } from '@inorder/conformance'
import { available, startProxy } from '@inorder/harness'
import { afterAll, describe, test } from 'vitest'
import { rabbitMqPublisher, rabbitMqReceiver } from '../src/index.ts'
import { setUpBench } from './fixture.ts'

describe.skipIf(!available('rabbitmq'))('rabbitMqReceiver', async () => {
  const { server, observer } = await setUpBench()
  const proxy = await startProxy(server.port)
  const proxied = `amqp://guest:guest@127.0.0.1:${proxy.port}`
  afterAll(() => proxy.close())

  describe.each(['classic', 'quorum'])('keeps the receiver contract with a %s queue', (type) => {
    const cases = receiverCases({
      createPublisher: () => rabbitMqPublisher({ url: server.url, exchange: '' }),
      createReceiver: (queue) => rabbitMqReceiver({ url: proxied, queue, queueArguments: { 'x-queue-type': type } }),
      sendForeign: (queue, text) => void observer.channel.sendToQueue(queue, Buffer.from(text)),
      cutConnections: () => proxy.reset(),
      patienceMs: 15_000,
    })
    for (const { name, run, skipped } of cases) test.skipIf(skipped !== undefined)(name, run, 60_000)
  })
})
