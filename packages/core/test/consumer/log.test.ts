import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { startProxy } from '@inorder/harness'
import { describe, expect, it, onTestFinished } from 'vitest'
import { permanent, transient } from '../../src/entries/consumer.ts'
import type { Logger } from '../../src/index.ts'
import type { RelayMessage } from '../../src/relay/index.ts'
import { consumerFixture, effect, handReceiver, labelOf, message, type Options } from '../support/consumer-fixture.ts'

/** `customer` is not a property of an event. */
const withTypo = (event: object): unknown => (event as { customer: { address: string } }).customer.address
const failing: Options = { handlers: { orders: withTypo }, maxAttempts: 3, backoffMinMs: 0 }
const lineOfTypo = /at (?:\w+\.)?withTypo .*log\.test\.ts:10:/

function textLogger(): Logger & { readonly lines: string[] } {
  const lines: string[] = []
  return { lines, warn: (text) => lines.push(`warn ${text}`), error: (text) => lines.push(`error ${text}`) }
}

function warnings(): string[] {
  const texts: string[] = []
  const note = ({ name, message: text }: Error): void => {
    if (name === 'InorderWarning') texts.push(text)
  }
  process.on('warning', note)
  onTestFinished(() => void process.off('warning', note))
  return texts
}

describe('the error of a handler', () => {
  it.each<[string, Options, number]>([
    ['is a process warning by default, also next to telemetry', { onSignal: undefined as never }, 2],
    ['is no output of a program with onSignal', {}, 0],
    ['goes only to a logger, if there is one', { logger: textLogger(), onSignal: undefined as never }, 0],
  ])('%s', async (_, options, count) => {
    await using fixture = await consumerFixture()
    const texts = warnings()
    const observer = (): void => undefined
    subscribe('inorder:relay', observer)
    onTestFinished(() => void unsubscribe('inorder:relay', observer))
    const consumer = await fixture.started({ ...failing, ...options })
    await consumer.store([message('a1')])
    await consumer.drain()
    await consumer.stop()
    expect(texts).toEqual(Array.from({ length: count }, () => expect.stringMatching(lineOfTypo) as string))
  })

  it('is logged with event, key, cause and stack: at the first attempt, and when the event is held', async () => {
    await using fixture = await consumerFixture()
    const logger = textLogger()
    const consumer = await fixture.started({ ...failing, logger })
    const sent = message('a1')
    await consumer.store([sent])
    await consumer.drain()
    expect(logger.lines.map((line) => line.split('\n', 2))).toEqual(
      [
        'warn Consumer billing: the handler orders failed on event 1 (orders/a) in attempt 1',
        'error Consumer billing: event 1 (orders/a) failed after 3 attempts and blocks its key',
      ].map((what) => [
        `${what}: TypeError: Cannot read properties of undefined (reading 'address')`,
        `See: npx @inorder/cli why ${sent.eventId} --consumer billing`,
      ]),
    )
  })

  const traceId = '4bf92f3577b34da6a3ce929d0e0e4736'
  it.each([
    [`00-${traceId}-00f067aa0ba902b7-01`, traceId],
    ['not a trace', undefined],
  ])('has the fields handler, attempt and traceId, if the traceparent is %s', async (traceparent, expected) => {
    await using fixture = await consumerFixture()
    const lines: unknown[] = []
    function note(...given: unknown[]): void {
      const [fields, text] = given as [Record<string, unknown>, string]
      lines.push([
        fields['signal'],
        fields['handler'],
        fields['attempt'],
        fields['traceId'],
        /^Trace: (.+)/m.exec(text)?.[1],
      ])
    }
    const logger = { warn: note, error: note, bindings: () => ({}) }
    const consumer = await fixture.started({ ...failing, logger })
    await consumer.store([message('a1', { headers: { traceparent } })])
    await consumer.drain()
    expect(lines).toEqual([
      ['published', 'orders', 1, expected, expected],
      ['failed', 'orders', 3, expected, expected],
    ])
  })

  it('cannot forge a line of the log, and neither can a key or a type', async () => {
    await using fixture = await consumerFixture()
    const [logger, forged] = [textLogger(), '\u001b[31m\u2028\nERROR']
    const consumer = await fixture.started({ handlers: { orders: () => permanent(forged) }, logger })
    await consumer.store([message('a1', { key: forged }), message('b1', { topic: 'bills', type: forged })])
    await consumer.drain()
    expect(logger.lines.join('\n').match(/\S*ERROR/g)).toEqual(
      Array.from({ length: 4 }, () => expect.stringContaining('\\x1b[31m\\u2028\\x0aERROR') as string),
    )
  })

  it('reaches pino as fields, without payload, password or properties of the error', async () => {
    await using fixture = await consumerFixture()
    const calls: unknown[][] = []
    const note = (...given: unknown[]): number => calls.push(given)
    const error = Object.assign(new Error('no postgres://shop:hunter2@db\nparams: 4111\n    at 4111'), { row: 4111 })
    const logger = { warn: note, error: note, bindings: () => ({}) }
    const consumer = await fixture.started({ handlers: { orders: () => permanent(error) }, logger })
    await consumer.store([message('4111', { key: 'a', eventId: '00000000-0000-4000-8000-000000000001' })])
    await consumer.drain()
    expect(calls.at(-1)).toEqual([
      expect.objectContaining({ consumer: 'billing', key: 'a', held: true, stack: expect.any(String) as string }),
      expect.stringContaining('no postgres://***@db'),
    ])
    expect(JSON.stringify(calls)).not.toMatch(/hunter2|\b4111\b/)
  })

  it.each([
    ['select totl, $1::text', /column "totl" does not exist/],
    ['select $1::int', /invalid input syntax for type integer/],
    ['select ($1::text)::date', /for type date/],
  ])('has its line and no value, if it returns the query: %s', async (text, cause) => {
    await using fixture = await consumerFixture()
    const logger = textLogger()
    const consumer = await fixture.started({
      handlers: { orders: (event, { tx }) => tx.query(text, [labelOf(event)]) },
      maxAttempts: 1,
      logger,
    })
    await consumer.store([message('secret1', { key: 'a' })])
    await consumer.drain()
    expect(logger.lines.at(-1)).toMatch(cause)
    expect(logger.lines.at(-1)).toMatch(/log\.test\.ts:\d+/)
    expect(JSON.stringify([logger.lines, Object.values(await fixture.rows())])).not.toContain('secret1')
  })

  it('is logged at a bounded rate, and the last line says that there are more', async () => {
    await using fixture = await consumerFixture()
    const logger = textLogger()
    const consumer = await fixture.started({ ...failing, logger })
    await consumer.store(Array.from({ length: 100 }, (_, n) => message(`${String(n)}-1`)))
    expect(await consumer.drain()).toMatchObject({ failed: 100 })
    expect(logger.lines).toHaveLength(21)
    expect(logger.lines.at(-1)).toContain('more lines of this kind are left out')
  })

  it('that counts no attempt is logged only if it repeats', async () => {
    await using fixture = await consumerFixture()
    const logger = textLogger()
    const left: Record<string, number> = { a1: 1, b1: 2 }
    const consumer = await fixture.started({
      logger,
      backoffMinMs: 1,
      handlers: {
        orders(event, context) {
          const label = labelOf(event)
          left[label] = (left[label] ?? 0) - 1
          return left[label] >= 0 ? transient(new Error(`${label} must wait`)) : effect(event, context)
        },
      },
    })
    await consumer.store([message('a1'), message('b1')])
    await fixture.when(() => consumer.counts().handled === 2)
    expect(logger.lines).toEqual([expect.stringContaining('b1 must wait')])
  })

  it('is stored with its stack, which an erase removes', async () => {
    await using fixture = await consumerFixture()
    const consumer = await fixture.started(failing)
    const operator = consumer.operator({ actor: 'jane' })
    await consumer.store([message('a1')])
    await consumer.drain()
    const { event, failures } = await operator.why({ id: '1' })
    expect(failures[0]).toMatchObject({ error: event?.lastError, stack: expect.stringMatching(lineOfTypo) as string })
    await operator.erase({ ids: ['1'] })
    const { rows } = await fixture.pool.query('select error from inbox_billing.failures')
    expect(JSON.stringify([rows, await operator.why({ id: '1' })])).not.toContain('withTypo')
  })

  it('changes no outcome if the logger throws', async () => {
    await using fixture = await consumerFixture()
    const texts = warnings()
    const broken = (): never => expect.unreachable('the disk is full')
    const consumer = await fixture.started({ ...failing, logger: { warn: broken, error: broken } })
    await consumer.store([message('a1')])
    expect(await consumer.drain()).toMatchObject({ failed: 1 })
    expect(texts).toEqual([expect.stringContaining('the disk is full')])
  })
})

