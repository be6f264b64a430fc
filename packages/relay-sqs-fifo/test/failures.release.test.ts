import { once } from 'node:events'
import type { FailureKind, OutboxEvent, Publisher } from '@inorder/core'
import { startFauxqs } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { sqsFifoPublisher, type SqsFifoPublisherOptions } from '../src/index.ts'
import { type Fault, type SentEntry } from './sqs-proxy.ts'
import { configFor, patience, publishAll, run } from './fixture.ts'
import { emulatorFixture } from './emulator-fixture.ts'

describe('sqsFifoPublisher with a service that fails', async () => {
  const { direct, sqsProxy } = await emulatorFixture(startFauxqs)
  let created = 0

  /** What goes wrong with each batch, and with nothing else. */
  function failBatches(fault: typeof sqsProxy.fault): void {
    sqsProxy.fault = (operation, entries) => (operation === 'SendMessageBatch' ? fault(operation, entries) : undefined)
  }

  async function open(
    options: Partial<SqsFifoPublisherOptions> = {},
  ): Promise<{ publisher: Publisher; queue: string; ids: () => Promise<string[]> }> {
    const queue = `failures-${created++}.fifo`
    await direct.createQueue(queue)
    const publisher = sqsFifoPublisher({ config: configFor(sqsProxy.endpoint), queue, ...options })
    await publisher.connect(patience())
    sqsProxy.batches.length = 0
    onTestFinished(async () => {
      sqsProxy.fault = () => undefined
      await publisher.close()
    })
    return { publisher, queue, ids: async () => (await direct.read(queue)).map(({ eventId }) => eventId) }
  }

  const entryFailures: [string, boolean, FailureKind][] = [
    ['InternalError', false, 'transient'],
    ['ServiceUnavailable', false, 'transient'],
    ['InvalidMessageContents', true, 'permanent'],
    ['SomethingNew', true, 'rejected'],
    ['RequestThrottled', false, 'unavailable'],
    ['KmsThrottled', true, 'unavailable'],
    ['AccessDenied', true, 'unavailable'],
  ]

  test.each(entryFailures)(
    'an entry that is answered %s (sender fault: %s) is %s, alone: its neighbours are stored and its group waits behind it',
    async (Code, SenderFault, kind) => {
      const { publisher, queue, ids } = await open()
      const lanes = Array.from({ length: 10 }, (_, key) => run(2, { key: `key-${key}` }))
      const bad = lanes[3] ?? []
      let failing = true
      sqsProxy.fault = (_, entries) => {
        const hit = entries.filter(
          ({ MessageDeduplicationId }) => failing && MessageDeduplicationId === bad[0]?.eventId,
        )
        return hit.length === 0 ? undefined : { entries: new Map(hit.map(({ Id }) => [Id, { Code, SenderFault }])) }
      }
      const results = await Promise.all(lanes.map((events) => publisher.publish(events, patience())))
      expect(results.map(({ acknowledged }) => acknowledged)).toEqual(lanes.map((lane) => (lane === bad ? 0 : 2)))
      expect(results[3]?.failure).toMatchObject({ kind, destination: queue })
      expect(String(results[3]?.failure?.cause)).toContain(Code)
      const sent = new Set(sqsProxy.batches.flat().map(({ MessageDeduplicationId }) => MessageDeduplicationId))
      expect(sent.has(bad[1]?.eventId ?? '')).toBe(false)

      failing = false
      sqsProxy.batches.length = 0
      await publishAll(publisher, bad)
      expect(sqsProxy.batches.map(idsOf)).toEqual(bad.map(({ eventId }) => [eventId]))
      const seen = await ids()
      expect(seen).toHaveLength(20)
      for (const lane of lanes)
        expect(seen.filter((id) => lane.some(({ eventId }) => eventId === id))).toEqual(
          lane.map(({ eventId }) => eventId),
        )
    },
  )

  test('an entry without any answer is unknown', async () => {
    const { publisher } = await open()
    failBatches(() => ({ reply: {} }))
    const result = await publisher.publish(run(1), patience())
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
  })

  const answers: [string, number, FailureKind, 'queue' | 'broker'][] = [
    ['RequestThrottled', 403, 'unavailable', 'queue'],
    ['ThrottlingException', 400, 'unavailable', 'queue'],
    ['OverLimit', 403, 'unavailable', 'queue'],
    ['AccessDenied', 403, 'unavailable', 'queue'],
    ['AccessDeniedException', 400, 'unavailable', 'queue'],
    ['KmsDisabled', 400, 'unavailable', 'queue'],
    ['QueueDoesNotExist', 400, 'unavailable', 'queue'],
    ['InvalidClientTokenId', 403, 'unavailable', 'broker'],
    ['ExpiredToken', 400, 'unavailable', 'broker'],
    ['SignatureDoesNotMatch', 403, 'unavailable', 'broker'],
    ['InternalFailure', 500, 'unknown', 'queue'],
    ['ServiceUnavailable', 503, 'unknown', 'queue'],
  ]

  test.each(answers)(
    'a request that is answered %s (%i) is %s, of the %s, and succeeds afterwards',
    async (error, status, kind, whose) => {
      const { publisher, queue, ids } = await open()
      failBatches(() => ({ status, error }))
      const lanes = ['a', 'b'].map((key) => run(2, { key }))
      const results = await Promise.all(lanes.map((events) => publisher.publish(events, patience())))
      for (const { acknowledged, failure } of results) {
        expect(acknowledged).toBe(0)
        expect(failure).toMatchObject({ kind })
        expect(failure?.destination).toBe(whose === 'queue' ? queue : undefined)
        expect(failure?.retryAfterMs ?? 0).toBe(/Throttl|OverLimit/.test(error) ? 1000 : 0)
        expect(String(failure?.cause)).toContain(error)
      }
      sqsProxy.fault = () => undefined
      await Promise.all(lanes.map((events) => publishAll(publisher, events)))
      expect((await ids()).toSorted()).toEqual(
        lanes
          .flat()
          .map(({ eventId }) => eventId)
          .toSorted(),
      )
    },
  )

  test.each(['request', 'answer'] as const)(
    'a connection that breaks during the %s makes everything unknown, and a retry keeps each event once and in order',
    async (cut) => {
      const { publisher, ids } = await open()
      failBatches(() => ({ cut }))
      const lanes = ['a', 'b', 'c'].map((key) => run(3, { key }))
      const results = await Promise.all(lanes.map((events) => publisher.publish(events, patience())))
      for (const result of results) expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
      sqsProxy.fault = () => undefined
      await Promise.all(lanes.map((events) => publishAll(publisher, events)))
      const seen = await ids()
      expect(seen).toHaveLength(9)
      for (const lane of lanes) {
        const own = lane.map(({ eventId }) => eventId)
        expect(seen.filter((id) => own.includes(id))).toEqual(own)
      }
    },
  )

  const lastAnswers: [string, Fault][] = [
    ['throttled', { status: 403, error: 'RequestThrottled' }],
    ['refused', { status: 400, error: 'InvalidParameterValue' }],
  ]

  test.each(lastAnswers)(
    'an event whose first attempt may have been stored is unknown, although its second was %s',
    async (_, fault) => {
      const { publisher, ids } = await open()
      let tries = 0
      failBatches(() => (tries++ === 0 ? { cut: 'answer' } : fault))
      const [event] = run(1) as [OutboxEvent]
      const result = await publisher.publish([event], patience())
      expect(tries).toBeGreaterThan(1)
      expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown' } })
      expect(await ids()).toEqual([event.eventId])
    },
  )

  test('a queue whose URL cannot be requested is unavailable, because nothing was sent', async () => {
    const { publisher, queue } = await open()
    sqsProxy.fault = () => ({ cut: 'answer' })
    const result = await publisher.publish(run(1), patience())
    expect(result).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable', destination: queue } })
    expect(sqsProxy.batches).toEqual([])
  })

  test('more than ten concurrent requests cause no leak warning in Node', async () => {
    const { publisher } = await open({ concurrency: 20 })
    const warning = new AbortController()
    const warned = once(process, 'warning', { signal: warning.signal }).catch(() => undefined)
    // 200 keys fill 20 batches. The proxy answers none until it has all of them, so all are in flight at once.
    const after = expect.poll(() => sqsProxy.batches, { timeout: 10_000 }).toHaveLength(20)
    failBatches(() => ({ after }))
    await Promise.all([
      after,
      ...Array.from({ length: 200 }, (_, key) => publishAll(publisher, run(1, { key: `${key}` }))),
    ])
    setImmediate(() => warning.abort())
    expect(await warned).toBeUndefined()
  })

  test('a slow answer to one batch delays no other group', async () => {
    const { publisher } = await open()
    await publishAll(publisher, run(1, { key: 'first' }))
    const [slow] = run(1, { key: 'slow' }) as [OutboxEvent]
    let answer = (): void => undefined
    const after = new Promise<void>((resolve) => {
      answer = resolve
    })
    sqsProxy.fault = (_, entries) => (idsOf(entries).includes(slow.eventId) ? { after } : undefined)
    const waiting = publisher.publish([slow], patience())
    await expect.poll(() => sqsProxy.batches.some((batch) => idsOf(batch).includes(slow.eventId))).toBe(true)
    await Promise.all(['x', 'y'].map((key) => publishAll(publisher, run(3, { key }))))
    answer()
    expect(await waiting).toMatchObject({ acknowledged: 1 })
  })
})

function idsOf(entries: readonly SentEntry[]): string[] {
  return entries.map(({ MessageDeduplicationId }) => MessageDeduplicationId)
}
