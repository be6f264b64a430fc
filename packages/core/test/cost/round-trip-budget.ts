import { expect, it } from 'vitest'
import { consume, event, type OpenLibrary, openShop } from '../postgres/clients/library.ts'
import { countRoundTrips, type RoundTripCounter } from './count-round-trips.ts'
import budgets from './round-trips.json' with { type: 'json' }

/** Hand-written code takes 4 round trips as a writer, and 4 as a handler. The budgets count from `BEGIN` to `COMMIT`, for a transaction with one query of the application. */
export function roundTripBudget(name: string, open: OpenLibrary): void {
  it('a writer and a handler in a backlog take the round trips of their budget', async () => {
    let counter: RoundTripCounter | undefined
    await using shop = await openShop(async (url, max) => open((counter = await countRoundTrips(url)).url, max), 8)
    using trips = counter as RoundTripCounter
    const { outbox, library } = shop

    const writers = []
    for (let round = 0; round < 3; round++) {
      await outbox.transaction(async (tx) => {
        await library.run(tx, 'select 1')
        await outbox.enqueue(tx, event)
      })
      writers.push(trips.take())
    }

    const handlers: number[] = []
    await using consumer = await consume(
      shop,
      Array.from({ length: 30 }, (_, n) => `${String(n % 3)}-${String(n)}`),
      (_, { tx }) => (handlers.push(trips.take()), library.run(tx, 'select 1')),
      { concurrency: 1 },
    )
    await consumer.drain()

    // The least count leaves out the setup of a connection.
    const counted = { writer: Math.min(...writers), handler: Math.min(...handlers) }
    expect(counted).toEqual((budgets as Record<string, unknown>)[name])
  })
}
