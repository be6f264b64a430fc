import { describe, expect, it } from 'vitest'
import { Isolation } from '../../../src/relay/lease/isolation.ts'
import { createSlotTable, type SlotTable } from '../../../src/relay/lease/slot-table.ts'

/** Slots 1 to 4, of which 4 is not isolated; in slot 1 the event `guilty` was in flight in two crashes. */
function isolated(): Isolation & { readonly slots: SlotTable } {
  const slots = createSlotTable({ leaseMs: 1000 })
  const owned = (slot: number, crashes: number, suspicions = {}) => ({ slot, epoch: '1', crashes, suspicions })
  slots.gain([owned(1, 3, { guilty: 2 }), owned(2, 3), owned(3, 3), owned(4, 1)], 0)
  return Object.assign(new Isolation(slots), { slots })
}

function starts(isolation: Isolation, slot: number, eventId: string, now = 0): boolean {
  const may = isolation.mayStart(slot, eventId, now)
  if (may) isolation.start(slot, eventId)
  return may
}

describe('an isolated slot', () => {
  it('is one whose owners crashed twice in a row', () => {
    const isolation = isolated()
    expect([1, 2, 3, 4, 5].map((slot) => isolation.slots.isolated(slot))).toEqual([true, true, true, false, false])
  })

  it('publishes one event at a time, next to other slots', () => {
    const isolation = isolated()
    expect(starts(isolation, 2, 'a')).toBe(true)
    expect(starts(isolation, 2, 'b')).toBe(false)
    expect(starts(isolation, 3, 'c')).toBe(true)
    expect(isolation.end(2)).toBeUndefined()
    expect(starts(isolation, 2, 'b')).toBe(true)
  })
})

describe('a suspected event', () => {
  it('is published without other events of the isolated slots', () => {
    const isolation = isolated()
    expect(starts(isolation, 1, 'guilty')).toBe(true)
    expect(starts(isolation, 2, 'a')).toBe(false)
    isolation.cameThrough(1)
    expect(isolation.end(1)).toBe('guilty')
    expect(starts(isolation, 2, 'a')).toBe(true)
  })

  it('waits for the events in flight, and nothing else starts before it', () => {
    const isolation = isolated()
    expect(starts(isolation, 2, 'a')).toBe(true)
    expect(starts(isolation, 1, 'guilty')).toBe(false)
    expect(starts(isolation, 3, 'c')).toBe(false)
    isolation.end(2)
    expect(starts(isolation, 3, 'c')).toBe(false)
    expect(starts(isolation, 1, 'guilty')).toBe(true)
  })

  it('that does not appear again delays the others by a second at most', () => {
    const isolation = isolated()
    expect(starts(isolation, 2, 'a', 500)).toBe(true)
    expect(starts(isolation, 1, 'guilty', 500)).toBe(false)
    isolation.end(2)
    expect(isolation.waitsUntil(600)).toBe(1500)
    expect(starts(isolation, 3, 'c', 1499)).toBe(false)
    expect(isolation.waitsUntil(1500)).toBe(Infinity)
    expect(starts(isolation, 3, 'c', 1500)).toBe(true)
  })

  it('whose slot was lost delays no other event', () => {
    const isolation = isolated()
    expect(starts(isolation, 2, 'a')).toBe(true)
    expect(starts(isolation, 1, 'guilty')).toBe(false)
    isolation.slots.lose(1)
    isolation.end(2)
    expect(starts(isolation, 3, 'c')).toBe(true)
  })
})
