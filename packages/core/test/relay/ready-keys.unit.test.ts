import { expect, it } from 'vitest'
import { firstLane } from '../../src/contract/lane.ts'
import { createInFlight } from '../../src/relay/in-flight.ts'
import { usualLimits } from '../../src/relay/limits.ts'
import { createBreakers } from '../../src/relay/publish/breaker.ts'
import { createReadyKeys } from '../../src/relay/ready-keys.ts'
import { eventRow } from '../support/event-row.ts'
import { keyWith, someKeys } from '../support/some-keys.ts'

it('a key starts although hundreds before it are blocked', () => {
  const limits = {
    maxInFlight: 10,
    maxInFlightBytes: 100,
    maxInFlightPerDestination: 10,
    batchSize: 1,
    batchBytes: 10,
    slowMs: 1,
  }
  const keys = someKeys()
  const started: string[] = []
  const ready = createReadyKeys({
    limits: usualLimits,
    keys,
    inFlight: createInFlight(limits, () => 0),
    isCurrent: () => true,
    breakers: createBreakers({ minMs: 1, maxMs: 1 }),
    mayPublish: () => true,
    mayRun: ({ slot }) => slot === 2,
    run: (key) => {
      started.push(key.lane)
      keys.started(key, 1)
    },
  })
  for (let n = 1n; n <= 250n; n++) keyWith(keys, [eventRow(String(n))], String(BigInt(firstLane(1)) + n))
  keyWith(keys, [eventRow('251')], firstLane(2))
  for (let turn = 0; turn < 3; turn++) ready.start(0)
  expect(started).toEqual([firstLane(2)])
})
