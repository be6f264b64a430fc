import { defineEvents, fromPg, type Receiver } from '@inorder/core'
import { type BackfillReport, backfillConsumer, createConsumer, inBatches } from '@inorder/core/consumer'
import pg from 'pg'
import { z } from 'zod'

declare const receiver: Receiver
const shop = fromPg(new pg.Pool({ connectionString: process.env.DATABASE_URL }))
const client = fromPg(new pg.Pool({ connectionString: process.env.LEDGER_URL, max: 16 }))
const events = defineEvents(
  {
    'account.opened': { schema: z.object({ id: z.int(), balance: z.int() }), key: ({ id }) => id },
    'money.moved': { schema: z.object({ id: z.int(), amount: z.int() }), key: ({ id }) => id },
  },
  { topic: 'accounts' },
)

export const ledger = createConsumer({
  name: 'ledger',
  client,
  events,
  receiver,
  keysPerTransaction: 100,
  handlers: {
    'account.opened': inBatches(async (batch, { tx }) => {
      await tx.query('insert into balances (id, balance) select * from unnest($1::int[], $2::int[])', [
        batch.map(({ payload }) => payload.id),
        batch.map(({ payload }) => payload.balance),
      ])
    }),
    async 'money.moved'({ payload }, { tx }) {
      const update = 'update balances set balance = balance + $2 where id = $1'
      const { rowCount } = await tx.query(update, [payload.id, payload.amount])
      if (rowCount === 0) throw new Error(`The account ${String(payload.id)} has no balance`)
    },
  },
})

export function backfillLedger(): Promise<BackfillReport> {
  return backfillConsumer({ client: shop }, { client, schema: 'inbox_ledger' }, { actor: 'deploy', topic: 'accounts' })
}
