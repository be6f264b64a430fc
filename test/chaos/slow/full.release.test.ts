import { expect, test } from 'vitest'
import { patience, play } from '../play.ts'

test('one relay and three relays keep up with a plain loop in every slowness', { timeout: patience }, async () => {
  const verdict = await play(0, 'slow')
  expect(Object.values(verdict.faults), 'each of four slownesses was played twice').toEqual([2, 2, 2, 2])
})
