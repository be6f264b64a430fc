import { describe, expect, it } from 'vitest'
import type { RelayState } from '../../src/contract/relay-state.ts'
import type { VerdictFacts } from '../../src/operate/verdict/facts.ts'
import { decideVerdict } from '../../src/operate/verdict/verdict.ts'
import type { CountedRow } from '../../src/storage/operate/count-events.ts'
import type { EventFacts, PauseFacts } from '../../src/storage/operate/event-facts.ts'
import type { RelayFacts } from '../../src/storage/operate/list-relays.ts'
import type { BlockedKey } from '../../src/storage/operate/stopped-lanes.ts'

const nowMs = 1_000_000_000
const noMore = { inLine: false, waiting: false, failed: false }
const relay = (state: Partial<RelayState> = {}, others: Partial<RelayFacts> = {}): RelayFacts =>
  ({
    group: 'default',
    slots: 256,
    topics: null,
    ...others,
    state: { publisher: 'ready', atMs: nowMs, ...state },
  }) as RelayFacts
const lost = { publisher: 'connecting', publisherCause: 'Error: no route < Error: ECONNREFUSED', publisherForMs: 9000 }

function counted(state: CountedRow['state'], ageMs: number, count = 1): Pick<VerdictFacts, 'counted'> {
  const row = { topic: 'orders', state, count, ageMs, dueMs: state === 'ready' ? ageMs : null, example: '7' }
  return { counted: { rows: [row], more: noMore, oldestMs: ageMs } }
}

function retrying(ageMs: number, pause?: Partial<PauseFacts>): Partial<VerdictFacts> {
  const event = {
    id: '7',
    topic: 'orders',
    key: 'k',
    lane: '5',
    status: 'pending',
    readyAtMs: nowMs - ageMs,
    lastError: 'no',
  }
  const pauses = pause === undefined ? [] : [{ topic: null, lane: null, ...pause } as PauseFacts]
  const keys = [{ blockedBy: event as EventFacts } as BlockedKey]
  return { ...counted('retrying', ageMs), blocked: { keys, pauses, uncounted: [] } }
}

const judge = (facts: Partial<VerdictFacts>): ReturnType<typeof decideVerdict> =>
  decideVerdict({
    nowMs,
    lastPublishedAtMs: nowMs - 100,
    firstFailedAtMs: null,
    counted: { rows: [], more: noMore, oldestMs: null },
    blocked: { keys: [], pauses: [], uncounted: [] },
    sighted: [],
    relays: [relay()],
    failed: undefined,
    ...facts,
  })

describe('the verdict', () => {
  it.each<[string, string, Partial<VerdictFacts>]>([
    ['well', 'a young event and a connected relay', counted('ready', 2999)],
    ['unknown', 'a young event whose relay has not started yet', { ...counted('ready', 2999), relays: [] }],
    [
      'unknown',
      'a young event of a topic without a relay',
      { ...counted('ready', 1), relays: [relay({}, { topics: ['bills'] })] },
    ],
    ['unknown', 'a relay that connects for the first time', { relays: [relay({ publisher: 'connecting' })] }],
    ['unknown', 'a relay before its first heartbeat', { relays: [{ ...relay(), state: {} }] }],
    ['warning slow', 'a late event', counted('ready', 3000)],
    ['critical slow', 'a backlog of over a minute', counted('ready', 60_001)],
    [
      'critical slow',
      'an old event that the counts did not reach',
      { ...counted('ready', 5), sighted: [{ topic: 'orders', sinceMs: nowMs - 90_000, example: '1' }] },
    ],
    ['critical unavailable', 'a lost broker without events', { relays: [relay(lost)] }],
    [
      'critical unavailable',
      'a lost broker and the events that it delays',
      { ...counted('ready', 90_000), relays: [relay(lost)] },
    ],
    ['warning retrying', 'a retry', retrying(60_000)],
    ['critical retrying', 'retries of over a minute', retrying(60_001)],
    ['warning paused', 'retries in a paused topic', retrying(90_000, { topic: 'orders' })],
    ['warning paused', 'retries of a paused key', retrying(90_000, { lane: '5' })],
    ['critical retrying paused', 'retries and a pause of another key', retrying(90_000, { lane: '6' })],
  ])('is %s for %s', (expected, _, facts) => {
    const { level, problems } = judge(facts)
    expect([level, ...problems.map(({ cause }) => cause)].join(' ')).toBe(expected)
  })

  it('blames no rate limit of another topic', () => {
    const relays = [relay({ limited: [{ destination: 'bills', perSecond: 5, topics: ['bills'] }] })]
    expect(judge({ ...counted('ready', 9000), relays }).headline).toMatch(/^The relays are behind/)
  })

  it('does not advise a discard while no attempt was counted', () => {
    const uncounted = [{ id: '7', lane: '5', topic: 'orders', tries: 1, forMs: 5000, cause: 'no answer' }]
    expect(judge({ blocked: { keys: [], pauses: [], uncounted } }).problems[0]?.action).toMatch(
      /^Check whether the broker/,
    )
  })

  it('has the beginning and the innermost error of an outage', () => {
    expect(judge({ relays: [relay(lost)] }).problems).toMatchObject([
      { sinceMs: nowMs - 9000, error: 'Error: ECONNREFUSED' },
    ])
  })

  it.each<[string, Partial<VerdictFacts>, string[]]>([
    ['all its relays lost the broker', { relays: [relay(lost), relay({}, { group: 'mails' })] }, ['default']],
    ['one of its relays lost the broker', { relays: [relay(lost, { slots: 128 }), relay({}, { slots: 128 })] }, []],
    ['a backlog shrinks', counted('ready', 90_000, 500), []],
    [
      'nothing was published for a minute',
      { ...counted('ready', 90_000), lastPublishedAtMs: nowMs - 60_000 },
      ['default'],
    ],
  ])('says whether a group has stopped when %s', (_, facts, groups) => {
    expect(judge(facts).problems.flatMap(({ stoppedGroups }) => stoppedGroups)).toEqual(groups)
  })
})
