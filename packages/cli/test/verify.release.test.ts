import { createOutbox, fromPg } from '@inorder/core'
import { available, startRedis } from '@inorder/harness'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { databaseFixture, type DatabaseFixture } from './database.ts'
import { folderWithConfig } from './program.ts'
import { inorder, objects } from './terminal.ts'

let fixture: DatabaseFixture
let url: string

beforeEach(async () => {
  fixture = await databaseFixture()
  url = fixture.url
  return async () => fixture.pool.end()
})

describe.skipIf(!available('redis', { own: true }))('verify reads Redis back', () => {
  test('reports a complete destination as in order, and then a gap and a duplicate by key', {
    timeout: 120_000,
  }, async () => {
    await using redis = await startRedis()
    await fixture.insert(6, { key: `'k' || (n % 2)` })
    const outbox = createOutbox({ client: fromPg(fixture.pool) })
    await outbox.relay({ publisher: redisStreamsPublisher({ connection: redis.url }) }).drain()
    await outbox.close()
    const cwd = folderWithConfig(`
import { redisStreamsReader } from '@inorder/relay-redis-streams'
export default { reader: () => redisStreamsReader({ connection: ${JSON.stringify(redis.url)}, streams: ['orders'] }) }
`)
    expect(await inorder(['--url', url, 'verify'], { cwd })).toEqual({
      code: 0,
      stdout:
        'No missing, swapped or duplicate events.\n\nin order: 6 events of 2 keys there, 0 missing, 0 out of order, 0 duplicates\n',
      stderr: '',
    })

    const client = new Redis(redis.url)
    onTestFinished(() => client.disconnect())
    // Each key was one batch, so the first and the last entry have different keys.
    const entries = await client.xrangeBuffer('orders', '-', '+')
    const [first, last] = [entries[0], entries.at(-1)]
    await client.call('XADD', 'orders', '*', ...(last?.[1] ?? []))
    await client.xdel('orders', String(first?.[0]))
    const { code, stdout } = await inorder(['--url', url, 'verify'], { cwd })
    expect(code).toBe(1)
    expect(stdout).toMatch(/^topic {3}key +gaps +out of order +duplicates +for example\norders {2}k\d/)
    expect(stdout).toMatch(/\nNOT in order: 5 events of 2 keys there, 1 missing, 0 out of order, 1 duplicates\n$/)
    const told = objects(await inorder(['--url', url, '--json', 'verify'], { cwd }))
    expect(told.at(-1)).toMatchObject({ ok: false, gaps: 1, duplicates: 1, events: 5 })
    expect(told).toHaveLength(3)
  })
})

const reader = (body: string, empties = false): string =>
  `export default { reader: { name: 'own', empties: ${empties}, async *read(signal) { ${body} } } }`

test.each<[string, string | undefined, number, RegExp]>([
  ['no reader', 'export default {}', 2, /^No reader is configured/],
  ['something else', 'export default { reader: { name: 1 } }', 2, /must be the reader of an adapter/],
  ['an empty list', 'export default { reader: [] }', 2, /must be the reader of an adapter/],
  [
    'a function that throws',
    'export default { reader() { throw new Error("no queue") } }',
    2,
    /Cannot create the reader of the configuration: no queue/,
  ],
  [
    'a reader that removes messages',
    reader('', true),
    2,
    /^No consumer will get .* Read and remove them\? Cannot ask without a terminal: only for a test queue .* --yes\.$/m,
  ],
  ['an unreachable broker', reader('throw new Error("connect ECONNREFUSED 127.0.0.1:1")'), 1, /^connect ECONNREFUSED/],
])('%s is reported in one line', async (_, source, code, message) => {
  const ended = await inorder(['--url', url, 'verify'], { cwd: folderWithConfig(source) })
  expect(ended).toMatchObject({ code, stdout: '', stderr: expect.stringMatching(message) as string })
})

test('a reader that removes messages runs only after a confirmation', async () => {
  const cwd = folderWithConfig(reader('', true))
  expect(await inorder(['--url', url, '--yes', 'verify'], { cwd })).toMatchObject({ code: 0 })
})

test('an interrupted check proves nothing', async () => {
  const cwd = folderWithConfig(
    reader(
      `signal.throwIfAborted(); await new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))`,
    ),
  )
  const interrupt = new AbortController()
  const ended = inorder(['--url', url, 'verify'], { cwd, interrupt })
  interrupt.abort(new Error('Ctrl-C'))
  expect(await ended).toMatchObject({
    code: 130,
    stdout: '',
    stderr: expect.stringContaining('before all events were compared') as string,
  })
})
