import { expect, test } from 'vitest'
import { decide, isSearched, type OutboxActivity } from '../../../src/relay/many/decide.ts'
import { Demand, mostEvents } from '../../../src/relay/lease/demand.ts'

const asleep: OutboxActivity = { phase: 'asleep', hasWork: false, isSparse: false, activeAt: 0, retryAt: 0 }
const awake: OutboxActivity = { phase: 'awake', hasWork: true, isSparse: false, activeAt: 1000, retryAt: 0 }

test('a relay starts for work, but not before its next attempt', () => {
  expect(decide(asleep, 5000, 100)).toBeUndefined()
  expect(decide({ ...asleep, hasWork: true }, 5000, 100)).toBe('start')
  expect(decide({ ...asleep, hasWork: true, retryAt: 6000 }, 5000, 100)).toBeUndefined()
})

test('a relay stops when it was quiet and a search found nothing', () => {
  expect(isSearched(awake, 1050, 100)).toBe(false)
  expect(isSearched(awake, 1100, 100)).toBe(true)
  expect(decide(awake, 1100, 100)).toBeUndefined()
  expect(decide({ ...awake, hasWork: false }, 1100, 100)).toBe('stop')
  expect(decide({ ...awake, hasWork: false }, 1050, 100)).toBeUndefined()
})

test('a sparse relay depends on the search, until its outbox is busy', () => {
  expect(isSearched({ ...awake, isSparse: true }, 1050, 100)).toBe(true)
  const demand = new Demand()
  demand.begin()
  expect(demand.slotsFor([7, 7, 9])).toEqual([7, 9])
  expect(Array.from({ length: 20 }, () => demand.note()).filter(Boolean)).toHaveLength(10)
  expect([demand.isSparse, demand.slotsFor([7])]).toEqual([false, undefined])
  demand.begin()
  expect([demand.slotsFor(Array<number>(mostEvents + 1).fill(7)), demand.isSparse]).toEqual([undefined, false])
})

test('nothing is decided while a relay starts or stops', () => {
  const changing: OutboxActivity = { ...awake, phase: 'stopping', hasWork: false }
  expect([isSearched(changing, 9000, 100), decide(changing, 9000, 100)]).toEqual([false, undefined])
})
