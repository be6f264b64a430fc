import type pg from 'pg'
import { onTestFinished } from 'vitest'
import { type OutboxFixture, outboxFixture } from './outbox-fixture.ts'

export interface TransactionFixture extends OutboxFixture {
  /** Opens a transaction on a connection of its own, which is closed when the test ends. */
  begin(how?: string): Promise<pg.PoolClient>
}

/** An outbox for tests that keep several transactions open. It ends with the test. */
export async function transactionFixture(): Promise<TransactionFixture> {
  const fixture = await outboxFixture()
  onTestFinished(() => Promise.resolve(fixture[Symbol.asyncDispose]()))
  return {
    ...fixture,
    async begin(how = 'begin') {
      const tx = await fixture.pool.connect()
      onTestFinished(() => tx.release(true))
      await tx.query(how)
      return tx
    },
  }
}
