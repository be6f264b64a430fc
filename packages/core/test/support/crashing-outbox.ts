import type pg from 'pg'
import { createOutbox, fromPg, type Outbox, type PgClient, type PgPool, type SqlConnection } from '../../src/index.ts'

/** An outbox whose relays can crash: their connections break, no new one opens, and nothing is released. */
export interface CrashingOutbox {
  readonly outbox: Outbox<PgClient, PgPool | PgClient>
  readonly die: () => Promise<void>
}

export function crashingOutbox(pool: pg.Pool): CrashingOutbox {
  const open = new Set<SqlConnection>()
  let dead = false
  const client = fromPg(pool)
  const outbox = createOutbox({
    client: {
      ...client,
      async connect() {
        if (dead) throw new Error('dead')
        const connection = await client.connect()
        open.add(connection)
        return connection
      },
    },
  })
  return {
    outbox,
    async die() {
      dead = true
      await Promise.all([...open].map((connection) => connection.close()))
    },
  }
}
