import { once } from 'node:events'
import { CreateQueueCommand, GetQueueAttributesCommand, SendMessageCommand, SQSClient } from '@aws-sdk/client-sqs'
import { receiverCases } from '@inorder/conformance'
import { fromPg, type OutboxEvent, type Receiver, type ReceiverContext } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { freshDatabase, startElasticMq, startProxy } from '@inorder/harness'
import pg from 'pg'
import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { expectCount } from '../../core/test/support/broker-count.ts'
import {
  sqsFifoPublisher,
  type SqsFifoPublisherOptions,
  sqsFifoReceiver,
  type SqsFifoReceiverOptions,
} from '../src/index.ts'
import { emulatorFixture } from './emulator-fixture.ts'
import { configFor, patience, publishAll, run } from './fixture.ts'

/** One connection. `ended` resolves with its error. */
function connect(
  receiver: Receiver,
  store: (ids: string[], signal: AbortSignal) => unknown = () => undefined,
): { ids: string[]; ended: Promise<unknown>; stop: () => Promise<unknown> } {
  const stopping = new AbortController()
  const { signal } = stopping
  const ids: string[] = []
  const storing: ReceiverContext['store'] = async (messages) => {
    const batch = messages.map((message) => message.decode().eventId)
    ids.push(...batch)
    await store(batch, signal)
  }
  const ended = receiver.receive({ name: 'billing', store: storing, signal }).catch((error: unknown) => error)
  const stop = (): Promise<unknown> => {
    stopping.abort(new Error('stopped'))
    return ended
  }
  onTestFinished(async () => {
    await stop()
  })
  return { ids, ended, stop }
}

const idsOf = (events: readonly OutboxEvent[]): string[] => events.map(({ eventId }) => eventId)
const check = async (receiver: Receiver): Promise<void> => receiver.check?.({ name: 'billing', signal: patience() })

