import { describe, expect, it } from 'vitest'
import { type DeploymentsEvidence, judgeDeployments, type Skip } from './judge.ts'

const skip = (eventId: string, replica = 'old'): Skip => ({ eventId, replica })
const before = (effects: string[], ...skips: Skip[]) => ({ beforeReplay: { effects, skips } })
const after = (effects: string[], ...skips: Skip[]) => ({ afterReplay: { effects, skips } })

/** Three events of one key. Only `b` has the type `paid`, which the replica `old` ignores. */
const good: DeploymentsEvidence = {
  committed: ['a', 'b', 'c'].map((eventId, at) => ({
    eventId,
    handler: eventId === 'b' ? 'paid' : 'placed',
    lane: 'key',
    tx: eventId,
    sentAt: 10 * at,
    committedAt: 10 * at + 1,
  })),
  ignoredBy: { old: ['paid'], new: [] },
  waiting: ['c'],
  ...before(['a', 'c'], skip('b')),
  ...after(['a', 'c', 'b']),
}

describe('the judge of deployments', () => {
  it('accepts a skip by a replica that ignores the type', () => {
    const judged = judgeDeployments(good)
    expect(judged).toMatchObject({ events: 3, applied: 2, waited: 1, rightlySkipped: 1, broken: [] })
  })

  it.each<[string, Partial<DeploymentsEvidence>]>([
    ['1 wrongly skipped: b (paid, new)', before(['a', 'c'], skip('b', 'new'))],
    ['1 wrongly skipped: a (placed, old)', before(['c'], skip('a'), skip('b'))],
    ['1 lost: b', before(['a', 'c'])],
    ['1 doubled: a', before(['a', 'a', 'c'], skip('b'))],
    ['1 doubled: b', before(['a', 'b', 'c'], skip('b'))],
    ['1 out of order: c before a (key)', before(['c', 'a'], skip('b'))],
    ['1 never committed: x', after(['a', 'c', 'b', 'x'])],
    ['2 not once after replay: a, b', after(['a', 'c', 'a'])],
    ['1 skipped after replay: b', after(['a', 'c', 'b'], skip('b'))],
    ['no event waited for a handler and then took effect', { waiting: ['b'] }],
    ['no event was rightly skipped', before(['a', 'b', 'c'])],
  ])('reports "%s"', (finding, change) => {
    expect(judgeDeployments({ ...good, ...change }).broken).toContain(finding)
  })
})
