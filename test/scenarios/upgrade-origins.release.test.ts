import type { Consumer } from '@inorder/core/consumer'
import { available } from '@inorder/harness'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { hasReleasedCores, latestRelease } from '../chaos/released-core.ts'
import { loadRelease, type Version } from './load-release.ts'
import { eventually, shareSlots, upgraded, type UpgradeFixture, upgradeFixture } from './upgrade-fixture.ts'

// The latest release sends no origins, and stores the wait of a late consumer as a pause. These tests run its real code beside today's.

const canRun = hasReleasedCores() && available('redis', { own: true })
const slow = { timeout: 240_000 }
const asksForUpgrade = /upgrade @inorder\/core/

const loaded = new AsyncDisposableStack()
let old: Version
beforeAll(async () => {
  if (canRun) old = await loadRelease(latestRelease, loaded)
}, slow.timeout)
afterAll(() => loaded.disposeAsync())

describe.skipIf(!canRun)('a running consumer of the latest release', slow, () => {
  it('handles every event once and in order while old and new relays and replicas share the work, also in a rollback', async () => {
    // A relay hands over its idle slots first, so the keys must keep more than half of the 256 slots busy.
    const { startRelay, startReplica, migrate, write, written, effects, count } = await upgradeFixture(old, 250)
    const topics = ['orders']
    const options = { topics: ['orders', 'refunds'] }
    const deploy = (version: Version) => Promise.all([startRelay(version), startReplica(version, options)])
    const traffic = { isOn: true, rounds: 0 }
    const caughtUp = () => eventually(async () => expect(await effects()).toEqual(written(topics)))
    /** The next round waits for the effects of the last but one, so that a slow machine builds no backlog. */
    async function writeOn(): Promise<void> {
      for (; traffic.isOn; traffic.rounds++) {
        for (const topic of topics) await write(topic)
        const enough = Object.values(written(topics, 1)).flat().length
        await eventually(async () => expect(await count('effects')).toBeGreaterThanOrEqual(enough))
      }
    }
    let running = await deploy(old)
    const writing = writeOn()
    async function moreTraffic(): Promise<void> {
      const enough = traffic.rounds + 2
      await Promise.race([writing, eventually(() => expect(traffic.rounds).toBeGreaterThan(enough))])
    }
    async function rollOut(version: Version, whileBothRun?: () => unknown): Promise<void> {
      const [before, next] = [running, await deploy(version)]
      await Promise.all([shareSlots(before[0], next[0]), shareSlots(before[1], next[1])])
      whileBothRun?.()
      const work = (): number[] =>
        [before, next].flatMap(([relay, replica]) => [relay.counts().published, replica.counts().handled])
      const earlier = work()
      await moreTraffic()
      await eventually(() => expect(work().filter((done, index) => done > (earlier[index] ?? 0))).toHaveLength(4))
      await Promise.all(before.map((each) => each.stop()))
      running = next
      await moreTraffic()
    }

    await moreTraffic()
    await migrate()
    await moreTraffic()
    // The first events of this topic come from both versions at once, so only some of them have an origin.
    await rollOut(upgraded, () => topics.push('refunds'))
    await rollOut(old)
    await rollOut(upgraded)
    traffic.isOn = false
    await writing
    await caughtUp()
    expect(await count(`inbox_billing.events where status <> 'published' or attempts > 0`)).toBe(0)
  })

  it('that has joined late with startAt keeps running after the migration, after a restart and after the upgrade', async () => {
    const { startRelay, startReplica, migrate, write, writePast, written, effects } = await upgradeFixture(old)
    async function handlesMore(): Promise<void> {
      await write()
      await eventually(async () => expect(await effects()).toEqual(written(['orders'], 55)))
    }
    const relay = await startRelay(old)
    await writePast()
    const first = await startReplica(old, { startAt: 'oldest' })
    await handlesMore()
    await migrate()
    await handlesMore()
    await Promise.all([first.stop(), relay.stop()])
    await startRelay(upgraded)
    const restarted = await startReplica(old)
    await handlesMore()
    await shareSlots(restarted, await startReplica(upgraded))
    await handlesMore()
    await restarted.stop()
    await handlesMore()
  })

  it('handles its old topic again after the rollback of a deployment whose further topic waits', async () => {
    const fixture = await upgradeFixture(old)
    const { startRelay, startReplica, migrate, write, writePast, written, effects } = fixture
    const [first, oldRelay] = [await startReplica(old), await startRelay(old)]
    await write()
    await eventually(async () => expect(await effects()).toEqual(written()))
    await oldRelay.stop()
    await migrate()
    await startRelay(upgraded)
    await writePast('refunds')
    await first.stop()

    const both = { topics: ['orders', 'refunds'] }
    const next = await startReplica(upgraded, both)
    await write('refunds')
    await drainAfter(40, fixture, next)
    await next.stop()
    await expect(startReplica(old, both)).rejects.toThrow(asksForUpgrade)
    const rolledBack = await startReplica(old)
    await write()
    await drainAfter(60, fixture, rolledBack)
    expect(await effects()).toEqual(written())
  })
})

