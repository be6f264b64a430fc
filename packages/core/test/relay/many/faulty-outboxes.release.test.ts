import { startPostgres } from '@inorder/harness'
import { describe, expect, it } from 'vitest'
import { findOutboxes } from '../../../src/entries/many.ts'
import { fromPg, type SqlConnection } from '../../../src/index.ts'
import { consumerSql } from '../../support/consumer-fixture.ts'
import { gate } from '../../support/gate.ts'
import { manyFixture } from '../../support/many-fixture.ts'

const idle = { idleMs: 50 }

describe('an outbox that cannot be served', () => {
  it('is reported by its name, disturbs no other, and is served once it can be', async () => {
    await using fixture = await manyFixture()
    await fixture.create('good', 'behind')
    await fixture.pool.query(`delete from behind.migrations where name = '0007-one-check'`)
    const relays = await fixture.serve({ outboxes: fixture.listed('missing', 'good', 'behind'), ...idle })
    await fixture.when(() => fixture.changes.length === 2)
    expect(fixture.changes.toSorted((a, b) => String(a.outbox).localeCompare(String(b.outbox)))).toMatchObject([
      { outbox: 'behind', ok: false, cause: { code: 'SCHEMA_BEHIND' } },
      { outbox: 'missing', ok: false, cause: { code: 'SCHEMA_MISSING' } },
    ])
    await fixture.insert('good', 'fine')
    await fixture.when(() => fixture.delivered.includes('fine'))
    expect(
      relays
        .health()
        .unavailable.map(({ outbox }) => outbox)
        .toSorted(),
    ).toEqual(['behind', 'missing'])
    await fixture.create('missing')
    await fixture.pool.query(`insert into behind.migrations (name) values ('0007-one-check')`)
    await fixture.when(() => fixture.changes.filter(({ ok }) => ok).length === 2)
    await fixture.insert('missing', 'found')
    await fixture.when(() => fixture.delivered.includes('found'))
    expect(relays.health().unavailable).toEqual([])
  })

  it('because it is an inbox, matches no pattern, and keeps its events if it is named', async () => {
    await using fixture = await manyFixture()
    await fixture.create('inbox_but_an_outbox')
    await fixture.pool.query(consumerSql)
    await fixture.insert('inbox_billing', 'for a handler')
    const found = await findOutboxes({ client: fromPg(fixture.pool), schemas: ['*', 'inbox_*'] })
    expect(found.map(({ schema }) => schema)).toEqual(['inbox_but_an_outbox'])
    await fixture.serve({ outboxes: fixture.listed('inbox_billing'), ...idle })
    await fixture.when(() => fixture.changes.length === 1)
    expect([fixture.changes, fixture.delivered]).toMatchObject([[{ ok: false, cause: { code: 'SCHEMA_TAKEN' } }], []])
  })

  it('because another session has locked its table, delays no other', async () => {
    await using fixture = await manyFixture()
    await fixture.create('a', 'b', 'c', 'locked')
    const relays = await fixture.serve({ outboxes: fixture.listed('a', 'locked', 'b', 'c'), ...idle })
    await expect.poll(() => Object.keys(relays.health().relays)).toEqual([])
    const locker = await fixture.pool.connect()
    await locker.query('begin; lock table locked.events in access exclusive mode')
    for (const schema of ['a', 'b', 'c']) await fixture.insert(schema, schema)
    await fixture.when(() => fixture.delivered.length === 3)
    await locker.query(`insert into locked.events (topic, key, payload) values ('orders', 'k', 'free'); commit`)
    locker.release()
    await fixture.when(() => fixture.delivered.includes('free'))
  })
})

describe('a frozen server', () => {
  it('is reported, and the events of another server keep their latency', async () => {
    await using frozen = await startPostgres()
    await using other = await manyFixture(await frozen.createDatabase())
    await using fixture = await manyFixture()
    await fixture.create('good')
    await other.create('bad', 'idle')
    const relays = await fixture.serve({ outboxes: [...fixture.listed('good'), ...other.listed('bad', 'idle')] })

    /** The longest time from the commit of an event to its delivery, of 20 events one at a time. */
    async function longestMs(round: string): Promise<number> {
      const times: number[] = []
      for (let n = 0; n < 20; n++) {
        await fixture.insert('good', `${round} ${String(n)}`)
        const committed = performance.now()
        await fixture.when(() => fixture.delivered.includes(`${round} ${String(n)}`))
        times.push(performance.now() - committed)
      }
      return Math.max(...times)
    }

    await other.insert('bad', 'before')
    await fixture.when(() => fixture.delivered.includes('before'))
    const usual = await longestMs('usual')
    frozen.pause()
    try {
      const during = await longestMs('frozen')
      await fixture.when(() => fixture.changes.some(({ outbox, ok }) => outbox === 'bad' && !ok))
      // A poll of the frozen server times out after seconds; a busy machine alone causes less than that.
      expect(during).toBeLessThan(usual + 1000)
      expect(relays.health().live).toBe(true)
    } finally {
      frozen.resume()
    }
    await other.insert('bad', 'after')
    await fixture.when(() => fixture.delivered.includes('after'))
    await fixture.when(() => relays.health().unavailable.length === 0)
  })
})

it('a stop during the search for work reports no outbox as not served', async () => {
  await using fixture = await manyFixture()
  await fixture.create('idle')
  const client = fromPg(fixture.pool)
  let searches = 0
  const searching = gate()
  async function connect(): Promise<SqlConnection> {
    const connection = await client.connect()
    return {
      ...connection,
      run(statement) {
        const isAsleep =
          statement.name?.includes('work') === true && ++searches > 1 && !('idle' in relays.health().relays)
        if (!isAsleep) return connection.run(statement)
        searching.open()
        return new Promise(() => undefined)
      },
    }
  }
  const relays = await fixture.serve({ outboxes: [{ client: { ...client, connect }, schema: 'idle' }], ...idle })
  await searching.opened
  await relays.stop()
  expect(fixture.changes).toEqual([])
})
