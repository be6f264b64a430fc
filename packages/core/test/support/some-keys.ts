import type { Key } from '../../src/relay/schedule/key.ts'
import { createKeys, type Keys } from '../../src/relay/schedule/keys.ts'
import { type Limits, usualLimits } from '../../src/relay/limits.ts'
import type { EventRow } from '../../src/relay/read/event-row.sql.ts'

/** The memory of a relay that owns all slots, and whose destinations are the topics. */
export function someKeys(limits: Partial<Limits> = {}): Keys {
  return createKeys({
    limits: { ...usualLimits, ...limits },
    epochOf: () => '1',
    routeOf: ({ topic }) => ({ destination: topic }),
    onDue: () => undefined,
  })
}

/** A key that has these events from a poll, and waits for its turn. */
export function keyWith(keys: Keys, rows: readonly EventRow[], lane: string): Key {
  for (const row of rows) keys.arrived({ group: 0, scan: 'new', lane, waitsMs: null, row }, 0)
  const [key] = keys.places.filled
  if (key === undefined) throw new Error('nothing to publish')
  keys.lineUp(key)
  return key
}
