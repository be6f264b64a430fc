import { expect, test } from 'vitest'
import { fromPg } from '../../../src/index.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { consumerFixture, message } from '../../support/consumer-fixture.ts'

test('a single replica stores its batches with a kept plan, and sends no wake-up', async () => {
  await using fixture = await consumerFixture()
  const text = "select generic_plans from pg_prepared_statements where name like 'inorder_store_%'"
  let [keptPlans, wakeUps] = [0, 0]
  const client = aroundStatements(fromPg(fixture.pool), async (statement, run, connection) => {
    if (statement.directName === 'inorder_notify') wakeUps += 1
    if (purposeOf(statement) === 'store') keptPlans = Number((await connection.run({ text, values: [] })).rows[0]?.[0])
    return run()
  })
  const replica = await fixture.started({ client })
  await replica.drain()
  for (let number = 1; number <= 20; number++) await replica.store([message(`a${number}`)])
  await expect.poll(() => fixture.effects()).toHaveLength(20)
  expect(keptPlans).toBeGreaterThan(10)
  expect(wakeUps).toBe(0)
})

test('of two replicas that store an event of the same key, only the replica without that key sends a wake-up', async () => {
  await using fixture = await consumerFixture()
  let wakeUps = 0
  const client = aroundStatements(fromPg(fixture.pool), ({ directName }, run) => {
    if (directName === 'inorder_notify') wakeUps += 1
    return run()
  })
  const [first, second] = [await fixture.started({ client }), await fixture.started({ client })]
  const owners = 'select owner from inbox_billing.slots where owner is not null group by owner having count(*) = 128'
  await expect.poll(async () => (await fixture.pool.query(owners)).rowCount).toBe(2)
  await Promise.all([first.drain(), second.drain()])
  wakeUps = 0
  await first.store([message('a1')])
  await second.store([message('a2')])
  await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2'])
  await expect.poll(() => wakeUps).toBe(1)
})
