import { effect } from '../../core/test/support/consumer-fixture.ts'
import type { Ends } from './both-ends.ts'
import { type Case, inOutbox, oneLost, reportDamage } from './verify-cases.ts'

const reads =
  (name: string, began: string) =>
  ({ billing }: Ends) =>
    billing.pool.query(
      `insert into inbox_billing.sources (broker, name, began, began_at) values ('redis', $1, $2, now())`,
      [name, began],
    )

/** The consumer has a handler for payments, and has received an order but no payment. */
const withoutPayments = {
  ...oneLost,
  first: inOutbox(`topic = 'payments', type = 'paid' where id = 2`),
  last: ({ billing, replica }: Ends) =>
    replica.stop().then(() => billing.started({ handlers: { placed: effect, paid: effect } })),
  counts: { handled: 1 },
}

/** These cases are about whether the consumer was meant to get an absent event. */
export const proofCases: Readonly<Record<string, Case>> = {
  'every event is lost': {
    send: 'a1',
    flags: ['--topic', 'orders'],
    code: 1,
    counts: { missing: 1 },
    report: { silentTopics: ['orders'] },
  },
  'only an unused handler points to a topic': {
    send: 'a1',
    code: 1,
    counts: {},
    report: { otherTopics: ['orders'], needsRepair: false },
    says: /no event of a topic that it is known to read/,
  },
  'a queue is not bound to the topic of a handler': {
    ...withoutPayments,
    code: 1,
    report: { unreceivedTopics: ['payments'], needsRepair: false, replayIds: [] },
    says: /has never received such an event.*--topic/s,
  },
  'the receiver does not list the stream of a handler': {
    ...withoutPayments,
    last: (ends) => withoutPayments.last(ends).then(() => reads('orders', 'oldest')(ends)),
    code: 1,
    report: { unreceivedTopics: ['payments'] },
  },
  'a period has events for which that queue is not bound': {
    ...withoutPayments,
    flags: ['--published-from', '2000-01-01'],
    code: 1,
  },
  'the first event of a handler is still in flight': { ...withoutPayments, flags: ['--grace', '600000'], code: 0 },
  'the operator has left out the topic of an unused handler': {
    ...withoutPayments,
    flags: ['--topic', 'orders'],
    code: 0,
    says: /billing: verified: .*; the topic payments was not compared\n$/,
  },
  'only a repair has brought events of a topic': {
    ...oneLost,
    first: inOutbox(`topic = 'mails' where id = 2`),
    async last({ shop, billing, send, replica }) {
      await shop.cli('repair', '--consumer', `billing=${billing.url}`, '--topic', 'mails', '--yes')
      await replica.drain()
      await send('b2', { topic: `'mails'` })
    },
    code: 0,
    counts: { handled: 2, unknown: 1 },
  },
  'the consumer began later with the oldest message': {
    ...oneLost,
    first: (ends) =>
      inOutbox(`created_at = '2020-01-01', published_at = '2020-01-01' where id = 2`)(ends).then(() =>
        reads('orders', 'oldest')(ends),
      ),
    code: 0,
    counts: { handled: 1, beforeStart: 1 },
    report: { needsRepair: false, isComplete: true },
  },
  'the handler of a lost event is mistyped': {
    ...oneLost,
    first: inOutbox(`type = 'order.paid' where id = 2`),
    last: ({ billing }) => billing.started({ handlers: { 'order.piad': effect } }),
    code: 0,
    counts: { handled: 1, unknown: 1 },
    report: { isComplete: false },
  },
  'the handler of a lost event was rolled back': {
    ...oneLost,
    last: ({ billing, replica }) => replica.stop().then(() => billing.started({ handlers: { paid: effect } })),
    flags: ['--topic', 'orders'],
    code: 1,
    counts: { handled: 1, missing: 1 },
  },
  'damage is reported, and someone has moved the group since': {
    ...oneLost,
    first: reads('orders', 'position'),
    last: reportDamage,
    code: 1,
    counts: { handled: 1, unknown: 1 },
    says: /^(?!.*npx @inorder\/cli discard).*Keep this report.*--give-up unknown/s,
  },
  'damage is reported, someone has moved the group since, and a later loss has left a late event': {
    ...oneLost,
    first: reads('orders', 'position'),
    async last(ends) {
      await ends.send('c1 c2')
      await ends.deliver('c2')
      await reportDamage(ends)
    },
    code: 1,
    counts: { handled: 2, unknown: 1, missing: 1 },
    says: /^(?!.*npx @inorder\/cli discard).*Keep this report.*--give-up unknown/s,
  },
  'a stopped consumer has a report of damage and unknown events, and its topics are named': {
    ...oneLost,
    first: reads('orders', 'position'),
    last: (ends) => reportDamage(ends).then(() => ends.replica.stop()),
    flags: ['--topic', 'orders'],
    code: 1,
    counts: { handled: 1, unknown: 1 },
    says: /Keep this report.*\nFirst pause .*\nThen start billing/s,
  },
  'the consumer does not read a topic': {
    ...oneLost,
    first: inOutbox(`topic = 'mails' where id = 2`),
    code: 0,
    counts: { handled: 1 },
    report: { otherTopics: ['mails'], isComplete: false },
  },
  'it should read that topic': {
    ...oneLost,
    first: inOutbox(`topic = 'mails' where id = 2`),
    flags: ['--topic', 'orders', 'mails'],
    code: 1,
    counts: { handled: 1, missing: 1 },
  },
  'its receiver names a topic of which nothing has arrived': {
    ...oneLost,
    first: inOutbox(`topic = 'mails' where id = 2`),
    last: (ends) =>
      reads(
        'mails',
        'oldest',
      )(ends).then(() => ends.billing.pool.query(`update inbox_billing.sources set read_from = '2020-01-01'`)),
    code: 1,
    counts: { handled: 1, missing: 1 },
  },
  'the consumer continues the group of another program': {
    ...oneLost,
    first: (ends) =>
      inOutbox(`published_at = '2020-01-01' where id = 2`)(ends).then(() => reads('orders', 'position')(ends)),
    code: 0,
    counts: { handled: 1, beforeStart: 1 },
    report: { replayIds: [], needsRepair: false, isComplete: true },
  },
  'the inbox was restored from a backup that is older than its first start': {
    ...oneLost,
    first: reads('orders', 'position'),
    code: 0,
    counts: { handled: 1, unknown: 1 },
    report: { needsRepair: false, isComplete: false },
    says: /A repair copies them only with --published-from/,
  },
}
