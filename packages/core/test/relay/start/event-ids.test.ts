import { describe, expect, it } from 'vitest'
import { outboxFixture } from '../../support/outbox-fixture.ts'

describe('the events of a key are published in the order of their ids,', () => {
  it.each(['key', 'total'] as const)('wherever their rows are in the table, with ordering %s', async (ordering) => {
    await using fixture = await outboxFixture()
    const numbers = Array.from({ length: 2000 }, (_, n) => String(n + 1))
    await fixture.enqueue(...numbers.map((payload) => ({ payload, ordering })))
    // An update moves a row. After the vacuum the next update moves rows into the gaps.
    await fixture.pool.query(`update outbox.events set content_type = 'a' where id % 7 = 0`)
    await fixture.pool.query('vacuum outbox.events')
    await fixture.pool.query(`update outbox.events set content_type = 'b' where id in (1, 5, 9)`)
    const { rows } = await fixture.pool.query<{ id: string }>('select id from outbox.events order by ctid')
    expect(rows.map(({ id }) => id)).not.toEqual(numbers)
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(numbers)
  })

  it.each([1, 100])('compared as integers, also above 2^53, with batches of %i', async (batchSize) => {
    await using fixture = await outboxFixture()
    const ids = ['9', '10', '99', '100', '9007199254740992', '9007199254740993', '9007199254740994']
    for (const id of ids)
      await fixture.pool.query(
        `insert into outbox.events (id, topic, key) overriding system value values ($1, 'orders', 'k')`,
        [id],
      )
    // A relay starts only where the next id is above all others.
    await fixture.pool.query(`select setval('outbox.events_id_seq', $1)`, [ids.at(-1)])
    await fixture.relay({ batchSize }).drain()
    expect(fixture.events.map(({ id }) => id)).toEqual(ids)
  })
})
