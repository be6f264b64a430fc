import { randomUUID } from 'node:crypto'
import { type ExpectStatic, test } from 'vitest'
import { overview } from '../../src/entries/watch.ts'
import { fromPg, type Receiver } from '../../src/index.ts'
import { consumerFixture, consumerSql, type Options } from './consumer-fixture.ts'

/** A new topic or stream in a broker that keeps its messages. */
export interface BrokerSource {
  receiver(): Receiver
  /** Sends one message for each label, as another producer would. They all go to the same partition or shard. */
  send(...labels: string[]): Promise<unknown>
  isAcknowledged(group: string): Promise<boolean>
  /** Creates the group if it does not exist. */
  moveToEnd(group: string): Promise<unknown>
  /** Leaves the group where it is, but as version 0.3 would have left it. */
  removeMarks(group: string): Promise<unknown>
  deleteMessages(): Promise<unknown>
  createAgain(): Promise<unknown>
}

/** Creates a source with this name, on the first or the second of two brokers. */
export type OpenSource = (name: string, broker: 0 | 1) => Promise<BrokerSource>

const patience = { timeout: 60_000, interval: 200 }
const backedUp = ['public.effects', 'inbox_billing.events', 'inbox_billing.positions']

/** A consumer whose decoder ignores the message `noise`. */
async function inboxOf(source: BrokerSource, group: string, expect: ExpectStatic) {
  const fixture = await consumerFixture()
  const { pool } = fixture
  const column = async (text: string) => (await pool.query<unknown[]>({ text, rowMode: 'array' })).rows.flat()
  const start = (options: Options = {}) =>
    fixture.started({
      group,
      receiver: source.receiver(),
      leaseMs: 6000,
      decode({ body }) {
        const label = Buffer.from(body ?? []).toString()
        return label === 'noise' ? { topic: 'ignored', key: null } : { id: label, topic: 'orders', key: 'a' }
      },
      ...options,
    })
  async function reaches(labels: string, readBy = group): Promise<void> {
    await expect.poll(async () => (await fixture.effects()).join(' '), patience).toBe(labels)
    await expect.poll(() => source.isAcknowledged(readBy), patience).toBe(true)
  }
  return {
    ...fixture,
    column,
    start,
    reaches,
    /** Runs a replica until the effects are these. */
    async runTo(labels: string, options: Options = {}) {
      const replica = await start(options)
      await reaches(labels, options.group)
      await replica.stop()
      return replica.counts()
    },
    /** Resolves with a function that takes back all later commits, which also works under a running replica. */
    async backUp() {
      const [effects, events, positions] = backedUp
      await pool.query(backedUp.map((table, index) => `create table backup${index} as table ${table}`).join(';'))
      return () =>
        pool.query(`delete from ${effects} where position not in (select position from backup0);
          delete from ${events} where id not in (select id from backup1); delete from inbox_billing.purged_topics;
          delete from inbox_billing.processed_events; delete from ${positions}; insert into ${positions} table backup2`)
    },
    said: (text: string) => fixture.signals.some((each) => each.kind === 'notice' && each.what.includes(text)),
    asksToVerify: () =>
      fixture.signals.some(
        (each) =>
          each.kind === 'notice' && each.what.includes('cannot tell') && each.fix.includes('npx @inorder/cli verify'),
      ),
    async critical() {
      const { verdict } = await overview({ client: fromPg(pool), schema: 'inbox_billing' })
      return verdict.problems.filter(({ severity }) => severity === 'critical').map(({ cause }) => cause)
    },
    damage: () => column("select headers ->> 'problem' from inbox_billing.events where topic = 'inorder.unreadable'"),
    held: () => column("select last_error from inbox_billing.events where status in ('held', 'failed')"),
  }
}

export interface PositionCase<Source> {
  readonly name: string
  readonly source: Source
  readonly inbox: Awaited<ReturnType<typeof inboxOf>>
  readonly expect: ExpectStatic
}

/** Defines a test with its own source and inbox. The group has the name of the source. */
export function positionTest<Source extends BrokerSource>(
  open: (name: string, broker: 0) => Promise<Source>,
  title: string,
  run: (given: PositionCase<Source>) => Promise<void>,
): void {
  test.concurrent(title, { timeout: 180_000 }, async ({ expect }) => {
    const name = `orders-${randomUUID().slice(0, 8)}`
    const source = await open(name, 0)
    await using inbox = await inboxOf(source, name, expect)
    await run({ name, source, inbox, expect })
  })
}

type Cases<Result = void> = Record<string, (given: PositionCase<BrokerSource>, open: OpenSource) => Promise<Result>>

const replacements: Cases<{ source: BrokerSource; group: string }> = {
  group: async ({ name, source }) => ({ source, group: `${name}-new` }),
  topic: ({ name, source }) => source.createAgain().then(() => ({ source, group: name })),
  broker: async ({ name }, open) => ({ source: await open(name, 1), group: name }),
}