it('the log has the beginning and the end of each outage, also of the second in a minute', async () => {
  await using fixture = await consumerFixture()
  const logger = textLogger()
  const consumer = await fixture.started({ logger: { ...logger, info: (text) => logger.lines.push(`info ${text}`) } })
  for (const label of ['a1', 'a2']) {
    await fixture.pool.query('alter table inbox_billing.processed_events rename to renamed')
    const stored = consumer.store([message(label)])
    await fixture.when(() => consumer.health().receiver.status === 'not-storing')
    await fixture.pool.query('alter table inbox_billing.renamed rename to processed_events')
    await stored
    expect(logger.lines.splice(0).filter((line) => line.includes('The consumer billing'))).toEqual([
      expect.stringContaining('warn The consumer billing cannot store messages'),
      'info The consumer billing is receiving again.',
    ])
  }
})

it('without a logger, a lost database gives one warning at the beginning of the outage and one at its end', async () => {
  await using fixture = await consumerFixture()
  const texts = warnings()
  const url = new URL(fixture.url)
  await using proxy = await startProxy(Number(url.port))
  url.port = String(proxy.port)
  await using behindProxy = await consumerFixture(url.href)
  const failed = new Set<string>()
  function observer(told: unknown): void {
    const { signal } = told as RelayMessage
    if (signal.kind === 'database') failed.add(signal.use)
  }
  subscribe('inorder:relay', observer)
  onTestFinished(() => void unsubscribe('inorder:relay', observer))
  await behindProxy.started({ onSignal: undefined as never, leaseMs: 3000 })
  proxy.refuse(true)
  proxy.reset()
  await expect.poll(() => [...failed]).toEqual(expect.arrayContaining(['find', 'ownership']))
  proxy.refuse(false)
  await expect
    .poll(() => texts.flatMap((text) => /the database (?:is unavailable|works again)/.exec(text) ?? []))
    .toEqual(['the database is unavailable', 'the database works again'])
  expect(texts.join()).not.toContain('Try again')
})

