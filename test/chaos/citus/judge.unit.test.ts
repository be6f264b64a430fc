import { expect, test } from 'vitest'
import { type CitusEvidence, type Effect, judgeCitus } from './judge.ts'

/** Effects of one key, whose handlers each saw the effect before their own. */
function chain(...ids: string[]): Effect[] {
  return ids.map((changeId, index) => ({ changeId, key: 'k', previousId: ids[index - 1] ?? null }))
}

const sound: CitusEvidence = {
  changes: ['a', 'b'].map((changeId, index) => ({ changeId, key: 'k', version: index + 1 })),
  events: ['a', 'b'],
  effects: chain('a', 'b'),
  attempts: [],
  unfinished: [],
}

test('a sound run on Citus breaks no promise', () => {
  expect(judgeCitus(sound).broken).toEqual([])
})

test.each<[string, Partial<CitusEvidence>]>([
  ['1 changes without event: b', { events: ['a'] }],
  ['1 changes without effect: a', { effects: chain('b') }],
  ['1 events without change: c', { events: ['a', 'b', 'c'] }],
  ['1 effects without change: c', { effects: chain('a', 'c', 'b') }],
  ['1 doubled events: a', { events: ['a', 'b', 'a'] }],
  ['1 doubled effects: a', { effects: chain('a', 'a', 'b') }],
  ['1 effects out of order: a', { effects: chain('b', 'a') }],
  ['1 stale reads: b', { effects: [...chain('a'), ...chain('b')] }],
  ['1 attempts counted: connection lost', { attempts: ['connection lost'] }],
  ['1 events held or pending: held', { unfinished: ['held'] }],
])('the judge of the Citus campaign reports "%s", and nothing else', (finding, damage) => {
  expect(judgeCitus({ ...sound, ...damage }).broken).toEqual([finding])
})
