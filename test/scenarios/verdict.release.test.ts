import { createOutbox, fromPg, type Operator, type Publisher, type RelayOptions, type WhyState } from '@inorder/core'
import type { CheckId } from '@inorder/core/doctor'
import { handlerPublisher, permanent, transient } from '@inorder/core/handlers'
import type { Verdict, VerdictCause } from '@inorder/core/watch'
import { available, startRabbitMq, startRedis } from '@inorder/harness'
import { rabbitMqPublisher } from '@inorder/relay-rabbitmq'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type DatabaseFixture, databaseFixture } from '../../packages/cli/test/database.ts'
import { objects } from '../../packages/cli/test/terminal.ts'
import { freshReports } from '../../packages/core/test/support/fresh-reports.ts'
import { createDashboard } from '../../packages/dashboard/src/index.ts'

interface Fixture extends DatabaseFixture {
  readonly operator: Operator
  readonly relay: (publisher: Publisher, options?: Partial<RelayOptions>) => Promise<void>
}

interface Case {
  readonly name: string
  readonly needs?: 'redis' | 'rabbitmq'
  /** Causes it. `why` is then asked about the last event. */
  readonly cause: (fixture: Fixture) => Promise<unknown>
  /** The cause in the verdict, if it differs from the state of that event. */
  readonly verdict?: VerdictCause
  readonly headline: RegExp
  /** Causes of the problems below the headline. */
  readonly others?: readonly VerdictCause[]
  /** What `why` and every overview must quote. */
  readonly quoted?: RegExp
  /** The exit code of `health`. */
  readonly health: 0 | 1
  /** The checks of the doctor that report it. None reports a wait of under a minute. */
  readonly doctor?: readonly CheckId[]
}

const handling = (handler: () => Promise<void> | undefined): Publisher => handlerPublisher({ orders: handler })
const working = (): Publisher => handling(() => undefined)
const noAddress = new Error('the insert failed', { cause: new Error('the address is missing') })
const poisoned = (): Publisher => handling(() => Promise.reject(noAddress))
const seldom = { backoffMinMs: 600_000, backoffMaxMs: 600_000 }
const since = (interval: string): Record<string, string> => ({ key: `'k'`, ready_at: `now() - interval '${interval}'` })
const old = since('10 s')
const fresh = { key: `'k'` }

