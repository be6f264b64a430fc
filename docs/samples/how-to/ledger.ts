import { closeOnSignal, fromPg, readJson } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 20 })
const url = process.env.REDIS_URL ?? 'redis://localhost'
await pool.query('create table if not exists balances (id text primary key, balance int not null)')

const ledger = createConsumer({
  name: 'ledger',
  client: fromPg(pool),
  receiver: redisStreamsReceiver({ url, stream: 'accounts' }),
  handlers: {
    'account.opened': ({ key }, { tx }) => tx.query('insert into balances values ($1, 0)', [key]),
    'money.deposited': (event, { tx }) => {
      const { amount } = readJson<{ amount: number }>(event)
      return tx.query('update balances set balance = balance + $2 where id = $1', [event.key, amount])
    },
  },
})
await ledger.migrate()
await ledger.start()
closeOnSignal(ledger, pool)
