import type { Preset } from '../preset.ts'

/** A campaign of some seconds. Its faults are those of the command line, and a broker that refuses events. */
export const quick: Preset = {
  name: 'quick',
  about: 'a broker that refuses events, and the faults that options ask for',
  // `npm run stand` plays this preset to reproduce a design in which a key continues after a failed event, so it sets 'skip'.
  fixture: { relays: 4, rejected: 0.05, unavailable: 0.03, bulkPauseMs: 0, onExhausted: 'skip' },
  events: 600,
}