/** A new state of `why` does not compile until it has a case. Only an inbox skips, and its tests have those cases. */
const cases: Readonly<Record<Exclude<WhyState, 'published' | 'skipped' | 'discarded' | 'unknown'>, readonly Case[]>> = {
  'no-relay': [
    {
      name: 'no relay runs',
      cause: ({ insert }) => insert(1, old),
      doctor: ['relays'],
      headline: /^No relay is running/,
      health: 1,
    },
    {
      name: 'no relay has the topic',
      async cause({ insert, relay }) {
        await relay(working(), { topics: ['bills'] })
        await insert(1, old)
      },
      doctor: ['topics'],
      headline: /^No relay serves the topic orders/,
      health: 0,
    },
    {
      name: 'no relay has a small topic behind a large paused one',
      async cause({ insert, relay, operator }) {
        await operator.pause({ topic: 'bills' }, { reason: 'no paper' })
        await insert(25_000, { topic: `'bills'` })
        await relay(working(), { topics: ['bills'] })
        await insert(1, old)
      },
      doctor: ['topics', 'stopped-lanes'],
      headline: /^No relay serves the topic orders/,
      others: ['paused'],
      health: 0,
    },
    {
      name: 'a scheduled event is due without a relay',
      cause: ({ insert }) =>
        insert(1, {
          status: `'scheduled'`,
          available_at: `now() - interval '1 min'`,
          created_at: `now() - interval '1 h'`,
        }),
      doctor: ['relays'],
      headline: /^No relay is running/,
      health: 1,
    },
  ],
  unavailable: [
    {
      name: 'the broker is killed',
      needs: 'redis',
      async cause({ insert, relay, operator }) {
        await using redis = await startRedis()
        await relay(redisStreamsPublisher({ connection: redis.url }))
        await insert(1)
        await expect.poll(() => operator.why({ id: '1' })).toMatchObject({ state: 'published' })
        await redis.kill()
        await insert(1)
      },
      doctor: ['relay-publishers'],
      headline: /^The broker is unavailable/,
      quoted: /ECONNREFUSED/,
      health: 1,
    },
    {
      name: 'a relay starts while the broker is down',
      needs: 'redis',
      async cause({ insert, relay }) {
        await using redis = await startRedis()
        await redis.kill()
        await insert(1)
        await relay(redisStreamsPublisher({ connection: redis.url }))
      },
      doctor: ['relay-publishers'],
      headline: /^The broker is unavailable/,
      quoted: /ECONNREFUSED/,
      health: 1,
    },
    {
      name: 'an exchange is missing',
      needs: 'rabbitmq',
      async cause({ insert, relay }) {
        const rabbit = await startRabbitMq()
        onTestFinished(() => rabbit.stop())
        await insert(1)
        await relay(rabbitMqPublisher({ url: rabbit.url, exchange: 'shop' }))
      },
      doctor: ['relay-publishers'],
      headline: /^The destination shop\/orders is unavailable/,
      quoted: /exchange\W+shop/,
      health: 0,
    },
  ],
  'between-owners': [
    {
      name: 'no relay can take the slots of a dead one',
      async cause({ insert, relay, pool }) {
        await pool.query(`insert into outbox.relays values ('dead', 'default', 'h', 1, '0', now(), now());
          insert into outbox.slots (relay_group, slot, owner) select 'default', generate_series(0, 255), 'dead'`)
        const locker = await pool.connect()
        onTestFinished(() => locker.release(true))
        await locker.query('begin; select from outbox.slots for share')
        await relay(working())
        await insert(1)
      },
      headline: /^No relay of the group default owns 256 of its 256 slots/,
      health: 0,
    },
  ],
  retrying: [
    {
      name: 'an event keeps failing',
      cause: ({ insert, relay }) => insert(1, fresh).then(() => relay(poisoned(), seldom)),
      headline: /^Event #1 of the key k is retrying/,
      quoted: /the address is missing/,
      health: 0,
    },
    {
      name: 'its attempts are not counted',
      async cause({ insert, relay }) {
        await insert(1, fresh)
        await relay(handling(() => Promise.reject(transient(noAddress))))
      },
      doctor: ['stopped-lanes'],
      headline: /is retrying, and blocks its key/,
      quoted: /the address is missing/,
      health: 0,
    },
  ],
  blocked: [
    {
      name: 'an earlier event keeps failing',
      cause: ({ insert, relay }) => insert(2, fresh).then(() => relay(poisoned(), seldom)),
      verdict: 'retrying',
      headline: /^Event #1 of the key k is retrying/,
      quoted: /the address is missing/,
      health: 0,
    },
    {
      name: 'an earlier event of a total order has a paused topic',
      async cause({ insert, relay, operator }) {
        await operator.pause({ topic: 'bills' }, { reason: 'no paper' })
        await insert(1, { ...old, topic: `'bills'`, ordering: `'total'` })
        await insert(1, { ...old, ordering: `'total'` })
        await relay(working())
      },
      verdict: 'paused',
      doctor: ['stopped-lanes'],
      headline: /^jane paused the topic bills/,
      quoted: /bills/,
      health: 0,
    },
  ],
  held: [
    {
      name: 'an event is out of attempts, and blocks its key',
      cause: ({ insert, relay }) =>
        insert(1, fresh).then(() => relay(poisoned(), { maxAttempts: 1, onExhausted: 'block' })),
      doctor: ['stopped-lanes'],
      headline: /^Event #1 of the key k failed, and is held/,
      quoted: /the address is missing/,
      health: 0,
    },
  ],
  failed: [
    {
      name: 'an event is rejected permanently',
      cause: ({ insert, relay }) =>
        insert(1, fresh).then(() =>
          relay(
            handling(() => Promise.reject(permanent(noAddress))),
            { onExhausted: 'skip' },
          ),
        ),
      doctor: ['failed-events'],
      headline: /^Event #1 of the key k failed, and will not be retried/,
      quoted: /the address is missing/,
      health: 0,
    },
  ],
  paused: [{ topic: 'orders' }, { topic: 'orders', key: 'k' }].map((target) => ({
    name: `an operator paused a ${'key' in target ? 'key' : 'topic'}`,
    async cause({ insert, relay, operator }) {
      await operator.pause(target, { reason: 'no paper' })
      await insert(1, old)
      await relay(working())
    },
    doctor: ['stopped-lanes'],
    headline: /^jane paused the (topic orders|key k)/,
    quoted: /no paper/,
    health: 0,
  })),
  ready: [
    {
      name: 'a rate limit is reached',
      cause: ({ insert, relay }) => insert(500, old).then(() => relay(working(), { maxPerSecond: { orders: 2 } })),
      verdict: 'slow',
      headline: /^Events wait for the limit of 2 a second on orders/,
      quoted: /maxPerSecond/,
      health: 0,
    },
    {
      name: 'a handler hangs',
      async cause({ insert, relay }) {
        await insert(1, since('2 min'))
        await relay(
          handling(() => new Promise(() => undefined)),
          { publishTimeoutMs: 600_000 },
        )
      },
      verdict: 'slow',
      doctor: ['relays'],
      headline: /^Events are ready, but none has been published for 2 min/,
      health: 1,
    },
  ],
  // To wait for its time is no fault. An overdue event is among the cases of `no-relay`.
  scheduled: [],
}

