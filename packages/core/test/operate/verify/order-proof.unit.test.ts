import { describe, expect, it } from 'vitest'
import type { Arrival } from '../../../src/contract/destination-reader.ts'
import { createOrderProof, type OrderProof } from '../../../src/operate/verify/order-proof.ts'
import type { Origin } from '../../../src/operate/verify/list-published.sql.ts'

const keyed = { serialized: false, total: false }

function arrival(id: number, part: { key?: string | null; requeues?: number; destination?: string } = {}): Arrival {
  const { key = 'k', requeues = 0, destination = 'orders' } = part
  const event = {
    eventId: `event-${id}`,
    id: String(id),
    topic: 'orders',
    key,
    type: null,
    attempt: 1,
    requeues,
    createdAt: new Date(0),
    contentType: 'application/json',
    headers: {},
    payload: null,
  }
  return { destination, position: String(id), event }
}

function listed(proof: OrderProof, ...ids: number[]): void {
  for (const id of ids) proof.listed({ eventId: `event-${id}`, topic: 'orders', key: 'k', publishedAt: 'then' })
}

function origin(id: number, part: Partial<Origin> = {}): Origin {
  return {
    eventId: `event-${id}`,
    xid: String(id),
    begunAt: BigInt(id) * 100n,
    committedAt: BigInt(id) * 100n + 50n,
    moved: false,
    ...part,
  }
}

/** A proof of these row ids in this order of arrival. */
function proofOf(ids: readonly number[], rules = keyed): OrderProof {
  const proof = createOrderProof(rules)
  for (const id of ids) proof.arrived(arrival(id))
  listed(proof, ...new Set(ids))
  return proof
}

describe('the order proof', () => {
  it('accepts a complete sequence in order', () => {
    const proof = proofOf([1, 2, 5])
    proof.decide([])
    expect(proof.totals()).toEqual({
      events: 3,
      copies: 3,
      keys: 1,
      keysInOrder: 1,
      gaps: 0,
      outOfOrder: 0,
      undecided: 0,
      duplicates: 0,
      requested: 0,
      foreign: 0,
      unlisted: 0,
    })
    expect(proof.problems(10)).toEqual([])
  })

  it('names published events that the destination does not have', () => {
    const proof = proofOf([1, 3])
    listed(proof, 2)
    expect(proof.totals()).toMatchObject({ gaps: 1, keysInOrder: 0 })
    expect(proof.problems(10)).toEqual([
      { topic: 'orders', key: 'k', gaps: ['event-2'], outOfOrder: [], duplicates: 0 },
    ])
  })

  it('counts duplicates wherever they are, and separately those that an operator requested', () => {
    const proof = createOrderProof(keyed)
    for (const each of [arrival(1), arrival(2), arrival(1), arrival(1, { requeues: 1 }), arrival(3)])
      proof.arrived(each)
    listed(proof, 1, 2, 3)
    proof.decide([])
    expect(proof.totals()).toMatchObject({ events: 3, copies: 5, duplicates: 1, requested: 1, outOfOrder: 0 })
  })

  it('expects no order for requeued events, and none between events without a key', () => {
    const proof = createOrderProof(keyed)
    proof.arrived(arrival(5))
    proof.arrived(arrival(2, { requeues: 1 }))
    proof.arrived(arrival(9, { key: null }))
    proof.arrived(arrival(8, { key: null }))
    expect([proof.inversions, proof.totals().late]).toEqual([[], 1])
  })

  it.each<[string, string, Origin[], { serialized: boolean; total: boolean }]>([
    [
      'out of order',
      'of one transaction',
      [origin(1, { xid: '7', begunAt: 1n }), origin(2, { xid: '7', begunAt: 1n })],
      keyed,
    ],
    ['out of order', 'of which one was committed before the other was begun', [origin(1), origin(2)], keyed],
    ['in order', 'whose transactions overlapped', [origin(1, { committedAt: 201n }), origin(2)], keyed],
    ['undecided', 'whose commits have no time', [origin(1, { committedAt: null }), origin(2)], keyed],
    ['undecided', 'of which one was deleted', [origin(2)], keyed],
    ['in order', 'of which one was scheduled for later', [origin(1, { moved: true }), origin(2)], keyed],
    [
      'out of order',
      'of writers that wait for each other',
      [origin(1, { committedAt: null }), origin(2)],
      { serialized: true, total: false },
    ],
  ])('classifies as %s two events %s', (verdict, _, origins, rules) => {
    const proof = proofOf([2, 1], rules)
    expect(proof.inversions).toHaveLength(1)
    proof.decide(origins)
    expect(proof.totals()).toMatchObject({
      outOfOrder: verdict === 'out of order' ? 1 : 0,
      undecided: verdict === 'undecided' ? 1 : 0,
    })
    const swapped = {
      topic: 'orders',
      key: 'k',
      gaps: [],
      outOfOrder: [{ eventId: 'event-1', behind: 'event-2' }],
      duplicates: 0,
    }
    expect(proof.problems(10)).toEqual(verdict === 'out of order' ? [swapped] : [])
  })

  it('checks each key alone, and with total ordering each destination', () => {
    for (const [total, found] of [
      [false, 0],
      [true, 1],
    ] as const) {
      const proof = createOrderProof({ serialized: false, total })
      proof.arrived(arrival(2, { key: 'a' }))
      proof.arrived(arrival(1, { key: 'b' }))
      proof.arrived(arrival(0, { key: 'a', destination: 'elsewhere' }))
      expect(proof.inversions).toHaveLength(total ? found : 1)
    }
  })

  it('counts events published by someone else, and events that the outbox does not list', () => {
    const proof = createOrderProof(keyed)
    proof.arrived({ destination: 'orders', position: '1', foreign: 'no header' })
    proof.arrived(arrival(4))
    expect(proof.totals()).toMatchObject({ foreign: 1, unlisted: 1, events: 1 })
  })

  it('lists gaps before duplicates, and no more keys than requested', () => {
    const proof = createOrderProof(keyed)
    for (const each of [arrival(1, { key: 'twice' }), arrival(1, { key: 'twice' })]) proof.arrived(each)
    listed(proof, 9)
    expect(proof.problems(10).map(({ key }) => key)).toEqual(['k', 'twice'])
    expect(proof.problems(1)).toHaveLength(1)
  })
})
