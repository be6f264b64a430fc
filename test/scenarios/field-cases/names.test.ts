import { createOutbox, fromPg, type RelayOptions } from '@inorder/core'
import { freshDatabase } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { json, applicationFixture } from './application-fixture.ts'

/** Every table, index, sequence, view, type and function of the database, by schema. */
const objects = `select n.nspname, c.relname from pg_class c join pg_namespace n on n.oid = relnamespace where n.nspname !~ '^pg_(toast|temp)'
union all select n.nspname, t.typname from pg_type t join pg_namespace n on n.oid = typnamespace where n.nspname !~ '^pg_(toast|temp)'
union all select n.nspname, p.proname from pg_proc p join pg_namespace n on n.oid = pronamespace`

describe('an empty search_path, with an outbox whose schema needs quotes', { timeout: 120_000 }, () => {
  it.each(['Out-Box "v2"', 'ż'.repeat(31), 'a.b;c', 'select'])(
    '%s: every operator action works, and nothing is created outside the schema',
    async (schema) => {
      const url = await freshDatabase()
      const owner = new pg.Pool({ connectionString: url, max: 4 })
      const pool = new pg.Pool({ connectionString: url, max: 12, options: '-c search_path=' })
      pool.on('error', () => undefined)
      const quoted = pg.escapeIdentifier(schema)
      const outside = async (): Promise<unknown> =>
        (await owner.query(`select * from (${objects}) o where nspname <> $1 order by 1, 2`, [schema])).rows
      const before = await outside()
      // Objects that an unquoted or unqualified name could match.
      await owner.query('create schema decoy; create table decoy.events (id int); create table public.events (id int)')
      const decoyed = await outside()
      const outbox = createOutbox({ client: fromPg(pool), schema, serializeWrites: true })
      await outbox.migrate()
      expect(await outbox.migrate()).toEqual({ applied: [] })
      const broker = memoryBroker()
      const operator = outbox.operator({ actor: 'ops "1"' })
      const drain = (options: Partial<RelayOptions> = {}): Promise<unknown> =>
        outbox.relay({ publisher: memoryPublisher(broker), onExhausted: 'skip', ...options }).drain()
      const enqueue = (key: string, payload: string): Promise<unknown> =>
        outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key, payload }))

      await enqueue('a', 'first')
      await pool.query(`select ${quoted}.enqueue('orders', 'a', '"second"')`)
      await pool.query(`insert into ${quoted}.events (topic, key, payload) values ('orders', 'a', '"third"')`)
      await operator.pause({ topic: 'orders' }, { reason: 'look' })
      await drain()
      expect(broker.count).toBe(0)
      await operator.resume({ topic: 'orders' })
      const fault = broker.reject({ key: 'bad' }, { as: 'permanent' })
      await enqueue('bad', 'requeued')
      await enqueue('bad', 'discarded')
      await drain()
      fault.end()
      expect(
        await operator.discard({ topic: 'orders', key: 'bad', status: 'failed', cause: 'nothing like it' }),
      ).toMatchObject({
        changed: 0,
      })
      const { rows } = await pool.query<{ id: string }>(
        `select id from ${quoted}.events where status = 'failed' order by id`,
      )
      await operator.discard({ ids: [rows[1]?.id ?? ''] })
      await operator.requeue({ key: 'bad' })
      await enqueue('later', 'rescheduled')
      await operator.reschedule({ key: 'later' }, { at: 'now' })
      await drain()
      await operator.replay({ topic: 'orders', key: 'later' })
      await drain({ group: 'a "group"' })
      expect(broker.deliveries.map(json)).toEqual([
        'first',
        'second',
        'third',
        'requeued',
        'rescheduled',
        'rescheduled',
      ])
      expect(await operator.purge({ retainPublishedMs: 0 })).toMatchObject({ deleted: 5 })
      await operator.setOrdering('total')
      expect((await operator.counts()).topics).toBeDefined()
      expect(await outside()).toEqual(decoyed)
      expect(decoyed).not.toEqual(before)
      await outbox.close()
      await Promise.all([pool.end(), owner.end()])
    },
  )
})

describe('names of more than 63 bytes', { timeout: 120_000 }, () => {
  const long = (end: string): string => 'a_very_long_name_for_an_enterprise_system_'.repeat(5) + end

  it('are distinguished to their last byte: groups, topics, keys, types, and content', async () => {
    const fixture = await applicationFixture()
    const names = ['1', '2'].map(long)
    const brokers = names.map(() => memoryBroker())
    const relays = names.map((name, index) =>
      fixture.outbox.relay({
        publisher: memoryPublisher(brokers[index] ?? memoryBroker()),
        group: name,
        topics: [name],
      }),
    )
    for (const relay of relays) await relay.start()
    for (const topic of names)
      await fixture.enqueue(
        ...names.map((key) => ({
          topic,
          key,
          type: long('t'),
          contentType: long('c'),
          payload: topic + key,
          headers: { [long('h')]: long('v') },
        })),
      )
    for (const [index, broker] of brokers.entries()) {
      await broker.until(({ count }) => count === 2, { signal: AbortSignal.timeout(15_000) })
      expect(new Set(broker.deliveries.map(json))).toEqual(new Set(names.map((key) => (names[index] ?? '') + key)))
      expect(broker.deliveries[0]).toMatchObject({
        topic: names[index],
        type: long('t'),
        contentType: long('c'),
        headers: { [long('h')]: long('v') },
      })
    }
    expect(await fixture.count('select count(distinct lane) from outbox.events')).toBe(4)
    for (const relay of relays) await relay.stop()
    await fixture.close()
  })
})
