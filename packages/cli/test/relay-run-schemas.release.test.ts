import { createOutbox, fromPg } from '@inorder/core'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { expect, test } from 'vitest'
import { folderWithConfig, startInorder } from './program.ts'

const config = `
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
export default { relay: { publisher: () => memoryPublisher(memoryBroker()) }, http: { port: 0, host: '127.0.0.1' } }
`

test('relay run --schemas publishes for each schema that matches, and reports one that is missing', async () => {
  const url = await freshDatabase()
  const pool = new pg.Pool({ connectionString: url })
  const schemas = ['tenant_a', 'tenant_b', 'tenantx']
  for (const schema of schemas) {
    await createOutbox({ client: fromPg(pool), schema }).migrate()
    await pool.query(`insert into ${schema}.events (topic, key, payload) values ('orders', 'k', '{}')`)
  }
  const args = ['--url', url, 'relay', 'run', '--schemas', 'tenant_*,absent']
  const program = startInorder(args, folderWithConfig(config))
  await program.shows(/found 3 outboxes/)
  await program.shows(/the outbox absent cannot be used: There is no outbox in schema "absent"/)
  const [, address = ''] = /answers at (\S+)/.exec(await program.shows(/answers at \S+/)) ?? []
  const published = async (schema: string): Promise<unknown> =>
    (await pool.query<{ status: string }>(`select status from ${schema}.events`)).rows[0]?.status
  await expect.poll(() => published('tenant_a')).toBe('published')
  await expect.poll(() => published('tenant_b')).toBe('published')
  expect(await published('tenantx')).toBe('pending')
  const answer = await fetch(`${address}/readyz`)
  expect(answer.status).toBe(200)
  expect(await answer.json()).toMatchObject({
    ok: true,
    outboxes: 3,
    unavailable: { absent: expect.stringMatching(/no outbox/) as string },
  })
  const series = async (): Promise<string[]> => (await (await fetch(`${address}/metrics`)).text()).split('\n')
  await expect.poll(series).toContain('outbox_events{outbox="tenant_b",state="failed"} 0')
  expect(await series()).toContain('outbox_listed{outbox="absent"} 1')
  program.process.kill('SIGTERM')
  expect((await program.end).how).toBe(0)
  await pool.end()
})

test('relay run --schemas exits with 2 when the database to search does not exist', async () => {
  const args = ['--url', `${await freshDatabase()}_missing`, 'relay', 'run', '--schemas', 'tenant_*']
  expect(await startInorder(args, folderWithConfig(config)).end).toMatchObject({ how: 2 })
})
