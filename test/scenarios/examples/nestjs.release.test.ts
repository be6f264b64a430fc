import { once } from 'node:events'
import { createServer } from 'node:net'
import { createOutbox, fromPg } from '@inorder/core'
import { available, borrowRedis, freshDatabase } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReader } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { describe, expect, test } from 'vitest'
import { exampleFolder } from '../../../tools/example/example-folder.ts'
import { type ExampleProcess, startProcess } from './example-process.ts'

const timeout = 60_000
const stream = 'nestjs-orders'

function serve(variables: Record<string, string>): ExampleProcess {
  return startProcess(exampleFolder('nestjs'), ['serve'], {
    NODE_OPTIONS: '--conditions=@inorder/source',
    ...variables,
  })
}

function order(url: string, id: string): Promise<number> {
  const headers = { 'content-type': 'application/json' }
  return fetch(`${url}/orders`, { method: 'POST', headers, body: JSON.stringify({ id }) }).then(({ status }) => status)
}

describe.skipIf(!available('redis'))('the service of the example for NestJS', () => {
  test('answers pending requests after SIGTERM, loses no event and exits with 0', { timeout }, async () => {
    await using redis = await borrowRedis()
    const url = await freshDatabase()
    const pool = new pg.Pool({ connectionString: url })
    await using service = serve({ DATABASE_URL: url, REDIS_URL: redis.url, PORT: '0' })
    const [, address = ''] = await service.heard(/Listening on (\S+)\n/)
    expect(await order(address, 'early')).toBe(201)

    // An order that waits for a row which another session is writing.
    const other = await pool.connect()
    await other.query(`begin; insert into orders values ('late', 'placed')`)
    const answer = order(address, 'late')
    await waiting(pool)
    const ended = service.end('SIGTERM')
    await refused(address)
    await other.query('rollback')
    other.release()
    expect(await answer).toBe(201)
    expect(await ended).toBe(0)

    const { rows } = await pool.query('select key from outbox.events order by id')
    expect(rows).toEqual([{ key: 'early' }, { key: 'late' }])
    // A relay that stops removes its registration; a killed one keeps it until its lease has expired.
    expect((await pool.query('select from outbox.relays')).rowCount).toBe(0)
    const outbox = createOutbox({ client: fromPg(pool) })
    await outbox.relay({ publisher: redisStreamsPublisher({ connection: redis.url }) }).drain()
    const reader = redisStreamsReader({ connection: redis.url, streams: [stream] })
    const proof = await outbox.operator({ actor: 'test' }).verify(reader)
    expect(proof).toMatchObject({ ok: true, events: 2, keys: 2 })
    await outbox.close()
    await pool.end()
  })

  test('reports a port in use, and stops the relay that it has started', { timeout }, async () => {
    await using redis = await borrowRedis()
    const url = await freshDatabase()
    const taken = createServer().listen(0, '127.0.0.1')
    await once(taken, 'listening')
    const { port } = taken.address() as { port: number }
    await using service = serve({ DATABASE_URL: url, REDIS_URL: redis.url, PORT: String(port) })
    const how = await service.ended
    taken.close()
    expect(how, service.output()).toBe(1)
    expect(service.output()).toContain('listen EADDRINUSE')
    const pool = new pg.Pool({ connectionString: url })
    expect((await pool.query('select from outbox.relays')).rowCount).toBe(0)
    await pool.end()
  })
})

/** Resolves when the order waits for the lock. */
async function waiting(pool: pg.Pool): Promise<void> {
  const blocked = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
  await expect.poll(async () => (await pool.query(blocked)).rowCount, { timeout: 20_000 }).toBe(1)
}

/** Resolves when the service takes no request any more. */
async function refused(url: string): Promise<void> {
  const ask = (): Promise<string> =>
    fetch(`${url}/health`, { headers: { connection: 'close' } }).then(
      () => 'answered',
      () => 'refused',
    )
  await expect.poll(ask, { timeout: 20_000 }).toBe('refused')
}
