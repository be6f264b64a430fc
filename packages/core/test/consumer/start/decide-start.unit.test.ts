import { describe, expect, it } from 'vitest'
import { decideStart } from '../../../src/consumer/start/decide-start.ts'
import type { Start, StartQuestion, TopicDeployment } from '../../../src/consumer/start/start-facts.ts'

type Facts = Parameters<typeof decideStart>[1]
type Case = readonly [situation: string, outcome: string, given: Partial<Facts & StartQuestion>]

const now = Date.UTC(2027, 0, 9)
const ago = (minutes: number): number => now - 60_000 * minutes
const begunAgo = (minutes: number): string => `7@${String(ago(minutes))}000`
const [day, unknownPast, unnamed] = [1440, '0@1767312379536123', 'unnamed']

/** A deployment that has had a handler for `orders` since so many minutes. */
function deployed(minutes: number, more: Partial<TopicDeployment> = {}): TopicDeployment {
  const handlers = { named: { orders: true }, otherwise: false, decidesStart: true } as const
  return { handlers, reads: true, since: ago(minutes), until: null, ...more }
}
const withoutHandler = { handlers: { named: { bills: true }, otherwise: false, decidesStart: true } } as const
const ofVersion012 = { handlers: { named: { orders: true }, otherwise: false } }

const waiting: Start = { waits: true, reason: 'joined late', skipsBefore: null }
const handling: Start = { waits: false, reason: 'was there', skipsBefore: null }
const startNow = (joinedAt: number): number => joinedAt

/** Unless a case says otherwise, the topic began 30 minutes ago, the consumer 10 minutes ago, and the first event has not arrived. */
const usual: Facts & StartQuestion = {
  topic: 'orders',
  origin: begunAgo(30),
  createdAt: now,
  startAt: undefined,
  now,
  stored: null,
  isBackfilled: false,
  hasFirst: false,
  deployments: [deployed(10)],
  types: [null],
  firstArrivedAt: now,
  chosen: null,
  beganAtOldest: true,
  wasNeverLate: false,
  hasEarlierPast: false,
  firstCreatedAt: now,
  hasYoungTopic: false,
  waitsForUnnamed: false,
  waitsForSome: false,
  handlesSome: false,
  handlesUnnamed: false,
  hasUndecidedFirst: false,
}

function outcomeOf(given: Case[2]): string {
  const all = { ...usual, ...given }
  const { waits, reason, skipsBefore } = decideStart(all, all)
  const skips = skipsBefore === null ? '' : `, from ${String((now - skipsBefore) / 60_000)} minutes ago`
  return waits ? 'waits' : `${reason}${skips}`
}

/** The consumer has run for a day, and has had the handler for 10 minutes. */
const furtherTopic = { deployments: [deployed(day, { ...withoutHandler, until: ago(10) }), deployed(10)] }

