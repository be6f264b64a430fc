import { Redis } from 'ioredis'
import { expect, it, vi } from 'vitest'
import { ReplicaWatch } from '../src/durability.ts'

it('a replica that stays behind stops the events for 10 seconds, and does so again after a rest', () => {
  using clock = vi.spyOn(performance, 'now')
  // This decision sends nothing, so the client never connects.
  const watch = new ReplicaWatch(new Redis({ lazyConnect: true }))
  const answers = [0, 9999, 10_000, 70_000, 79_999, 80_000].map((now) => {
    clock.mockReturnValue(now)
    return watch.insistsAfter(true)
  })
  expect(answers).toEqual([true, true, false, true, true, false])
})
