import { describe, expect, it } from 'vitest'
import { firstLane } from '../../../src/postgres/schema/lane.ts'
import { createSlotGroups, type SlotGroups } from '../../../src/relay/read/slot-groups.ts'
import type { PolledEvent, Polled } from '../../../src/relay/read/poll.sql.ts'
import { eventRow } from '../../support/event-row.ts'

const arrival = (
  id: number,
  { slot = 1, group = 0, scan = 'new' }: Partial<PolledEvent> & { slot?: number } = {},
): PolledEvent => ({
  group,
  scan,
  lane: firstLane(slot),
  waitsMs: null,
  row: eventRow(String(id)),
})

const polled = (snapshot: string, ...arrivals: PolledEvent[]): Polled => ({
  snapshot,
  server: 's',
  nextDueMs: null,
  lastId: null,
  changes: '0',
  sequence: null,
  ordering: 'key',
  readAt: 0,
  pausedTopics: null,
  beyond: [],
  arrivals,
})

function begun(epochs: Map<number, string>): SlotGroups {
  const groups = createSlotGroups((slot) => epochs.get(slot))
  groups.begin(new Map(epochs), '100', '5:5:')
  return groups
}

const ids = (arrivals: readonly PolledEvent[]): string[] => arrivals.map(({ row }) => row.id)

describe('slots with a position', () => {
  it('read on behind the last event, and again for late commits', () => {
    const groups = begun(new Map([[1, 'a']]))
    expect(ids(groups.accept(polled('9:9:', arrival(120), arrival(110)), 10).arrivals)).toEqual(['110', '120'])
    expect(groups.polled()).toEqual([
      { slots: [1], unreadFrom: '121', late: [{ first: '0', below: '121', seen: '9:9:' }] },
    ])
  })

  it('continue behind the ids of running transactions, when those are many', () => {
    const groups = begun(new Map([[1, 'a']]))
    const unreadAfter = (lastId: string): string | undefined => {
      groups.accept({ ...polled('9:9:', arrival(120)), lastId }, 10)
      return groups.polled()[0]?.unreadFrom
    }
    expect(unreadAfter('500')).toBe('121')
    expect(unreadAfter('5000')).toBe('5001')
  })

  it('have read a full page up to its last event, and nothing behind that', () => {
    const groups = begun(new Map([[1, 'a']]))
    const late = arrival(50, { scan: 'late' })
    const page = groups.accept(polled('9:9:', arrival(40, { scan: 'late' }), late), 2)
    expect(page.truncated).toBe(true)
    expect(ids(page.arrivals)).toEqual(['40', '50'])
    expect(groups.polled()[0]).toMatchObject({
      unreadFrom: '100',
      late: [
        { first: '0', below: '51', seen: '9:9:' },
        { first: '51', below: '100', seen: '5:5:' },
      ],
    })
  })

  it('accept the newest events of a full page too, without moving their position past them', () => {
    const groups = begun(new Map([[1, 'a']]))
    const page = groups.accept(polled('9:9:', arrival(100), arrival(900, { scan: 'ahead' })), 1)
    expect(ids(page.arrivals)).toEqual(['100', '900'])
    expect(groups.polled()[0]?.unreadFrom).toBe('101')
  })

  it('continue behind the rows that a scan passed without finding an event', () => {
    const groups = begun(new Map([[1, 'a']]))
    expect(groups.accept({ ...polled('9:9:'), beyond: ['10101'] }, 10).truncated).toBe(true)
    expect(groups.polled()[0]?.unreadFrom).toBe('10101')
  })

  it('are left to a search when they have more late events than a poll can sort', () => {
    const groups = begun(new Map([[1, 'a']]))
    const page = groups.accept(polled('9:9:', arrival(60, { scan: 'overflow' }), arrival(50, { scan: 'late' })), 2)
    expect(page).toEqual({ arrivals: [], skipped: new Set([1]), truncated: true })
    expect(groups.polled()[0]?.late).toEqual([{ first: '0', below: '100', seen: '9:9:' }])
  })

  it('become one group when they have read everything', () => {
    const epochs = new Map([
      [1, 'a'],
      [2, 'a'],
    ])
    const groups = begun(epochs)
    groups.begin(new Map([[2, 'a']]), '500', '6:6:')
    expect(groups.polled().map(({ slots }) => slots)).toEqual([[1], [2]])
    groups.accept(polled('9:9:', arrival(120)), 10)
    expect(groups.polled()).toMatchObject([{ slots: [1, 2], unreadFrom: '500' }])
  })

  it('ignore a slot that was lost before the answer arrived, even if it is owned again', () => {
    const epochs = new Map([
      [1, 'a'],
      [2, 'a'],
    ])
    const groups = begun(epochs)
    epochs.set(1, 'b')
    expect(ids(groups.accept(polled('9:9:', arrival(100), arrival(101, { slot: 2 })), 10).arrivals)).toEqual(['101'])
    expect([...groups.dropLost()]).toEqual([1])
    expect(groups.polled().map(({ slots }) => slots)).toEqual([[2]])
  })
})
