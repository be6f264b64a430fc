import { expect, test } from 'vitest'
import { patience, play } from '../play.ts'

test('relays and consumers keep up with plain code while each broker comes and goes', {
  timeout: 2 * patience,
}, async () => {
  const verdict = await play(0, 'flapping')
  expect(Object.values(verdict.faults), 'nine cases had resets, and three had errors').toEqual([9, 3])
})
