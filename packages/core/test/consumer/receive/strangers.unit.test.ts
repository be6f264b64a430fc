import { expect, test } from 'vitest'
import { Strangers } from '../../../src/consumer/receive/members/strangers.ts'

test.each([
  ['a member that stays alive and unknown to the inbox is a stranger', [], [2000, 4000], 4000, true],
  ['a stranger that has fallen silent no longer counts', [], [2000, 4000], 17_000, false],
  ['a predecessor that has shown no life since it was first seen is no stranger', [], [0], 8000, false],
  ['a predecessor that a restarted Redis reports as just seen is no stranger', [], [6000, 6020], 9000, false],
  ['a killed replica that the broker still lists is no stranger', ['a'], [4000, 8000], 8000, false],
])('%s', (_, firstReplicas, aliveTimes, now, isStranger) => {
  const strangers = new Strangers()
  strangers.see('a', 0)
  strangers.compare(firstReplicas, 0)
  strangers.compare([], 1)
  for (const aliveAt of aliveTimes) strangers.see('a', aliveAt)
  strangers.compare([], now)
  expect(strangers.has('stranger', now)).toBe(isStranger)
})
