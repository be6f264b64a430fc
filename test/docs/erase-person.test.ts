import { fromPg } from '@inorder/core'
import { repairConsumer } from '@inorder/core/consumer'
import { verifyConsumer } from '@inorder/core/watch'
import { available, freshDatabase, startRedis } from '@inorder/harness'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { openCalendar, openPeople } from '../../docs/samples/how-to/erase-person.ts'

const people = 'create table people (id int primary key, name text)'

function open(connectionString: string): pg.Pool {
  const pool = new pg.Pool({ connectionString }).on('error', () => undefined)
  onTestFinished(() => (pool.ending ? undefined : pool.end()))
  return pool
}

test.skipIf(!available('redis', { own: true }))(
  'the sample that erases a person leaves their name nowhere, also in a restored and in a late consumer',
  async () => {
    const redis = await startRedis()
    onTestFinished(() => redis.stop())
    const shop = open(await freshDatabase(people))
    const { outbox, deletePerson, eraseHistory } = openPeople(shop)
    onTestFinished(() => outbox.close())
    await outbox.migrate()
    const publish = () =>
      outbox.relay({ publisher: redisStreamsPublisher({ url: redis.url }), onSignal: () => undefined }).drain()
    const register = (id: number, name: string) =>
      outbox.transaction((tx) => outbox.enqueue(tx, { type: 'person.registered', payload: { id, name } }))
    const ends = (pool: pg.Pool, name = 'calendar') =>
      [{ client: fromPg(shop) }, { client: fromPg(pool), schema: `inbox_${name}` }] as const

    /** Runs a calendar until it has these people, and resolves with whether its inbox still has the erased name. */
    async function runCalendar(
      pool: pg.Pool,
      name: string,
      names: readonly string[],
      events: number,
    ): Promise<boolean> {
      const calendar = openCalendar(pool, redisStreamsReceiver({ url: redis.url, stream: 'people' }), name)
      await calendar.migrate()
      await calendar.start()
      const state = async () => [
        (await pool.query<{ name: string }>('select name from people order by id')).rows.map((row) => row.name),
        (await pool.query(`select from inbox_${name}.events where status = 'published'`)).rowCount,
      ]
      await expect
        .poll(state, { timeout: 30_000 })
        .toEqual([names, events])
        .finally(() => calendar.stop())
      return (
        (await pool.query(`select from inbox_${name}.events where position('First' in payload) > 0`)).rowCount !== 0
      )
    }

    await register(1, 'First')
    await register(2, 'Second')
    await publish()
    const liveUrl = new URL(await freshDatabase(people))
    const before = open(liveUrl.href)
    expect(await runCalendar(before, 'calendar', ['First', 'Second'], 2)).toBe(true)
    await before.end()
    const backupUrl = Object.assign(new URL(liveUrl), { pathname: `${liveUrl.pathname}_backup` })
    await shop.query(`create database "${backupUrl.pathname.slice(1)}" template "${liveUrl.pathname.slice(1)}"`)

    const deletedAt = await deletePerson(1)
    // This stands for a request that began after the deletion's transaction, but committed before it.
    await shop.query("update outbox.events set created_at = $1::timestamptz + '5 ms' where id = 1", [deletedAt])
    await publish()
    await eraseHistory(1, deletedAt)
    const erased = await shop.query('select type from outbox.events where payload is null')
    expect(erased.rows).toEqual([{ type: 'person.registered' }])
    const [live, restored, late] = [open(liveUrl.href), open(backupUrl.href), open(await freshDatabase(people))]
    expect(await runCalendar(live, 'calendar', ['Second'], 3)).toBe(false)

    // The group of the restored consumer has read the deletion already, so the repair copies it.
    expect(await verifyConsumer(...ends(restored), { graceMs: 0 })).toMatchObject({ ok: false })
    await repairConsumer(...ends(restored), { actor: 'test' })
    expect(await runCalendar(restored, 'calendar', ['Second'], 3)).toBe(false)
    expect(await runCalendar(late, 'late', ['Second'], 3)).toBe(false)
    for (const pool of [live, restored, late])
      expect(await verifyConsumer(...ends(pool, pool === late ? 'late' : 'calendar'), { graceMs: 0 })).toMatchObject({
        unerased: 0,
        lostErased: 0,
        counts: { handled: 3 },
      })
  },
)
