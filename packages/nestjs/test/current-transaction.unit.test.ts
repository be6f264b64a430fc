import { retryIn } from '@inorder/core/consumer'
import { expect, it } from 'vitest'
import { currentTransaction } from '../src/current-transaction.ts'

const current = currentTransaction<string>((work) => work('of the outbox'))
const wait = retryIn(60_000)

it.each<[string, () => Promise<unknown>]>([
  ['leaves it to its list of promises', () => Promise.resolve([current.run(() => Promise.reject(wait))])],
  ['returns it for another error', () => current.run(() => Promise.reject(new Error('429'))).catch(() => wait)],
])('the consumer gets the wait that a joined method has asked for, if the handler %s', async (_, handler) => {
  await expect(current.adopt('of the consumer', handler)).rejects.toBe(wait)
})
