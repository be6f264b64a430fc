import { Redis } from 'ioredis'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ReplicaWatch } from '../src/durability.ts'

it('a replica that stays behind stops the events for 10 seconds, and does so again after a rest', () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  // This decision sends nothing, so the client never connects.
  const watch = new ReplicaWatch(new Redis({ lazyConnect: true }))
  const answers = [0, 9999, 1, 60_000, 9999, 1].map((passedMs) => {
    vi.advanceTimersByTime(passedMs)
    return watch.insistsAfter(true)
  })
  expect(answers).toEqual([true, true, false, true, true, false])
})
