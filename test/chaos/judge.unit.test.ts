import { describe, expect, test } from 'vitest'
import { countAnswers } from './attempts.ts'
import type { Booking } from './business-rows.ts'
import type { Arrival } from './duplicates.ts'
import type { EventState } from './event-states.ts'
import type { Evidence } from './evidence.ts'
import { judge } from './judge.ts'
import type { LedgerEvent, LedgerTransaction } from './ledger.ts'

// Two keys. On `k` the transactions A, B and C follow each other; on `m` D and E overlap.
const moments: Record<string, { lane: string; sentAt: number; committedAt: number }> = {
  A: { lane: 'k', sentAt: 10, committedAt: 20 },
  B: { lane: 'k', sentAt: 30, committedAt: 40 },
  C: { lane: 'k', sentAt: 50, committedAt: 60 },
  D: { lane: 'm', sentAt: 10, committedAt: 40 },
  E: { lane: 'm', sentAt: 20, committedAt: 30 },
}

function event(eventId: string, change: Partial<LedgerEvent> = {}): LedgerEvent {
  const { lane = 'k', sentAt = 0 } = moments[eventId] ?? {}
  return {
    eventId,
    payload: `bytes of ${eventId}`,
    lane,
    sentAt,
    delayed: false,
    withdrawn: false,
    deadly: false,
    ...change,
  }
}

function transaction(name: string, change: Partial<LedgerTransaction> = {}): LedgerTransaction {
  const committedAt = moments[name]?.committedAt ?? null
  return { tx: name, events: [event(name)], outcome: 'committed', committedAt, ...change }
}

const written = Object.keys(moments)

function bookings(change: Record<string, string[]> = {}): Map<string, Booking> {
  return new Map(written.map((name) => [name, { eventIds: change[name] ?? [name], committedAt: 0n }]))
}

function states(change: Record<string, Partial<EventState>> = {}, eventIds: readonly string[] = written): EventState[] {
  return eventIds.map((eventId) => ({
    eventId,
    status: 'published',
    attempts: 0,
    rejected: 0,
    unknown: 0,
    publishedAt: 1000n,
    ...change[eventId],
  }))
}

function arriving(order: string, relay = 'relay-1', at = 900n): Arrival[] {
  return Array.from(order, (eventId) => ({ eventId, payload: `bytes of ${eventId}`, relay, at }))
}

function evidence(change: Partial<Evidence> = {}): Evidence {
  return {
    campaign: 'constructed',
    seed: 1,
    seconds: 1,
    transactions: written.map((name) => transaction(name)),
    bookings: bookings(),
    arrivals: arriving('ABCDE'),
    states: states(),
    answers: countAnswers(),
    faults: [],
    departures: [],
    stopped: new Map(),
    failovers: [],
    writerErrors: {},
    quietMs: 0,
    unexpected: [],
    ...change,
  }
}

const broken = (change: Partial<Evidence>): readonly string[] => judge(evidence(change)).broken

test('the judge accepts a clean campaign', () => {
  expect(judge(evidence())).toMatchObject({ ok: true, broken: [], events: 5, deliveries: 5, duplicates: 0 })
})

describe('the judge of payloads', () => {
  const carrying = (eventId: string, payload: string): Arrival => ({ eventId, payload, relay: 'relay-1' })

  test('reports two events whose payloads are swapped', () => {
    const arrivals = [carrying('A', 'bytes of B'), carrying('B', 'bytes of A'), ...arriving('CDE')]
    expect(broken({ arrivals })).toEqual([
      '2 delivered with a wrong payload: A by relay-1 (that of B), B by relay-1 (that of A)',
    ])
  })

  test('reports a duplicate that lost its payload', () => {
    expect(judge(evidence({ arrivals: [...arriving('ABCDE'), carrying('E', 'null')] })).wrongPayloads).toBe(1)
  })
})

