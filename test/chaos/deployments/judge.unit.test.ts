import { describe, expect, it } from 'vitest'
import { type DeploymentsEvidence, judgeDeployments, type Skip } from './judge.ts'

const skip = (eventId: string, from: number, to = from): Skip => ({ eventId, from, to })
const before = (effects: string[], ...skips: Skip[]) => ({ beforeReplay: { effects, skips } })
const after = (effects: string[], ...skips: Skip[]) => ({ afterReplay: { effects, skips } })

/** Three events of one key. Only `b` needs the handler `paid`, which runs from 100 to 200. */
const good: DeploymentsEvidence = {
  committed: ['a', 'b', 'c'].map((eventId, at) => ({
    eventId,
    handler: eventId === 'b' ? 'paid' : 'placed',
    lane: 'key',
    tx: eventId,
    sentAt: 10 * at,
    committedAt: 10 * at + 1,
  })),
  lifetimes: [
    { replica: 'old', handlers: ['placed'], from: 0, to: 300 },
    { replica: 'new', handlers: ['placed', 'paid'], from: 100, to: 200 },
  ],
  waiting: ['c'],
  ...before(['a', 'c'], skip('b', 50)),
  ...after(['a', 'c', 'b']),
}

describe('the judge of deployments', () => {
  it.each([
    ['before its handler runs', skip('b', 50)],
    ['that begins before its handler runs', skip('b', 99, 101)],
    ['after its handler has stopped', skip('b', 201)],
  ])('accepts a skip %s', (_, right) => {
    const judged = judgeDeployments({ ...good, ...before(['a', 'c'], right) })
    expect(judged).toMatchObject({ events: 3, applied: 2, waited: 1, rightlySkipped: 1, broken: [] })
  })

  it.each<[string, Partial<DeploymentsEvidence>]>([
    ['1 wrongly skipped: b (paid, new)', before(['a', 'c'], skip('b', 150))],
    ['1 lost: b', before(['a', 'c'])],
    ['1 doubled: a', before(['a', 'a', 'c'], skip('b', 50))],
    ['1 doubled: b', before(['a', 'b', 'c'], skip('b', 50))],
    ['1 out of order: c before a (key)', before(['c', 'a'], skip('b', 50))],
    ['1 never committed: x', after(['a', 'c', 'b', 'x'])],
    ['2 not once after replay: a, b', after(['a', 'c', 'a'])],
    ['1 skipped after replay: b', after(['a', 'c', 'b'], skip('b', 50))],
    ['no event waited for another replica and then took effect', { waiting: ['b'] }],
    ['no event was rightly skipped', before(['a', 'b', 'c'])],
  ])('reports "%s"', (finding, change) => {
    expect(judgeDeployments({ ...good, ...change }).broken).toContain(finding)
  })
})
