import { describe, expect, it } from 'vitest'
import { createSlotTable } from '../../../src/relay/lease/slot-table.ts'
import type { OwnedSlot } from '../../../src/relay/lease/slots.sql.ts'

const ownedUnder = (epoch: number, ...slots: number[]): OwnedSlot[] =>
  slots.map((slot) => ({ slot, epoch: String(epoch), crashes: 0, suspicions: {} }))
const owned = (...slots: number[]): OwnedSlot[] => ownedUnder(1, ...slots)

describe('a slot', () => {
  it('that was gained may publish its keys, under its epoch', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(9, 4), 0)
    expect(table.usable()).toEqual([4, 9])
    expect([table.epoch(4), table.epoch(5)]).toEqual(['1', undefined])
  })

  it('that is being given up starts nothing, but is still owned', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1, 2, 3), 0)
    table.drain(2, 0, () => false)
    expect(table.usable()).toEqual([1])
    expect(table.drainingSlots()).toEqual([3, 2])
    expect([table.size, table.draining, table.epoch(3)]).toEqual([3, 2, undefined])
    table.drain(1, 0, () => false)
    expect(table.usable()).toEqual([])
    table.lose(3)
    expect([table.size, table.draining]).toEqual([2, 2])
  })

  it('that is lost is not owned from that moment', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1, 2), 0)
    expect(table.usable()).toEqual([1, 2])
    table.lose(2)
    expect(table.usable()).toEqual([1])
    table.clear()
    expect([table.size, table.usable()]).toEqual([0, []])
  })
})

describe('slots that a relay gives up', () => {
  it('are first those with nothing in flight', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1, 2, 3, 4), 0)
    table.drain(2, 0, (slot) => slot === 1 || slot === 3)
    expect(table.usable()).toEqual([2, 4])
  })

  it('work on after a second with a slow call, and drain again later and for longer if they are never idle', () => {
    const table = createSlotTable({ leaseMs: 10_000 })
    table.gain(owned(1), 0)
    const drainingAt: number[] = []
    for (let second = 0; second < 40; second++) {
      table.keepStuck(second * 1000)
      table.drain(1, second * 1000, () => false)
      if (table.draining > 0) drainingAt.push(second)
    }
    expect(drainingAt).toEqual([0, 11, 12, 33, 34, 35, 36])
    table.drain(1, 40_000, () => true)
    expect(table.drainingSlots()).toEqual([1])
  })

  it('are kept and given up last when that takes too long', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1, 2, 3), 0)
    table.drain(1, 0, () => false)
    table.keepStuck(999)
    expect(table.usable()).toEqual([1, 2])
    table.keepStuck(1000)
    expect(table.usable()).toEqual([1, 2, 3])
    table.drain(1, 2000, () => false)
    expect(table.drainingSlots()).toEqual([2])
  })
})

describe('ownership read from the database', () => {
  it('replaces the previous slots', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1, 2, 3), 0)
    expect(table.reconcile(owned(2, 3, 4), 0)).toEqual({ gained: 1, lost: 1 })
    expect(table.usable()).toEqual([2, 3, 4])
    expect(table.reconcile(owned(2, 3, 4), 0)).toEqual({ gained: 0, lost: 0 })
  })

  it('under another epoch means lost and gained again', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1), 0)
    expect(table.reconcile(ownedUnder(3, 1), 0)).toEqual({ gained: 1, lost: 1 })
    expect(table.epoch(1)).toBe('3')
  })

  it('does not take back a slot that is being given up', () => {
    const table = createSlotTable({ leaseMs: 1000 })
    table.gain(owned(1, 2), 0)
    table.drain(1, 0, () => false)
    table.reconcile(owned(1, 2), 0)
    expect(table.usable()).toEqual([1])
  })
})
