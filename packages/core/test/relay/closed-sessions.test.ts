import { freshDatabase, startProxy } from '@inorder/harness'
import pg from 'pg'
import { expect, it } from 'vitest'
import { fromPg } from '../../src/index.ts'
import { Session } from '../../src/postgres/connection/session.ts'

const statement = { text: 'select 1', values: [] }

it.each(['a connect', 'a statement'])('closing a session rejects %s in flight immediately', async (what) => {
  const url = new URL(await freshDatabase())
  await using proxy = await startProxy(Number(url.port))
  url.port = String(proxy.port)
  const pool = new pg.Pool({ connectionString: url.href })
  const session = new Session({ client: fromPg(pool), timeoutMs: 3_600_000 })
  if (what === 'a statement') await session.run(statement)
  proxy.freeze()
  const answers = Promise.allSettled([session.run(statement), session.run(statement)])
  await expect.poll(() => proxy.connections()).toBe(1)
  await session.close()
  expect(await answers).toMatchObject([{ reason: { code: 'RELAY_STATE' } }, { reason: { code: 'RELAY_STATE' } }])
  proxy.thaw()
  await pool.end()
})
