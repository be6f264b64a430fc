import { describe, expect, test } from 'vitest'
import { type EffectsEvidence, judgeEffects } from './judge.ts'

// The letter of an event is its key. Each was committed before the next was written, and p1 is the poison event.
const written = ['a1', 'p1', 'b1', 'a2', 'p2', 'b2']
const foreign = { eventId: 'f', status: 'held', unreadable: '{"text":"hello"}' }
const poison = { eventId: 'p1', status: 'held', unreadable: null }
const early = ['b1', 'a1', 'a2', 'b2']
const slowCommits = { lagMs: 1200, commitMs: 1203, leasesLost: 0, crashes: 0 }
const good: EffectsEvidence = {
  committed: written.map((eventId, index) => ({
    eventId,
    lane: eventId.charAt(0),
    tx: eventId,
    sentAt: 2 * index,
    committedAt: 2 * index + 1,
  })),
  effects: [...early, 'p1', 'p2'],
  poison: { eventId: 'p1', lane: 'p' },
  beforeRequeue: { effects: early, unhandled: [poison, foreign] },
  foreign: 'hello',
  unhandled: [foreign],
  slowCommits,
}
const clean = { lost: 0, doubled: 0, outOfOrder: 0, phantoms: 0 }

describe('the judge of effects', () => {
  test('accepts keys that overtake each other', () => {
    const poison = { waited: 1, otherKeysWaited: 0 }
    expect(judgeEffects(good)).toEqual({ ...clean, events: 6, applied: 6, poison, broken: [] })
  })

  test.each<[string, Partial<EffectsEvidence>, object, string]>([
    ['a lost event', { effects: [...early, 'p1'] }, { lost: 1 }, '1 lost: p2 (p)'],
    ['a doubled effect', { effects: [...good.effects, 'a1'] }, { doubled: 1 }, '1 doubled: a1'],
    ['a key out of order', { effects: [...early, 'p2', 'p1'] }, { outOfOrder: 1 }, '1 out of order: p2 before p1 (p)'],
    [
      'an effect without a commit',
      { effects: [...good.effects, 'x'] },
      { phantoms: 1 },
      '1 applied and never committed: x',
    ],
    [
      'another key that waits for the poison event',
      { beforeRequeue: { effects: ['a1', 'a2', 'b1'], unhandled: [poison] } },
      { poison: { otherKeysWaited: 1 } },
      '1 of other keys not applied while the poison event was held: b2 (b)',
    ],
    [
      'a poison event that is not held',
      { beforeRequeue: { effects: early, unhandled: [{ ...poison, status: 'failed' }] } },
      {},
      'the poison event was not held',
    ],
    ['a foreign message that was dropped', { unhandled: [] }, {}, 'the foreign message is not held'],
    ['an event that stays in the inbox', { unhandled: [foreign, poison] }, {}, '1 left in the inbox: p1 (held)'],
    [
      'commits that were not slow',
      { slowCommits: { ...slowCommits, commitMs: 3 } },
      {},
      'a slow commit took only 3 ms instead of 1200 ms',
    ],
    [
      'leases that slow commits have cost',
      { slowCommits: { ...slowCommits, leasesLost: 2 } },
      {},
      'replicas lost 2 leases while commits were slow',
    ],
    [
      'slow commits that count as crashes',
      { slowCommits: { ...slowCommits, crashes: 85 } },
      {},
      'slots counted 85 crashes while commits were slow',
    ],
  ])('finds %s', (_, change, counts, text) => {
    expect(judgeEffects({ ...good, ...change })).toMatchObject({ ...clean, ...counts, broken: [text] })
  })
})
