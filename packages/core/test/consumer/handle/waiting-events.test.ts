import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { lacksHandler } from '../../../src/consumer/handle/choose-handler.ts'
import { isUnknownToOwnerSql } from '../../../src/postgres/schema/waits.sql.ts'
import { overview } from '../../../src/entries/watch.ts'
import { defineEvents, type EventKind, fromPg, type HandlerSet } from '../../../src/index.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { consumerFixture, effect, message, type Options, skippedIn } from '../../support/consumer-fixture.ts'

const definition = { schema: z.string(), key: String }
const ofProducer = defineEvents(
  { moved: definition, charged: definition },
  { topic: 'orders', parse: (bytes) => Buffer.from(bytes).toString() },
)
const shared = { events: ofProducer } as unknown as Options
const typed = (types: Record<string, string | null>) =>
  Object.entries(types).map(([label, type]) => message(label, { type }))

describe('an event without a handler', () => {
  it.each<[string, Options, Options['handlers']]>([
    ['its handler is deployed later, and the consumer has no definitions', {}, {}],
    ["its handler is deployed later, and the consumer has the producer's definitions", shared, {}],
    ['the name of its handler has a typo', {}, { chraged: effect }],
  ])('waits with its key and then takes effect in order, if %s', async (_, options, others) => {
    await using fixture = await consumerFixture()
    const old = await fixture.started({ ...options, handlers: { moved: effect, ...others } })
    await old.store(typed({ a1: 'moved', a2: 'charged', a3: 'moved', b1: 'moved' }))
    await old.drain()
    await old.stop()
    const waits = { status: 'pending', attempts: 0 }
    expect(await fixture.rows()).toMatchObject({ a2: waits, a3: waits, b1: { status: 'published' } })
    await fixture.replica({ ...options, handlers: { moved: effect, charged: effect } }).drain()
    expect((await fixture.effects()).filter((label) => label !== 'b1')).toEqual(['a1', 'a2', 'a3'])
    expect(await skippedIn(fixture)).toEqual([])
  })

  it("waits if the name of its handler has a typo in the consumer's own definitions too", async () => {
    await using fixture = await consumerFixture()
    const events = defineEvents({ chraged: definition }, { topic: 'orders' })
    const replica = await fixture.started({ events, handlers: { chraged: effect } } as unknown as Options)
    await replica.store(typed({ a1: 'charged' }))
    await replica.drain()
    expect(await fixture.rows()).toMatchObject({ a1: { status: 'pending', attempts: 0 } })
  })

  it('is named by the log and by status, also behind another such event in its key, and again after a restart', async () => {
    await using fixture = await consumerFixture()
    const list = 'type charged, type refunded, topic orders'
    const inbox = { client: fromPg(fixture.pool), schema: 'inbox_billing' }
    const sentences = async () => (await overview(inbox)).verdict.problems.map(({ sentence }) => sentence)
    for (const arriving of [typed({ a1: 'refunded', a2: 'moved', a3: 'charged', a4: null, b1: 'viewed' }), []]) {
      const lines: string[] = []
      const write = (line: string): void => void lines.push(line)
      const logger = { info: write, warn: write, error: write }
      await using replica = await fixture.started({ handlers: { moved: effect, viewed: null }, leaseMs: 1500, logger })
      await replica.store(arriving)
      await expect.poll(sentences).toEqual([`Events of ${list} wait, because the consumer has no handler for them.`])
      expect(lines.filter((line) => line.includes(`no handler for events of ${list}, so`))).toHaveLength(1)
    }
  })

  it('is named by status if it arrives while another type is already waiting', async () => {
    await using fixture = await consumerFixture()
    const inbox = { client: fromPg(fixture.pool), schema: 'inbox_billing' }
    const headline = async () => (await overview(inbox)).verdict.headline
    const replica = await fixture.started({ handlers: { moved: effect }, leaseMs: 1500 })
    await replica.store(typed({ a1: 'refunded' }))
    await expect.poll(headline).toContain('of type refunded wait')
    await replica.store(typed({ a2: 'charged' }))
    await expect.poll(headline).toContain('of type charged, type refunded wait')
  })

  it('is named by why, also if another key waits at another type', async () => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started({ handlers: { moved: effect }, leaseMs: 1500 })
    await replica.store(typed({ a1: 'refunded', b1: 'charged' }))
    const operator = replica.operator({ actor: 'jane' })
    const answers = () => Promise.all(['1', '2'].map(async (id) => (await operator.why({ id })).sentence))
    const naming = (type: string): unknown => expect.stringContaining(`no handler for events of type ${type}.`)
    await expect.poll(answers).toEqual([naming('refunded'), naming('charged')])
  })

  it('is recognised by the same rule in SQL', async () => {
    await using fixture = await consumerFixture()
    await fixture.started({ leaseMs: 600_000 })
    const entries = [{}, { a: true }, { a: null }, { orders: true }, { orders: null }, { orders: false }]
    const sets = [...entries, { a: false, orders: true }, { a: false, orders: null }].flatMap((named) =>
      [true, false, null].map((otherwise): HandlerSet => ({ named, otherwise, decidesStart: true })),
    )
    const kinds = ['orders', 'ignored'].flatMap((topic) =>
      ['a', 'b', 'toString', null].map((type): EventKind => ({ topic, type })),
    )
    const session = await fixture.pool.connect()
    try {
      // The transaction keeps the heartbeats of the replica from overwriting the handlers.
      await session.query('begin')
      for (const handlers of sets) {
        await session.query('update inbox_billing.relays set state = $1', [{ handlers }])
        const { rows } = await session.query(
          `select ${isUnknownToOwnerSql(namesOf('inbox_billing'))} waits
           from (select *, 0::bigint lane from jsonb_to_recordset($1) kinds(topic text, type text)) e`,
          [JSON.stringify(kinds)],
        )
        expect(rows).toEqual(kinds.map((kind) => ({ waits: lacksHandler(handlers, kind) })))
      }
    } finally {
      session.release(true)
    }
  })
})
