import { describe, expect, it } from 'vitest'
import type { RelayOptions, Statement } from '../../../src/index.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import { insertEvents, type OutboxFixture, outboxFixture, published } from '../../support/outbox-fixture.ts'

async function count({ pool }: OutboxFixture, table: 'events' | 'failures'): Promise<number> {
  const { rows } = await pool.query<{ n: number }>(`select count(*)::int n from outbox.${table}`)
  return rows[0]?.n ?? 0
}

const dayMs = 86_400_000
const isPurge = ({ text }: Statement): boolean => text.includes('deleted_failures as')

/** Events that were published a second apart, some days ago. */
const aged = (topic: string, days: number): Record<string, string> => ({
  ...published,
  topic: `'${topic}'`,
  published_at: `now() - ${days} * interval '24 h' + n * interval '1 s'`,
})

/** Twice rejected, then taken; `bad` is never taken. */
const moody = (): Promise<OutboxFixture> =>
  outboxFixture(({ key }, tries) => {
    if (key === 'bad') return { kind: 'permanent', cause: new Error('never') }
    return key === 'moody' && tries < 3 ? { kind: 'rejected', cause: new Error('not now') } : undefined
  })

describe('a published event', () => {
  it('stays for its retention and is then purged, while held and scheduled ones stay', async () => {
    await using fixture = await moody()
    const many = Array.from({ length: 1500 }, (_, n) => ({ key: `k${String(n % 7)}`, payload: String(n) }))
    await fixture.enqueue(
      ...many,
      { key: 'bad', payload: 'bad' },
      { key: 'moody', payload: 'm' },
      { key: 'later', payload: 'later', delayMs: 3_600_000 },
    )
    await using relay = fixture.relay({ backoffMinMs: 1, retainPublishedMs: 600_000 })
    await relay.start()
    await fixture.deliveries(1501)
    await fixture.signal((signal) => signal.kind === 'failed')
    await relay.stop()
    await fixture.pool.query(
      "update outbox.events set published_at = now() - interval '11 minutes' where id <= 1100 or key = 'moody'",
    )
    expect(await count(fixture, 'failures')).toBe(3)

    // A relay purges a short retention every second. Rows that must stay are far younger, even on a slow machine.
    await using impatient = fixture.relay({ retainPublishedMs: 9_000 })
    await fixture.pool.query(
      "update outbox.events set published_at = now() + interval '1 hour' where id between 1101 and 1500",
    )
    await impatient.start()
    const purged = (): number =>
      fixture.signals.reduce((sum, each) => sum + (each.kind === 'purged' ? each.events : 0), 0)
    await fixture.when(() => purged() >= 1101)
    expect(await fixture.states()).toEqual({ published: 400, held: 1, scheduled: 1 })
    expect(await count(fixture, 'failures')).toBe(1)
  })

  it('is purged behind deleted ones, and each purge starts at the oldest row', async () => {
    const from: unknown[] = []
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, (statement, run) => {
          if (isPurge(statement)) from.push(statement.values[2])
          return run()
        }),
    })
    await fixture.pool.query(
      `insert into outbox.events (topic, status, published_at)
       select 'orders', 'published', now() - interval '1 hour' + n * interval '1 second' from generate_series(1, 2500) n`,
    )
    await using relay = fixture.relay({ retainPublishedMs: 9_000 })
    await relay.start()
    await fixture.when(() => from.length >= 4)
    expect(from.slice(0, 4)).toEqual([null, expect.any(String), expect.any(String), null])
    expect(from[2]).not.toBe(from[1])
    expect(await fixture.states()).toEqual({})
  })

  it('is deleted on acknowledgement without retention, with the history of its failures', async () => {
    await using fixture = await moody()
    await fixture.enqueue(
      { key: 'a', payload: 'a' },
      { key: 'b', payload: 'b' },
      { key: 'moody', payload: 'm' },
      { key: 'moody', payload: 'm' },
      { key: 'bad', payload: 'bad' },
    )
    await using relay = fixture.relay({ backoffMinMs: 1, retainPublishedMs: 0 })
    await relay.start()
    await fixture.deliveries(4)
    await relay.stop()
    expect(await fixture.states()).toEqual({ held: 1 })
    expect(await count(fixture, 'failures')).toBe(1)
    expect(relay.counts()).toMatchObject({ published: 4, failedAttempts: 5, failed: 1 })
  })

  it('whose row was locked is deleted when the lock is released', async () => {
    await using fixture = await outboxFixture()
    await fixture.enqueue({ key: 'a', payload: 'a' }, { key: 'b', payload: 'b' })
    const someone = await fixture.pool.connect()
    await someone.query('begin')
    await someone.query("select from outbox.events where key = 'a' for update")
    await using relay = fixture.relay({ retainPublishedMs: 0 })
    await relay.start()
    await fixture.deliveries(2)
    await fixture.signal((signal) => signal.kind === 'settled' && signal.published === 1)
    expect(await fixture.states()).toEqual({ pending: 1 })
    await someone.query('commit')
    someone.release()
    await relay.stop()
    expect(await fixture.states()).toEqual({})
    expect(fixture.delivered.sort()).toEqual(['a', 'b'])
  })
})

