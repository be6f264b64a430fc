import { randomUUID } from 'node:crypto'
import * as current from '@inorder/core'
import * as currentConsumer from '@inorder/core/consumer'
import { createDisposal, extractReleasedCore, freshDatabase, until } from '@inorder/harness'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { hasReleasedCores, numberedReleases, releases } from '../chaos/released-core.ts'

describe.skipIf(!hasReleasedCores()).each(releases)('the database of the release %s', (commit) => {
  it('is upgraded while its writers and its relay run, and every key stays in order', async () => {
    await using core = await extractReleasedCore(commit)
    const released = (await import(core.entry)) as typeof current
    const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 30 }).on('error', () => undefined)
    const [old, upgraded] = [released, current].map(({ createOutbox, fromPg }) =>
      createOutbox({ client: fromPg(pool) }),
    )
    if (old === undefined || upgraded === undefined) throw new Error('an outbox is missing')
    const arrived = new Map<string, number[]>()
    const broker = memoryBroker({
      onDelivery({ key, payload }) {
        arrived.set(key ?? '', [...(arrived.get(key ?? '') ?? []), Number(Buffer.from(payload ?? []).toString())])
      },
    })
    const relays = [old, upgraded].map((outbox) => outbox.relay({ publisher: memoryPublisher(broker), leaseMs: 6000 }))
    const written = new Map<string, number[]>()
    let isWriting = true

    async function write(outbox: NonNullable<typeof old>, key: string): Promise<void> {
      const numbers: number[] = []
      written.set(key, numbers)
      while (isWriting) {
        await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key, payload: numbers.length }))
        numbers.push(numbers.length)
      }
    }
    async function moreArrive(): Promise<void> {
      const before = new Map([...written].map(([key, { length }]) => [key, length]))
      await expect.poll(() => [...before].every(([key, length]) => arrived.get(key)?.includes(length + 5))).toBe(true)
    }

    await old.migrate()
    await relays[0]?.start()
    const writers = [write(old, 'old-1'), write(old, 'old-2'), write(upgraded, 'new before the migration')]
    await moreArrive()
    const { applied } = await upgraded.migrate()
    expect(applied.includes('0007-one-check')).toBe(!numberedReleases.includes(commit))
    await moreArrive()
    await relays[1]?.start()
    await expect.poll(() => relays.map((relay) => relay.health().slots)).toEqual([128, 128])
    await moreArrive()
    await relays[0]?.stop()
    await moreArrive()
    isWriting = false
    await Promise.all(writers)
    await relays[1]?.drain()
    expect(arrived).toEqual(written)
    await Promise.all([old.close(), upgraded.close()])
    await pool.end()
  })
})

/** What SECURITY.md of c042da9e gives a consumer, without the optional right. */
const consumerGrants = (role: string): string => `set local search_path = inbox_billing;
grant usage on schema inbox_billing to ${role};
grant select on migrations, settings, holds to ${role};
grant select, insert, update, delete on events, relays to ${role};
grant select, insert, delete on failures, group_topics to ${role};
grant select, insert, update on slots, retentions to ${role};
grant select, update, delete on processed_events to ${role}`

