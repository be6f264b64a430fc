import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { OutboxEvent, Publisher, RunResult } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { throwingObject } from '../../support/throwing-object.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'
import { sharedFixture, untilPublished } from '../../support/shared-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

let changes: Partial<Publisher> = {}
const shared = sharedFixture({
  destination: (event) => (changes.destination ?? topicOf)(event),
  validate: (event) => changes.validate?.(event),
})
afterEach(() => {
  changes = {}
})
const topicOf = ({ topic }: OutboxEvent): string => topic

/** A rejection with anything at all. */
async function rejecting(reason: unknown): Promise<never> {
  await Promise.resolve()
  throw reason as Error
}

const quick = { backoffMinMs: 5, backoffMaxMs: 10, breakerMinMs: 1, breakerMaxMs: 10 }

/** The library must not leave an unhandled rejection: it would end the user's process. */
const unhandled: unknown[] = []
const keep = (reason: unknown): void => void unhandled.push(reason)
beforeAll(() => process.on('unhandledRejection', keep))
afterAll(() => void process.off('unhandledRejection', keep))

describe('a publish call that was aborted', () => {
  /** Answers the first call only on request, whatever the signal does. */
  async function ignoringPublisher(
    fixture: OutboxFixture,
    changes: Partial<Publisher> = {},
  ): Promise<{
    readonly publisher: Publisher
    readonly calls: string[]
    readonly answer: (result: RunResult | Error) => void
    readonly aborted: Promise<void>
  }> {
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    const calls: string[] = []
    const aborted = gate()
    let answer: (result: RunResult | Error) => void = () => undefined
    const first = new Promise<RunResult>((resolve, reject) => {
      answer = (result) => (result instanceof Error ? reject(result) : resolve(result))
    })
    const publisher = testPublisher((run, signal) => {
      calls.push(run.map(({ payload }) => Buffer.from(payload ?? []).toString()).join(''))
      if (calls.length > 1) return { acknowledged: run.length }
      signal.addEventListener('abort', () => {
        aborted.open()
      })
      return first
    }, changes)
    return { publisher, calls, answer, aborted: aborted.opened }
  }

  it('and answers within its grace is accepted: nothing is published again', async () => {
    const { fixture } = shared
    const { publisher, calls, answer, aborted } = await ignoringPublisher(fixture)
    await using relay = fixture.relay({ ...quick, publisher, publishTimeoutMs: 50, publishGraceMs: 20_000 })
    await relay.start()
    await aborted
    answer({ acknowledged: 2 })
    await untilPublished(fixture, 2)
    expect(calls).toEqual(['12'])
    expect(fixture.signals.filter(({ kind }) => kind === 'fault')).toEqual([])
  })

  it.each<[string, RunResult | Error]>([
    ['acknowledges', { acknowledged: 2 }],
    ['acknowledges some events', { acknowledged: 1, failure: { kind: 'permanent', cause: 'no' } }],
    ['fails', new Error('too late')],
  ])('and %s after its grace is ignored: its events were already published again, once', async (_, late) => {
    const { fixture } = shared
    const { publisher, calls, answer } = await ignoringPublisher(fixture)
    await using relay = fixture.relay({ ...quick, publisher, publishTimeoutMs: 30, publishGraceMs: 30 })
    await relay.start()
    await untilPublished(fixture, 2)
    answer(late)
    await fixture.enqueue({ payload: '3' })
    await untilPublished(fixture, 3)
    expect(calls).toEqual(['12', '1', '2', '3'])
    expect(relay.counts()).toMatchObject({ published: 3, failedAttempts: 0, failed: 0 })
    expect(relay.health()).toMatchObject({ live: true, publisher: { state: 'ready' } })
    expect(unhandled).toEqual([])
  })
})

