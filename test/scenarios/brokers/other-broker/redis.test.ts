import { createOutbox, fromPg } from '@inorder/core'
import { relayMany } from '@inorder/core/many'
import { overview } from '@inorder/core/watch'
import { available, type RedisServer, startPostgres, startRedis } from '@inorder/harness'
import { redisStreamsPublisher } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { outboxSql } from '../../../../packages/core/test/support/fresh-outbox.ts'
import { loadRelease } from '../../load-release.ts'
import { client, redis, replicated } from '../redis-fixture.ts'
import { testEveryBroker } from './every-broker.ts'
import {
  isAdmitted,
  isJudgedAgain,
  leaseMs,
  type NamedBroker,
  needsPerson,
  newName,
  openShop,
  type TwoBrokers,
  usualName,
  waiting,
} from './shop.ts'

function named({ port, url }: RedisServer, login = ''): NamedBroker {
  return {
    publisher: (host) => redisStreamsPublisher({ url: `redis://${login}${host}:${port}` }),
    create: () => Promise.resolve(),
    async count(topic) {
      const observer = new Redis(url)
      return observer.xlen(topic).finally(() => observer.disconnect())
    },
  }
}

describe.skipIf(!available('redis', { own: true }))('a relay to Redis', () => {
  const open = new AsyncDisposableStack()
  let server: RedisServer
  let brokers: TwoBrokers
  let production: NamedBroker
  let other: NamedBroker
  beforeAll(async () => {
    server = open.use(await startRedis())
    brokers = { production: named(server), other: named(open.use(await startRedis())) }
    ;({ production, other } = brokers)
  })
  afterAll(() => open.disposeAsync())

  testEveryBroker(() => brokers)

  test('on a laptop that starts first stands by, and production starts', async () => {
    const shop = await openShop(brokers)
    await (await shop.running(production, usualName)).stop()
    await shop.write()
    await needsPerson(await shop.start(other, 'localhost'))
    await shop.start(production, usualName)
    expect(await shop.publish()).toEqual([100, 0])
  })

  test('on a laptop cannot drain while production has no relay', async () => {
    const shop = await openShop(brokers)
    await shop.write()
    await shop.relay(production, usualName).drain()
    await shop.write()
    await expect(shop.relay(other, 'localhost').drain()).rejects.toMatchObject({ code: 'QUEUE_UNSAFE' })
    expect(await shop.relay(production, usualName).drain()).toMatchObject({ published: 50 })
  })

  test('with the same host name publishes if it starts while production has no relay, which is a known limit', async () => {
    const shop = await openShop(brokers)
    await (await shop.running(production, 'localhost')).stop()
    await shop.running(other, 'localhost')
    await shop.running(production, 'localhost')
  })

  test('on a laptop that has set the database up lets production start, and stands by from then on', async () => {
    const shop = await openShop(brokers)
    await (await shop.running(other, 'localhost')).stop()
    await shop.running(production, usualName)
    await needsPerson(await shop.start(other, 'localhost'))
    expect(await shop.publish()).toEqual([50, 0])
  })

  test('of production waits for the printed statement if a wrong relay was the very first and still runs', async () => {
    const shop = await openShop(brokers)
    const laptop = await shop.running(other, 'localhost')
    await needsPerson(await shop.start(production, usualName))
    await laptop.stop()
    await shop.allow()
    expect(await shop.publish()).toEqual([50, 0])
  })

  test('that stands by is critical in the status, which names both brokers and the statement', async () => {
    const shop = await openShop(brokers)
    await shop.running(production, usualName)
    await needsPerson(await shop.start(other, 'localhost'))
    const problems = async (): Promise<unknown> => (await overview({ client: fromPg(shop.pool) })).verdict.problems
    await expect.poll(problems, waiting).toMatchObject([
      {
        severity: 'critical',
        sentence: expect.stringMatching(/stands by.* broker\.production\.test, .* at localhost/) as string,
        action: expect.stringContaining('`insert into "outbox".brokers values') as string,
      },
    ])
    expect(shop.logged).toEqual([
      expect.stringMatching(/this relay stands by.* broker\.production\.test, .* localhost/),
    ])
  })

  test('follows a failover to a replica with another name', async () => {
    const primary = await redis()
    const replica = await redis({ replicaOf: primary.port })
    const pair = { production: named(primary), other: named(replica) }
    const shop = await openShop(pair)
    await replicated(client(primary), 1)
    await (await shop.running(pair.production, usualName)).stop()
    await expect.poll(() => client(replica).exists('inorder:broker'), waiting).toBe(1)
    await client(replica).replicaof('NO', 'ONE')
    await shop.start(pair.other, newName)
    expect(await shop.publish()).toEqual([0, 50])
  })

  test.each(['in a rollout', 'after a stop'])('starts after a flush %s', async (when) => {
    const shop = await openShop(brokers)
    const old = await shop.running(production, usualName)
    if (when === 'after a stop') await old.stop()
    await client(server).flushall()
    const next = await shop.start(production, usualName)
    await isAdmitted(next)
    await old.stop()
    expect(await shop.publish()).toEqual([50, 0])
  })

  test('starts at a new server under the old name beside an old relay whose server is gone', async () => {
    const gone = await redis()
    const shop = await openShop(brokers)
    await shop.running(named(gone), usualName)
    await gone.stop()
    await isAdmitted(await shop.start(other, usualName))
  })

  test('of production with a short host name is still admitted after a wrong relay has run', async () => {
    const shop = await openShop(brokers)
    await (await shop.running(production, 'redis')).stop()
    await (await shop.running(other, 'broker.staging.test')).stop()
    await shop.running(production, 'redis')
  })

  test('that stands by is not admitted by a restart of the database', async () => {
    const shop = await openShop(brokers)
    await (await shop.running(production, usualName)).stop()
    const laptop = await shop.start(other, 'localhost')
    await needsPerson(laptop)
    await shop.pool.query(`update outbox.brokers set seen_on = 'before the restart'`)
    await isJudgedAgain(laptop)
    expect(laptop.health().standsBy).toBe(true)
  })

  test('of staging starts on a copy of the database', async () => {
    const postgres = await startPostgres()
    onTestFinished(() => postgres.stop())
    const admin = new pg.Pool({ connectionString: postgres.url(), max: 1 })
    onTestFinished(() => admin.end())
    await admin.query('create database original')
    const original = await openShop(brokers, postgres.url('original'))
    await original.pool.query(outboxSql)
    await (await original.running(production, usualName)).stop()
    await original.close()
    await admin.query('create database copy template original')
    const staging = await openShop(brokers, postgres.url('copy'))
    await staging.start(other, 'broker.staging.test')
    expect(await staging.publish()).toEqual([0, 50])
  })

  test('publishes beside a relay of version 0.12, which is never checked, and which stores no broker', async () => {
    await using resources = new AsyncDisposableStack()
    const released = await loadRelease('2f20a672', resources)
    const shop = await openShop(brokers)
    const startReleased = async (): Promise<AsyncDisposable> => {
      const publisher = released.redisStreamsPublisher({ url: server.url })
      const relay = released.createOutbox({ client: released.fromPg(shop.pool) }).relay({ publisher, leaseMs })
      await relay.start()
      return resources.use(relay)
    }
    await (await shop.running(other, 'localhost')).stop()
    await startReleased()
    const isReady = `select from outbox.relays where state ->> 'publisher' = 'ready'`
    await expect.poll(async () => (await shop.pool.query(isReady)).rowCount, waiting).toBe(1)
    await shop.running(production, usualName)
    await startReleased()
    expect(await shop.publish()).toEqual([50, 0])
  })

  test('whose user may not run GET and SET compares only the hosts', async () => {
    const guarded = await redis({ user: ['relay', 'on', '>secret', '~*', '&*', '+@all', '-get', '-set'] })
    const broker = named(guarded, 'relay:secret@')
    const shop = await openShop({ production: broker, other })
    await (await shop.running(broker, usualName)).stop()
    await (await shop.running(broker, usualName)).stop()
    await needsPerson(await shop.start(broker, newName))
    await shop.allow()
    expect(await shop.publish()).toEqual([50, 0])
  })

  test('of relayMany prints one statement that allows its broker in all outboxes, also in the idle ones', async () => {
    const shop = await openShop(brokers)
    const database = fromPg(shop.pool)
    const outboxes = ['outbox', 'Tenant B', 'tenant_c'].map((schema) => ({ client: database, schema }))
    for (const each of outboxes) {
      await createOutbox(each).migrate()
      await using relay = createOutbox(each).relay({ publisher: production.publisher(usualName) })
      await relay.start()
      await isAdmitted(relay)
    }
    const start = async (listed: typeof outboxes): Promise<AsyncDisposable> => {
      const relays = relayMany({ outboxes: listed, publisher: other.publisher(newName), logger: shop.logger })
      await relays.start()
      return relays
    }
    {
      await using _ = await start(outboxes.slice(0, 1))
      await expect.poll(() => shop.logged.join(), waiting).toContain('stands by')
    }
    await shop.allow()
    await using _ = await start(outboxes)
    for (const outbox of outboxes.map((each) => createOutbox(each)))
      await outbox.transaction((tx) => outbox.enqueue(tx, { topic: shop.topic, key: 'a', payload: 1 }))
    await expect.poll(() => other.count(shop.topic), waiting).toBe(3)
  })
})