const cases: Cases = {
  async 'an inbox that is restored from before its first message reads its gap before anything later'({
    source,
    inbox,
    expect,
  }) {
    const first = await inbox.start()
    await expect.poll(() => inbox.column('table inbox_billing.positions'), patience).not.toEqual([])
    const restore = await inbox.backUp()
    await source.send('a1', 'a2')
    await inbox.reaches('a1 a2')
    await first.stop()
    await restore()
    await source.send('a3')
    await inbox.runTo('a1 a2 a3')
    expect([inbox.said('ahead of the inbox'), await inbox.held()]).toEqual([true, []])
  },

  async 'running replicas read again what a failover has lost, whether or not a new message comes'({
    source,
    inbox,
    expect,
  }) {
    await source.send('a1')
    await Promise.all([inbox.start(), inbox.start()])
    await inbox.reaches('a1')
    const restore = await inbox.backUp()
    await source.send('a2')
    await inbox.reaches('a1 a2')
    await restore()
    await inbox.reaches('a1 a2')
    await restore()
    await source.send('a3')
    await inbox.reaches('a1 a2 a3')
    expect([inbox.said('another database'), inbox.asksToVerify()]).toEqual([false, false])
    expect(await inbox.column('select began from inbox_billing.sources')).toEqual(['oldest'])
  },

  async 'a gap that the broker has deleted is reported as damage'({ source, inbox, expect }) {
    await source.send('a1')
    await inbox.runTo('a1')
    const restore = await inbox.backUp()
    await source.send('a2')
    await inbox.runTo('a1 a2')
    await Promise.all([restore(), source.deleteMessages()])
    await source.send('a3')
    await inbox.runTo('a1 a3')
    expect(await inbox.held()).toEqual([expect.stringContaining('`verify` and its flag --consumer')])
  },

  async 'what a replica without positions has stored is no gap, even after it was purged and deleted'({
    source,
    inbox,
    expect,
  }) {
    const current = source.receiver()
    const older: Receiver = {
      hasHistory: true,
      messageOf: (raw) => current.messageOf?.(raw),
      receive: ({ name, owner, store, signal }) => current.receive({ name, owner, store, signal }),
    }
    await source.send('a1')
    await inbox.runTo('a1')
    await source.send('a2')
    await inbox.runTo('a1 a2', { receiver: older })
    // Up to version 0.11, the heartbeats of such a replica have left this mark.
    await inbox.pool.query('update inbox_billing.positions set is_certain = false')
    await Promise.all([source.deleteMessages(), inbox.pool.query('delete from inbox_billing.events')])
    await source.send('a3')
    expect(await inbox.runTo('a1 a2 a3')).toMatchObject({ received: 1 })
    expect([inbox.said('ahead of the inbox'), await inbox.held()]).toEqual([false, []])
    expect(inbox.said('cannot check')).toBe(true)
    expect(await inbox.column('select bool_and(is_certain) from inbox_billing.positions')).toEqual([true])
  },

  async 'an inbox that gets its first positions long after it has begun to read reports no damage'({
    source,
    inbox,
    expect,
  }) {
    await source.send('a1')
    await inbox.runTo('a1')
    await inbox.pool.query(
      `delete from inbox_billing.positions; update inbox_billing.sources set read_from = now() - interval '1 day'`,
    )
    await source.send('a2')
    await inbox.runTo('a1 a2')
    expect(await inbox.damage()).toEqual([])
  },

  async 'a message that decode ignores moves the position'({ source, inbox, expect }) {
    await source.send('a1', 'noise')
    await inbox.runTo('a1')
    await source.send('a2')
    expect(await inbox.runTo('a1 a2')).toMatchObject({ received: 1 })
  },

  async 'a source that is created again is read from its start with one report of damage, and a later restore still heals'({
    source,
    inbox,
    expect,
  }) {
    await source.send('a1', 'a2', 'a3')
    await inbox.runTo('a1 a2 a3')
    await source.createAgain()
    await source.send('a4')
    await inbox.runTo('a1 a2 a3 a4')
    expect(await inbox.damage()).toEqual([expect.stringContaining('was deleted or replaced')])
    const restore = await inbox.backUp()
    await source.send('a5')
    await inbox.runTo('a1 a2 a3 a4 a5')
    await restore()
    await inbox.runTo('a1 a2 a3 a4 a5')
  },

  async 'the position at one broker means nothing at another'({ name, source, inbox }, open) {
    await source.send('a1')
    await inbox.runTo('a1')
    const other = await open(name, 1)
    await other.send('b1', 'b2', 'b3')
    await other.moveToEnd(name)
    await other.send('a2')
    await inbox.runTo('a1 a2', { receiver: [source.receiver(), other.receiver()] })
  },

  async 'a group that someone has moved is followed with one warning, and a restore goes back only to that move'({
    name,
    source,
    inbox,
    expect,
  }) {
    await source.send('a1')
    await inbox.runTo('a1')
    const restore = await inbox.backUp()
    await source.send('a2')
    await source.moveToEnd(name)
    await source.send('a3')
    await inbox.runTo('a1 a3')
    await source.send('a4')
    await inbox.runTo('a1 a3 a4')
    const warnings = inbox.signals.filter(
      (each) => each.kind === 'notice' && each.fix.includes('npx @inorder/cli verify'),
    )
    expect(warnings).toMatchObject([{ what: expect.stringContaining('has moved the group') as string }])
    const isRecorded = "select began = 'position' and began_at > read_from from inbox_billing.sources"
    expect(await inbox.column(isRecorded)).toEqual([true])
    await restore()
    await source.send('a5')
    await inbox.runTo('a1 a3 a4 a5')
  },

  async 'a group that someone has moved before its first message is followed'({ name, source, inbox, expect }) {
    const first = await inbox.start()
    // Kafka has its first marks a moment after the first positions.
    const isReady = "select broker = 'redis' or part like '% marked' from inbox_billing.positions"
    await expect.poll(() => inbox.column(isReady), patience).toContain(true)
    await first.stop()
    await source.send('a1')
    await source.moveToEnd(name)
    await source.send('a2')
    await inbox.runTo('a2')
  },

  async 'a restored inbox does not go back if someone has also moved its group'({ name, source, inbox, expect }) {
    await source.send('a1')
    await inbox.runTo('a1')
    const restore = await inbox.backUp()
    await source.send('a2')
    await inbox.runTo('a1 a2')
    await source.send('a3')
    await Promise.all([restore(), source.moveToEnd(name)])
    await source.send('a4')
    await inbox.runTo('a1 a4')
    expect(inbox.asksToVerify()).toBe(true)
  },

  async 'a restored inbox of version 0.3 still goes back'({ name, source, inbox }) {
    await source.send('a1')
    await inbox.runTo('a1')
    await inbox.pool.query("delete from inbox_billing.positions where part like '% marked'")
    const restore = await inbox.backUp()
    await source.send('a2')
    await inbox.runTo('a1 a2')
    await Promise.all([restore(), source.removeMarks(name)])
    await source.send('a3')
    await inbox.runTo('a1 a2 a3')
  },

  async 'an operator skips messages by deleting the positions, or with a new group'({ name, source, inbox }) {
    await source.send('a1')
    await inbox.runTo('a1')
    await source.send('a2')
    await source.moveToEnd(name)
    await inbox.pool.query('delete from inbox_billing.positions where source = $1', [name])
    await source.send('a3')
    await inbox.runTo('a1 a3')
    await source.send('a4')
    await source.moveToEnd(`${name}-new`)
    await source.send('a5')
    await inbox.runTo('a1 a3 a5', { group: `${name}-new` })
  },

  async 'two databases in one group are critical only while both read, and the remaining one gets everything'({
    name,
    source,
    inbox,
    expect,
  }) {
    await using staging = await inboxOf(source, name, expect)
    const [, stranger] = await Promise.all([inbox.start(), staging.start()])
    for (const each of [inbox, staging]) await expect.poll(() => each.critical(), patience).toContain('shared-group')
    for (const label of ['a1', 'a2', 'a3']) await source.send(label)
    await expect.poll(() => source.isAcknowledged(name), patience).toBe(true)
    await stranger.stop()
    await inbox.reaches('a1 a2 a3')
    await expect.poll(() => inbox.critical(), patience).toEqual([])
    const signalled = () => inbox.signals.flatMap((each) => (each.kind === 'receiver' ? [each.sharedGroup] : []))
    expect(signalled()).toContain(name)
    await expect.poll(() => signalled().at(-1), patience).toBeUndefined()
  },

  async 'an inbox that is created again continues its group, and records that beginning'({ source, inbox, expect }) {
    const first = await inbox.start({ startAt: new Date(Date.now() - 60_000) })
    await source.send('a1')
    await inbox.reaches('a1')
    await first.stop()
    expect(await inbox.column('select began from inbox_billing.sources')).toEqual(['time'])
    await inbox.pool.query(`drop schema inbox_billing cascade; drop table effects; ${consumerSql}`)
    await source.send('a2')
    await inbox.runTo('a2')
    expect(await inbox.column('select began from inbox_billing.sources')).toEqual(['position'])
    expect([inbox.said('continues an existing group'), inbox.said('another database')]).toEqual([true, false])
  },
}

/** Defines the tests that every receiver with positions must pass. */
export function testPositions(open: OpenSource): void {
  for (const [what, replace] of Object.entries(replacements))
    positionTest(open, `an inbox from before its ${what} was replaced says that it may lack events`, async (given) => {
      const { inbox, expect } = given
      await given.source.send('a1', 'noise', 'noise')
      await inbox.runTo('a1')
      expect(inbox.asksToVerify()).toBe(false)
      // The group reads without this inbox, which is what a restored backup finds.
      const { source, group } = await replace(given, open)
      await source.send('a2')
      await source.moveToEnd(group)
      await source.send('a3')
      await inbox.start({ receiver: source.receiver(), group })
      await expect.poll(() => inbox.effects(), patience).toContain('a3')
      expect(inbox.asksToVerify() || (await inbox.damage()).length > 0).toBe(true)
    })
  for (const [title, run] of Object.entries(cases)) positionTest(open, title, (given) => run(given, open))
}
