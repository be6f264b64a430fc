import type { Outbox } from '@inorder/core'
import type pg from 'pg'

declare const outbox: Outbox<pg.PoolClient>, tx: pg.PoolClient
declare const from: string, to: string, transferId: string, amount: number

await outbox.enqueue(tx, [
  { topic: 'accounts', key: from, type: 'money.sent', payload: { transferId, amount } },
  { topic: 'accounts', key: to, type: 'money.received', payload: { transferId, amount } },
])