// biome-ignore format: Each case is one row of a table.
const cases: Readonly<Record<string, readonly Case[]>> = {
  'an undecided origin': [
    ['the consumer came after the topic', 'waits', {}],
    ['the consumer came before the topic', 'was there', { deployments: [deployed(31)] }],
    ['an earlier deployment had the handler at the beginning', 'was there', { deployments: [deployed(40, { until: ago(20) }), deployed(20)] }],
    ['the topic began between two deployments with its handler', 'waits', { deployments: [deployed(50, { until: ago(40) }), deployed(10)] }],
    ['the consumer had the handler, but did not read the stream', 'waits', { deployments: [deployed(40, { reads: false }), deployed(10)] }],
    ['the consumer gets a further topic that has a past', 'waits', furtherTopic],
    ['the past of the topic is unknown', 'waits', { origin: unknownPast, deployments: [deployed(10 * day)], hasFirst: true }],
    ['the consumer handles another producer of the topic', 'waits', { handlesSome: true }],
    ['a new producer begins while the consumer waits for another', 'was there', { origin: begunAgo(1), waitsForSome: true }],
    ['the first event has arrived', 'first event', { hasFirst: true }],
    ['the first event is one hour older than the consumer', 'first event', { hasFirst: true, origin: begunAgo(70) }],
    ['the first event is over an hour older than the consumer', 'waits', { hasFirst: true, origin: begunAgo(71) }],
    ['a running consumer gets all events of a younger topic', 'first event', { ...furtherTopic, hasFirst: true, origin: begunAgo(600) }],
    ['a backfill has covered it', 'backfill', { isBackfilled: true, origin: unknownPast }],
  ],
  'a clock of the outbox that is ten minutes ahead': [
    ['the consumer came five minutes after the topic', 'waits', { origin: begunAgo(15 - 10), createdAt: ago(-10) }],
    ['the consumer came after the topic, and gets one of its first messages', 'waits', { origin: begunAgo(2 - 10), createdAt: ago(2 - 10), deployments: [deployed(1)] }],
    ['the consumer came five minutes before the topic', 'first event', { origin: begunAgo(5 - 10), createdAt: ago(-10), hasFirst: true }],
    ['the consumer came a day before the topic', 'was there', { origin: begunAgo(5 - 10), createdAt: ago(-10), deployments: [deployed(day)] }],
  ],
  'a clock of the outbox that is ten minutes behind': [
    ['the consumer came five minutes before the topic', 'first event', { origin: begunAgo(5 + 10), createdAt: ago(10), hasFirst: true }],
  ],
  'a stored decision': [
    ['the consumer handles the origin, and no reason is left', 'was there', { stored: handling, origin: unknownPast }],
    ['the consumer handles the origin, and gets startAt', 'was there', { stored: handling, startAt: startNow }],
    ['it waits, and nothing has changed', 'waits', { stored: waiting }],
    ['it waits, and only the clocks now say that it was there', 'waits', { stored: waiting, deployments: [deployed(31)] }],
    ['it waits, and the first event arrives', 'first event', { stored: waiting, hasFirst: true }],
    ['it waits, and gets a backfill', 'backfill', { stored: waiting, isBackfilled: true }],
    ['it waits, and gets startAt', 'startAt', { stored: waiting, startAt: () => null }],
  ],
  'the option startAt': [
    ['the consumer is late', 'startAt, from 10 minutes ago', { startAt: startNow }],
    ['the consumer has missed nothing', 'first event', { startAt: startNow, hasFirst: true }],
    ['the consumer continues a group', 'startAt', { startAt: startNow, beganAtOldest: false }],
    ['a further topic begins with its deployment', 'startAt, from 10 minutes ago', { ...furtherTopic, startAt: startNow }],
    ['the deployment before a further topic still ran when the topic arrived', 'startAt, from 10 minutes ago', { deployments: [deployed(day, { ...withoutHandler, until: ago(5) }), deployed(10)], startAt: startNow, firstArrivedAt: ago(9) }],
    ['the events have waited for their handler', 'startAt, from 1440 minutes ago', { ...furtherTopic, startAt: startNow, firstArrivedAt: ago(20) }],
    ['it is gone, but has decided another origin', 'startAt, from 5 minutes ago', { chosen: { waits: false, reason: 'startAt', skipsBefore: ago(5) } }],
  ],
  'a consumer that began with an earlier version': [
    ['version 0.12 has found it not late', 'version 0.12', { deployments: [deployed(10, ofVersion012)], wasNeverLate: true, origin: unknownPast }],
    ['version 0.12 has received the topic', 'version 0.12', { deployments: [deployed(20, { ...ofVersion012, until: ago(5) }), deployed(5)], firstArrivedAt: ago(6) }],
    ['the topic waits, and begins anew because its events had expired', 'waits', { deployments: [deployed(31)], hasFirst: true, waitsForUnnamed: true, waitsForSome: true }],
    ['version 0.12 has stopped before any message', 'waits', { deployments: [deployed(20, { ...ofVersion012, until: ago(5) }), deployed(5)] }],
    ['version 0.12 has stored a wait for the topic', 'waits', { deployments: [deployed(10, ofVersion012)], waitsForSome: true }],
    ['it ran before deployments were recorded', 'version 0.12', { hasEarlierPast: true, origin: unknownPast }],
    ['it ran before that record, and gets a further topic', 'waits', { ...furtherTopic, hasEarlierPast: true }],
    ['its producer is migrated', 'version 0.12', { origin: unknownPast, handlesUnnamed: true }],
    ['its producer is migrated before an event has had its turn', 'version 0.12', { origin: unknownPast, hasUndecidedFirst: true }],
    ['the same, but the first events are a day old', 'waits', { origin: unknownPast, hasUndecidedFirst: true, firstCreatedAt: ago(day), handlesSome: true }],
    ['it has missed the beginning of a migrated producer', 'waits', { handlesUnnamed: true }],
  ],
  'a message without an origin': [
    ['it has a high row id', 'waits', { origin: unnamed }],
    ['it has a high row id, and the consumer has begun another topic with a low row id', 'version 0.12', { origin: unnamed, hasYoungTopic: true }],
    ['it has a low row id', 'version 0.12', { origin: unnamed, hasFirst: true }],
    ['it has a low row id, but is a day old', 'waits', { origin: unnamed, hasFirst: true, firstCreatedAt: ago(day) }],
    ['a low row id follows while the consumer waits', 'waits', { origin: unnamed, hasFirst: true, stored: waiting }],
    ['it is of a further topic', 'version 0.12', { origin: unnamed, ...furtherTopic }],
    ['it is of a further topic whose other messages wait', 'waits', { origin: unnamed, ...furtherTopic, waitsForSome: true }],
    ['an old relay runs beside newer relays', 'version 0.12', { origin: unnamed, handlesSome: true }],
    ['it is a day older than a consumer that handles newer messages', 'waits', { origin: unnamed, handlesSome: true, createdAt: ago(day) }],
  ],
}

describe.each(Object.entries(cases))('with %s', (_, rows) => {
  it.each(rows)('if %s, the decision is "%s"', (__, outcome, given) => {
    expect(outcomeOf(given)).toBe(outcome)
  })
})

it('a wait that continues is the stored object, so that no probe writes to the inbox', () => {
  expect(decideStart(usual, { ...usual, stored: waiting })).toBe(waiting)
})
