import { setTimeout as delay } from 'node:timers/promises'
import type { OutboxEvent } from '@inorder/core'
import type { ConformanceCase } from '../case.ts'
import { equal, expect, hex, within } from '../case-fixture.ts'
import { type DisturbedRun, disturbedRun, gapsOf, lossesOf } from './disturbed-run.ts'
import { type ReceiverFixture, withReceiverFixture } from './receiver-fixture.ts'
import type { ReceiverSubject } from './receiver-subject.ts'

export const receiverCaseNames = {
  gap: 'replicas store the events of a key without a gap',
  loss: 'a batch that was not stored is delivered again',
  wait: 'a batch stays with its receiver while store waits',
  acknowledged: 'a stored event is not delivered to the next connection',
  content: 'an event reaches store byte for byte',
  foreign: 'a foreign message reaches store, and is the same at each delivery',
  abort: 'an abort ends receive',
} as const

const defaultHoldMs = 1000

/**
 * Every case for the receiver of an adapter. None needs a database. Run them one at a time if the subject has
 * `cutConnections`, which affects all.
 *
 * @example
 * for (const { name, skipped, run } of receiverCases(receiverSubject)) test.skipIf(skipped !== undefined)(name, run)
 */
export function receiverCases(subject: ReceiverSubject): Omit<ConformanceCase, 'needs'>[] {
  const names = receiverCaseNames
  // Two cases judge one run. So the case about gaps can leave a lost event to the other, and slow brokers rebalance less.
  let shared: Promise<DisturbedRun> | undefined
  const judging = (judge: (run: DisturbedRun) => void) => () =>
    (shared ??= withReceiverFixture(subject, disturbedRun)).then(judge)
  const playing = (play: (fixture: ReceiverFixture) => Promise<void>) => () => withReceiverFixture(subject, play)
  const noForeign = subject.sendForeign === undefined ? 'the subject has no sendForeign' : undefined
  const cases: [name: string, run: () => Promise<void>, skipped?: string | undefined][] = [
    [names.gap, judging((run) => equal(gapsOf(run), [], 'Events that overtook an event of their key'))],
    [
      names.loss,
      judging((run) =>
        equal(lossesOf(run), [], `Lost events (last error of a connection: ${run.lastFailure ?? 'none'})`),
      ),
    ],
    [names.wait, playing(longWait)],
    [names.acknowledged, playing(acknowledged)],
    [names.content, playing(content)],
    [names.foreign, playing(foreign), noForeign],
    [names.abort, playing(abort)],
  ]
  return cases.map(([name, run, skipped]) => ({
    name,
    skipped,
    run: skipped === undefined ? run : () => Promise.reject(new Error(`Skipped: ${skipped}`)),
  }))
}

function deliveriesOf({ inbox }: ReceiverFixture, { eventId }: OutboxEvent): number {
  return inbox.calls.flatMap(({ messages }) => messages).filter(({ id }) => id === eventId).length
}

/** One replica, because the replicas of some brokers may all read a batch that is not acknowledged. */
async function longWait(fixture: ReceiverFixture): Promise<void> {
  const { subject, failures, event, send, holding, untilStored } = fixture
  const [first, second, third] = [event(), event(), event()]
  fixture.startReplica()
  const hold = await holding(() => send([first]))
  const failuresBefore = failures.length
  await send([second])
  await delay(subject.holdMs ?? defaultHoldMs)
  equal(failures.slice(failuresBefore), [], 'Connections that ended while store waited')
  hold.end('commit')
  await untilStored([first, second])
  // A broker that took the batch back delivers it again before this event.
  await send([third])
  await untilStored([third])
  if (subject.expires !== true) equal(deliveriesOf(fixture, first), 1, 'Deliveries of the event that waited')
}

