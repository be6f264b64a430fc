// Gives a consumer one large message and a small one, restarts it, and ends. A test runs this program with a small heap.
import { once } from 'node:events'
import pg from 'pg'
import { rawBytes } from '../../src/entries/adapter.ts'
import { createConsumer } from '../../src/entries/consumer.ts'
import { fromPg, readWireHeaders, type ReceivedMessage, type Receiver } from '../../src/index.ts'
import { gate } from './gate.ts'

const [connectionString, kind = '', mebibytes] = process.argv.slice(2)

/** How the data of a message begins, what fills it, and how it ends. */
const contents: Record<string, [string, string, string]> = {
  'control characters': ['"', '\u0001', '"'],
  'empty objects': ['[', '{},', '{}]'],
}

function messageOf(id: string, form: string, bytes: number): ReceivedMessage {
  const [open, filler, close] = contents[form] ?? ['"', 'x', '"']
  const body = Buffer.concat([
    Buffer.from(`{"specversion":"1.0","source":"shop","type":"placed","id":"${id}","data":${open}`),
    Buffer.alloc(bytes, filler),
    Buffer.from(`${close}}`),
  ])
  const ofRelay = {
    eventId: '00000000-0000-4000-8000-000000000001',
    id: '1',
    topic: 'orders',
    key: null,
    type: 'placed',
    attempt: 1,
    requeues: 0,
    createdAt: new Date(),
    contentType: 'application/json',
    headers: {},
  }
  return {
    raw: { body },
    decode: () => ({ ...(form === 'an event' ? ofRelay : readWireHeaders({})), payload: body.subarray(0, bytes) }),
  }
}

const messages = [messageOf('large', kind, Number(mebibytes) * 2 ** 20), messageOf('small', 'a CloudEvent', 100)]
const pool = new pg.Pool({ connectionString })

for (let starts = 0; starts < 2; starts++) {
  const stored = gate()
  const receiver: Receiver = {
    messageOf: ({ body }: { body: unknown }) => ({
      topic: 'orders',
      key: null,
      headers: {},
      body: rawBytes(body),
      position: null,
    }),
    async receive({ store, signal }) {
      await store(messages)
      stored.open()
      await once(signal, 'abort')
    },
  }
  await using consumer = createConsumer({
    name: 'billing',
    client: fromPg(pool),
    receiver,
    decode: 'cloudevents',
    handlers: { placed: () => undefined },
  })
  await consumer.start()
  await stored.opened
  await consumer.drain()
}
await pool.end()
