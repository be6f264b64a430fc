import { expect, it } from 'vitest'
import { freshOutbox } from '../../support/fresh-outbox.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const everyByte = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))

it.each(['hex', 'escape'])('payloads arrive byte for byte, with bytea_output %s', async (format) => {
  await using fixture = await outboxFixture(undefined, {
    url: `${await freshOutbox()}?options=-cbytea_output%3D${format}`,
  })
  // Up to 4,096 bytes come with their row. Larger payloads are loaded on their own.
  const payloads = [everyByte, Buffer.alloc(0), Buffer.alloc(4096, everyByte), Buffer.alloc(4097, everyByte), null]
  await fixture.enqueue(...payloads.map((payload) => ({ payload })))
  await fixture.relay().drain()
  expect(fixture.events.map(({ payload }) => payload && Buffer.from(payload))).toEqual(payloads)
})
