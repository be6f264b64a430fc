import { describe, expect, it } from 'vitest'
import { findDeadRelays, type SeenProcesses } from '../../../src/relay/lease/dead-relays.ts'

const runs = { relay: 'a', process: '1 1', runs: true }
const gone = { ...runs, runs: false }

function seen(...looks: [noted: typeof runs, now: number][]): SeenProcesses {
  return looks.reduce<SeenProcesses>((before, [noted, now]) => findDeadRelays([noted], before, now).seen, new Map())
}

describe('a relay', () => {
  it('is dead when its backend has been missing for a second', () => {
    const before = seen([runs, 0], [gone, 700])
    expect(findDeadRelays([gone], before, 1699)).toMatchObject({ dead: [], nextMs: 1 })
    expect(findDeadRelays([gone], before, 1700)).toMatchObject({ dead: [gone] })
  })

  it('is alive while its backend runs, however long no other relay checked', () => {
    expect(findDeadRelays([runs], seen([runs, 0]), 60_000)).toMatchObject({ dead: [], nextMs: 700 })
    expect(findDeadRelays([gone], seen([runs, 0]), 60_000).dead).toEqual([])
  })

  it('that noted another backend has a second again', () => {
    const next = { ...runs, process: '2 2' }
    const before = seen([runs, 0], [gone, 700], [next, 1400], [{ ...next, runs: false }, 2100])
    expect(findDeadRelays([{ ...next, runs: false }], before, 3000).dead).toEqual([])
  })

  it('whose backend was never seen keeps its lease, as after a restart of the server', () => {
    const before = seen([gone, 0], [gone, 5000])
    expect(findDeadRelays([gone], before, 10_000)).toEqual({ dead: [], seen: new Map(), nextMs: 700 })
  })
})
