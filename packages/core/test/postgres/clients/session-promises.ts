import { afterAll, beforeAll, expect, it } from 'vitest'
import { createOutbox, type SqlConnection } from '../../../src/index.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { createWatch } from '../../support/watch.ts'
import { event, type Features, type OpenLibrary, openShop, type Shop } from './library.ts'

/** Migrate, wake-ups and relays work through the client, or say what they are missing. */
export function sessionPromises(open: OpenLibrary, { sessions }: Features): void {
  let shop: Shop
  beforeAll(async () => {
    shop = await openShop(open, 10)
  })
  afterAll(() => shop[Symbol.asyncDispose]())

  async function withSession(use: (session: SqlConnection) => Promise<void>): Promise<void> {
    const session = await shop.library.client.connect()
    try {
      await use(session)
    } finally {
      await session.close()
    }
  }

  it('run an outbox from its first migration to the broker', async () => {
    const outbox = createOutbox({ client: shop.library.client, schema: 'Second "Outbox"' })
    expect((await outbox.migrate()).applied.length).toBeGreaterThan(0)
    expect((await outbox.migrate()).applied).toEqual([])
    const payloads = [Buffer.alloc(100_000, 255), Buffer.from([0, 1, 2]), null, Buffer.from('\\x00')]
    await outbox.transaction(shop.library.db, (tx) =>
      outbox.enqueue(
        tx,
        payloads.map((payload) => ({ ...event, payload })),
      ),
    )
    const delivered: (Uint8Array | null)[] = []
    const relay = outbox.relay({
      publisher: testPublisher((run) => {
        delivered.push(...run.map(({ payload }) => payload))
        return { acknowledged: run.length }
      }),
    })
    expect(await relay.drain()).toMatchObject({ published: payloads.length, failed: 0 })
    expect(delivered.map((payload) => payload && Buffer.from(payload))).toEqual(payloads)
    await outbox.close()
  })

  it.skipIf(sessions === 'lent')('say that the pool is closing while a relay uses it', async () => {
    const library = await open(shop.url, 10)
    const { changed, until } = createWatch()
    const lines: string[] = []
    const log = (line: string): void => {
      lines.push(line)
      changed()
    }
    const outbox = createOutbox({ client: library.client, logger: { warn: log, error: log } })
    const relay = outbox.relay({ publisher: testPublisher((run) => ({ acknowledged: run.length })) })
    await relay.start()
    // A relay that still has to open the connection for its polls logs the library's own refusal instead.
    await relay.drain()
    const closed = library.close()
    try {
      await until(() => lines.find((line) => line.includes('Call outbox.close() first')))
    } finally {
      await outbox.close()
      await closed
    }
  })

  it('keep ids and epochs above 2^53 exact in the polls and heartbeats of a running relay', async () => {
    const outbox = createOutbox({ client: shop.library.client, schema: 'large_ids' })
    await outbox.migrate()
    const large = 2n ** 62n + 1n
    await shop.admin.query(`select setval('large_ids.events_id_seq', ${large});
      update large_ids.settings set holds_version = ${large};
      insert into large_ids.slots (relay_group, slot, epoch) select 'default', n, ${large} from generate_series(0, 255) n`)
    const { changed, until } = createWatch()
    const [ids, kinds]: [string[], string[]] = [[], []]
    const publisher = testPublisher((run) => (ids.push(...run.map(({ id }) => id)), { acknowledged: run.length }))
    await using relay = outbox.relay({
      publisher,
      onSignal({ kind }) {
        kinds.push(kind)
        changed()
      },
    })
    await relay.start()
    await until(() => kinds.includes('idle') || undefined)
    for (const count of [1, 2]) {
      await outbox.transaction(shop.library.db, (tx) => outbox.enqueue(tx, event))
      await until(() => ids.length >= count || undefined)
    }
    await relay.drain()
    expect(ids).toEqual([large + 1n, large + 2n].map(String))
    // An outcome is stored only with the exact epoch of its slot.
    expect(await shop.admin.query(`select from large_ids.events where status = 'published'`)).toMatchObject({
      rowCount: 2,
    })
    expect(kinds.filter((kind) => kind === 'slots')).toHaveLength(1)
    await outbox.close()
  })

  it('receive a notification immediately after a commit, where they can listen', async () => {
    const { changed, until } = createWatch()
    const heard: string[] = []
    await withSession(async (session) => {
      session.onNotification?.((channel, payload) => {
        heard.push(`${channel}: ${String(payload)}`)
        changed()
      })
      await session.run({ text: 'listen "a channel"', values: [] })
      await shop.admin.query(`notify "a channel", 'a payload'`)
      expect(await until(() => heard[0])).toBe('a channel: a payload')
    })
  })

  it('return every column as text from the server, and bytea as bytes', async () => {
    await withSession(async (session) => {
      const text = `select 9007199254740993::bigint, true, false, null, '{1,2}'::bigint[], '{"a b",NULL}'::text[], 0.10::numeric,
        '2020-01-02 03:04:05.123456+00'::timestamptz at time zone 'UTC', '{"b":1, "a":2}'::json, 1.5::float8, 1 same, 2 same,
        '\\x00ff'::bytea, 'b'::text, gen_random_uuid() is null`
      for (const name of [undefined, 'inorder_test', 'inorder_test']) {
        const { rows, affected } = await session.run({ ...(name === undefined ? {} : { name }), text, values: [] })
        expect(affected).toBe(1)
        expect(rows[0]?.slice(0, 12)).toEqual([
          '9007199254740993',
          't',
          'f',
          null,
          '{1,2}',
          '{"a b",NULL}',
          '0.10',
          '2020-01-02 03:04:05.123456',
          '{"b":1, "a":2}',
          '1.5',
          '1',
          '2',
        ])
        expect(Buffer.from(rows[0]?.[12] as Uint8Array)).toEqual(Buffer.from([0, 255]))
        expect(rows[0]?.slice(13)).toEqual(['b', 'f'])
      }
    })
  })

  it('accept every kind of parameter, and count the rows of a change', async () => {
    await withSession(async (session) => {
      const text =
        'select $1::text, $2::int, $3::float8, $4::bool, $5::bytea, $6::text[], $7::bytea[]::text, $8::bigint[], $9::text'
      const bytes = Uint8Array.of(0, 34, 92, 255)
      const values = ['a"\\', 1, 1.5, true, bytes, ['a,"\\', null, ''], [bytes, null], ['1', '2'], null]
      const { rows } = await session.run({ text, values })
      const [row = []] = rows
      expect(Buffer.from(row[4] as Uint8Array)).toEqual(Buffer.from(bytes))
      expect(row.toSpliced(4, 1)).toEqual([
        'a"\\',
        '1',
        '1.5',
        't',
        '{"a,\\"\\\\",NULL,""}',
        '{"\\\\x00225cff",NULL}',
        '{1,2}',
        null,
      ])
      await session.run({ text: 'insert into orders values (1), (2)', values: [] })
      expect(await session.run({ text: 'delete from orders where id = any($1)', values: [[1, 2, 3]] })).toMatchObject({
        affected: 2,
        rows: [],
      })
    })
  })

  it('isolate their transactions, and leave nothing open when they close', async () => {
    await withSession(async (session) => {
      await session.run({ text: 'begin', values: [] })
      await session.run({ text: 'insert into orders values (1)', values: [] })
      expect(await shop.admin.query('select from orders')).toMatchObject({ rowCount: 0 })
    })
    await shop.library.begin((tx) => shop.library.insertOrder(tx, 2).then(() => undefined))
    expect(await shop.take()).toMatchObject({ orders: 1 })
  })

  it('are not used up by wake-ups of outboxes that are never closed', async () => {
    for (let request = 0; request < 25; request++) {
      const outbox = createOutbox({ client: shop.library.client })
      await outbox.transaction(shop.library.db, (tx) => outbox.enqueue(tx, event))
    }
    expect(await shop.take()).toMatchObject({ events: 25 })
  })

  it('report a lost connection, and open another one when asked', async () => {
    const session = await shop.library.client.connect()
    const { rows } = await session.run({ text: 'select pg_backend_pid()', values: [] })
    await shop.admin.query('select pg_terminate_backend($1, 5000)', [rows[0]?.[0]])
    expect(await session.ended).toBeInstanceOf(Error)
    await expect(session.run({ text: 'select 1', values: [] })).rejects.toThrow()
    await session.close()
    await withSession(async (another) => {
      expect(await another.run({ text: 'select 1', values: [] })).toMatchObject({ rows: [['1']] })
    })
  })

  it('close immediately, even with a statement in flight, and return their places in the pool', async () => {
    for (let round = 0; round < 12; round++) {
      const session = await shop.library.client.connect()
      const slow = session.run({ text: 'select pg_sleep(60)', values: [] })
      const refused = expect(slow).rejects.toThrow()
      // Round trips of another session, so that the statement is in flight.
      await shop.admin.query('select 1')
      await session.close()
      await refused
      expect(await session.ended).toBeUndefined()
      await session.close()
    }
    await shop.library.begin((tx) => shop.library.insertOrder(tx, 1).then(() => undefined))
    await shop.take()
  })

  if (sessions === 'lent') {
    it('are named in the error when missing, while enqueue works without them', async () => {
      const outbox = createOutbox({ client: shop.library.alone ?? shop.library.client })
      const wanted = { code: 'OPTIONS_INVALID', message: expect.stringMatching(/Use from\w+\(\w+, \w+/) as string }
      await expect(outbox.migrate()).rejects.toMatchObject(wanted)
      const relay = outbox.relay({ publisher: testPublisher(() => ({ acknowledged: 0 })) })
      await expect(relay.start()).rejects.toMatchObject(wanted)
      await outbox.transaction(shop.library.db, (tx) => outbox.enqueue(tx, event))
      expect(await shop.take()).toMatchObject({ events: 1 })
      await outbox.close()
    })
  }
}