async function fixtureOf(): Promise<Fixture & { readonly page: () => Promise<string> }> {
  const database = await databaseFixture()
  const client = fromPg(database.pool)
  const outbox = createOutbox({ client })
  const dashboard = createDashboard({ client, authorize: () => 'jane' })
  onTestFinished(async () => {
    await Promise.all([dashboard.close(), outbox.close()])
    await database.pool.end()
  })
  return {
    ...database,
    operator: outbox.operator({ actor: 'jane' }),
    async relay(publisher, options) {
      const relay = outbox.relay({ publisher, leaseMs: 3000, onSignal() {}, onFailed() {}, ...options })
      onTestFinished(() => relay.stop({ graceMs: 0 }))
      await relay.start()
    },
    page: async () => (await dashboard.fetch(new Request('http://localhost/'))).text(),
  }
}

const plain = (markup: string): string => markup.replaceAll(/<[^>]*>/g, '').replaceAll(/&[^;]+;/g, "'")
const headlineOf = (page: string): string => plain(/<h1.*?<\/h1>/s.exec(page)?.[0] ?? '')

describe.each(Object.entries(cases).filter(([, some]) => some.length > 0))('when why says %s', (state, some) => {
  for (const { name, needs, cause, verdict = state, headline, others = [], quoted = /./, health, doctor = [] } of some)
    it.skipIf(needs !== undefined && !available(needs, { own: true }))(
      `because ${name}, the dashboard, status, top, health and the doctor name the same cause`,
      async () => {
        const fixture = await fixtureOf()
        const { cli, pool, page } = fixture
        await cause(fixture)
        const { rows } = await pool.query<{ id: string }>('select max(id) id from outbox.events')
        const why = async (): Promise<string> => (await cli('why', rows[0]?.id ?? '')).stdout
        await expect.poll(why).toMatch(new RegExp(`^${state}: .*${quoted.source}`))

        await expect
          .poll(async () => objects(await cli('status', '--json'))[0]?.['verdict'] as Verdict)
          .toMatchObject({
            level: expect.stringMatching(/critical|warning/) as string,
            problems: [
              { cause: verdict, sentence: expect.stringMatching(headline) as string },
              ...others.map((other) => ({ cause: other })),
            ],
          })
        for (const command of [['status'], ['top', '--once']]) {
          const [, sentence, rest] = /^(?:critical|warning) +(.*)([^]*)/m.exec((await cli(...command)).stdout) ?? []
          expect(sentence).toMatch(headline)
          expect(`${sentence}${rest}`).toMatch(quoted)
        }
        await expect.poll(async () => headlineOf(await page())).toMatch(headline)
        const [section = ''] = /<section class="verdict.*?<\/section>/s.exec(await page()) ?? []
        expect(section).toMatch(/^<section class="verdict (bad|warn)"/)
        expect(plain(section)).toMatch(quoted)
        // The outer message appears exactly where its cause does.
        expect(section.includes('the insert failed')).toBe(section.includes('the address is missing'))

        await freshReports(pool)
        const checks = objects(await cli('doctor', '--json')).flatMap(({ id, severity }) =>
          severity !== 'ok' && /^(relays|relay-publishers|topics|failed-events|stopped-lanes)$/.test(String(id))
            ? id
            : [],
        )
        expect([...new Set(checks)]).toEqual(doctor)

        const probed = await cli('health')
        expect(probed.code).toBe(health)
        if (health === 1) expect((await cli('health', '--alive')).code).toBe(probed.stdout.includes('alive: 0') ? 1 : 0)
        expect(probed.stdout.split('\n')[1]?.replace(/^\w+: /, '')).toMatch(headline)
        expect((await cli('health', '--strict')).code).toBe(section.includes('verdict bad') ? 1 : health)
      },
    )
})

it.each([
  ['exclusive', 0],
  ['access exclusive', 1],
])('status names the process that has locked the events in %s mode', async (mode, code) => {
  const { cli, insert, pool } = await fixtureOf()
  await insert(1, old)
  const locker = await pool.connect()
  onTestFinished(() => locker.release(true))
  await locker.query(`begin; lock outbox.events in ${mode} mode`)
  const { rows } = await locker.query<{ pid: number }>('select pg_backend_pid() pid')
  const ended = await cli('status', '--statement-timeout', '2000')
  expect(ended.code).toBe(code)
  expect(ended.stdout + ended.stderr).toContain(
    `The process ${rows[0]?.pid} of the database holds a lock on the table outbox.events`,
  )
})

it('an outbox is well only with a connected relay and no late event', async () => {
  const { cli, insert, relay, page } = await fixtureOf()
  const level = async (): Promise<unknown> =>
    (objects(await cli('status', '--json'))[0]?.['verdict'] as Verdict | undefined)?.level
  expect(await level()).toBe('unknown')
  expect(await page()).toContain('class="verdict quiet"')
  await insert(3)
  await insert(1, { status: `'scheduled'`, available_at: `now() + interval '1 h'` })
  await relay(working())
  await expect.poll(async () => headlineOf(await page())).toBe('All events that are due are published.')
  expect(await level()).toBe('well')
  expect(await page()).toContain('class="verdict good"')
  expect(await cli('health', '--strict')).toMatchObject({ code: 0 })
})
