import type { Preset } from '../preset.ts'

/** Tests the judge, not the relay. The judge must find all four faults, so this campaign ends with exit code 1. */
export const liars: Preset = {
  name: 'liars',
  about: 'publishers lose, swap and repeat events and swap payloads: this campaign must fail',
  fixture: {
    lies: { lost: 0.1, swapped: 0.3, swappedPayloads: 0.4, repeated: 0.1 },
    rejected: 0,
    unavailable: 0,
    hands: 8,
    keys: 2,
    bulkPauseMs: 0,
  },
  events: 1000,
  fails: true,
}
