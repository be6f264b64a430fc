import { exampleEvent as event } from '@inorder/conformance'
import type { FailureKind } from '@inorder/core'
import { describe, expect, test } from 'vitest'
import type { HttpEndpoint, HttpPublisherOptions } from '../src/index.ts'
import { publish, publisherFor, receiverFor, secrets } from './fixture.ts'

const destination: HttpPublisherOptions['destination'] = ({ topic }) => topic
const never = new Promise<never>(() => undefined)
const refuse = (): never => {
  throw new Error('The database is down')
}

describe('a lookup of an endpoint', () => {
  test('serves all events of its destination, and no other', async () => {
    const receiver = await receiverFor()
    const asked: string[] = []
    const publisher = await publisherFor('', {
      destination,
      async endpoint({ topic }) {
        asked.push(topic)
        return { url: `${receiver.url}/${topic}`, secrets }
      },
    })
    expect(publisher.destination(event({ topic: 'ann' }))).toBe('ann')
    await Promise.all(Array.from({ length: 20 }, (_, key) => publish(publisher, { topic: 'ann', key: `${key}` })))
    for (const topic of ['ann', 'ben']) await publish(publisher, { topic })
    await publish(publisher, { topic: 'ann', outbox: 'another' })
    expect(asked).toEqual(['ann', 'ben', 'ann'])
    expect(receiver.requests.filter(({ path }) => path === '/ben')).toHaveLength(1)
  })

  test('is repeated, so that a new URL takes effect', async () => {
    const [old, current] = [await receiverFor(), await receiverFor()]
    const urls = [old.url]
    const publisher = await publisherFor('', {
      destination,
      endpoint: async () => ({ url: urls.pop() ?? current.url, secrets }),
    })
    await expect.poll(() => publish(publisher).then(() => current.requests.length)).toBe(1)
  })

  test('that hangs gets an aborted signal, and delays no other destination', async () => {
    const { url } = await receiverFor()
    const signals: AbortSignal[] = []
    const publisher = await publisherFor('', {
      destination,
      endpoint: ({ topic }, signal) => (topic === 'slow' ? (signals.push(signal), never) : { url, secrets }),
    })
    const slow = publish(publisher, { topic: 'slow' })
    expect(await publish(publisher)).toMatchObject({ acknowledged: 1 })
    expect(signals.map(({ aborted }) => aborted)).toEqual([false])
    await publisher.close()
    expect(await slow).toMatchObject({ failure: { kind: 'unavailable', destination: 'slow' } })
    expect(signals.map(({ aborted }) => aborted)).toEqual([true])
  })

  test('that found nothing does not fail a later event', async () => {
    const { url } = await receiverFor()
    const answers: (HttpEndpoint | null)[] = [null, { url, secrets }]
    const publisher = await publisherFor('', { destination, endpoint: async () => answers.shift() })
    const results = await Promise.all([publish(publisher), publish(publisher, { key: 'later' })])
    expect(results.map(({ acknowledged }) => acknowledged)).toEqual([0, 1])
  })

  test.each<[string, HttpPublisherOptions['endpoint'], FailureKind, string]>([
    ['returns undefined', () => undefined, 'permanent', 'returned no endpoint'],
    ['resolves with null', async () => null, 'permanent', 'returned no endpoint'],
    ['has an invalid URL', async () => ({ url: 'shop.example', secrets }), 'rejected', 'endpoint.url must begin'],
    ['has a private URL', async () => ({ url: 'http://127.0.0.2', secrets }), 'rejected', 'not a public address'],
    ['throws', refuse, 'unavailable', 'The function endpoint failed'],
    ['rejects', async () => refuse(), 'unavailable', 'The function endpoint failed'],
    ['hangs', () => never, 'unavailable', 'The function endpoint failed'],
  ])('that %s has its outcome', async (_, endpoint, kind, words) => {
    const named = await publish(await publisherFor('', { endpoint, destination, timeoutMs: 50 }))
    expect(named.failure?.kind).toBe(kind)
    expect(String(named.failure?.cause)).toContain(words)
    // Without a destination, an outage would stop other customers.
    const unnamed = await publisherFor('', { endpoint, timeoutMs: 50 })
    unnamed.destination(event())
    // A synchronous function has no outage.
    const ofOutage = endpoint === refuse ? 'rejected' : 'transient'
    expect((await publish(unnamed)).failure?.kind).toBe(kind === 'unavailable' ? ofOutage : kind)
  })

  test.each<[string, () => unknown, FailureKind, string]>([
    ['returns undefined', () => undefined, 'permanent', 'returned no destination'],
    ['throws', refuse, 'transient', 'The function destination failed'],
    ['rejects', async () => refuse(), 'transient', 'not a promise'],
    ['returns a number', () => 7, 'rejected', 'must be a non-empty string, got 7'],
    ['returns the name of all destinations', () => '*', 'rejected', 'must not be *'],
  ])('is not made when destination %s', async (_, name, kind, words) => {
    const publisher = await publisherFor('', { endpoint: refuse, destination: name as () => string })
    expect(publisher.destination(event())).toBe('no endpoint')
    const { failure } = await publish(publisher)
    expect(failure?.kind).toBe(kind)
    expect(String(failure?.cause)).toContain(words)
  })
})

describe('an async lookup without the option destination', () => {
  test('is called once for an event, and an outage begins only under the name of the endpoint', async () => {
    const receiver = await receiverFor()
    receiver.reply = () => ({ status: 503 })
    let calls = 0
    const publisher = await publisherFor('', {
      endpoint: async () => ((calls += 1), { url: receiver.url, secrets }),
    })
    const first = { topic: 'hooks', key: 'a' }
    expect(publisher.destination(event(first))).toBe('lookup of hooks')
    expect(publisher.validate?.(event(first))).toBeUndefined()
    expect((await publish(publisher, first)).failure?.kind).toBe('transient')
    expect(publisher.destination(event(first))).toBe(receiver.url)
    expect(calls).toBe(1)
    expect((await publish(publisher, first)).failure?.kind).toBe('unavailable')
  })

  test('moves a key to its own destination before it waits for a turn', async () => {
    const receiver = await receiverFor()
    receiver.reply = () => 'silence'
    const publisher = await publisherFor('', { concurrency: 1, endpoint: async () => ({ url: receiver.url, secrets }) })
    void publish(publisher)
    await expect.poll(() => receiver.requests.length).toBe(1)
    expect(await publish(publisher, { key: 'other' })).toMatchObject({ failure: { passing: true, retryAfterMs: 0 } })
  })
})
