import { describe, expect, it } from 'vitest'
import { advance, lateRanges, type Position, samePosition, unreadFrom } from '../../../src/relay/read/position.ts'
import { decideBeginning } from '../../../src/relay/read/survey.ts'

const seen = '810:815:812'
const now = '820:820:'

describe('a position', () => {
  it('has one range to read again for each snapshot, and one that was never read', () => {
    const position: Position = [
      { below: '500', seen: now },
      { below: '1200', seen },
    ]
    expect(lateRanges(position)).toEqual([
      { first: '0', below: '500', seen: now },
      { first: '500', below: '1200', seen },
    ])
    expect(unreadFrom(position)).toBe('1200')
  })

  it('has one step after a poll that read everything', () => {
    const position: Position = [
      { below: '500', seen },
      { below: '1200', seen },
    ]
    expect(advance(position, undefined, now, '1300')).toEqual([{ below: '1300', seen: now }])
  })

  it('keeps the old snapshot for ids behind the end of a full page', () => {
    expect(advance([{ below: '1200', seen }], '700', now, '1200')).toEqual([
      { below: '701', seen: now },
      { below: '1200', seen },
    ])
  })

  it('drops steps that a page passed', () => {
    const position: Position = [
      { below: '500', seen },
      { below: '1200', seen },
    ]
    expect(advance(position, '1499', now, '1200')).toEqual([{ below: '1500', seen: now }])
  })

  it('equals another one only with the same steps', () => {
    const position: Position = [{ below: '1200', seen }]
    expect(samePosition(position, [{ below: '1200', seen }])).toBe(true)
    expect(samePosition(position, [{ below: '1201', seen }])).toBe(false)
    expect(samePosition(position, [{ below: '1200', seen: now }])).toBe(false)
    expect(samePosition(position, [...position, { below: '1300', seen }])).toBe(false)
  })
})

describe('the first position of gained slots, with a million rows', () => {
  const old = { first: '5', events: 1, slots: [1] }
  const backlog = { first: '800000', events: 200_000, slots: [2] }

  it.each([
    ['is behind the last row when nothing is pending', [], '1000001', []],
    ['is before a recent event', [{ ...old, first: '999990' }], '999990', []],
    ['leaves an old event to a search', [old], '1000001', [1]],
    ['is before a backlog, and not before an old event behind it', [old, backlog], '800000', [1]],
    ['leaves thinly spread events to a search', [{ ...old, events: 10_000 }], '1000001', [1]],
  ])('%s', (_, ranges, first, searched) => {
    expect(decideBeginning(ranges, '1000000', 100)).toEqual({ first, searched: new Set(searched) })
  })
})
