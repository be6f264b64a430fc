import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { freePort } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  type ConsumerFixture,
  consumerFixture,
  effect,
  labelOf,
  message,
  type Replica,
} from '../../core/test/support/consumer-fixture.ts'
import { published } from './both-ends.ts'
import { type DatabaseFixture, databaseFixture, failed } from './database.ts'
import { folderWithConfig } from './program.ts'
import { type Ended, inorder, objects } from './terminal.ts'

// Three outboxes feed the consumer billing, which has the inboxes a and b. The test itself carries the messages between them.
let eu: DatabaseFixture
let us: DatabaseFixture
let asia: DatabaseFixture
let a: ConsumerFixture
let b: ConsumerFixture
let addresses: Record<string, string>
let env: Record<string, string>
const ids = new Map<string, string>()

async function send(
  label: string,
  from: DatabaseFixture,
  to: readonly Replica[],
  columns: object = published,
): Promise<void> {
  const sent = message(label, { type: 'placed' })
  ids.set(label, sent.eventId)
  await from.insert(1, { key: `'${sent.key ?? ''}'`, event_id: `'${sent.eventId}'`, ...columns })
  for (const replica of to) {
    await replica.store([sent])
    await replica.drain()
  }
}

function start(inbox: ConsumerFixture): Promise<Replica> {
  return inbox.started({
    maxAttempts: 1,
    leaseMs: 60_000,
    handlers: {
      placed: (event, context) =>
        labelOf(event) === 'held1' ? Promise.reject(new Error('no customer')) : effect(event, context),
    },
  })
}

beforeAll(async () => {
  ;[eu, us, asia] = [await databaseFixture(), await databaseFixture(), await databaseFixture()]
  ;[a, b] = [await consumerFixture(), await consumerFixture()]
  const [inA, inB] = [await start(a), await start(b)]
  await send('fine1', eu, [inA])
  await send('held1', us, [inB])
  await send('stuck1', asia, [inB])
  await send('stuck2', asia, [], failed)
  await send('lost1', us, [inB])
  await send('lost2', us, [])
  await send('moved1', asia, [inA])
  await send('moved2', us, [inA])
  await send('early1', us, [], {})
  await send('early2', eu, [inA])
  await send('split1', eu, [inA, inB])
  await send('old1', eu, [], { ...published, topic: `'bills'` })
  await b.pool.query(`insert into inbox_billing.purged_topics values ('bills', now(), now())`)
  await eu.cli('migrate', 'up', '--schema', 'tenant_acme', '--yes')
  const secret = ({ url }: { url: string }): string => `${url}?password=hush`
  const down = `postgres://127.0.0.1:${await freePort()}/shop`
  addresses = { EU: secret(eu), US: secret(us), ASIA: secret(asia), A: secret(a), B: secret(b), DOWN: down }
  env = {
    ...addresses,
    DATABASE_URL: eu.url,
    INORDER_OUTBOXES: `eu=${secret(eu)},us=${secret(us)},asia=${secret(asia)}`,
    INORDER_CONSUMERS: `billing/a=${secret(a)},billing/b=${secret(b)}`,
  }
})
afterAll(() =>
  Promise.all([...[eu, us, asia].map(({ pool }) => pool.end()), ...[a, b].map((each) => each[Symbol.asyncDispose]())]),
)

/** A real shell splits the line, so that quotes and variables count. */
async function run(line: string, variables = env): Promise<Ended & { text: string }> {
  const words = execFileSync('/bin/sh', ['-c', `printf '%s\\0' ${line}`], { env: variables, encoding: 'utf8' })
  const ended = await inorder(words.split('\0').slice(0, -1), { env: variables })
  const text = ended.stdout + ended.stderr
  expect(text).not.toContain('hush')
  return { ...ended, text }
}

const twoOutboxes = '--outbox eu="$EU" --outbox us="$US"'
const inboxFlags = '--consumer billing="$A" --consumer billing="$B"'

