import { expect, test } from 'vitest'
import { patience, play } from './play.ts'

// presets.release.test.ts runs the other presets.

test('relays that are killed lose nothing, keep every key in order, and explain each duplicate', {
  timeout: patience,
}, async () => {
  const verdict = await play(
    0,
    'kill-relays',
    '--minutes',
    '0.1',
    '--relays',
    '2',
    '--writers',
    '1',
    // Bulk transactions would add several seconds to every change.
    '--bulk-pause-ms',
    '0',
    '--lost-acks',
    '2',
  )
  expect(verdict.events).toBeGreaterThan(100)
  expect(verdict.faults['relay killed']).toBeGreaterThan(0)
  expect(verdict.faults['acknowledgement lost']).toBe(2)
  expect(verdict.duplicates).toBeGreaterThanOrEqual(2)
})

test('the judge detects publishers that lose, swap and repeat events, or swap payloads', {
  timeout: patience,
}, async () => {
  const verdict = await play(1, 'liars', '--relays', '2', '--writers', '1')
  expect(verdict.lost).toBeGreaterThan(0)
  expect(verdict.outOfOrder).toBeGreaterThan(0)
  expect(verdict.wrongPayloads).toBeGreaterThan(0)
  expect(verdict.unexplained).toBeGreaterThan(0)
})
