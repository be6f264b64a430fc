import { expect, it } from 'vitest'
import { deletedUntilStatement } from '../../src/operate/inspect/expired.sql.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'

it('the check of the order unpacks the retentions of a purge once, however many steps the purge had', async () => {
  await using fixture = await outboxFixture()
  const filter = { retainPublishedMs: 1000, retentions: [{ topic: 'orders', retainPublishedMs: 1000 }] }
  await fixture.pool.query(
    `insert into outbox.audit (action, actor, verb, filter, affected)
     select gen_random_uuid(), 'jane', 'purge', $1, 1000 from generate_series(1, 500)`,
    [filter],
  )
  const { rows } = await fixture.pool.query(`explain (analyze) ${deletedUntilStatement(namesOf('outbox')).text}`)
  expect(/Function Scan on jsonb_array_elements[^"]* loops=(\d+)/.exec(JSON.stringify(rows))?.[1]).toBe('1')
})