async function acknowledged(fixture: ReceiverFixture): Promise<void> {
  const { event, send, untilStored } = fixture
  const deliver = (one: OutboxEvent): Promise<void> => send([one]).then(() => untilStored([one]))
  const first = event()
  const stop = fixture.startReplica()
  await deliver(first)
  // The acknowledgement of the last batch may still be in flight at the stop.
  await deliver(event())
  await fixture.quiet()
  await stop()
  const before = deliveriesOf(fixture, first)
  fixture.startReplica()
  await deliver(event())
  equal(deliveriesOf(fixture, first) - before, 0, 'Deliveries of a stored event to the next connection')
}

async function content({ publisher, inbox, event, send, startReplica, until }: ReceiverFixture): Promise<void> {
  const { tombstones, headers } = publisher.capabilities
  const parts: Partial<OutboxEvent>[] = [
    { payload: Uint8Array.from({ length: 256 }, (_, byte) => byte), contentType: 'application/x-protobuf' },
    { payload: Buffer.from('{"b":9007199254740993,  "a":10.00,"c":"é"}') },
    { id: '9223372036854775807', attempt: 3, requeues: 2, createdAt: new Date('2026-01-02T03:04:05.678Z') },
    { key: '', type: null, contentType: 'text/plain; charset=utf-8' },
    { key: null },
    { key: 'schlüssel/🔑 {1}' },
    ...(tombstones ? [{ payload: null }, { payload: new Uint8Array() }, { payload: Buffer.from('null') }] : []),
    ...(headers ? [{ headers: { 'Tenant-Id': 'Ärger & Söhne', empty: '', long: 'x'.repeat(1000) } }] : []),
  ]
  const events = parts.map((part) => event(part))
  for (const one of events) await send([one])
  startReplica()
  await until(`${String(events.length)} messages`, () => inbox.stored.size >= events.length)
  const offered = inbox.calls.flatMap(({ messages }) => messages)
  for (const sent of events) {
    const seen = offered.find(({ id }) => id === sent.eventId)?.event
    expect(seen !== undefined, `the event with the key ${String(sent.key)} to be decoded`, 'no event with its id')
    for (const name of ['id', 'topic', 'key', 'type', 'contentType', 'attempt', 'requeues'] as const)
      equal(seen[name], sent[name], name)
    equal(seen.createdAt.getTime(), sent.createdAt.getTime(), 'createdAt')
    equal(hex(seen.payload), hex(sent.payload), 'Bytes of the payload')
    for (const [name, value] of Object.entries(sent.headers)) equal(seen.headers[name], value, `Header ${name}`)
  }
}

async function foreign(fixture: ReceiverFixture): Promise<void> {
  const { subject, topic, inbox, event, send, holding, until, untilStored } = fixture
  fixture.startReplica()
  const hold = await holding(() => subject.sendForeign?.(topic, 'first foreign message'))
  const decoded = inbox.calls.flatMap(({ messages }) => messages.flatMap((message) => message.event ?? []))
  equal(decoded, [], 'Events that were decoded from a foreign message')
  hold.end('abort')
  await until('the foreign message to be delivered again', () => inbox.stored.size > 0)
  equal([...inbox.stored.keys()], [...hold.ids], 'raw of the second delivery')
  await subject.sendForeign?.(topic, 'second foreign message')
  await until('another foreign message with another raw', () => inbox.stored.size > 1)
  const next = event()
  await send([next])
  await untilStored([next])
}

async function abort(fixture: ReceiverFixture): Promise<void> {
  const { subject, topic, name, patienceMs, event, send, holding, untilStored } = fixture
  const [first, second] = [event(), event()]
  const stopIdle = fixture.startReplica()
  await send([first])
  await untilStored([first])
  await fixture.quiet()
  await stopIdle()

  const stopStoring = fixture.startReplica()
  await holding(() => send([second]))
  await stopStoring()

  for (const when of ['before the call', 'while it connects']) {
    const connection = new AbortController()
    const { signal } = connection
    if (when === 'before the call') connection.abort()
    const ended = subject
      .createReceiver(topic)
      .receive({ name, signal, store: (batch) => fixture.inbox.store(batch, connection) })
    connection.abort()
    await within(Promise.allSettled([ended]), patienceMs, `receive to end after an abort ${when}`)
  }
}
