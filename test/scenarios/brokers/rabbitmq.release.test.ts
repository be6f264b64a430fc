import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, type EventInput, fromPg, type Outbox, type Relay, type RelayOptions } from '@inorder/core'
import { startProxy, startRabbitMq } from '@inorder/harness'
import { rabbitMqPublisher, type RabbitMqPublisherOptions, rabbitMqReader } from '@inorder/relay-rabbitmq'
import { type Channel, connect } from 'amqplib'
import pg from 'pg'
import { afterAll, afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { freshOutbox } from '../../../packages/core/test/support/fresh-outbox.ts'

type PgOutbox = Outbox<pg.PoolClient, pg.Pool>

/** An outbox with a relay to RabbitMQ, and the relay's failures. */
interface RabbitMqFixture {
  readonly relay: Relay
  /** Destination and kind of every failure. */
  readonly failures: string[]
  /** Enqueues events one at a time. Returns their ids. */
  readonly enqueue: (...events: EventInput[]) => Promise<string[]>
  readonly count: (where: string) => Promise<number>
  readonly published: (count: number) => Promise<void>
}

describe('a relay to RabbitMQ', async () => {
  const server = await startRabbitMq()
  const proxy = await startProxy(server.port)
  const proxied = server.url.replace(String(server.port), String(proxy.port))
  const closers: (() => Promise<unknown>)[] = []

  async function setUp(work: (channel: Channel) => Promise<unknown>): Promise<void> {
    const model = await connect(server.url)
    await work(await model.createChannel())
    await model.close()
  }

  async function rabbitMqFixture(
    publisherOptions: Partial<RabbitMqPublisherOptions> = {},
    relayOptions: Partial<RelayOptions> = {},
  ): Promise<RabbitMqFixture> {
    const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 12 })
    const outbox = createOutbox({ client: fromPg(pool) }) as unknown as PgOutbox
    const failures: string[] = []
    const relay = outbox.relay({
      publisher: rabbitMqPublisher({ url: proxied, exchange: '', ...publisherOptions }),
      backoffMaxMs: 1000,
      ...relayOptions,
      onSignal(signal) {
        if (signal.kind === 'published' && signal.failure !== undefined)
          failures.push(`${signal.destination} ${signal.failure.kind}`)
      },
    })
    closers.push(
      () => relay.stop(),
      () => outbox.close(),
      () => pool.end(),
    )
    await relay.start()
    const count = async (where: string): Promise<number> => {
      const { rows } = await pool.query<{ n: number }>(`select count(*)::int n from outbox.events where ${where}`)
      return rows[0]?.n ?? 0
    }
    return {
      relay,
      failures,
      async enqueue(...events) {
        const ids: string[] = []
        for (const one of events) {
          const [enqueued] = await outbox.transaction(pool, (tx) => outbox.enqueue(tx, [one]))
          ids.push(enqueued?.eventId ?? '')
        }
        return ids
      },
      count,
      published: (wanted) =>
        expect.poll(() => count("status = 'published'"), { timeout: 30_000 }).toBeGreaterThanOrEqual(wanted),
    }
  }

  async function idsIn(...queues: string[]): Promise<string[]> {
    const ids: string[] = []
    for await (const arrival of rabbitMqReader({ url: server.url, queues }).read(AbortSignal.timeout(20_000)))
      ids.push('event' in arrival ? arrival.event.eventId : arrival.foreign)
    return ids
  }

  const causes = (relay: Relay): string =>
    relay
      .health()
      .unavailable.map(({ cause }) => String(cause))
      .join()

  const events = (topic: string, key: string, count: number): EventInput[] =>
    Array.from({ length: count }, (_, n) => ({ topic, key, payload: { n } }))

  afterEach(async () => {
    for (const close of closers.splice(0)) await close()
  })

  afterAll(async () => {
    await proxy.close()
    await server.stop()
  })

  test('names the two options that a slow connection needs, and publishes after they were raised', async () => {
    await setUp((channel) => channel.assertQueue('slow'))
    const causeOf =
      ({ relay }: RabbitMqFixture) =>
      (): string =>
        String(relay.health().publisher.cause)
    // Connecting takes five answers.
    proxy.delayMs = 700
    onTestFinished(() => void (proxy.delayMs = 0))
    await expect.poll(causeOf(await rabbitMqFixture())).toContain('raise connectTimeoutMs')
    await expect.poll(causeOf(await rabbitMqFixture({ connectTimeoutMs: 15_000 }))).toContain('raise publishTimeoutMs')
    const { enqueue, published } = await rabbitMqFixture({ connectTimeoutMs: 15_000 }, { publishTimeoutMs: 15_000 })
    const ids = await enqueue(...events('slow', 'a', 2))
    await published(2)
    expect(await idsIn('slow')).toEqual(ids)
  })

  test('waits for a missing queue, keeps the order of its keys and continues with other destinations', async () => {
    await setUp(async (channel) => {
      await channel.assertExchange('routes', 'topic')
      await channel.assertQueue('bound')
      await channel.bindQueue('bound', 'routes', 'bound')
    })
    const { enqueue, published, count, failures } = await rabbitMqFixture({ exchange: 'routes' })
    const unbound = await enqueue(...events('unbound', 'a', 2))
    const bound = await enqueue(...events('bound', 'b', 1))
    await published(1)
    expect(await idsIn('bound')).toEqual(bound)
    await expect.poll(() => failures).toContain('routes/unbound unavailable')
    await setUp(async (channel) => {
      await channel.assertQueue('unbound')
      await channel.bindQueue('unbound', 'routes', 'unbound')
    })
    await published(3)
    expect(await idsIn('unbound')).toEqual(unbound)
    expect(await count('attempts > 0')).toBe(0)
  })

  test('is not slowed down on a working exchange by a missing one', async () => {
    await setUp(async (channel) => {
      await channel.assertExchange('good', 'fanout')
      await channel.assertQueue('good')
      await channel.bindQueue('good', 'good', '')
    })
    const { enqueue, published, count, failures } = await rabbitMqFixture({ exchange: ({ topic }) => topic })
    const missing = await enqueue(...events('missing', 'm', 1))
    await expect.poll(() => failures).toContain('missing/missing unavailable')
    const good = await enqueue(...events('good', 'g', 100))
    await published(100)
    // The bad one was tried at its own pace: far less often than the good one was published to.
    expect(failures.filter((failure) => failure.startsWith('missing')).length).toBeLessThan(50)
    expect(failures.filter((failure) => failure.startsWith('good'))).toEqual([])
    expect(await idsIn('good')).toEqual(good)
    expect(await count('attempts > 0')).toBe(0)
    await setUp(async (channel) => {
      await channel.assertExchange('missing', 'fanout')
      await channel.bindQueue('good', 'missing', '')
    })
    await published(101)
    expect((await idsIn('good')).at(-1)).toBe(missing[0])
  })

  test.each([
    ['memory', ['set_vm_memory_high_watermark', '0.00001'], ['set_vm_memory_high_watermark', '0.9']],
    ['disk', ['set_disk_free_limit', '1000000GB'], ['set_disk_free_limit', '1MB']],
  ])(
    'sends nothing during an alarm of %s, counts nothing and duplicates nothing',
    { timeout: 120_000 },
    async (kind, on, off) => {
      const queue = `alarm of ${kind}`
      await setUp((channel) => channel.assertQueue(queue))
      const { enqueue, published, count, relay, failures } = await rabbitMqFixture({}, { publishTimeoutMs: 1000 })
      const first = await enqueue(...events(queue, 'first', 1))
      await published(1)
      await server.ctl(...on)
      try {
        // The server reports it only after a publish call.
        const told = await enqueue(...events(queue, 'k0', 1))
        await expect.poll(() => causes(relay), { timeout: 10_000 }).toContain('RabbitMQ accepts no messages')
        const waiting: string[][] = []
        for (let n = 0; n < 20; n++) waiting.push(await enqueue(...events(queue, `k${n}`, 10)))
        await delay(2000)
        expect(await count("status = 'published'")).toBe(1)
        // Only the event in flight when the server reported it; nothing else was sent.
        expect(failures.filter((failure) => failure.endsWith(' unknown')).length).toBeLessThanOrEqual(1)
        await server.ctl(...off)
        const unblocked = performance.now()
        await published(202)
        expect(performance.now() - unblocked).toBeLessThan(10_000)
        const ids = await idsIn(queue)
        expect(ids).toHaveLength(202)
        for (const lane of [first, told, ...waiting]) expect(ids.filter((id) => lane.includes(id))).toEqual(lane)
        expect(await count('attempts > 0')).toBe(0)
      } finally {
        await server.ctl(...off)
      }
    },
  )

  test('continues when a changed password is restored: nothing is lost or counted', {
    timeout: 60_000,
  }, async () => {
    await setUp((channel) => channel.assertQueue('credentials'))
    await server.ctl('add_user', 'shop', 'old')
    await server.ctl('set_permissions', 'shop', '.*', '.*', '.*')
    const { enqueue, published, count, relay } = await rabbitMqFixture({
      url: proxied.replace('guest:guest', 'shop:old'),
    })
    const before = await enqueue(...events('credentials', 'c', 3))
    await published(3)
    await server.ctl('change_password', 'shop', 'new')
    await server.ctl('close_all_connections', 'password changed')
    const during = await enqueue(...events('credentials', 'c', 3))
    await expect.poll(() => causes(relay), { timeout: 10_000 }).toContain('ACCESS_REFUSED')
    await server.ctl('change_password', 'shop', 'old')
    await published(6)
    expect(await idsIn('credentials')).toEqual([...before, ...during])
    expect(await count("attempts > 0 or status = 'held'")).toBe(0)
  })

  test('treats an exchange and a queue that are deleted under it as an outage, and continues in order', async () => {
    const declare = (): Promise<void> =>
      setUp(async (channel) => {
        await channel.assertQueue('comes and goes')
        await channel.assertExchange('comes and goes', 'fanout')
        await channel.bindQueue('comes and goes', 'comes and goes', '')
      })
    await declare()
    await setUp((channel) => channel.assertQueue('stays'))
    const { enqueue, published, count, failures } = await rabbitMqFixture({
      exchange: ({ topic }) => (topic === 'stays' ? '' : topic),
    })
    await enqueue(...events('comes and goes', 'k', 2))
    await published(2)
    await setUp(async (channel) => {
      await channel.deleteExchange('comes and goes')
      await channel.deleteQueue('comes and goes')
    })
    const later = await enqueue(...events('comes and goes', 'k', 5))
    const stays = await enqueue(...events('stays', 'k', 5))
    await published(7)
    expect(await idsIn('stays')).toEqual(stays)
    await expect.poll(() => failures).toContain('comes and goes/comes and goes unavailable')
    await declare()
    await published(12)
    expect(await idsIn('comes and goes')).toEqual(later)
    expect(await count('attempts > 0')).toBe(0)
  })

  test('survives a clean restart with a quorum queue: each key stays in order, nothing is lost or counted', {
    timeout: 90_000,
  }, async () => {
    await setUp((channel) => channel.assertQueue('quorum', { arguments: { 'x-queue-type': 'quorum' } }))
    const { enqueue, published, count } = await rabbitMqFixture()
    const lanes = await Promise.all(['a', 'b', 'c'].map((key) => enqueue(...events('quorum', key, 20))))
    const restarting = server.restart()
    const more = await Promise.all(['a', 'b', 'c'].map((key) => enqueue(...events('quorum', key, 20))))
    await restarting
    await published(120)
    const ids: string[] = []
    const reader = rabbitMqReader({ url: server.url, queues: ['quorum'], remove: true })
    for await (const arrival of reader.read(AbortSignal.timeout(20_000)))
      ids.push('event' in arrival ? arrival.event.eventId : arrival.foreign)
    for (const [index, lane] of lanes.entries()) {
      const wanted = [...lane, ...(more[index] ?? [])]
      expect([...new Set(ids)].filter((id) => wanted.includes(id))).toEqual(wanted)
    }
    expect(await count('attempts > 0')).toBe(0)
  })

  test('sends headers of any type as text, and never receives a name that AMQP cannot encode', async () => {
    await setUp((channel) => channel.assertQueue('headers'))
    const { enqueue, published } = await rabbitMqFixture()
    const headers = { n: 12n, d: new Date(0), big: 9_007_199_254_740_993n, neg: -1, u: undefined }
    const texts = { n: '12', d: '1970-01-01T00:00:00.000Z', big: '9007199254740993', neg: '-1' }
    await expect(
      enqueue({ topic: 'headers', key: null, payload: 1, headers: { ['x'.repeat(300)]: '1' } }),
    ).rejects.toThrow('255')
    await enqueue({ topic: 'headers', key: null, payload: 1, headers })
    await published(1)
    await setUp(async (channel) => {
      const message = await channel.get('headers', { noAck: true })
      expect(message && message.properties.headers).toMatchObject(texts)
      expect(message && Object.keys(message.properties.headers ?? {})).not.toContain('u')
    })
  })

  const tellQueue = (what: string): Promise<unknown> =>
    server.ctl(
      'eval',
      `{ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"/">>, queue, <<"silent">>)), sys:${what}(amqqueue:get_pid(Q)).`,
    )

  test.each<[string, () => unknown, () => unknown]>([
    ['the server is frozen', () => server.pause(), () => server.resume()],
    ['the network moves no data', () => proxy.freeze(), () => proxy.thaw()],
    ['a queue hangs behind an exchange that answers', () => tellQueue('suspend'), () => tellQueue('resume')],
  ])('counts no timeout while %s', async (_, breakIt, repair) => {
    await setUp(async (channel) => {
      await channel.assertQueue('silent')
      await channel.bindQueue('silent', 'amq.direct', 'silent')
    })
    const quick = { publishTimeoutMs: 400, backoffMinMs: 10, maxAttempts: 2 }
    const { enqueue, published, count, failures } = await rabbitMqFixture({ exchange: 'amq.direct' }, quick)
    await enqueue(...events('silent', 'k', 1))
    await published(1)
    await breakIt()
    try {
      await enqueue(...events('silent', 'k', 1))
      await expect.poll(() => failures.length).toBeGreaterThan(quick.maxAttempts)
    } finally {
      await repair()
    }
    expect(await count('attempts > 0')).toBe(0)
    await published(2)
  })
})
