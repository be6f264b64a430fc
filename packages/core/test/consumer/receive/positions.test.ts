import { once } from 'node:events'
import { startPostgres } from '@inorder/harness'
import { expect, test, vi } from 'vitest'
import { fromPg, type ReceivedMessage, type ReceiverContext, type SourceStart } from '../../../src/index.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import {
  type ConsumerFixture,
  consumerFixture,
  consumerSql,
  message,
  type Options,
} from '../../support/consumer-fixture.ts'

const source = { broker: 'test', name: 'orders' }
const oldest: SourceStart = { at: 'oldest', hasMessages: false }

/** Starts a replica whose group stands at position 0. Without `start`, its source is a queue. */
async function connect(fixture: ConsumerFixture, start?: SourceStart, options?: Options) {
  let context: ReceiverContext | undefined
  async function receive(given: ReceiverContext): Promise<void> {
    if (start) await given.begin?.(source, start)
    await given.positions?.advance([{ source, part: '0', from: 0n, to: 0n }])
    context = given
    await once(given.signal, 'abort')
  }
  const receiver = { sources: [source], hasHistory: start !== undefined, receive, messageOf: () => undefined }
  await fixture.started({ receiver, ...options })
  const { store, positions } = await vi.waitUntil(() => context, 30_000)
  const read = async (from: bigint, to: bigint, messages: readonly ReceivedMessage[], through = store) =>
    positions?.storeWith(through, messages, [{ source, part: '0', from, to }])
  return { store, read }
}

async function valueOf({ pool }: ConsumerFixture, text: string): Promise<unknown> {
  return (await pool.query<unknown[]>({ text, rowMode: 'array' })).rows[0]?.[0]
}

const positionIn = (fixture: ConsumerFixture) => valueOf(fixture, 'select position::int from inbox_billing.positions')
const fixes = ({ signals }: ConsumerFixture) => signals.flatMap((each) => (each.kind === 'notice' ? each.fix : []))

const upgraded = 'update inbox_billing.record set has_earlier_past = true;'
const deployed = (sources: string) =>
  `insert into inbox_billing.deployments (handlers, sources) values ('{}', '${sources}');`

test.each<[string, string, string, SourceStart?]>([
  ['a queue of a new inbox', 'position', ''],
  ['a queue of an upgraded inbox', 'unknown', upgraded],
  ['a group that an older replica has read', 'unknown', deployed('null'), { at: 'position' }],
  ['a queue that is added after an upgrade', 'position', upgraded + deployed('null') + deployed('[]')],
  ['a new topic of an upgraded inbox', 'oldest', upgraded, oldest],
  [
    'a known topic with a new group',
    'unknown',
    `${upgraded} insert into inbox_billing.received_kinds values ('orders', '')`,
    oldest,
  ],
])('the beginning of %s is recorded as %s', async (_, began, past, start) => {
  await using fixture = await consumerFixture()
  await fixture.pool.query(past)
  await connect(fixture, start)
  expect(await valueOf(fixture, 'select began from inbox_billing.sources')).toBe(began)
})

test('a batch moves its position in its own commit, never lowers it, and is not stored behind a gap', async () => {
  await using fixture = await consumerFixture()
  const { read, store } = await connect(fixture, oldest)
  const first = [message('a1')]
  await read(0n, 2n, first)
  const together = 'select p.xmin = e.xid::xid from inbox_billing.positions p, inbox_billing.events e'
  expect(await valueOf(fixture, together)).toBe(true)
  await read(0n, 1n, first)
  expect(await read(5n, 6n, [message('a3')])).toMatchObject([{ from: 2n, to: 5n }])
  expect([Object.keys(await fixture.rows()), await positionIn(fixture)]).toEqual([['a1'], 2])
  // This is a user's wrapper, which passes on another list.
  await read(2n, 5n, [message('a2')], (messages) => store([...messages]))
  expect(await positionIn(fixture)).toBe(5)
  expect(await read(8n, 9n, [message('a4')], (messages) => store([...messages]))).toHaveLength(1)
  expect(await fixture.rows()).not.toHaveProperty('a4')
})