describe('the judge of committed events', () => {
  test('reports a committed event that the broker never received as lost', () => {
    expect(broken({ arrivals: arriving('ACDE') })).toEqual(['1 lost: B (k, published)'])
  })

  test('reports a lost event even when its writer does not know about the commit', () => {
    const unknown = transaction('B', { outcome: 'unknown', committedAt: null })
    const transactions = ['A', 'C', 'D', 'E'].map((name) => transaction(name)).concat(unknown)
    expect(broken({ transactions })).toEqual([])
    expect(judge(evidence({ transactions, arrivals: arriving('ACDE') })).lost).toBe(1)
  })

  test('treats a transaction that the database does not have as not committed', () => {
    const transactions = [...written.map((name) => transaction(name)), transaction('F', { outcome: 'unknown' })]
    expect(broken({ transactions })).toEqual([])
    expect(broken({ transactions, arrivals: arriving('ABCDEF') })).toEqual(['1 delivered and never committed: F'])
  })

  test.each<[string, Partial<LedgerTransaction>]>([
    ['that was rolled back', { outcome: 'rolled-back' }],
    ['whose savepoint was rolled back', { events: [event('F', { withdrawn: true })] }],
  ])('reports a delivered event %s', (_, change) => {
    const transactions = [...written.map((name) => transaction(name)), transaction('F', change)]
    const existing = bookings()
    if (change.outcome === undefined) existing.set('F', { eventIds: [], committedAt: 0n })
    expect(broken({ transactions, bookings: existing })).toEqual([])
    expect(broken({ transactions, bookings: existing, arrivals: arriving('ABCDEF') })).toEqual([
      '1 delivered and never committed: F',
    ])
  })

  test('reports an event without its business row, and a business row without its event', () => {
    const existing = bookings()
    existing.delete('E')
    expect(broken({ bookings: existing }).join()).toContain('E has no business row')
    expect(broken({ states: states().slice(0, 4) }).join()).toContain('E has no row')
  })

  test('reports a commit that the database forgot', () => {
    const transactions = [...written.map((name) => transaction(name)), transaction('F')]
    expect(broken({ transactions })).toEqual(['1 transactions that the database forgot: F'])
  })

  test('allows a failover to forget a commit, delivered or not', () => {
    const transactions = [...written.map((name) => transaction(name)), transaction('F')]
    const failovers = [{ cutAt: 500n, until: 1000n }]
    const verdict = judge(evidence({ transactions, failovers, arrivals: arriving('FABCDE') }))
    expect(verdict).toMatchObject({ broken: [], forgotten: 1, events: 5 })
  })
})

describe('the judge of order', () => {
  test('reports an event that was delivered before an earlier commit', () => {
    expect(broken({ arrivals: arriving('ACBDE') })).toEqual(['1 delivered before an earlier one: C before B (k)'])
  })

  test('expects events of one transaction in order', () => {
    const events = ['B', 'X', 'Y'].map((name) => event(name, { lane: 'k', sentAt: 30 }))
    const transactions = written.map((name) => (name === 'B' ? transaction(name, { events }) : transaction(name)))
    const all = { transactions, bookings: bookings({ B: ['B', 'X', 'Y'] }), states: states({}, [...written, 'X', 'Y']) }
    expect(broken({ ...all, arrivals: arriving('ABXYCDE') })).toEqual([])
    expect(broken({ ...all, arrivals: arriving('ABYXCDE') })).toEqual([
      '1 delivered before an earlier one: Y before X (k)',
    ])
  })

  const updating = (versions: Record<string, number>, change: Partial<LedgerTransaction> = {}): LedgerTransaction[] =>
    written.map((name) => transaction(name, { events: [event(name, { version: versions[name] })], ...change }))

  test.each([{}, { D: 1 }, { E: 1 }])(
    'expects no order between overlapping transactions unless both update the row: %o',
    (versions) => {
      for (const order of ['ABCDE', 'ABCED'])
        expect(broken({ transactions: updating(versions), arrivals: arriving(order) })).toEqual([])
    },
  )

  test('expects overlapping transactions in the order of their updates, whichever of them enqueued first', () => {
    const transactions = updating({ E: 1, D: 2 })
    expect(broken({ transactions, arrivals: arriving('ABCED') })).toEqual([])
    expect(broken({ transactions })).toEqual(['1 delivered before an earlier one: D before E (m)'])
  })

  test('expects the order of the updates across an event without an update, even if no writer knows of its commit', () => {
    const transactions = updating({ A: 1, C: 2 }, { outcome: 'unknown', committedAt: null })
    expect(broken({ transactions, arrivals: arriving('CBADE') })).toEqual([
      '1 delivered before an earlier one: C before A (k)',
    ])
  })

  test('reports an event once if it overtakes both an earlier commit and an earlier update', () => {
    expect(judge(evidence({ transactions: updating({ B: 1, C: 2 }), arrivals: arriving('ACBDE') })).outOfOrder).toBe(1)
  })

  test('expects no event to wait for a commit that its writer does not know about', () => {
    const unknown = transaction('B', { outcome: 'unknown', committedAt: null })
    const transactions = ['A', 'C', 'D', 'E'].map((name) => transaction(name)).concat(unknown)
    expect(broken({ transactions, arrivals: arriving('ACBDE') })).toEqual([])
    expect(broken({ transactions, arrivals: arriving('BACDE') })).not.toEqual([])
  })

  test('ignores the position of a scheduled event', () => {
    const transactions = written.map((name) => transaction(name, { events: [event(name, { delayed: name === 'B' })] }))
    expect(broken({ transactions, arrivals: arriving('ACBDE') })).toEqual([])
  })

  test('does not treat an event as late because of a duplicate', () => {
    const departures = [{ relay: 'relay-1', how: 'killed', at: 950n } as const]
    expect(broken({ arrivals: arriving('ABCDEA'), departures })).toEqual([])
  })
})

