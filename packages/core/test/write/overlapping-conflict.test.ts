import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { enqueued } from '../../src/entries/testing.ts'
import { createOutbox } from '../../src/index.ts'
import { event, openShop } from '../postgres/clients/library.ts'
import { open } from '../postgres/clients/pg-library.ts'

it.each([
  { serializeWrites: false, large: 6 },
  { serializeWrites: true, large: 6 },
])(
  'a call keeps its events in order if an overlapping call has the same event and a conflict, with %j',
  async (given) => {
    await using shop = await openShop(open)
    await using outbox = createOutbox({ client: shop.library.client, serializeWrites: given.serializeWrites })
    const [shared, taken] = [
      { ...event, eventId: randomUUID() },
      { ...event, eventId: randomUUID() },
    ]
    const first = { ...event, eventId: randomUUID() }
    await outbox.transaction((tx) => outbox.enqueue(tx, { ...taken, key: 'other' }))
    const large = Array.from({ length: given.large }, () => ({ ...event, payload: 'x'.repeat(850_000) }))
    await shop.library.begin(async (tx) => {
      const calls = [outbox.enqueue(tx, [shared, taken, ...large]), outbox.enqueue(tx, [first, shared])]
      expect(await Promise.allSettled(calls)).toMatchObject([
        { reason: { code: 'EVENT_ID_CONFLICT' } },
        { status: 'fulfilled' },
      ])
    })
    expect((await enqueued(outbox)).map(({ eventId }) => eventId)).toEqual(
      [taken, first, shared].map(({ eventId }) => eventId),
    )
  },
)
