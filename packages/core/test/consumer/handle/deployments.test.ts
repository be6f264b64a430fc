import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { deliver } from '../../../src/entries/testing.ts'
import { overview } from '../../../src/entries/watch.ts'
import { defineEvents, fromPg, type ReceivedMessage } from '../../../src/index.ts'
import {
  type ConsumerFixture,
  consumerFixture,
  handReceiver,
  message,
  type Options,
  skippedIn,
  type Tx,
} from '../../support/consumer-fixture.ts'

interface Version {
  /** The types of its definitions. It ignores `viewed`, and has a handler for each of the others. */
  readonly types: readonly string[]
  readonly topic?: string | undefined
  readonly schema?: z.ZodType
}

function optionsOf(version: Version): Options {
  const { types, schema = z.string() } = version
  const topic = 'topic' in version ? version.topic : 'orders'
  const definitions = Object.fromEntries(types.map((type) => [type, { schema, key: String }]))
  const book = ({ payload }: { payload: unknown }, { tx }: { tx: Tx }) =>
    tx.query('insert into effects (label) values ($1)', [payload])
  const handlers = Object.fromEntries(types.map((type) => [type, type === 'viewed' ? null : book]))
  const events = defineEvents(definitions, { ...(topic && { topic }), parse: (bytes) => Buffer.from(bytes).toString() })
  return { events, handlers, leaseMs: 3000 } as unknown as Options
}

const before: Version = { types: ['moved', 'viewed'] }
const after: Version = { types: ['moved', 'viewed', 'charged'] }
const moved = (label: string): ReceivedMessage => message(label, { type: 'moved' })
const charged = (label: string): ReceivedMessage => message(label, { type: 'charged' })

async function statuses(fixture: ConsumerFixture): Promise<Record<string, string>> {
  const rows = Object.entries(await fixture.rows())
  return Object.fromEntries(rows.map(([label, { status, attempts }]) => [label, `${status} ${attempts}`]))
}