test.each([
  [false, 'the first of its database', ''],
  [true, 'next to another inbox, as after a rename', 'create schema inbox_invoicing'],
])("a consumer that begins with another producer's old messages warns (%s) if it is %s", async (warns, _, setUp) => {
  await using fixture = await consumerFixture()
  await fixture.pool.query(setUp)
  await connect(fixture, { at: 'oldest', hasMessages: true }, { decode: 'cloudevents' })
  expect(fixes(fixture).some((fix) => fix.includes('under another name'))).toBe(warns)
})

test('an uncertain position follows the group with a notice, and is certain afterwards', async () => {
  await using fixture = await consumerFixture()
  const { read } = await connect(fixture, oldest)
  await fixture.pool.query('update inbox_billing.positions set is_certain = false')
  expect(await read(5n, 6n, [message('a1')])).toEqual([])
  expect(fixes(fixture)).toContainEqual(expect.stringContaining('npx @inorder/cli verify'))
  expect(await read(8n, 9n, [message('a2')])).toHaveLength(1)
})

test('a batch of several statements moves its position only after the last statement', async () => {
  await using fixture = await consumerFixture()
  const { read } = await connect(fixture, oldest)
  await fixture.pool.query("alter table inbox_billing.events add column seen numeric, add check (key <> 'refused')")
  await fixture.pool.query(`create function seen() returns numeric language sql as 'select position from inbox_billing.positions';
    alter table inbox_billing.events alter seen set default public.seen()`)
  const batch = [
    ...Array<ReceivedMessage>(1000).fill(message('a1')),
    ...['a2', 'refused1', 'a3'].map((each) => message(each)),
  ]
  expect(await read(1n, 9n, batch)).toHaveLength(1)
  expect(await fixture.rows()).toEqual({})
  await read(0n, 9n, batch)
  expect(await valueOf(fixture, 'select array_agg(seen::int) from inbox_billing.events')).toEqual([0, 0, 0, 0])
  expect(await positionIn(fixture)).toBe(9)
})

test.each([
  ['its first statement', false],
  ['what a wrapper of store has passed on', true],
])('a batch is read again if a failover without an error loses %s', async (_, isWrapped) => {
  await using server = await startPostgres()
  await using standby = await consumerFixture(await server.createDatabase())
  await standby.pool.query(consumerSql)
  await using primary = await consumerFixture()
  let hasFailedOver = false
  // Like a pooler, this client sends the next statement of the receiver to the promoted server.
  const client = aroundStatements(fromPg(primary.pool), async (statement, run) => {
    if (!/^with spans|stored as/.test(statement.text)) return run()
    if (hasFailedOver) {
      const promoted = await fromPg(standby.pool).connect()
      return promoted.run(statement).finally(() => promoted.close())
    }
    hasFailedOver = statement.text.includes('stored as')
    return run()
  })
  const { read, store } = await connect(primary, oldest, { client })
  const through: typeof store = isWrapped ? (messages) => store([...messages]) : store
  const batch = [...Array<ReceivedMessage>(isWrapped ? 1 : 1000).fill(message('a1')), message('a2')]
  expect(await read(0n, 9n, batch, through)).toMatchObject([{ from: 0n, to: 0n }])
  expect([await standby.rows(), await positionIn(standby)]).toEqual([{}, undefined])
  expect(await read(0n, 9n, batch, through)).toEqual([])
  expect([Object.keys(await standby.rows()), await positionIn(standby)]).toEqual([['a1', 'a2'], 9])
})

test('a position does not pass a message until it is known to be a true duplicate', async () => {
  await using fixture = await consumerFixture()
  const seen: unknown[] = []
  const client = aroundStatements(fromPg(fixture.pool), async ({ text }, run) => {
    if (text.includes('sha256(e.payload)')) seen.push(await positionIn(fixture))
    return run()
  })
  const { read } = await connect(fixture, oldest, { client })
  const batch = [message('a1')]
  await read(0n, 1n, batch)
  await read(1n, 2n, batch)
  expect([...seen, await positionIn(fixture)]).toEqual([1, 2])
})

test('a partition that the group has read and a restored inbox does not know is logged', async () => {
  await using fixture = await consumerFixture()
  const { read } = await connect(fixture, oldest)
  await fixture.pool.query(`update inbox_billing.positions set part = 'older';
    update inbox_billing.sources set read_from = now() - interval '1 day'`)
  await read(5n, 6n, [message('a1')])
  expect(fixes(fixture)).toContainEqual(expect.stringContaining('npx @inorder/cli verify'))
})
