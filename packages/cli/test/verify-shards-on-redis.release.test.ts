import { createOutbox, fromPg } from '@inorder/core'
import type { ShardsReport } from '@inorder/core/watch'
import { available, startRedis } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { effect, labelOf } from '../../core/test/support/consumer-fixture.ts'
import { shardedEnds } from './sharded-ends.ts'
import { objects } from './terminal.ts'

const regions = ['eu', 'us'] as const
const regionOf = ({ key }: { key: string | null }): string => (Number(key) % 2 === 0 ? 'eu' : 'us')
const keys = Array.from({ length: 30 }, (_, index) => String(index + 1))
const waiting = { timeout: 60_000 }

/** Three outboxes, and two inboxes that each read their own stream. */
async function shardsOnRedis() {
  const server = await startRedis()
  onTestFinished(() => server.stop())
  const redis = new Redis(server.url)
  onTestFinished(() => redis.disconnect())
  const ends = await shardedEnds(3)
  const { shops, billing } = ends

  /** Publishes one event of each key. Every outbox has keys of both inboxes. */
  async function publish(step: number, stream = regionOf): Promise<void> {
    for (const [index, { pool, insert }] of shops.entries()) {
      const key = `(n + ${10 * index})::text`
      await insert(10, { key, payload: `(${key} || '.${step}')::bytea`, content_type: `'text/plain'` })
      const publisher = redisStreamsPublisher({ connection: server.url, stream })
      await using relay = createOutbox({ client: fromPg(pool) }).relay({ publisher })
      await relay.start()
      await relay.drain()
    }
  }
  const afterItsPredecessor: typeof effect = async (event, context) => {
    const [key = '', step] = labelOf(event).split('.')
    const { rowCount } = await context.tx.query('select from effects where label like $1', [`${key}.%`])
    if (rowCount !== Number(step) - 1) throw new Error('An earlier step is missing.')
    await effect(event, context)
  }
  const start = (streams: readonly (typeof regions)[number][] = regions) =>
    Promise.all(
      streams.map((stream) =>
        billing[stream].started({
          receiver: redisStreamsReceiver({ connection: server.url, stream }),
          handlers: { orders: afterItsPredecessor },
          maxAttempts: 1,
        }),
      ),
    )
  async function settled(): Promise<number> {
    const rows = Object.values({ ...(await billing.eu.rows()), ...(await billing.us.rows()) })
    return rows.filter(({ status, error }) => status === 'published' || error?.includes('earlier step') === true).length
  }
  const effects = async (): Promise<number> => (await billing.eu.effects()).length + (await billing.us.effects()).length
  return { ...ends, redis, publish, start, settled, effects }
}

it.skipIf(!available('redis', { own: true }))(
  'verifies three outboxes against two inboxes, names the events that Redis lost, and repairs them as printed',
  {
    timeout: 180_000,
  },
  async () => {
    const { billing, cli, env, writeRoute, redis, publish, start, settled, effects } = await shardsOnRedis()
    const replicas = await start()
    await publish(1)
    await expect.poll(effects, waiting).toBe(30)
    const sound = await cli('verify --grace 0')
    expect(sound.stdout).toMatch(/billing: verified: 30 events .* 30 handled\n$/)
    expect(sound.code).toBe(0)

    const bothInboxes = env['INORDER_CONSUMERS']
    env['INORDER_CONSUMERS'] = `billing=${billing.eu.url}`
    expect((await cli('repair --consumer billing --yes')).stderr).toMatch(/another inbox of billing.*5 separate gaps/)
    env['INORDER_CONSUMERS'] = bothInboxes

    for (const replica of replicas) await replica.stop()
    await publish(2)
    const lostKeys = ['3', '4', '15', '16', '27', '28', '30']
    for (const stream of regions)
      for (const [id, fields] of await redis.xrange(stream, '-', '+'))
        if (lostKeys.some((key) => fields.includes(`${key}.2`))) await redis.xdel(stream, id)
    await publish(3)
    await start()
    await expect.poll(settled, waiting).toBe(83)

    const damaged = await cli('verify --grace 0 --json')
    const { findings, doubled, splitKeys, unlisted } = objects(damaged)[0] as unknown as ShardsReport
    expect([damaged.code, doubled, splitKeys, unlisted]).toEqual([1, 0, 0, 0])
    expect(
      findings.filter(({ kind }) => kind === 'missing').map(({ outbox, id, key }) => [outbox, id, key].join()),
    ).toEqual(['s1,13,3', 's1,14,4', 's2,15,15', 's2,16,16', 's3,17,27', 's3,18,28', 's3,20,30'])

    const { stdout: advice } = await cli('verify --grace 0')
    writeRoute(/Write the file (\S+)/.exec(advice)?.[1] ?? '', String(regionOf))
    const repaired = await cli(`${/^ +npx @inorder\/cli (.*)$/m.exec(advice)?.[1] ?? ''} --yes`)
    expect(repaired.stdout).toContain('7 events copied to billing, and 7 held events requeued')
    await expect.poll(effects, waiting).toBe(90)
    for (const region of regions) {
      const own = keys.filter((key) => regionOf({ key }) === region)
      const byKey = (await billing[region].effects()).sort((a, b) => parseInt(a) - parseInt(b))
      expect(byKey).toEqual(own.flatMap((key) => [`${key}.1`, `${key}.2`, `${key}.3`]))
    }
    for (const [, dismissal = ''] of (await cli('verify --grace 0')).stdout.matchAll(
      /npx @inorder\/cli (discard [^`\n]*)/g,
    ))
      expect((await cli(`${dismissal} --yes`)).code).toBe(0)
    expect((await cli('verify --grace 0')).stdout).toMatch(/billing: verified: 90 events .* 90 handled\n$/)
  },
)

it.skipIf(!available('redis', { own: true }))(
  'refuses an outdated route until the inbox that its events wait for has contradicted it',
  async () => {
    const { billing, cli, writeRoute, publish, start, effects } = await shardsOnRedis()
    const [, us] = await start()
    await publish(1)
    await expect.poll(effects, waiting).toBe(30)
    await us?.stop()
    await publish(2, () => 'us')
    writeRoute('old.mjs', String(regionOf))
    const repair = 'repair --consumer billing --route old.mjs --yes'
    expect((await cli(repair)).stderr).toContain('The inbox us is stopped')

    expect((await cli('pause --topic orders --reason repair --consumer billing/us --yes')).code).toBe(0)
    await start(['us'])
    await expect.poll(async () => Object.keys(await billing.us.rows()).length, waiting).toBe(45)
    expect((await cli(repair)).stderr).toContain('The route names the wrong inbox for 15 events')
    expect(await effects()).toBe(30)
  },
)

it.skipIf(!available('redis', { own: true }))(
  'repairs one inbox once the idle other inbox has counted no message at Redis',
  async () => {
    const { cli, writeRoute, redis, publish, start, effects } = await shardsOnRedis()
    const [eu] = await start()
    await publish(1)
    await expect.poll(effects, waiting).toBe(30)
    await eu?.stop()
    await publish(2, ({ key }) => (regionOf({ key }) === 'eu' ? 'lost' : 'us'))
    await redis.del('lost')
    writeRoute('route.mjs', String(regionOf))
    await expect.poll(effects, waiting).toBe(45)
    await expect
      .poll(async () => (await cli('status --consumer billing/us')).stdout, waiting)
      .toMatch(/at the broker +0/)
    expect((await cli('repair --consumer billing --route route.mjs --yes')).stdout).toContain('15 events copied')
  },
)
