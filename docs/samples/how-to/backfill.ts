import { defineEvents, fromPg, type Receiver } from '@inorder/core'
import { type BackfillReport, backfillConsumer, createConsumer } from '@inorder/core/consumer'
import pg from 'pg'
import { z } from 'zod'

declare const receiver: Receiver
declare function emailCardholder(cardId: number, options: { idempotencyKey: string }): Promise<void>
const shop = fromPg(new pg.Pool({ connectionString: process.env.DATABASE_URL }))
const client = fromPg(new pg.Pool({ connectionString: process.env.LEDGER_URL, max: 16 }))
const account = z.object({ id: z.int(), balance: z.int() })

const events = defineEvents({
  'account.opened': { topic: 'accounts', schema: account, key: ({ id }) => id },
  'money.moved': { topic: 'accounts', schema: z.object({ id: z.int(), amount: z.int() }), key: ({ id }) => id },
  'card.issued': { topic: 'cards', schema: z.object({ id: z.int(), accountId: z.int() }), key: ({ id }) => id },
})

export const ledger = createConsumer({
  name: 'ledger',
  client,
  events,
  receiver,
  handlers: {
    async 'account.opened'({ payload }, { tx }) {
      await tx.query('insert into balances (id, balance) values ($1, $2)', [payload.id, payload.balance])
    },
    async 'money.moved'({ payload }, { tx }) {
      const update = 'update balances set balance = balance + $2 where id = $1'
      const { rowCount } = await tx.query(update, [payload.id, payload.amount])
      if (rowCount === 0) throw new Error(`The account ${String(payload.id)} has no balance`)
    },
    async 'card.issued'({ payload, eventId, backfill }, { tx }) {
      await tx.query('insert into cards (id, account_id) values ($1, $2)', [payload.id, payload.accountId])
      if (backfill !== 'again') await emailCardholder(payload.id, { idempotencyKey: eventId })
    },
  },
})

export function backfillLedger(query: string): Promise<BackfillReport> {
  const options = { actor: 'deploy', topic: 'accounts', query }
  return backfillConsumer({ client: shop }, { client, schema: 'inbox_ledger' }, options)
}