describe('a publisher that modifies its input', () => {
  it('empties the list of events, and its answer still counts', async () => {
    const { fixture } = shared
    await fixture.enqueue(...['1', '2', '3', '4'].map((payload) => ({ payload })))
    const taken: string[] = []
    const publisher = testPublisher((run) => {
      const list = run as OutboxEvent[]
      let acknowledged = 0
      while (list.length > 0 && acknowledged < 3) {
        taken.push(Buffer.from(list.shift()?.payload ?? []).toString())
        acknowledged += 1
      }
      return list.length === 0 ? { acknowledged } : { acknowledged, failure: { kind: 'rejected', cause: 'full' } }
    })
    await using relay = fixture.relay({ ...quick, publisher })
    await relay.start()
    await untilPublished(fixture, 4)
    expect(taken).toEqual(['1', '2', '3', '4'])
    expect(fixture.signals.filter(({ kind }) => kind === 'fault')).toEqual([])
  })

  it('changes events and their bytes: the next attempt has the original ones', async () => {
    const { fixture } = shared
    const large = 'L'.repeat(10_000)
    await fixture.enqueue({ payload: 'small', headers: { a: 'b' } }, { payload: large })
    const seen: string[] = []
    let calls = 0
    const publisher = testPublisher((run) => {
      calls += 1
      for (const event of run as { -readonly [K in keyof OutboxEvent]: OutboxEvent[K] }[]) {
        seen.push(
          `${event.topic} ${event.key ?? ''} ${JSON.stringify(event.headers)} ${Buffer.from(event.payload ?? []).toString()}`,
        )
        event.payload?.fill(0)
        Object.assign(event, {
          id: '0',
          eventId: 'x',
          topic: '',
          key: null,
          attempt: NaN,
          headers: null,
          payload: null,
        })
      }
      return calls < 3
        ? { acknowledged: 0, failure: { kind: 'rejected', cause: 'again' } }
        : { acknowledged: run.length }
    })
    await using relay = fixture.relay({ ...quick, publisher })
    await relay.start()
    await untilPublished(fixture, 2)
    const once = [`orders k {"a":"b"} small`, `orders k {} ${large}`]
    expect(seen).toEqual([...once, ...once, ...once])
  })
})

describe('the answer of a publisher about an event', () => {
  it.each<[string, unknown]>([
    ['undefined', undefined],
    ['null', null],
    ['a number', 7],
  ])('in destination: %s fails only that event, after its last attempt and with a text', async (_, destination) => {
    const { fixture } = shared
    changes = { destination: ({ key, topic }) => (key === 'lost' ? (destination as string) : topic) }
    await fixture.enqueue({ key: 'lost', payload: 'lost' }, { key: 'found', payload: 'found' })
    await using relay = fixture.relay(quick)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'failed')
    await fixture.deliveries(1)
    await relay.drain()
    const { rows } = await fixture.pool.query("select last_error from outbox.events where status = 'held'")
    expect(rows).toEqual([{ last_error: expect.stringContaining('cannot name the destination of event') as string }])
    expect(fixture.delivered).toEqual(['found'])
  })

  it.each<[string, unknown]>([
    ['null', null],
    ['false', false],
    ['true', true],
    ['a text', 'fine'],
    ['an object without a reason', {}],
    ['a promise', Promise.resolve(undefined)],
  ])('in validate: %s is not a reason, and the event is published', async (_, answer) => {
    const { fixture } = shared
    changes = { validate: () => answer as undefined }
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await fixture.relay(quick).drain()
    expect(fixture.delivered).toEqual(['1', '2'])
    expect(await fixture.states()).toEqual({ published: 2 })
  })
})

describe('a connection to the broker', () => {
  it('that fails in every way is retried forever', async () => {
    const ways: (() => Promise<void>)[] = [
      () => throwingObject(),
      () => rejecting(throwingObject()),
      () => rejecting(undefined),
      (): never => {
        throw new Error('at once')
      },
      () => undefined as unknown as Promise<void>,
    ]
    let connects = 0
    await using fixture = await outboxFixture(undefined, {
      publisher: {
        connect: () => (ways[connects++] ?? (() => Promise.resolve()))(),
        close: () => throwingObject(),
      },
    })
    await fixture.enqueue({ payload: '1' })
    const relay = fixture.relay(quick)
    await relay.start()
    expect(await fixture.deliveries(1)).toEqual(['1'])
    await relay.stop()
    expect(connects).toBe(5)
    expect(await fixture.states()).toEqual({ published: 1 })
    expect(unhandled).toEqual([])
  })
})
