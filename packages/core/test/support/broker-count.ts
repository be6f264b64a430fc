import type { TestContext } from 'vitest'
import type { CountWaiting, Receiver, WaitingMessages } from '../../src/index.ts'
import { gate } from './gate.ts'

/**
 * Expects that a receiver counts `waiting` messages while its inbox stores nothing, and none after it has stored all.
 * Resolves with the last count.
 */
export async function expectCount(
  { expect }: TestContext,
  receiver: Receiver,
  name: string,
  waiting: number,
): Promise<readonly WaitingMessages[] | undefined> {
  const [stopping, inbox] = [new AbortController(), gate()]
  const { signal } = stopping
  let count: CountWaiting | undefined
  const total = async (): Promise<unknown> => (await count?.(signal))?.reduce((sum, { messages }) => sum + messages, 0)
  await receiver.check?.({ name, signal })
  const ended = receiver.receive({ name, signal, store: () => inbox.opened, countWith: (given) => (count = given) })
  try {
    await expect.poll(total).toBe(waiting)
    inbox.open()
    await expect.poll(total).toBe(0)
    return await count?.(signal)
  } finally {
    inbox.open()
    stopping.abort()
    await ended
  }
}
