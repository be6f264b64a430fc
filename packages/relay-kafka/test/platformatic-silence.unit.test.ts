import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it } from 'vitest'
import { createSessionClient } from '../src/platformatic/session.ts'

it('a lookup over @platformatic/kafka waits only once for a server that never answers', async () => {
  let requests = 0
  await using silent = createServer((socket) => socket.on('data', () => requests++)).listen(0, '127.0.0.1')
  await once(silent, 'listening')
  const config = { bootstrapBrokers: [`127.0.0.1:${(silent.address() as AddressInfo).port}`] }
  const client = createSessionClient({ config, compression: 'none', idempotent: true, requestTimeoutMs: 500 })
  const error: unknown = await client.partitions('orders').catch((cause: unknown) => cause)
  client.destroy(new Error('The test is over'))
  expect(error).toMatchObject({ code: 'ETIMEDOUT', retriable: true })
  expect(requests).toBe(1)
})