describe.skipIf(!hasReleasedCores()).each(numberedReleases)('an inbox of the release %s', (commit) => {
  it('is upgraded and rolled back while its consumers run, and records the skips of both versions', {
    timeout: 300_000,
  }, async () => {
    const open = createDisposal()
    await using _open = { [Symbol.asyncDispose]: () => open.run() }
    const { entry, entryOf } = open.use(await extractReleasedCore(commit))
    const upgraded = { ...current, ...currentConsumer }
    const old = {
      ...(await import(entry)),
      ...(await import(entryOf('./consumer'))),
    } as typeof upgraded
    const url = new URL(await freshDatabase())
    function connect(): pg.Pool {
      const pool = new pg.Pool({ connectionString: url.href, max: 10 }).on('error', () => undefined)
      open.defer(() => pool.end())
      return pool
    }
    const owner = connect()
    const role = `billing_${randomUUID().slice(0, 8)}`
    await owner.query(`create role ${role} login password 'secret';
      create table effects (position bigint generated always as identity, key text, number int);
      grant insert on effects to ${role}`)
    open.defer(() => owner.query(`drop owned by ${role}; drop role ${role}`))
    Object.assign(url, { username: role, password: 'secret' })
    const broker = memoryBroker()
    const outbox = open.use(current.createOutbox({ client: current.fromPg(owner) }))
    await outbox.migrate()
    await open.use(outbox.relay({ publisher: memoryPublisher(broker) })).start()

    const effect: currentConsumer.ConsumerHandler<pg.ClientBase> = ({ key, payload }, { tx }) =>
      tx.query('insert into effects (key, number) select $1, $2 from pg_sleep(0.3)', [
        key,
        String(Buffer.from(payload ?? [])),
      ])
    // No version has a handler for `seen`, and only the old one has one for `refunded`.
    const replicaOf = (version: typeof upgraded, pool: pg.Pool): currentConsumer.Consumer =>
      version.createConsumer({
        name: 'billing',
        client: version.fromPg(pool),
        db: pool,
        receiver: memoryReceiver(broker),
        handlers: { placed: effect, ...(version === old && { refunded: effect }) },
        onSignal: () => undefined,
      })
    const [oldOwner, newOwner] = [replicaOf(old, owner), replicaOf(upgraded, owner)]

    const keys = Array.from({ length: 8 }, (_, key) => `key-${key}`)
    const written = new Map(keys.map((key) => [key, [] as number[]]))
    const numbers = async (sql: string, key: string): Promise<number[]> =>
      (await owner.query<{ number: number }>(sql, [key])).rows.map(({ number }) => number)
    const effectsOf = (key: string) => numbers('select number from effects where key = $1 order by position', key)
    const skipsOf = (key: string) =>
      numbers(
        `select convert_from(payload, 'UTF8')::int number from inbox_billing.events
         where key = $1 and type <> 'placed' and failed_at is not null order by id`,
        key,
      )
    const enqueue = (key: string, payload: number, ...types: string[]) =>
      outbox.transaction(owner, (tx) =>
        outbox.enqueue(
          tx,
          types.map((type) => ({ topic: 'orders', type, key, payload })),
        ),
      )
    const patience = { timeoutMs: 60_000, everyMs: 100 }
    const applied = (key: string, count: number) =>
      until(async () => expect((await effectsOf(key)).length).toBeGreaterThanOrEqual(count), patience)
    let isWriting = true

    /** Stays two events ahead of the handlers, so that they always have work and a slow machine builds no backlog. */
    async function write([key, done]: [string, number[]]): Promise<void> {
      while (isWriting) {
        await enqueue(key, done.length, 'seen', 'placed')
        await applied(key, done.push(done.length) - 2)
      }
    }
    const moreApplied = () => Promise.all([...written].map(([key, { length }]) => applied(key, length + 1)))
    async function deploy(version: typeof upgraded, replaced: readonly currentConsumer.Consumer[]) {
      const replicas = [connect(), connect()].map((pool) => open.use(replicaOf(version, pool)))
      await Promise.all(replicas.map((replica) => replica.start()))
      const together = [...replaced, ...replicas]
      const share = 256 / together.length
      await until(
        () => expect(together.map((each) => each.health().slots)).toEqual(together.map(() => share)),
        patience,
      )
      await moreApplied()
      await Promise.all(replaced.map((replica) => replica.stop()))
      await moreApplied()
      return replicas
    }

    await oldOwner.migrate()
    await owner.query(consumerGrants(role))
    const writing = Promise.all([...written].map(write))
    open.defer(() => ((isWriting = false), writing))
    const first = await deploy(old, [])
    expect(await newOwner.migrate()).toEqual({
      applied: [...(commit === 'c042da9e' ? ['inbox-0002'] : []), 'inbox-0003', 'inbox-0004'],
    })
    // A write that is in flight now may have been skipped before the migration.
    const recordedFrom = new Map([...written].map(([key, { length }]) => [key, length + 1]))
    await Promise.all([...recordedFrom].map(([key, number]) => applied(key, number + 1)))
    const second = await deploy(upgraded, first)
    await enqueue('refund', 7, 'refunded')
    await expect.poll(() => skipsOf('refund')).toEqual([7])
    const third = await deploy(old, second)
    await oldOwner.operator({ actor: 'jane' }).replay({ topic: 'orders', key: 'refund' })
    isWriting = false
    await writing
    await Promise.all([applied('refund', 1), ...[...written].map(([key, { length }]) => applied(key, length))])
    await Promise.all(third.map((replica) => replica.stop()))

    expect([await effectsOf('refund'), await skipsOf('refund')]).toEqual([[7], []])
    for (const [key, all] of written) {
      const isRecorded = (number: number): boolean => number >= (recordedFrom.get(key) ?? 0)
      expect(await effectsOf(key)).toEqual(all)
      expect((await skipsOf(key)).filter(isRecorded)).toEqual(all.filter(isRecorded))
    }
    const wrong = await owner.query(`select type, status, attempts, last_error from inbox_billing.events
      where status <> 'published' or attempts > 0 or (type = 'placed' and failed_at is not null)`)
    expect(wrong.rows).toEqual([])
    for (const replicas of [first, second, third])
      for (const count of ['handled', 'skipped'] as const)
        expect(replicas.reduce((sum, replica) => sum + replica.counts()[count], 0)).toBeGreaterThan(0)
  })
})
