import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it } from 'vitest'
import { consumerFixture, message } from '../../support/consumer-fixture.ts'

const program = `import pg from 'pg'
import { createOutbox, fromPg } from '../../../src/index.ts'
const client = fromPg(new pg.Pool({ connectionString: process.argv[1] }))
const onProgress = ({ phase }) => phase === 'search' || process.kill(process.pid, 'SIGKILL')
await createOutbox({ client, schema: 'inbox_billing' }).operator({ actor: 'jane' }).replay({ topic: 'orders', key: 'a' }, { onProgress })`

it('a replay in an inbox whose process is killed changes nothing, and the consumer handles the next events', async () => {
  await using fixture = await consumerFixture()
  const replica = await fixture.started()
  await replica.store([message('a1'), message('a2')])
  await replica.drain()
  const words = ['--input-type=module', '--eval', program, fixture.url]
  const child = spawn(process.execPath, words, { cwd: import.meta.dirname, stdio: 'inherit' })
  expect(await once(child, 'close')).toEqual([null, 'SIGKILL'])
  await replica.store([message('a3')])
  await replica.drain()
  expect(await fixture.effects()).toEqual(['a1', 'a2', 'a3'])
})
