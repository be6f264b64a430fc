import { describe, expect, it } from 'vitest'
import { createInFlight, type Batch } from '../../../src/relay/schedule/in-flight.ts'
import { eventRow } from '../../support/event-row.ts'
import { keyWith, someKeys } from '../../support/some-keys.ts'

const limits = {
  maxInFlight: 10,
  maxInFlightBytes: 100,
  maxInFlightPerDestination: 10,
  batchSize: 10,
  batchBytes: 10,
  slowMs: 100,
}
const stopped = (): number => 0

function run(events: number, size = 1, lane = '1', destination = 'd'): Batch {
  const rows = Array.from({ length: events }, (_, n) => eventRow(String(n + 1), { size }))
  const key = keyWith(someKeys(), rows, lane)
  return { key, epoch: '1', destination, rows, isIsolated: false, answered: 0, released: 0 }
}

describe('events in flight', () => {
  it('leave room for other keys', () => {
    const { key } = run(10)
    expect(createInFlight(limits, stopped).fitting(key, 'd')).toHaveLength(2)
  })

  it('make room when the publisher answers, and again when their outcomes are stored', () => {
    const inFlight = createInFlight(limits, stopped)
    const runs = ['1', '2', '3', '4'].map((lane) => run(10, 1, lane))
    for (const each of runs) {
      expect(inFlight.roomFor('d')).toBe(10)
      inFlight.add(each)
      expect(inFlight.roomFor('d')).toBe(0)
      inFlight.answered(each, each.rows)
    }
    expect([inFlight.roomFor('d'), inFlight.events]).toEqual([0, 40])
    for (const each of runs.slice(0, 1)) inFlight.free(each, each.rows.slice(0, 5))
    expect([inFlight.roomFor('d'), inFlight.events]).toEqual([10, 35])
  })

  it('of one destination leave room for others', () => {
    const inFlight = createInFlight({ ...limits, maxInFlightPerDestination: 4 }, stopped)
    inFlight.add(run(4))
    expect([inFlight.roomFor('d'), inFlight.roomFor('other')]).toEqual([0, 3])
  })

  it.each([
    ['events', 1],
    ['bytes', 30],
  ])('leave room for a new destination when slow ones have all %s, and not before they are slow', (_, size) => {
    let now = 0
    const inFlight = createInFlight(limits, () => now)
    const start = (destination: string): boolean => {
      const next = run(1, size, '1', destination)
      const fits = inFlight.fitting(next.key, destination).length > 0
      if (fits) inFlight.add(next)
      return fits
    }
    for (let slow = 0; slow < 20; slow++) start(`slow ${slow}`)
    expect(inFlight.events).toBe(size === 1 ? 10 : 3)
    now = limits.slowMs
    expect([start('slow 0'), start('healthy'), start('healthy')]).toEqual([false, true, false])
  })

  it.each([
    ['share the room of one while another answers quickly', ['healthy'], 9],
    ['may use all room while no other answers quickly', [], 99],
    ['get their room back with a quick answer', ['healthy', 'slow 0'], 99],
  ])('of ten destinations that lag %s', (_, answering, room) => {
    let now = 0
    const inFlight = createInFlight({ ...limits, maxInFlight: 400, maxInFlightPerDestination: 100 }, () => now)
    for (let slow = 0; slow < 10; slow++) inFlight.add(run(1, 0, '1', `slow ${slow}`))
    now = 10 * limits.slowMs
    for (const quick of answering.map((destination) => run(1, 0, '2', destination))) {
      inFlight.add(quick)
      inFlight.answered(quick, quick.rows)
    }
    now += limits.slowMs
    expect(inFlight.isSlow()).toBe(true)
    expect(inFlight.roomFor('slow 0')).toBe(room)
  })

  it('of twenty slow keys leave room at their destination', () => {
    const wide = { ...limits, maxInFlight: 2500, maxInFlightPerDestination: 2500, batchSize: 1 }
    const inFlight = createInFlight(wide, stopped)
    for (let slow = 0; slow < 20; slow++) {
      const next = run(500, 0)
      inFlight.add({ ...next, rows: inFlight.fitting(next.key, 'd') })
    }
    expect(inFlight.roomFor('d')).toBeGreaterThan(0)
  })

  it('include one large event outside the byte limit', () => {
    const inFlight = createInFlight(limits, stopped)
    const huge = run(1, 1000)
    expect(inFlight.fitting(huge.key, 'd')).toHaveLength(1)
    inFlight.add(huge)
    expect(inFlight.fitting(run(1, 1000, '2').key, 'd')).toHaveLength(0)
    expect(inFlight.fitting(run(1, 10, '3').key, 'd')).toHaveLength(1)
    inFlight.answered(huge, huge.rows)
    expect(inFlight.fitting(run(1, 1000, '2').key, 'd')).toHaveLength(1)
  })

  it('name the slots that wait for them', () => {
    const inFlight = createInFlight(limits, stopped)
    const started = run(2)
    inFlight.add(started)
    expect([inFlight.hasIn(128), inFlight.hasIn(1), inFlight.keys]).toEqual([true, false, 1])
    inFlight.free(started, started.rows)
    expect([inFlight.hasIn(128), inFlight.keys]).toEqual([false, 0])
  })
})