/** Resolves when the inbox has this many events, and the replicas have handled all that they may. */
async function drainAfter(events: number, { count }: UpgradeFixture, ...replicas: Consumer[]): Promise<void> {
  await eventually(async () => expect(await count('inbox_billing.events')).toBe(events))
  await shareSlots(...replicas)
  await Promise.all(replicas.map((replica) => replica.drain()))
}

/** Upgrades a consumer that waits step by step, and checks after each step that it has handled nothing. */
async function upgradedWhileWaiting() {
  const fixture = await upgradeFixture(old)
  const { startRelay, startReplica, migrate, write, writePast, published, effects, count } = fixture
  let received = 20
  async function stillWaits(...replicas: Consumer[]): Promise<void> {
    await write()
    await drainAfter((received += 20), fixture, ...replicas)
    expect(await effects()).toEqual({})
  }
  const oldRelay = await startRelay(old)
  await writePast()
  // The broker still has the number 55 from before the first start of the consumer.
  await write()
  await published()
  const oldReplica = await startReplica(old)
  await stillWaits(oldReplica)
  await migrate()
  await stillWaits(oldReplica)
  const replica = await startReplica(upgraded)
  await stillWaits(oldReplica, replica)
  await shareSlots(oldRelay, await startRelay(upgraded))
  await stillWaits(oldReplica, replica)
  await Promise.all([oldRelay.stop(), oldReplica.stop()])
  await eventually(async () => expect(await count('inbox_billing.holds')).toBe(0))
  await stillWaits(replica)
  return { ...fixture, replica, stillWaits }
}

describe.skipIf(!canRun)('a consumer that waits in the latest release', slow, () => {
  it('still waits after the upgrade, and has every event after a backfill that replaces the messages without an origin', async () => {
    const { backfill, write, written, effects, replica, stillWaits } = await upgradedWhileWaiting()
    expect(await backfill()).toMatchObject({ code: 2, stderr: expect.stringContaining('--replaces unnamed') as string })
    await stillWaits(replica)
    expect(await backfill('--replaces', 'unnamed')).toMatchObject({ code: 0 })
    await write()
    await eventually(async () => expect(await effects()).toEqual(written()))
  })

  it.each([
    ['oldest', 55],
    ['now', 56],
  ] as const)('still waits after the upgrade, and begins where startAt %s says', async (startAt, from) => {
    const { startReplica, write, written, effects, replica } = await upgradedWhileWaiting()
    await replica.stop()
    await startReplica(upgraded, { startAt })
    await write()
    await eventually(async () => expect(await effects()).toEqual(written(['orders'], from)))
  })

  it('cannot be rolled back while it waits, but can after its backfill', async () => {
    const { startReplica, backfill, write, written, effects, replica, stillWaits } = await upgradedWhileWaiting()
    await expect(startReplica(old)).rejects.toThrow(asksForUpgrade)
    await stillWaits(replica)
    expect(await backfill('--replaces', 'unnamed')).toMatchObject({ code: 0 })
    await replica.stop()
    await startReplica(old)
    await write()
    await eventually(async () => expect(await effects()).toEqual(written()))
  })
})