it.each([
  [0, []],
  [1, ['starts with 1 held event: event 2 (orders/k0).']],
  [4, ['starts with 4 held events, beginning with event ']],
])('a start names the %i events that were held before it, and no unreadable message', async (count, expected) => {
  await using fixture = await consumerFixture()
  const before = await fixture.started({ ...failing, maxAttempts: 1 })
  const events = Array.from({ length: count }, (_, n) => message('a1', { key: `k${String(n)}` }))
  await before.store([message('b1', { createdAt: new Date(Number.NaN) }), ...events])
  await before.drain()
  await before.stop()
  const logger = textLogger()
  // Messages are stored through the session that has asked for the held events, so its answer comes first.
  await (await fixture.started({ logger })).store([message('c1')])
  expect(logger.lines).toEqual(expected.map((text) => expect.stringContaining(text) as string))
})

it('a drain before the start says that it receives nothing', async () => {
  await using fixture = await consumerFixture()
  await fixture.replica().drain()
  expect(JSON.stringify(fixture.signals)).toContain('call start() first')
})

it.each([
  ['gets a warning if every receiver ignores it', [true, true], 1],
  ['gets no warning if one receiver uses it', [true, false], 0],
])('the option group %s', async (_, ignoring, count) => {
  await using fixture = await consumerFixture()
  const logger = textLogger()
  const receiver = ignoring.map((ignoresGroup) => ({ ...handReceiver(), ignoresGroup }))
  await fixture.started({ receiver, group: 'acme', logger })
  expect(logger.lines.filter((line) => line.includes("group: 'acme'"))).toHaveLength(count)
})
