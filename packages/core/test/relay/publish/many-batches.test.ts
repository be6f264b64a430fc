import { expect, it } from 'vitest'
import type { OutboxEvent, Publisher, PublishMany } from '../../../src/index.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { throwingObject } from '../../support/throwing-object.ts'

const keys = ['a', 'b', 'c']
const events = keys.map((key) => ({ key, payload: key }))
const keyOf = (batch: readonly OutboxEvent[] | undefined): string => batch?.[0]?.key ?? ''

/** Its `publish` acknowledges everything, and notes the keys in `alone`. */
function withMany(many: PublishMany['publish']): Publisher & { readonly alone: string[] } {
  const alone: string[] = []
  const publish: Publisher['publish'] = (batch) => {
    alone.push(keyOf(batch))
    return Promise.resolve({ acknowledged: batch.length })
  }
  return { ...testPublisher(publish), publish, alone, many: { replaces: publish, publish: many } }
}

it('keys that are ready together share one call, and one that hangs delays neither the others nor their next events', async () => {
  await using fixture = await outboxFixture()
  await fixture.enqueue(...events)
  const calls: string[][] = []
  let answerFirst = (): void => undefined
  const publisher = withMany((batches, _, answer) => {
    calls.push(batches.map(keyOf).sort())
    for (const [index, batch] of batches.entries())
      if (keyOf(batch) === 'a') answerFirst = () => answer(index, { acknowledged: 1 })
      else answer(index, { acknowledged: 1 })
  })
  await using relay = fixture.relay({ publisher, publishTimeoutMs: 3_600_000 })
  await relay.start()
  await fixture.when(() => relay.counts().published === 2)
  await fixture.enqueue({ key: 'b', payload: 'next' })
  await fixture.when(() => relay.counts().published === 3)
  answerFirst()
  await fixture.when(() => relay.counts().published === 4)
  expect([calls, publisher.alone]).toEqual([[keys], ['b']])
})

it('keys whose large payloads were loaded together share one call', async () => {
  await using fixture = await outboxFixture()
  await fixture.enqueue(...keys.map((key) => ({ key, payload: key.repeat(5000) })))
  const calls: string[][] = []
  const publisher = withMany((batches, _, answer) => {
    calls.push(batches.map(([event]) => Buffer.from(event?.payload ?? []).toString()).sort())
    for (const index of batches.keys()) answer(index, { acknowledged: 1 })
  })
  await fixture.relay({ publisher }).drain()
  expect([calls, publisher.alone]).toEqual([[keys.map((key) => key.repeat(5000))], []])
})

it.each<[string, (inner: Publisher, publish: Publisher['publish']) => Publisher]>([
  ['a spread', (inner, publish) => ({ ...inner, publish })],
  ['a prototype', (inner, publish) => Object.assign(Object.create(inner) as Publisher, { publish })],
])('a wrapper that replaces publish with %s gets every batch', async (_, wrap) => {
  await using fixture = await outboxFixture()
  await fixture.enqueue(...events)
  const inner = withMany((batches, __, answer) => batches.forEach((___, index) => answer(index, { acknowledged: 1 })))
  const wrapped: string[] = []
  await fixture
    .relay({ publisher: wrap(inner, (batch, signal) => (wrapped.push(keyOf(batch)), inner.publish(batch, signal))) })
    .drain()
  expect(wrapped.sort()).toEqual(keys)
})

it.each<[string, unknown]>([
  ['is a function', () => undefined],
  ['lacks replaces', { publish: () => undefined }],
  ['is null', null],
])('a many that %s is reported, and publish gets every batch', async (_, many) => {
  await using fixture = await outboxFixture()
  await fixture.enqueue(...events)
  const publisher = { ...withMany(() => undefined), many: many as PublishMany }
  await fixture.relay({ publisher }).drain()
  expect(publisher.alone.sort()).toEqual(keys)
  const notices = fixture.signals.flatMap((signal) => (signal.kind === 'notice' ? [signal.what] : []))
  expect(notices).toContainEqual(expect.stringContaining('{ replaces, publish }'))
})

it.each<[string, (answerSecond: (result: never) => void) => unknown]>([
  ['throws', () => String(throwingObject())],
  ['rejects', () => Promise.reject(new Error('a bug'))],
  ['never answers', () => undefined],
  ['answers with nonsense', (answer) => answer(null as never)],
  ['answers with an object that throws', (answer) => answer(throwingObject())],
])(
  'if a call %s after its first answer, only the batch without one is sent again, without an attempt',
  async (_, fault) => {
    await using fixture = await outboxFixture()
    await fixture.enqueue(...events.slice(0, 2))
    let unanswered = ''
    const publisher = withMany((batches, __, answer) => {
      unanswered = keyOf(batches[1])
      answer(0, { acknowledged: 1 })
      answer(0, { acknowledged: 0, failure: { kind: 'permanent', cause: new Error('a second answer') } })
      return fault((result) => answer(1, result))
    })
    await using relay = fixture.relay({
      publisher,
      publishTimeoutMs: 200,
      publishGraceMs: 50,
      backoffMinMs: 5,
      maxAttempts: 1,
    })
    await relay.start()
    await fixture.when(() => relay.counts().published === 2)
    expect([publisher.alone, relay.counts().failedAttempts]).toEqual([[unanswered], 0])
    expect(fixture.signals).toContainEqual(expect.objectContaining({ kind: 'fault' }))
  },
)