describe('three outboxes and a consumer with two inboxes', () => {
  it.each([
    ['why fine', 0, /outbox eu +billing\/a\n.*\n\nAll its events were handled by billing\/a\.\n$/],
    ['why held', 0, /\n\nbilling\/b: .*: held\. .*\n$/],
    ['why stuck', 0, /\n\noutbox asia: .*: failed\. .*\n$/],
    ['why lost', 0, /\n\nbilling\/b: .*: not-received\. It was published .*\n$/],
    ['why lost --consumer billing/b', 0, /`npx @inorder\/cli verify --consumer billing\/a --consumer billing\/b`/],
    ['why old', 0, /\n\nbilling\/b: .*may have been handled.*\n$/],
    [
      'why moved',
      0,
      /no row +#3 .*\n.*\n\nwarning: .* Outbox us and Outbox asia.* is expected .*\nThe events that were found/,
    ],
    ['why early', 0, /Outbox eu got an event before Outbox us had published.* moved too early/],
    ['why split', 0, /warning: .* billing\/a and billing\/b.* take effect twice/],
    [
      'why stuck --url "$EU"',
      0,
      /warning: billing\/b has 1 recent event .* another outbox.*\nThe events that were found/,
    ],
    [
      'why fine --outbox eu --consumer billing/a',
      0,
      /not searched: outbox us, outbox asia, billing\/b\.\nThe events that/,
    ],
    ['why held --schema inbox_billing', 0, /\n\nbilling\/b: .*: held\. /],
    [`why '#1'`, 0, /orders\/fine.*orders\/held.*orders\/stuck.*Row ids repeat/s],
    [`why '#99'`, 1, /Outbox asia does not have it/],
    ['why 1', 1, /1 is taken for a key/],
    ['failed show 1 --consumer billing', 0, /orders\/fine.*orders\/held/s],
    ['status', 0, /(\(--(outbox|consumer) .*){5}critical +billing\/b: Event #1 of the key held/s],
    ['status --consumer billing', 0, /^Consumer billing\/. .*Consumer billing\//s],
    ['top --once', 0, /\nOutbox eu .*\nOutbox us .*\nOutbox asia .*\nConsumer billing\/a .*\nConsumer billing\/b /],
    ['failed list', 1, /Outbox asia .*\n.*\n.*no such order/],
    ['blocked --outbox acme:tenant_acme --outbox us', 1, /Outbox acme \(--outbox acme\)\nNo blocked keys/],
    ['status --outbox eu --outbox typo:tenant_akme', 1, /Outbox typo cannot be read/],
  ])('%s answers for every place', async (line, code, expected) => {
    const ended = await run(line)
    expect(ended.text).toMatch(expected)
    expect(ended.code).toBe(code)
  })

  it('finds an event id in the last shard, and gives scripts the answer of that shard', async () => {
    for (const asked of [ids.get('stuck2') ?? '', 'stuck'])
      expect(objects(await run(`why ${asked} --json`))).toMatchObject([{ state: 'failed', event: { key: 'stuck' } }])
    expect((await run(`why ${randomUUID()}`)).code).toBe(1)
  })

  it('gives scripts the status of each shard, and lets no shard stand for all', async () => {
    const [status = {}] = objects(await run('status --json'))
    expect(Object.keys(status)).toEqual(['outboxes', 'consumers', 'path'])
    expect(status).toMatchObject({ outboxes: [{ label: 'eu' }, { label: 'us' }, { label: 'asia' }] })
  })

  it('notices in the status that a shard was forgotten', async () => {
    expect((await run(`status ${twoOutboxes} ${inboxFlags}`, addresses)).text).toMatch(
      /note +billing\/2 has 1 recent event/,
    )
  })

  it('does not blame another outbox for an event that was purged', async () => {
    const shard = await databaseFixture()
    await shard.insert(2, published)
    await shard.pool.query('delete from outbox.events where id = 1')
    await shard.pool.end()
    expect((await run(`why fine --url ${shard.url}`)).text).toMatch(/\n\nIts latest event was purged, or .*\nAll its/)
  })

  it('lets the list of outboxes change a relay only with --outbox', async () => {
    const variables = { ...env, INORDER_BROKER_URL: `redis://127.0.0.1:${await freePort()}` }
    expect((await run('relay run --dry-run', variables)).text).toMatch(/outboxes +outbox\n/)
    const ofTenant = await run('relay run --dry-run --outbox acme:tenant_acme', variables)
    expect(ofTenant.text).toMatch(/outboxes +tenant_acme\n/)
  })

  it('reads the outboxes of the configuration file', async () => {
    const cwd = folderWithConfig(`export default { outboxes: ['eu=${eu.url}', 'asia=${asia.url}'] }`)
    expect((await inorder(['why', 'stuck'], { cwd })).stdout).toMatch(/outbox asia: .*: failed/)
  })

  it.each(['status', 'top --once', 'events', 'why fine', `why '#1'`])(
    '%s shows the other shards and exits with 3 while the first is down',
    async (line) => {
      const { code, text } = await run(`${line} --outbox dead="$DOWN" --outbox eu`)
      expect(text).toMatch(/outbox dead (cannot|could not) be read/i)
      expect(text).toMatch(/outbox eu/i)
      expect(text).not.toMatch(/healthy|were handled/)
      expect(code).toBe(3)
    },
  )

  it('does not call an event lost while an inbox that may have it is down', async () => {
    const { code, text } = await run('why held --consumer billing/a --consumer billing/b="$DOWN"')
    expect([code, text]).toEqual([3, expect.stringMatching(/\n\nbilling\/b could not be read: .*\n$/)])
  })

  it.each([
    ['discard 2 --yes', 'Choose one: --outbox eu or --outbox us or --outbox asia'],
    ['discard 2 --yes --schema outbox', 'Choose one: --outbox eu'],
    ['discard 1 --yes --consumer billing', 'Choose one: --consumer billing/a or --consumer billing/b'],
    ['discard 1 --yes --schema inbox_billing', 'Choose one: --consumer billing/a'],
    ['discard 1 --yes --outbox eu --consumer billing/a', 'not both'],
    ['discard 1 --yes --outbox ue', 'choose from eu, us, asia'],
    ['migrate up --yes --consumer billing/c', 'choose from billing/a, billing/b'],
    ['ordering set total --yes', 'Choose one'],
    ['failed list --json', 'Choose one'],
    ['event 1', 'Choose one'],
    ['status --outbox "$EU"', 'must begin with a label'],
    ['status --outbox eu=', 'has no address'],
    ['status --outbox eu --outbox eu="$US"', 'names eu twice'],
    ['status --outbox eu --outbox again:outbox', 'are both the schema "outbox"'],
    ['status --outbox a="$EU" --outbox b="postgresql:${EU#*:}"', 'are both the schema "outbox"'],
    ['why a --consumer billing="$A" --consumer billing="$A"', 'are both the schema "inbox_billing"'],
  ])('refuses %s', async (line, expected) => {
    const { code, text } = await run(line)
    expect([code, text]).toEqual([2, expect.stringContaining(expected)])
  })
})

describe.each(['settings', 'flags'])('with shards from %s, a printed command reaches the right database', (source) => {
  it.each([
    ['why held', /requeue [^`]*/, /\b1 event/],
    ['why stuck', /requeue [^`]*/, /\b1 event/],
    ['why lost', /^verify /, /^billing: .* events /m],
    [`why '#2'`, /why '#2'.* asia.*/, /outbox asia: .*: failed/],
    ['status', /failed groups.* asia[^`\n]*/, /no such order/],
    ['status', /why \S+ --consumer.*billing\/[b2]/, /no customer/],
    ['status', /requeue [^`]* --consumer [^`]*/, /\b1 event/],
    ['events --limit 1', /events .* asia.*/, /#?2 .*stuck/],
    ['events --limit 1', /events .* billing\/[b2].*/, /lost/],
  ])('%s prints %s', async (line, printed, expected) => {
    const [flags, variables] =
      source === 'flags' ? [`${twoOutboxes} --outbox asia="$ASIA" ${inboxFlags}`, addresses] : ['', env]
    const { text } = await run(`${line} ${flags}`, variables)
    const commands = (text.match(/(?<=npx @inorder\/cli )[a-z][^`\n]*/g) ?? []).filter((each) => printed.test(each))
    const ended = await run(`${commands.at(-1) ?? expect.fail(text)} --dry-run`, variables)
    expect(ended.text).toMatch(expected)
  })
})

it('the doctor counts the connections of the other databases on the same server', async () => {
  const { stdout } = await run('doctor --json --outbox eu --consumer billing/a="postgresql:${A#*:}"')
  expect(stdout.split('\n').find((line) => line.includes('"id":"connections"'))).toContain(
    new URL(a.url).pathname.slice(1),
  )
})