describe.skipIf(!canRun)('a consumer of the latest release whose topic arrives after the migration', slow, () => {
  it('handles the topic if it has missed nothing, and continues after the upgrade', async () => {
    const { startRelay, startReplica, migrate, write, written, effects } = await upgradeFixture(old)
    async function handlesMore(): Promise<void> {
      await write()
      await eventually(async () => expect(await effects()).toEqual(written()))
    }
    await startRelay(old)
    await migrate()
    const oldReplica = await startReplica(old)
    await handlesMore()
    await oldReplica.stop()
    await startReplica(upgraded)
    await handlesMore()
  })

  it.each([
    ['its first topic', ['orders']],
    ['a further topic of a late consumer', ['orders', 'refunds']],
  ])('waits in both versions if it has missed the past of %s', async (_, topics) => {
    const fixture = await upgradeFixture(old)
    const { startRelay, startReplica, migrate, write, writePast, effects, count } = fixture
    const [earlier, topic] = [topics.slice(0, -1), topics.at(-1)]
    let received = 0
    async function waitsWith(name: string | undefined, ...replicas: Consumer[]): Promise<void> {
      await write(name)
      await drainAfter((received += 20), fixture, ...replicas)
      expect(await effects()).toEqual({})
    }
    await startRelay(old)
    for (const each of topics) await writePast(each)
    const oldReplica = await startReplica(old, { topics })
    for (const each of earlier) await waitsWith(each, oldReplica)
    await migrate()
    await waitsWith(topic, oldReplica)
    const replica = await startReplica(upgraded, { topics })
    await waitsWith(topic, oldReplica, replica)
    await oldReplica.stop()
    await eventually(async () => expect(await count('inbox_billing.holds')).toBe(0))
    await waitsWith(topic, replica)
  })

  it('waits if its last old replica leaves while the first message is being stored', async () => {
    const { pool, startReplica, migrate, effects, count } = await upgradeFixture(old)
    const oldReplica = await startReplica(old)
    await migrate()
    const storing = await pool.connect()
    await storing.query('begin')
    await oldReplica.stop()
    await startReplica(upgraded)
    await eventually(async () => expect(await count('inbox_billing.deployments where until is not null')).toBe(1))
    await storing
      .query(`insert into inbox_billing.events (event_id, topic, key, payload, outbox_id, offered_at)
        values (gen_random_uuid(), 'orders', 'key-0', '55', 2000, now()); commit`)
      .finally(() => storing.release())
    await eventually(async () => expect(await count('inbox_billing.starts')).toBe(1))
    expect(await count('inbox_billing.starts where waits')).toBe(1)
    expect(await effects()).toEqual({})
  })

  it('waits for a further topic after a rollback, if it has begun with a backfill of the new version', async () => {
    const fixture = await upgradeFixture(old)
    const { startRelay, startReplica, migrate, backfill, write, writePast, written, effects, count } = fixture
    const topics = ['orders', 'refunds']
    await migrate()
    await startRelay(upgraded)
    for (const topic of topics) await writePast(topic)
    const first = await startReplica(upgraded, { topics })
    expect(await backfill()).toMatchObject({ code: 0 })
    await eventually(async () => expect(await count('effects')).toBe(1100))
    await first.stop()
    const rolledBack = await startReplica(old, { topics })
    await write('refunds')
    await drainAfter(1120, fixture, rolledBack)
    expect(await effects()).toEqual(written())
  })

  it('cannot be rolled back before it has begun, even if the events that it has ignored have expired', async () => {
    const { pool, startRelay, startReplica, migrate, writePast, writeIgnored, count } = await upgradeFixture(old)
    await migrate()
    await startRelay(upgraded)
    await writePast()
    const first = await startReplica(upgraded)
    await writeIgnored()
    await eventually(async () => expect(await count(`inbox_billing.events where status = 'published'`)).toBe(1))
    await first.stop()
    await pool.query('delete from inbox_billing.events')
    await expect(startReplica(old)).rejects.toThrow(asksForUpgrade)
  })

  it('receives a new topic after another role has migrated, and a restore has lost the grants on what that role made', async () => {
    const { pool, startRelay, startReplica, migrate, write, written, effects } = await upgradeFixture(old)
    const owner = `owner_${crypto.randomUUID().slice(0, 8)}`
    await pool.query(`create role ${owner}; grant all on schema inbox_billing to ${owner};
      grant all on all tables in schema inbox_billing to ${owner}; alter function inbox_billing.record_kinds owner to ${owner}`)
    await migrate()
    await pool.query(`revoke all on inbox_billing.starts, inbox_billing.origins from public, ${owner};
      revoke all on all functions in schema inbox_billing from public, ${owner}`)
    await startRelay(upgraded)
    await startReplica(upgraded)
    await write()
    await eventually(async () => expect(await effects()).toEqual(written()))
  })

  it('can be rolled back if the new version has handled only messages of another producer', async () => {
    const { startReplica, migrate, writeForeign, effects } = await upgradeFixture(old)
    const options = { decode: () => ({ id: crypto.randomUUID(), topic: 'orders', key: 'key-0', payload: 1 }) }
    await migrate()
    const first = await startReplica(upgraded, options)
    await writeForeign()
    await eventually(async () => expect(await effects()).toEqual({ 'orders/key-0': [1] }))
    await first.stop()
    await startReplica(old, options)
    await writeForeign()
    await eventually(async () => expect(await effects()).toEqual({ 'orders/key-0': [1, 1] }))
  })

  it('handles a further topic after a rollback, if it has begun with the new version', async () => {
    const { startRelay, startReplica, migrate, write, writePast, written, effects } = await upgradeFixture(old)
    const topics = ['orders', 'refunds']
    await migrate()
    await startRelay(upgraded)
    await writePast()
    const first = await startReplica(upgraded, { topics, startAt: 'oldest' })
    await write()
    await eventually(async () => expect(await effects()).toEqual(written(['orders'], 55)))
    await first.stop()
    await startReplica(old, { topics })
    await write('refunds')
    await eventually(async () =>
      expect(await effects()).toEqual({ ...written(['orders'], 55), ...written(['refunds']) }),
    )
  })
})

it.skipIf(!canRun)(
  'a new consumer that has only ignored events of the latest release does not wait when its producer is upgraded',
  slow,
  async () => {
    const { startRelay, startReplica, migrate, write, writeIgnored, written, effects, count } =
      await upgradeFixture(old)
    await migrate('inbox')
    await startReplica(upgraded)
    const oldRelay = await startRelay(old)
    await writeIgnored()
    await eventually(async () => expect(await count('inbox_billing.events')).toBe(1))
    await oldRelay.stop()
    await migrate('outbox')
    await startRelay(upgraded)
    await write()
    await eventually(async () => expect(await effects()).toEqual(written()))
  },
)
