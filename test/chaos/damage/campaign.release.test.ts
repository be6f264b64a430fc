import { createOutbox, fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { type DeliveryReport, overview, unreadableTopic } from '@inorder/core/watch'
import { createRandom, deal, freshDatabase, type Random } from '@inorder/harness'
import { type BrokerAddress, canStartBroker, publisherFor, receiverFor, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { databaseFixture } from '../../../packages/cli/test/database.ts'
import { objects } from '../../../packages/cli/test/terminal.ts'
import { randomSeed } from '../chaos-options.ts'
import { patience } from '../play.ts'
import { damagesOf, group, topic } from './damages.ts'

const seed = Number(process.env['DAMAGE_SEED'] ?? randomSeed())
const slowly = { timeout: 120_000, interval: 200 }

/** A producer and a consumer with a database each. Relay and replica run only while a step needs them. */
async function openPath(address: BrokerAddress, random: Random) {
  const shop = await databaseFixture()
  const url = await freshDatabase('create table effects (position serial, event_id uuid, key text, n int)')
  const db = new pg.Pool({ connectionString: url, max: 20 })
  const outbox = createOutbox({ client: fromPg(shop.pool) })
  onTestFinished(async () => {
    await outbox.close()
    await Promise.all([shop.pool.end(), db.end()])
  })
  const written: string[] = []
  const replayed = new Set<string>()
  const idsOf = async (query: string): Promise<string[]> =>
    (await db.query<{ event_id: string }>(query)).rows.map((row) => row.event_id)

  async function publish(events: number): Promise<void> {
    for (let left = events; left > 0; left--) {
      const event = { topic, key: `k${random.below(40)}`, payload: {}, headers: { n: String(written.length) } }
      written.push((await outbox.transaction(shop.pool, (tx) => outbox.enqueue(tx, event))).eventId)
    }
    await using relay = outbox.relay({ publisher: await publisherFor(address), onSignal() {} })
    await relay.start()
    await expect
      .poll(
        async () => (await shop.pool.query(`select from outbox.events where status <> 'published'`)).rowCount,
        slowly,
      )
      .toBe(0)
  }

  /** Resolves with a running replica when nothing is left at the broker or in the inbox. */
  async function catchUp(): Promise<AsyncDisposable> {
    const client = fromPg(db)
    const consumer = createConsumer({
      name: group,
      client,
      db,
      receiver: await receiverFor(address, [topic]),
      leaseMs: 6000,
      onSignal() {},
      handlers: {
        [topic]: ({ eventId, key, headers }, { tx }) =>
          tx.query('insert into effects (event_id, key, n) values ($1, $2, $3)', [eventId, key, headers['n']]),
      },
    })
    onTestFinished(() => consumer.stop())
    await consumer.migrate()
    await consumer.start()
    await expect
      .poll(() => overview({ client, schema: consumer.schema }), slowly)
      .toMatchObject({ atBroker: 0, counts: { pending: { count: 0 } } })
    return consumer
  }

  /** Compares `verify` with the consumer's own table, and returns the replay that it prints. */
  async function check(): Promise<{ missing: number; late: number; replay: string[] }> {
    await using _replica = await catchUp()
    // Most damage leaves no report, so verify must not need one.
    await shop.cli('discard', '--topic', unreadableTopic, '--url', url, '--schema', `inbox_${group}`, '--yes')
    const command = ['verify', '--consumer', `${group}=${url}`, '--grace', '0', '--limit', '10000']
    const ended = await shop.cli(...command, '--json')
    const { findings } = objects(ended)[0] as unknown as DeliveryReport
    const applied = await idsOf('select event_id from effects')
    const missing = written.filter((id) => !applied.includes(id))
    const late = await idsOf(
      'select event_id from (select *, max(n) over (partition by key order by position) highest from effects) e where n < highest',
    )
    const kindOf = (id: string): string | undefined =>
      missing.includes(id) ? 'missing' : !late.includes(id) ? undefined : replayed.has(id) ? 'requeued' : 'outOfOrder'
    const expected = written.flatMap((eventId) =>
      kindOf(eventId) === undefined ? [] : { eventId, kind: kindOf(eventId) },
    )
    expect(findings.map(({ eventId, kind }) => ({ eventId, kind }))).toEqual(expected)
    expect(ended.code).toBe(expected.every(({ kind }) => kind === 'requeued') ? 0 : 1)
    expect(applied).toHaveLength(written.length - missing.length)
    const [, printed] = /^ {2}inorder replay (.*)/m.exec((await shop.cli(...command)).stdout) ?? []
    for (const id of missing) replayed.add(id)
    return { missing: missing.length, late: late.length, replay: printed?.split(' ') ?? [] }
  }

  return { cli: shop.cli, publish, catchUp, check }
}

describe.each(['redis', 'kafka', 'rabbitmq-classic', 'sqs'] as const)('on %s', (name) => {
  test.skipIf(!canStartBroker(name))(
    'verify names exactly the events that damage has lost or reordered, and its replay brings them back',
    { timeout: patience },
    async () => {
      console.log(`DAMAGE_SEED=${seed} npm test -- chaos/damage`)
      const random = createRandom(seed)
      await using broker = await startBroker(name, { destinations: [topic] })
      const { cli, publish, catchUp, check } = await openPath(broker.address, random)
      // The receiver creates its queue.
      await (await catchUp())[Symbol.asyncDispose]()
      await publish(200)
      expect(await check()).toEqual({ missing: 0, late: 0, replay: [] })

      const damages = Object.entries(damagesOf(broker.address, random))
      let lost = 0
      for (const [what, damage] of damages.map(deal(random, damages))) {
        await publish(50 + random.below(150))
        await damage()
        await publish(20 + random.below(60))
        const { missing, late, replay } = await check()
        console.log(`${name}, ${what}: ${missing} missing, ${late} late so far`)
        lost += missing
        if (missing === 0) continue
        expect(replay).toHaveLength(missing)
        expect(await cli('replay', ...replay, '--yes')).toMatchObject({ code: 0 })
        await publish(0)
        expect(await check()).toMatchObject({ missing: 0 })
      }
      expect(lost).toBeGreaterThan(0)
    },
  )
})