describe('the judge of duplicates', () => {
  const duplicate = { arrivals: [...arriving('ABCDE'), ...arriving('A', 'relay-2', 980n)] }

  test('reports an unexplained one', () => {
    expect(broken(duplicate)).toEqual(['1 delivered again without a reason: A by relay-2'])
  })

  test('accepts those of events that a killed relay had not settled', () => {
    const departures = [{ relay: 'relay-1', how: 'killed', at: 950n } as const]
    expect(judge(evidence({ ...duplicate, departures }))).toMatchObject({ broken: [], duplicates: 1, unexplained: 0 })
    const settled = states({ A: { publishedAt: 940n } })
    expect(broken({ ...duplicate, departures, states: settled })).toHaveLength(1)
  })

  test('accepts those of events in flight when a lease was lost, and no later ones', () => {
    const lost = { relay: 'relay-1', how: 'lost its lease', at: 850n } as const
    expect(broken({ ...duplicate, departures: [{ ...lost, until: 950n }] })).toEqual([])
    expect(broken({ ...duplicate, departures: [{ ...lost, until: 890n }] })).toHaveLength(1)
  })

  test('accepts one for each event of an unknown outcome', () => {
    const answers = countAnswers()
    answers.add('relay-1', { acknowledged: [], failure: 'unknown', failed: ['A'] })
    expect(broken({ ...duplicate, answers })).toEqual([])
    expect(broken({ answers, arrivals: arriving('ABCDEAA') })).toHaveLength(1)
  })

  test('accepts those of outcomes that a failover forgot, of any relay', () => {
    const failovers = [{ cutAt: 800n, until: 1000n }]
    expect(broken({ ...duplicate, failovers })).toEqual([])
    expect(broken({ ...duplicate, failovers, states: states({ A: { publishedAt: 790n } }) })).toHaveLength(1)
  })
})

describe('the judge of rows', () => {
  test.each<[string, Partial<EventState>]>([
    ['was not published', { status: 'pending', publishedAt: undefined }],
    ['has failed', { status: 'failed', publishedAt: undefined }],
    ['has an unexplained attempt', { attempts: 1, rejected: 1 }],
  ])('reports one that %s', (_, change) => {
    expect(broken({ states: states({ B: change }) })).toHaveLength(1)
  })

  test('reports a rejection that was not counted, unless its relay stopped', () => {
    const answers = countAnswers()
    answers.add('relay-1', { acknowledged: [], failure: 'rejected', failed: ['B'] }, 900n)
    expect(broken({ answers })).toHaveLength(1)
    expect(broken({ answers, departures: [{ relay: 'relay-1', how: 'killed', at: 950n }] })).toEqual([])
    expect(broken({ answers, states: states({ B: { attempts: 1, rejected: 1 } }) })).toEqual([])
  })

  test('accepts an unknown outcome as one attempt or none, and never as two', () => {
    const answers = countAnswers()
    answers.add('relay-1', { acknowledged: [], failure: 'unknown', failed: ['B'] })
    expect(broken({ answers })).toEqual([])
    expect(broken({ answers, states: states({ B: { attempts: 1, unknown: 1 } }) })).toEqual([])
    expect(broken({ answers, states: states({ B: { attempts: 2, unknown: 2 } }) })).toHaveLength(1)
  })

  test('reports an outage that cost an attempt', () => {
    const answers = countAnswers()
    answers.add('relay-1', { acknowledged: [], failure: 'unavailable', failed: ['B'] })
    expect(broken({ answers, states: states({ B: { attempts: 1 } }) })).toHaveLength(1)
  })

  test('expects an event that crashes its relay to fail, and does not count it as lost', () => {
    const transactions = written.map((name) => transaction(name, { events: [event(name, { deadly: name === 'B' })] }))
    const arrivals = arriving('ACDE')
    expect(broken({ transactions, arrivals, states: states({ B: { status: 'failed', attempts: 1 } }) })).toEqual([])
    expect(broken({ transactions, arrivals })).not.toEqual([])
  })
})

test('the judge reports events published by a stopped relay', () => {
  expect(broken({ stopped: new Map([['relay-1', 2000n]]) })).toEqual([])
  const late = [...arriving('ABCD'), ...arriving('E', 'relay-1', 9000n)]
  expect(broken({ stopped: new Map([['relay-1', 2000n]]), arrivals: late })).toEqual([
    '1 published after its relay had stopped: E by relay-1',
  ])
})

test('the judge reports errors of writers that are not about the connection', () => {
  expect(
    broken({ writerErrors: { ECONNRESET: 3, '57P01': 1, '25006': 2, '25P03': 1, 'timeout exceeded': 1 } }),
  ).toEqual([])
  expect(broken({ writerErrors: { '40P01': 2, SCHEMA_MISSING: 1 } })).toEqual([
    '2 errors of writers that are not about the connection: 40P01 2 times, SCHEMA_MISSING 1 times',
  ])
})

test('the judge reports faults that a campaign did not expect, and those that its preset adds', () => {
  expect(judge(evidence({ unexpected: ['a lock'] }), ['and more']).broken).toEqual(['a lock', 'and more'])
})
