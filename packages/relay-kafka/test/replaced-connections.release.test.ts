import { exampleEvent as event } from '@inorder/conformance'
import type { Publisher, RunResult } from '@inorder/core'
import { startKafka, startProxy, until } from '@inorder/harness'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { kafkaPublisher, type KafkaPublisherOptions } from './clients.ts'
import { observe } from './fixture.ts'
import { holdAnswers } from './held-answers.ts'
import { tapWire } from './wire-tap.ts'

const patience = { timeout: 20_000 }
const proxy = await startProxy(1)
const server = await startKafka({ advertisedPort: proxy.port })
proxy.retarget(server.port)
const answers = holdAnswers(proxy.port)
afterAll(async () => {
  answers[Symbol.dispose]()
  await proxy.close()
  await server.stop()
})

const config = { brokers: [`127.0.0.1:${proxy.port}`] }
{
  await using observer = await observe(config)
  await observer.createTopic('healthy', 1)
  await observer.createTopic('refusing', 1, { 'max.message.bytes': '2000' })
  await observer.createTopic('wide', 24)
}

async function open(options: Omit<KafkaPublisherOptions, 'config'> = {}): Promise<Publisher> {
  const publisher = kafkaPublisher({ config, ...options })
  onTestFinished(() => publisher.close())
  await until(() => publisher.connect(AbortSignal.timeout(20_000)), { timeoutMs: 30_000 })
  return publisher
}

function publish(publisher: Publisher, topic: string, bytes = 1): Promise<RunResult> {
  return publisher.publish([event({ topic, payload: Buffer.alloc(bytes) })], AbortSignal.timeout(30_000))
}

/** Asks about a topic, and holds back Kafka's answer until a refused batch has made the publisher replace its connections. */
async function askDuringRefusal<T>(publisher: Publisher, topic: string, ask: () => T): Promise<Awaited<T>> {
  await expect.poll(() => publish(publisher, 'refusing'), patience).toMatchObject({ acknowledged: 1 })
  const held = answers.holdNext(topic)
  const [answer] = await Promise.all([
    ask(),
    held.then(async (release) => {
      expect(await publish(publisher, 'refusing', 5000)).toMatchObject({ failure: { kind: 'permanent' } })
      release()
    }),
  ])
  return answer
}

test.each([
  ['healthy', { acknowledged: 1 }],
  ['missing', { failure: { kind: 'unavailable', destination: 'missing' } }],
])('a refused batch does not turn the lookup of a %s topic into an outage of the broker', async (topic, expected) => {
  const publisher = await open()
  expect(await askDuringRefusal(publisher, topic, () => publish(publisher, topic))).toMatchObject(expected)
})

test('the deadline of a batch does not turn the lookup of another topic into an outage of the broker', async () => {
  const publisher = await open()
  await publish(publisher, 'wide')
  const deadline = new AbortController()
  const late = publisher.publish([event({ topic: 'wide' })], deadline.signal)
  await answers.holdNext('wide')
  const result = publish(publisher, 'healthy')
  await answers.holdNext('healthy')
  deadline.abort(new Error('The deadline has passed'))
  expect(await late).toMatchObject({ failure: { destination: 'wide' } })
  expect(await result).toMatchObject({ acknowledged: 1 })
})

test('a refused batch does not fail a check, and the replaced connections close after that check', async () => {
  const publisher = await open({ topics: ['healthy'], maxEventBytes: 10_000 })
  const { findings } = await askDuringRefusal(publisher, 'healthy', () => publisher.check())
  await expect.poll(() => answers.isHeldSocketClosed(), patience).toBe(true)
  expect(findings).toEqual((await publisher.check()).findings)
})

test('a refused batch does not hide that the leaders of another topic answer', async () => {
  const publisher = await open({ requestTimeoutMs: 2000 })
  await publish(publisher, 'healthy')
  // The publisher asks the leaders only after a request has timed out.
  proxy.dropReplies = true
  const { failure } = await publish(publisher, 'healthy')
  proxy.dropReplies = false
  proxy.reset()
  expect(failure).toMatchObject({ timedOut: true })
  const ask = () => publisher.answering?.(event({ topic: 'healthy' }), AbortSignal.timeout(30_000))
  expect(await askDuringRefusal(publisher, 'healthy', ask)).toBe('reads')
}, 90_000)

test('batches that reach their deadline together cause no warning of a leak, and leave no socket open', async () => {
  const warnings: string[] = []
  const onWarning = ({ name }: Error): void => void warnings.push(name)
  process.on('warning', onWarning)
  onTestFinished(() => void process.off('warning', onWarning))
  using tap = tapWire(proxy.port)
  const publisher = await open()
  const deadline = new AbortController()
  const publishToAll = (): Promise<RunResult[]> =>
    Promise.all(
      Array.from({ length: 100 }, (_, n) =>
        publisher.publish([event({ topic: 'wide', key: `key-${n}` })], deadline.signal),
      ),
    )
  await publishToAll()
  const held = answers.holdNext('wide')
  const results = publishToAll()
  await held
  deadline.abort(new Error('The deadline has passed'))
  expect((await results).filter(({ acknowledged }) => acknowledged > 0)).toEqual([])
  await publisher.close()
  await expect.poll(() => [tap.openSockets(), proxy.connections()], patience).toEqual([0, 0])
  expect(warnings).not.toContain('MaxListenersExceededWarning')
})