describe('an event whose type the definitions lack', () => {
  it.each([
    ['the topic of the event', 'orders', 'charged'],
    ['no topic', undefined, 'charged'],
    ['another topic', 'payments', 'charged'],
    ['the topic of an event without a type', 'orders', null],
  ])('waits with its key and without an attempt, if the definitions have %s', async (_, topic, type) => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started(optionsOf({ ...before, topic }))
    await replica.store([
      moved('a1'),
      message('a2', { type }),
      moved('a3'),
      message('b1', { type: 'viewed' }),
      moved('b2'),
    ])
    expect(await replica.drain()).toMatchObject({ handled: 2, failedAttempts: 0 })
    expect(await skippedIn(fixture)).toEqual(['b1'])
    expect(await statuses(fixture)).toMatchObject({ a2: 'pending 0', a3: 'pending 0', b2: 'published 0' })
  })

  it('takes effect in its place when the next version runs', async () => {
    await using fixture = await consumerFixture()
    const old = await fixture.started(optionsOf(before))
    await old.store([moved('a1'), charged('a2'), moved('a3')])
    await old.drain()
    await old.stop()
    await fixture.started(optionsOf(after))
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2', 'a3'])
  })

  it('is named by the log, by status and by why, with both ways out', async () => {
    await using fixture = await consumerFixture()
    const lines: string[] = []
    const write = (...given: unknown[]): void => void lines.push(JSON.stringify(given))
    const replica = await fixture.started({ ...optionsOf(before), logger: { info: write, warn: write, error: write } })
    await replica.store([charged('a1')])
    const advice = /no handler for events of type charged\. Add a handler, or a handler of null/
    const problems = async () =>
      (await overview({ client: fromPg(fixture.pool), schema: 'inbox_billing' })).verdict.problems
    await expect.poll(async () => JSON.stringify(await problems())).toMatch(advice)
    expect(await problems()).toMatchObject([{ sentence: expect.stringContaining('of type charged wait') as string }])
    expect(JSON.stringify(await replica.operator({ actor: 'jane' }).why({ id: '1' }))).toMatch(
      /no handler for events of type charged\..*or a handler of null/,
    )
    expect(lines.filter((line) => advice.test(line))).toHaveLength(1)
    expect(lines.join()).not.toContain('until it is back')
  })

  it('lets its key continue when an operator discards it, although other keys keep waiting', async () => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started(optionsOf(before))
    await replica.store([charged('a1'), moved('a2'), charged('b1'), charged('c1')])
    await replica.drain()
    await replica.operator({ actor: 'jane' }).discard({ ids: ['1'] })
    await expect.poll(() => fixture.effects()).toEqual(['a2'])
  })

  it('goes to a function in otherwise', async () => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started({ ...optionsOf(before), otherwise: () => undefined })
    await replica.store([charged('a1'), moved('a2')])
    expect(await replica.drain()).toMatchObject({ handled: 2 })
  })

  it('is skipped if a handler of null has its name', async () => {
    await using fixture = await consumerFixture()
    const options = optionsOf(before)
    const replica = await fixture.started({ ...options, handlers: { ...options.handlers, charged: null } })
    await replica.store([charged('a1'), moved('a2')])
    await replica.drain()
    expect([await skippedIn(fixture), await fixture.effects()]).toEqual([['a1'], ['a2']])
  })

  it('does not delay a message that decode ignores, or one that is unreadable', async () => {
    await using fixture = await consumerFixture()
    const messageOf = (raw: object) => ({
      topic: 'orders',
      key: null,
      headers: {},
      body: Buffer.from(raw as unknown as string),
      position: null,
    })
    const receiver = { ...handReceiver(), messageOf }
    const replica = await fixture.started({
      ...optionsOf(before),
      receiver,
      decode: ({ text }) => (text === 'noise' ? { topic: 'ignored', key: null } : expect.fail('It is garbled')),
    })
    await receiver.store([charged('a1')])
    await replica.drain()
    await receiver.store(['noise', 'garbled'].map((raw) => ({ raw, decode: () => expect.fail('It has no event id') })))
    expect(await replica.drain()).toMatchObject({ failed: 1 })
    expect(await skippedIn(fixture)).toEqual(['noise'])
  })

  it.each([
    ['the same version', before],
    ['the next version', after],
  ])('lets drain end in each replica, beside a replica of %s, after all other events are handled', async (_, other) => {
    await using fixture = await consumerFixture()
    const replicas = [await fixture.started(optionsOf(before)), await fixture.started(optionsOf(other))]
    await expect.poll(() => replicas.map((replica) => replica.health().slots)).toEqual([128, 128])
    const keys = Array.from('abcdefghijklmnopqrst')
    await replicas[0]?.store(keys.flatMap((key) => [moved(`${key}1`), charged(`${key}2`)]))
    for (const replica of [...replicas, fixture.replica(optionsOf(before))]) {
      const signal = AbortSignal.timeout(15_000)
      await replica.drain({ signal })
      expect(signal.aborted).toBe(false)
      expect((await fixture.effects()).filter((label) => label.endsWith('1'))).toHaveLength(keys.length)
    }
    expect(Object.values(await statuses(fixture))).toContain('pending 0')
  })

  it('is refused by deliver at once', async () => {
    await using fixture = await consumerFixture()
    const options = { ...optionsOf(before), client: fromPg(fixture.pool) } as never
    await expect(deliver(options, { type: 'charged', payload: 'a1' } as never)).rejects.toThrow('is not registered')
  })
})

describe('a payload that the schema refuses', () => {
  const narrow: Version = { ...before, schema: z.enum(['a2']) }

  it('is handled by the next version, without a requeue', async () => {
    await using fixture = await consumerFixture()
    const old = await fixture.started(optionsOf(narrow))
    await old.store([moved('a1'), moved('a2')])
    await old.drain()
    await old.stop()
    await fixture.started(optionsOf(before))
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2'])
  })

  it('is held after its attempts', async () => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started({ ...optionsOf(narrow), maxAttempts: 3, backoffMinMs: 0 })
    await replica.store([moved('a1'), moved('a2')])
    await expect.poll(() => statuses(fixture)).toEqual({ a1: 'held 3', a2: 'pending 0' })
  })
})
