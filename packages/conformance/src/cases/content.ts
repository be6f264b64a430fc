import type { OutboxEvent } from '@inorder/core'
import type { CaseDefinition } from '../case.ts'
import { equal, expect, hex, idsOf, type CaseFixture, why } from '../case-fixture.ts'
import type { Delivered } from '../subject.ts'

/** Numbers, spaces and key order that a parser would change, and a text with more bytes than characters. */
const exactTexts = [
  '{"account":9007199254740993,"amount":10.00,"ratio":0.10000000000000000001,"big":1e400}',
  '{"b":2,"a":1,  "c":"é"}',
  '{"a":1,"a":2}',
  ' "\\u0000" \n',
]

/** Content that some brokers, or their clients, change. */
const unusual: readonly [what: string, part: Partial<OutboxEvent>][] = [
  ['a header with a colon in its name', { headers: { ':authority': 'shop.example' } }],
  ['a header with a space in its name', { headers: { 'two words': 'x' } }],
  ['a header whose name is not ASCII', { headers: { schlüssel: 'x' } }],
  ['a header with a line break', { headers: { lines: 'one\r\ntwo' } }],
  ['a header with a control character', { headers: { bell: 'a\u0007b' } }],
  ['a header with spaces around it', { headers: { padded: ' x ' } }],
  ['forty headers', { headers: Object.fromEntries(Array.from({ length: 40 }, (_, n) => [`h${String(n)}`, 'x'])) }],
  ['a key of 1,024 characters', { key: 'k'.repeat(1024) }],
  ['a key with stars, dots and a line break', { key: 'a.*.>\n' }],
  ['a payload with a control character', { payload: Buffer.from('a\u0007b') }],
  ['no payload', { payload: null }],
  ['the first time that a row can have', { createdAt: new Date(Date.UTC(-4713, 0, 1)) }],
  ['the last time that a Date can have', { createdAt: new Date(8.64e15) }],
]

