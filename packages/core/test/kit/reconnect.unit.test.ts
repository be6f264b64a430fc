import { expect, test } from 'vitest'
import { keepConnected, type KeptConnection, reconnectPauseMs } from '../../src/kit/reconnect.ts'

test('a restart is noticed immediately, and a long outage costs two attempts a second', () => {
  expect([0, 1, 2, 3, 4, 5, 1000].map(reconnectPauseMs)).toEqual([50, 100, 200, 400, 500, 500, 500])
})

/** Its sessions are numbers. The attempts with these numbers fail. */
function counting(...failing: number[]): KeptConnection<number> & { readonly ended: number[] } {
  const ended: number[] = []
  let attempts = 0
  const open = () => (failing.includes(++attempts) ? Promise.reject(new Error('refused')) : Promise.resolve(attempts))
  return Object.assign(keepConnected({ open, end: (session) => ended.push(session) }), { ended })
}

const { signal } = new AbortController()

test('a lost session is replaced in the background, and an earlier one cannot replace the current one', async () => {
  const kept = counting(2)
  await kept.connect(signal)
  kept.lose(1, 'lost')
  await expect.poll(() => kept.current).toBe(3)
  kept.lose(1, 'lost')
  expect(kept.current).toBe(3)
})

test('a session that opens during close is ended, and connect works again afterwards', async () => {
  const kept = counting()
  const connecting = kept.connect(signal)
  await kept.close()
  await expect(connecting).rejects.toThrow('closed')
  await kept.connect(signal)
  expect([kept.ended, kept.current]).toEqual([[1], 2])
})
