import { startFauxqs } from '@inorder/harness'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { findingsOf } from '../src/failure.ts'
import { sqsFifoPublisher, type SqsFifoPublisherOptions } from '../src/index.ts'
import { configFor, observe, patience } from './fixture.ts'

describe('check of sqsFifoPublisher', async () => {
  const server = await startFauxqs()
  const direct = observe(server.endpoint)
  let created = 0

  afterAll(async () => {
    await direct[Symbol.asyncDispose]()
    await server.stop()
  })

  async function checkOf(
    attributes: Record<string, string>,
    options: Partial<SqsFifoPublisherOptions> = {},
  ): ReturnType<ReturnType<typeof sqsFifoPublisher>['check']> {
    const queue = `check-${created++}.fifo`
    await direct.createQueue(queue, attributes)
    const publisher = sqsFifoPublisher({ config: configFor(server.endpoint), queue, ...options })
    onTestFinished(() => publisher.close())
    await publisher.connect(patience())
    return publisher.check()
  }

  const target = 'arn:aws:sqs:us-east-1:000000000000:dead.fifo'
  const unsafe: [string, Record<string, string>, RegExp][] = [
    [
      'a dead-letter queue',
      { RedrivePolicy: JSON.stringify({ deadLetterTargetArn: target, maxReceiveCount: 3 }) },
      /dead-letter queue: .*later messages of its group are delivered without it/,
    ],
    ['a visibility timeout of 0', { VisibilityTimeout: '0' }, /visibility timeout of 0: .*delivers a message again/],
    ['a short retention', { MessageRetentionPeriod: '3600' }, /keeps messages for 3600 s only/],
    ['a small largest message', { MaximumMessageSize: '2048' }, /MaximumMessageSize is 2048, below maxEventBytes/],
  ]

  // Documented for SQS: The queue has a dead-letter queue.
  test.each(unsafe)('warns of %s, with a fix', async (_, attributes, words) => {
    const { ok, findings } = await checkOf(attributes)
    expect(findings).toMatchObject([{ severity: 'warning', what: expect.stringMatching(words) as string }])
    expect(findings[0]?.fix).not.toBe('')
    expect(ok).toBe(true)
  })

  test('says that it has checked no queue if a function chooses the queue, and names the option', async () => {
    const fix = expect.stringMatching(/option queues.*INORDER_BROKER_QUEUES/) as string
    expect(await checkOf({}, { queue: ({ topic }) => `${topic}.fifo` })).toEqual({
      ok: true,
      findings: [{ severity: 'warning', what: 'No queue was checked', fix }],
    })
  })

  const safe: [string, Record<string, string>][] = [
    ['an ordinary queue', {}],
    // Each message has a globally unique id, whatever the queue does with bodies and groups.
    ['deduplication by content', { ContentBasedDeduplication: 'true' }],
    ['high throughput', { DeduplicationScope: 'messageGroup', FifoThroughputLimit: 'perMessageGroupId' }],
  ]

  test.each(safe)('accepts a queue with %s', async (_, attributes) => {
    expect(await checkOf(attributes)).toEqual({ ok: true, findings: [] })
  })

  test('accepts a queue with a small largest message that the publisher knows', async () => {
    const found = await checkOf({ MaximumMessageSize: '2048' }, { maxEventBytes: 2048 })
    expect(found).toEqual({ ok: true, findings: [] })
  })

  test('names the option that enqueue checks, for a queue with a small largest message', async () => {
    const { findings } = await checkOf({ MaximumMessageSize: '2048' })
    expect(findings).toMatchObject([{ fix: expect.stringContaining('maxPayloadBytes') as string }])
  })

  test('fails for a missing queue, and names it', async () => {
    const { ok, findings } = await checkOf({}, { queues: ['missing.fifo'] })
    expect(ok).toBe(false)
    const what = expect.stringMatching(/missing\.fifo: .*QueueDoesNotExist/) as string
    expect(findings).toMatchObject([{ severity: 'error', what }])
  })

  test('fails for a queue that is not a FIFO queue, whatever its name', () => {
    const findings = findingsOf('orders.fifo', { MessageRetentionPeriod: '345600', MaximumMessageSize: '1048576' }, 1)
    expect(findings).toMatchObject([
      { severity: 'error', what: expect.stringContaining('is not a FIFO queue') as string },
    ])
  })
})
