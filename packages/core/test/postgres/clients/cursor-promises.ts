import { it } from 'vitest'
import { event, type OpenLibrary, openShop } from './library.ts'

/**
 * A cursor or stream that a writer leaves open never blocks its transaction forever. The cases run concurrently, because most
 * of them wait for the same deadline.
 */
export function cursorPromises(
  open: OpenLibrary,
  leaveOpen: (tx: unknown) => unknown,
  refusal = /left a cursor or stream open/,
): void {
  it.concurrent.for([
    ['returns', 'nothing'],
    ['returns', 'an enqueue'],
    ['throws', 'nothing'],
    ['throws', 'an enqueue'],
  ])(
    'rolls back and frees its connection if it %s while %s waits for the cursor',
    async ([end, waiting], { expect }) => {
      await using shop = await openShop(open, 1)
      const ended = shop.outbox.transaction(shop.library.db, async (tx) => {
        await shop.library.insertOrder(tx, 1)
        await leaveOpen(tx)
        if (waiting === 'an enqueue') void shop.outbox.enqueue(tx, event)
        if (end === 'throws') throw new Error('no stock')
      })
      await expect(ended).rejects.toThrow(end === 'throws' ? 'no stock' : refusal)
      await shop.outbox.transaction(shop.library.db, (tx) => shop.outbox.enqueue(tx, event))
      expect(await shop.take()).toEqual({ orders: 0, events: 1 })
    },
  )
}
