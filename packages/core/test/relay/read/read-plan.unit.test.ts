import { describe, expect, it } from 'vitest'
import { ReadPlan } from '../../../src/relay/read/read-plan.ts'

const poll = { asked: 100, isCut: true, nextDueMs: null, xmax: 1n }

function inBacklog(): ReadPlan {
  const plan = new ReadPlan({ pollLimit: 100, patienceMs: 500 })
  plan.pageSize({ hasRoom: true }, 0)
  plan.polled(poll, 0)
  return plan
}

describe('in a backlog', () => {
  it.each([
    [true, 1, 100],
    [false, 49, 0],
    [false, 50, 1],
  ])('a poll with room %s after %i ms asks for %i events', (hasRoom, now, events) => {
    expect(inBacklog().pageSize({ hasRoom }, now)).toBe(events)
  })

  it('keys start after every third page, and immediately without room', () => {
    const plan = inBacklog()
    const waits = (hasRoom: boolean): boolean => {
      plan.pageRead({ hasRoom })
      return plan.collectsPages
    }
    expect([true, true, true, true, false].map(waits)).toEqual([true, true, false, true, false])
  })

  it('retries take at most half of the pages', () => {
    const plan = inBacklog()
    plan.madeDue(100, 0)
    const dueAt = (now: number): number => {
      plan.polled({ ...poll, nextDueMs: 0 }, now)
      return plan.dueAt
    }
    expect([1, 2].map(dueAt)).toEqual([Infinity, 2])
  })

  it.each([
    ['are passed after a while', false, [false, false, true, false]],
    ['are not passed while all keys wait for the same thing', true, [false, false, false, false]],
  ])('keys that fill memory %s', (_, allWait, passes) => {
    const plan = inBacklog()
    const memory = { isFull: true, isSlow: false, allWait }
    expect([0, 499, 500, 501].map((now) => plan.passesSlowKeys(memory, now))).toEqual(passes)
  })
})

it('due events that another session has locked are tried again after a pause', () => {
  const plan = inBacklog()
  plan.madeDue(0, 1000)
  plan.polled({ ...poll, isCut: false, nextDueMs: 0 }, 1001)
  expect(plan.dueAt).toBe(1200)
})