describe('sqsFifoReceiver', async () => {
  const server = await startElasticMq()
  const { direct, sqsProxy } = await emulatorFixture(() => Promise.resolve(server))
  const config = configFor(server.endpoint)
  const through = { config: { ...configFor(sqsProxy.endpoint), maxAttempts: 1 } }
  const receiverOf = (topic: string, options: Partial<SqsFifoReceiverOptions> = {}): Receiver =>
    sqsFifoReceiver({ ...(options.client === undefined ? { config } : {}), queueUrl: `${topic}.fifo`, ...options })
  const publisherOf = (options: Partial<SqsFifoPublisherOptions>): ReturnType<typeof sqsFifoPublisher> =>
    sqsFifoPublisher({ config, queue: ({ topic }) => `${topic}.fifo`, ...options })

  afterEach(() => void (sqsProxy.fault = () => undefined))

  async function sendForeign(topic: string, MessageBody: string): Promise<void> {
    const QueueUrl = await direct.urlOf(`${topic}.fifo`)
    const ids = { MessageGroupId: 'foreign', MessageDeduplicationId: MessageBody.replaceAll(' ', '-') }
    await direct.client.send(new SendMessageCommand({ QueueUrl, MessageBody, ...ids }))
  }

  /** A new queue with `length` events of each key. */
  async function filled(topic: string, length: number, keys: readonly string[] = ['a']): Promise<OutboxEvent[]> {
    await direct.createQueue(`${topic}.fifo`)
    const publisher = publisherOf({})
    const runs = keys.map((key) => run(length, { topic, key }))
    await publisher.connect(patience())
    await Promise.all(runs.map((events) => publishAll(publisher, events)))
    await publisher.close()
    return runs.flat()
  }

  async function left(topic: string): Promise<number> {
    const QueueUrl = await direct.urlOf(`${topic}.fifo`)
    const command = new GetQueueAttributesCommand({ QueueUrl, AttributeNames: ['All'] })
    const { Attributes: counts = {} } = await direct.client.send(command)
    return Number(counts.ApproximateNumberOfMessages) + Number(counts.ApproximateNumberOfMessagesNotVisible)
  }

  const casesWith = (form: Partial<SqsFifoPublisherOptions>): ReturnType<typeof receiverCases> =>
    receiverCases({
      createPublisher: () => publisherOf(form),
      // While a poll waits behind a hidden message, each renewal of a visibility timeout starts another busy loop in ElasticMQ.
      // Those loops end only when no poll waits, so the replicas poll less than by default.
      createReceiver: (topic) => receiverOf(topic, { visibilityTimeoutMs: 1000, concurrency: 3 }),
      createTopic: (topic) => direct.createQueue(`${topic}.fifo`),
      sendForeign,
      expires: true,
      holdMs: 2500,
      patienceMs: 30_000,
    })

  describe.concurrent('keeps the receive contract', () => {
    for (const { name, run: play } of casesWith({ binary: 'base64' })) test(name, play, 120_000)

    test('it fails when SQS is silent, even with a client that has no timeout', { timeout: 60_000 }, async () => {
      await using proxy = await startProxy(server.port)
      proxy.dropReplies = true
      const client = new SQSClient(configFor(`http://127.0.0.1:${proxy.port}`))
      const context = { name: 'billing', store: () => Promise.resolve(), signal: new AbortController().signal }
      await expect(receiverOf('silent', { client }).receive(context)).rejects.toThrow('did not answer within 15000 ms')
      client.destroy()
    })
  })

  test.each<[string, Partial<SqsFifoPublisherOptions>]>([
    ['a structured body', { format: 'structured', binary: 'base64' }],
    ['CloudEvents', { cloudEvents: { source: '/shop' } }],
  ])('decodes %s byte for byte', async (_, form) => {
    const [content] = casesWith(form).filter(({ name }) => name.includes('byte for byte'))
    await expect(content?.run()).resolves.toBeUndefined()
    expect(content).toBeDefined()
  })

  test('gives two replicas of a consumer each event once and in order, and a foreign message to keep', async () => {
    const keys = ['a', 'b', 'c', 'd', 'e', 'f']
    const events = await filled('billed', 25, keys)
    await sendForeign('billed', 'not an event')
    const pool = new pg.Pool({ connectionString: await freshDatabase(), max: 32 })
    onTestFinished(() => pool.end())
    await pool.query('create table effects (position serial, key text, id text)')
    const queueUrl = String(await direct.urlOf('billed.fifo'))
    const replicas = [1, 2].map(() =>
      createConsumer({
        name: 'billing',
        client: fromPg(pool),
        db: pool,
        receiver: sqsFifoReceiver({ config, queueUrl }),
        handlers: {},
        otherwise: ({ key, eventId }, { tx }) =>
          tx.query('insert into effects (key, id) values ($1, $2)', [key, eventId]),
        onSignal: () => undefined,
      }),
    )
    for (const replica of replicas) onTestFinished(() => replica.stop())
    await replicas[0]?.migrate()
    await Promise.all(replicas.map((replica) => replica.start()))
    const effects = async (): Promise<string[]> =>
      (await pool.query<{ id: string }>('select id from effects order by key, position')).rows.map(({ id }) => id)
    await expect.poll(effects).toEqual(idsOf(events))
    await expect.poll(() => left('billed')).toBe(0)
    const { rows } = await pool.query<{ payload: Buffer }>('select payload from inbox_billing.events where key is null')
    expect(rows.map(({ payload }) => JSON.parse(String(payload)) as unknown)).toMatchObject([
      { queue: 'billed.fifo', body: 'not an event' },
    ])
  })

  // Documented for SQS: A consumer does not start on a standard queue, or on a queue with a redrive policy.
  test('refuses a queue that is not FIFO or has a redrive policy, and names the setting', async () => {
    await direct.client.send(new CreateQueueCommand({ QueueName: 'plain' }))
    await direct.createQueue('dead.fifo')
    const deadLetterTargetArn = 'arn:aws:sqs:us-east-1:000000000000:dead.fifo'
    const RedrivePolicy = JSON.stringify({ deadLetterTargetArn, maxReceiveCount: 5 })
    await direct.createQueue('redriven.fifo', { RedrivePolicy })
    const refusal = (text: string): object => ({
      code: 'QUEUE_UNSAFE',
      message: expect.stringContaining(text) as string,
    })
    await expect(check(sqsFifoReceiver({ config, queueUrl: 'plain' }))).rejects.toMatchObject(refusal('FifoQueue'))
    await expect(check(receiverOf('redriven'))).rejects.toMatchObject(refusal('Remove RedrivePolicy'))
    await expect(check(receiverOf('redriven'))).rejects.toThrow("accept: ['redrive-policy']")
    await check(sqsFifoReceiver({ config, queueUrl: 'redriven.fifo', accept: ['redrive-policy'] }))
    await check(receiverOf('dead'))
  })

  test('reports a missing queue as a fault that may pass', async () => {
    const error = await check(receiverOf('missing')).catch((thrown: unknown) => thrown)
    expect(String(error)).toMatch(/queue missing\.fifo at http.*QueueDoesNotExist/)
    expect(error).not.toHaveProperty('code')
  })

  test('counts visible and hidden messages, and says how late the count can be', async (context) => {
    await filled('counted', 25)
    expect(await expectCount(context, receiverOf('counted'), 'billing', 25)).toMatchObject([{ staleMs: 90_000 }])
  })

  test('gives a notice and continues when it may not read the settings', async () => {
    await direct.createQueue('secret.fifo')
    sqsProxy.fault = (operation) =>
      operation === 'GetQueueAttributes' ? { status: 403, error: 'AccessDenied' } : undefined
    const fixes: string[] = []
    const context = { name: 'billing', signal: patience(), notice: (_: string, fix: string) => fixes.push(fix) }
    await receiverOf('secret', through).check?.(context)
    expect(fixes).toEqual(['Allow sqs:GetQueueAttributes.'])
  })

  test.each([
    ['repeats the delete of an entry that failed', 'InternalError', 1, 3],
    ['continues after a receipt that has expired', 'ReceiptHandleIsInvalid', 1, 2],
  ])('%s', async (_, Code, failures, expected) => {
    const [first] = await filled(Code, 1)
    let deletes = 0
    const reply = { Successful: [], Failed: [{ Id: '0', Code, SenderFault: false, Message: 'A test' }] }
    sqsProxy.fault = (operation) =>
      operation === 'DeleteMessageBatch' && ++deletes <= failures ? { reply } : undefined
    const { ids, stop } = connect(receiverOf(Code, { ...through, concurrency: 1 }))
    await expect.poll(() => deletes).toBeGreaterThan(0)
    const [second] = await filled(Code, 1)
    await expect.poll(() => ids).toEqual([first?.eventId, second?.eventId])
    expect([await stop(), deletes]).toEqual([undefined, expected])
  })

  test('fails when a stored message cannot be deleted', async () => {
    await filled('kept', 1)
    const reply = { Successful: [], Failed: [{ Id: '0', Code: 'InternalError', SenderFault: false }] }
    sqsProxy.fault = (operation) => (operation === 'DeleteMessageBatch' ? { reply } : undefined)
    const { ended } = connect(receiverOf('kept', { ...through, concurrency: 1 }))
    expect(String(await ended)).toContain('could not be deleted, InternalError')
  })

  /** Returns a receiver whose first connection has stored an event of the key `a`, and has ended when SQS refused the deletion. */
  async function afterFailedDeletion(topic: string): Promise<Receiver> {
    await filled(topic, 1)
    const receiver = receiverOf(topic, { ...through, concurrency: 1, visibilityTimeoutMs: 600_000 })
    sqsProxy.fault = (operation) =>
      operation === 'DeleteMessageBatch' ? { status: 503, error: 'ServiceUnavailable' } : undefined
    expect(String(await connect(receiver).ended)).toContain('ServiceUnavailable')
    return receiver
  }

  test('deletes a stored page after an outage, so that its key does not wait for the visibility timeout', async () => {
    const receiver = await afterFailedDeletion('resumed')
    sqsProxy.fault = () => undefined
    const later = await filled('resumed', 1)
    const { ids } = connect(receiver)
    await expect.poll(() => ids).toEqual(idsOf(later))
  })

  test('receives other keys if the next connection cannot delete a stored page either', async () => {
    const receiver = await afterFailedDeletion('undeletable')
    const others = await filled('undeletable', 1, ['b'])
    const { ids } = connect(receiver)
    await expect.poll(() => ids).toEqual(idsOf(others))
  })

  test('receives other keys while the second deletion of a stored page gets no answer', async () => {
    const receiver = await afterFailedDeletion('unanswered')
    sqsProxy.fault = (operation) =>
      operation === 'DeleteMessageBatch' ? { after: new Promise(() => undefined) } : undefined
    const others = await filled('unanswered', 1, ['b'])
    const { ids } = connect(receiver)
    // The receiver gives up on a request after 15 seconds, so a longer wait would prove nothing.
    await expect.poll(() => ids, { timeout: 10_000 }).toEqual(idsOf(others))
  })

  test('stores as many pages at the same time as concurrency allows', async () => {
    const events = await filled('wide', 10, ['a', 'b', 'c', 'd', 'e', 'f'])
    const opened = new AbortController()
    const pages = { now: 0, most: 0 }
    const { ids } = connect(receiverOf('wide', { concurrency: 3 }), async () => {
      pages.most = Math.max(pages.most, ++pages.now)
      if (pages.now === 3) setTimeout(() => opened.abort(), 200)
      if (!opened.signal.aborted) await once(opened.signal, 'abort')
      pages.now -= 1
    })
    await expect.poll(() => ids.length).toBe(events.length)
    expect(pages.most).toBe(3)
  })

  test('at a stop returns a page that is not stored, and deletes one that is', async () => {
    const events = await filled('stopped', 1)
    const options = { visibilityTimeoutMs: 600_000, concurrency: 1 }
    const first = connect(receiverOf('stopped', options), async (_, signal) => {
      await once(signal, 'abort')
      signal.throwIfAborted()
    })
    await expect.poll(() => first.ids).toEqual(idsOf(events))
    await first.stop()
    const second = connect(receiverOf('stopped', options), (_, signal) => once(signal, 'abort'))
    await expect.poll(() => second.ids).toEqual(idsOf(events))
    await second.stop()
    expect(await left('stopped')).toBe(0)
  })

  test('ends a long poll at a stop, and closes its connections', async () => {
    await direct.createQueue('idle.fifo')
    await using proxy = await startProxy(server.port)
    const stopping = new AbortController()
    const queueUrl = String(await direct.urlOf('idle.fifo'))
    proxy.dropReplies = true
    const receiver = sqsFifoReceiver({ config: configFor(`http://127.0.0.1:${proxy.port}`), queueUrl })
    const ended = receiver.receive({ name: 'billing', store: () => Promise.resolve(), signal: stopping.signal })
    await expect.poll(() => proxy.connections()).toBe(1)
    stopping.abort()
    await ended
    await expect.poll(() => proxy.connections()).toBe(0)
  })
})

test('sqsFifoReceiver refuses wrong options in one error', () => {
  const options = { url: 'a.fifo', concurrency: 0, visibilityTimeoutMs: 10 } as unknown as SqsFifoReceiverOptions
  expect(() => sqsFifoReceiver(options)).toThrow(/^(?=.*queueUrl)(?=.*concurrency)(?=.*visibilityTimeoutMs)/s)
})