describe('the retention of a topic', () => {
  const keep = (days: number, options: Partial<RelayOptions> = {}): Partial<RelayOptions> => ({
    ...options,
    retainPublishedMs: days * dayMs,
  })
  const orders = { topics: ['orders'] }
  const mails = { group: 'mails', topics: ['mails'] }

  it.each<[string, Partial<RelayOptions>[], number]>([
    ['is not that of a group with other topics', [keep(90, orders), keep(1, mails)], 90],
    ['is unlimited while no group has a wish for it', [keep(1, mails)], 100],
    ['is not shortened by a relay without the option', [keep(90), {}], 90],
    ['is not shortened by a relay without the option that names the topic', [keep(90), orders], 90],
    ['returns to the default from a shorter one', [keep(1), {}], 7],
    ['is replaced by an explicit one', [keep(90), keep(3)], 3],
    ['is that for the topic, before that of its group for all topics', [keep(90), keep(3, orders)], 3],
    ['follows its group to all topics', [keep(3, orders), keep(90)], 90],
    ['stays when its group drops the topic', [keep(90, orders), keep(1, { topics: ['mails'] })], 90],
    ['is the longer one of a stopped group', [keep(90, { group: 'retired' }), keep(1, orders)], 90],
  ])('%s', async (_, relays, days) => {
    await using fixture = await outboxFixture()
    for (const options of relays) await fixture.relay(options).drain()
    await insertEvents(fixture.pool, 100, { ...published, published_at: `now() - (n - 0.5) * interval '24 h'` })
    await fixture.relay(relays.at(-1)).drain()
    expect(await count(fixture, 'events')).toBe(days)
  })

  it.each([
    ['old', 3],
    ['new', 90],
  ] as const)('is the longest of live relays, and that of the other when the %s one stops', async (first, days) => {
    await using fixture = await outboxFixture()
    const inForce = async (): Promise<number> =>
      Number((await fixture.operator.purge({ dryRun: true })).retentions[0]?.retainPublishedMs) / dayMs
    const relays = { old: fixture.relay(keep(90)), new: fixture.relay(keep(3)) }
    await relays.old.start()
    await relays.new.start()
    expect(await inForce()).toBe(90)
    await relays[first].stop()
    expect(await inForce()).toBe(days)
    await Promise.all([relays.old.stop(), relays.new.stop()])
    expect(await inForce()).toBe(days)
  })

  it('is stored again by a running relay after another relay of its group replaced it', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay({ retainPublishedMs: 1000 })
    await relay.start()
    await fixture.pool.query('update outbox.retentions set retain_ms = null')
    await insertEvents(fixture.pool, 1, published)
    await expect.poll(() => count(fixture, 'events')).toBe(0)
  })

  it('keeps acknowledged events from a relay without retention, until the longer wish is forgotten', async () => {
    await using fixture = await outboxFixture()
    await fixture.relay(keep(90, { group: 'retired', ...orders })).drain()
    await fixture.enqueue({ payload: 'order' }, { topic: 'mails', payload: 'mail' })
    await using relay = fixture.relay({ retainPublishedMs: 0 })
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'purged')
    await expect.poll(() => fixture.states()).toEqual({ published: 1 })
    await fixture.pool.query(`delete from outbox.retentions where relay_group = 'retired'`)
    await expect.poll(() => fixture.states()).toEqual({})
  })
})

describe('drain', () => {
  /** A fixture that counts purge statements. */
  async function counting(onPurge = (): void => undefined): Promise<OutboxFixture & { purges: Statement[] }> {
    const purges: Statement[] = []
    const fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements({ ...client, maxSessions: 1 }, (statement, run) => {
          if (!isPurge(statement)) return run()
          purges.push(statement)
          onPurge()
          return run()
        }),
    })
    return { ...fixture, purges }
  }

  it('purges a bounded amount on one connection, and the next call continues', async () => {
    await using fixture = await counting()
    await insertEvents(fixture.pool, 10_500, aged('orders', 30))
    await fixture.relay().drain()
    expect(await count(fixture, 'events')).toBe(500)
    await fixture.relay().drain()
    expect(await count(fixture, 'events')).toBe(0)
  })

  it('ends its purge when the signal aborts', async () => {
    const abort = new AbortController()
    await using fixture = await counting(() => abort.abort())
    await insertEvents(fixture.pool, 2500, aged('orders', 30))
    await fixture.relay().drain({ signal: abort.signal })
    expect(fixture.purges).toHaveLength(1)
  })

  it('reads kept events once, and again for a locked event or when their group is forgotten', async () => {
    await using fixture = await counting()
    await fixture.relay({ group: 'orders', topics: ['orders'], retainPublishedMs: Infinity }).drain()
    await insertEvents(fixture.pool, 1, aged('mails', 70))
    await insertEvents(fixture.pool, 21_000, aged('orders', 60))
    await insertEvents(fixture.pool, 5, aged('mails', 30))
    const drain = async (): Promise<number[]> => {
      await fixture.relay().drain()
      return [fixture.purges.splice(0).length, await count(fixture, 'events')]
    }
    const person = await fixture.pool.connect()
    await person.query('begin; select from outbox.events where id = 1 for update')
    const whileLocked = await drain()
    await person.query('rollback')
    person.release()
    expect(whileLocked).toEqual([3, 21_001])
    expect(await drain()).toEqual([3, 21_000])
    expect(await drain()).toEqual([1, 21_000])
    await fixture.pool.query(`delete from outbox.retentions where relay_group = 'orders'`)
    expect(await drain()).toEqual([10, 11_000])
  })
})
