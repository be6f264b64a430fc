import { expect, test } from 'vitest'
import { freePort } from '../src/index.ts'

test('no port is reserved twice, although no server listens on it yet', async () => {
  const ports = await Promise.all(Array.from({ length: 200 }, () => freePort()))
  expect(new Set(ports).size).toBe(200)
  // Ports of another process have another remainder.
  expect(new Set(ports.map((port) => port % 64)).size).toBe(1)
})