/** Content arrives unchanged. */
export const contentCases: readonly CaseDefinition[] = [
  {
    // If a publisher fails this case, payloads go through a text encoding.
    name: 'every byte of a payload arrives unchanged',
    needs: [],
    async play(fixture) {
      const payloads = [
        Uint8Array.from({ length: 256 }, (_, byte) => byte),
        Uint8Array.of(0, 0, 0, 0, 7, 0xff, 0xfe, 0x80),
      ]
      for (const payload of payloads) {
        const seen = await deliver(fixture, fixture.event({ payload, contentType: 'application/x-protobuf' }))
        equal(hex(seen.payload), hex(payload), 'Bytes of the payload')
      }
    },
  },
  {
    // If a publisher fails this case, JSON is parsed and written again: 9007199254740993 becomes another number.
    name: 'text that a parser would change arrives byte for byte',
    needs: [],
    async play(fixture) {
      for (const text of exactTexts) {
        const seen = await deliver(fixture, fixture.event({ payload: Buffer.from(text) }))
        equal(seen.payload === null ? null : Buffer.from(seen.payload).toString(), text, 'Text of the payload')
      }
    },
  },
  {
    // If a publisher fails this case, payloads are cut at a buffer size.
    name: 'a payload of 1 MB arrives complete',
    needs: [],
    exempts: ({ maxEventBytes }) =>
      maxEventBytes < 1_000_000 ? `maxEventBytes is ${String(maxEventBytes)}` : undefined,
    async play(fixture) {
      // Valid JSON for its content type: an adapter may encode it differently from invalid JSON.
      const payload = Buffer.from(JSON.stringify('x'.repeat(999_998)))
      const seen = await deliver(fixture, fixture.event({ payload }))
      expect(
        seen.payload !== null && payload.equals(seen.payload),
        '1,000,000 unchanged bytes',
        seen.payload?.byteLength,
      )
    },
  },
  {
    // If a publisher fails this case, a deletion arrives as an empty value.
    name: 'a tombstone, an empty payload and the text null stay distinct',
    needs: [],
    exempts: ({ tombstones }) => (tombstones ? undefined : 'the broker has no tombstones'),
    async play(fixture) {
      for (const payload of [null, new Uint8Array(), Buffer.from('null')]) {
        const seen = await deliver(fixture, fixture.event({ payload }))
        equal(hex(seen.payload), hex(payload), 'Payload')
      }
    },
  },
  {
    // If a publisher fails this case, names change their case, or empty values vanish.
    name: 'headers arrive unchanged',
    needs: [],
    exempts: ({ headers }) => (headers ? undefined : 'the broker has no headers'),
    async play(fixture) {
      const headers = {
        traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01',
        'Tenant-Id': 'Ärger & Söhne',
        empty: '',
        long: 'x'.repeat(1000),
      }
      const seen = await deliver(fixture, fixture.event({ headers }))
      for (const [name, value] of Object.entries(headers)) equal(seen.headers[name], value, `Header ${name}`)
    },
  },
  {
    // If a publisher fails this case, consumers cannot drop duplicates or tell keys apart.
    name: 'the identity of an event arrives unchanged',
    needs: [],
    async play(fixture) {
      const createdAt = new Date('2026-01-02T03:04:05.678Z')
      const parts: Partial<OutboxEvent>[] = [
        { key: 'customer-9', type: 'order.placed', id: '9223372036854775807', attempt: 3, requeues: 2, createdAt },
        { key: '', type: null, contentType: 'text/plain; charset=utf-8' },
        { key: null },
        { key: 'schlüssel/🔑 {1}' },
      ]
      for (const part of parts) {
        const event = fixture.event(part)
        const seen = await deliver(fixture, event)
        for (const name of ['eventId', 'id', 'topic', 'key', 'type', 'contentType', 'attempt', 'requeues'] as const) {
          equal(seen[name], event[name], name)
        }
        equal(seen.createdAt.getTime(), event.createdAt.getTime(), 'createdAt')
      }
    },
  },
  {
    // If a publisher fails this case, the client throws at an odd header and the key is blocked forever.
    name: 'an unusual event arrives complete or fails permanently, as validate says',
    needs: [],
    async play(fixture) {
      const { publisher, publish, read } = fixture
      for (const [what, part] of unusual) {
        const event = fixture.event(part)
        const rejection = publisher.validate?.(event)
        const result = await publish([event])
        const arrived = (await read([event])).find(({ eventId }) => eventId === event.eventId)
        if (publisher.validate !== undefined)
          equal(result.acknowledged, rejection === undefined ? 1 : 0, `Acknowledged of ${what} (${why(result)})`)
        if (result.acknowledged === 0) {
          equal(result.failure?.kind, 'permanent', `Kind of the failure of ${what} (${why(result)})`)
          expect(arrived === undefined, `${what} not to be delivered`, arrived)
          continue
        }
        expect(arrived !== undefined, `${what} to be delivered`, arrived)
        equal(arrived.key, event.key, `Key of an event with ${what}`)
        if (publisher.capabilities.tombstones || event.payload !== null)
          equal(hex(arrived.payload), hex(event.payload), `Payload of an event with ${what}`)
        if (publisher.capabilities.headers)
          for (const [name, value] of Object.entries(event.headers)) equal(arrived.headers[name], value, what)
      }
    },
  },
  {
    // If a publisher fails this case, duplicates are dropped by their content, so the events on, off and on lose the last one.
    name: 'events with equal content are all delivered',
    needs: [],
    async play({ event, publishAll, read }) {
      const events = [1, 2, 3].map(() => event({ payload: Buffer.from('{"tick":1}') }))
      for (const one of events) await publishAll([one])
      equal(idsOf(await read(events)), idsOf(events), 'Delivered events')
    },
  },
  {
    // If a publisher fails this case, an operator's requeue is dropped silently.
    name: 'a requeued event is delivered again',
    needs: [],
    async play({ event, publishAll, read }) {
      const first = event()
      await publishAll([first])
      await publishAll([{ ...first, requeues: 1 }])
      await publishAll([{ ...first, requeues: 2 }])
      const delivered = (await read([first])).map(({ eventId, requeues }) => [eventId, requeues])
      equal(
        delivered,
        [0, 1, 2].map((requeues) => [first.eventId, requeues]),
        'Deliveries with their requeues',
      )
    },
  },
]

/** Publishes one event and returns it as a consumer receives it. A case has one topic, in one partition or several. */
async function deliver(fixture: CaseFixture, event: OutboxEvent): Promise<Delivered> {
  const result = await fixture.publish([event])
  equal(result.acknowledged, 1, `Acknowledged events (${why(result)})`)
  const seen = (await fixture.read([event])).findLast(({ eventId }) => eventId === event.eventId)
  expect(seen !== undefined, 'the event at the broker', 'nothing')
  return seen
}
