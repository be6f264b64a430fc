import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher, transient } from '@inorder/core/handlers'
import { expect, test } from 'vitest'
import { databaseFixture } from './database.ts'

test('an event that is retried without counted attempts is named with its last error by why, lanes, failed groups and doctor', async () => {
  const { pool, insert, cli } = await databaseFixture()
  await using outbox = createOutbox({ client: fromPg(pool) })
  await using relay = outbox.relay({
    publisher: handlerPublisher({
      slow: () => Promise.reject(transient(new Error('the shop did not answer'))),
      other: () => undefined,
    }),
    backoffMinMs: 50,
    leaseMs: 3000,
  })
  await relay.start()
  await insert(1, { type: `'slow'`, key: `'k'` })
  await insert(3, { type: `'other'` })
  await insert(1, { type: `'other'`, key: `'k'` })
  const said = async (...command: string[]): Promise<string> => (await cli(...command)).stdout
  await expect
    .poll(() => said('why', '1'))
    .toMatch(/^retrying: It was tried .*did not answer.* \(no attempt was counted\)/)
  expect(await said('why', '5')).toMatch(/^blocked: It is blocked by #1 of its key, .*did not answer/)
  expect((await said('why', '1')) + (await said('why', '5'))).not.toContain('discard')
  for (const command of [['lanes'], ['failed', 'groups']])
    expect(await cli(...command)).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/#1 of orders blocks its key: tried .*did not answer/) as string,
    })
  expect(await said('doctor')).toMatch(/#1 of orders was tried .*did not answer/)
  await pool.query(`update outbox.events set attempts = 2, last_error = 'Error: no stock' where id = 1`)
  expect(await said('why', '1')).toMatch(/did not answer.*had used 2 attempts before.*no stock/)
})

test('an event whose timeouts count is not named as uncounted', async () => {
  const { pool, insert } = await databaseFixture()
  await using outbox = createOutbox({ client: fromPg(pool) })
  await using relay = outbox.relay({
    publisher: handlerPublisher({
      slow: () => new Promise(() => undefined),
      down: () => Promise.reject(transient(new Error('down'))),
    }),
    publishTimeoutMs: 50,
    backoffMinMs: 50,
    maxAttempts: 1000,
    leaseMs: 3000,
  })
  await insert(1, { type: `'slow'`, key: `'a'` })
  await insert(1, { type: `'down'`, key: `'b'` })
  await relay.start()
  const operator = outbox.operator({ actor: 'test' })
  await expect.poll(() => operator.blockedKeys()).toMatchObject({ uncounted: [{ id: '2' }] })
})
