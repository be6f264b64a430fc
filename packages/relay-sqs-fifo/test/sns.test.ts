import { SNS, type SNSClientConfig } from '@aws-sdk/client-sns'
import { conformanceCases, exampleEvent } from '@inorder/conformance'
import type { Publisher } from '@inorder/core'
import { startFauxqs, startProxy } from '@inorder/harness'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { consumerFixture, effect } from '../../core/test/support/consumer-fixture.ts'
import { failureOf } from '../src/failure.ts'
import { sqsFifoReceiver } from '../src/index.ts'
import { snsFifoPublisher } from '../src/sns/index.ts'
import { configFor, observe, patience, publishAll, run } from './fixture.ts'

// fauxqs stands in for SNS and SQS.
const server = await startFauxqs()
const proxy = await startProxy(server.port)
const direct = observe(server.endpoint)
const configAt = (port: number) => configFor(`http://127.0.0.1:${port}`) as SNSClientConfig
const sns = new SNS(configAt(server.port))
const arnOf = (name: string, service = 'sns'): string => `arn:aws:${service}:us-east-1:000000000000:${name}.fifo`
const create = (port: number): Publisher =>
  snsFifoPublisher({ config: configAt(port), topic: ({ topic }) => arnOf(topic), binary: 'base64' })
const createTopic = (name: string): Promise<unknown> =>
  sns.createTopic({ Name: `${name}.fifo`, Attributes: { FifoTopic: 'true' } })

afterAll(async () => {
  sns.destroy()
  await direct[Symbol.asyncDispose]()
  await proxy.close()
  await server.stop()
})

async function subscribe(name: string, RawMessageDelivery: string, more = {}): Promise<void> {
  await Promise.all([createTopic(name), direct.createQueue(`${name}.fifo`)])
  await sns.subscribe({
    TopicArn: arnOf(name),
    Protocol: 'sqs',
    Endpoint: arnOf(name, 'sqs'),
    Attributes: { RawMessageDelivery, ...more },
  })
}

async function connected(publisher = create(server.port)): Promise<Publisher> {
  onTestFinished(() => publisher.close())
  await publisher.connect(patience())
  return publisher
}

describe.each(['true', 'false'])('with RawMessageDelivery %s', (raw) => {
  const cases = conformanceCases({
    createPublisher: () => create(proxy.port),
    createUnreachablePublisher: () => create(1),
    createTopic: (topic) => subscribe(topic, raw),
    read: (topic) => direct.read(topic.replace(/.*:/, '')),
    poison: (event) => ({ ...event, topic: `${event.topic}-missing` }),
    withholdTopic: (topic) => () => subscribe(topic, raw),
    loseAcknowledgements() {
      proxy.dropReplies = true
      return () => {
        proxy.dropReplies = false
        proxy.reset()
      }
    },
    stall() {
      server.pause()
      return () => server.resume()
    },
    patienceMs: 15_000,
  })
  for (const { name, run: play, skipped } of cases) if (skipped === undefined) test(name, play, 60_000)

  test('only the cases of total order and of a larger event are left out', () => {
    expect(cases.flatMap(({ skipped }) => skipped ?? [])).toEqual([
      'its order is that of each key',
      'maxEventBytes is 262144',
    ])
  })

  test('a consumer gets a foreign message, and an event that looks like a notification', async () => {
    const topic = `mixed-${raw}`
    await subscribe(topic, raw)
    const lookalike = JSON.stringify({ Type: 'Notification', TopicArn: 'a', Message: 'b' })
    await publishAll(await connected(), run(1, { topic, type: 'paid', payload: Buffer.from(lookalike) }))
    const MessageAttributes = { kind: { DataType: 'String', StringValue: 'paid' } }
    await sns.publish({
      TopicArn: arnOf(topic),
      Message: 'foreign',
      MessageGroupId: 'a',
      MessageDeduplicationId: '1',
      MessageAttributes,
    })
    await using fixture = await consumerFixture()
    await fixture.started({
      receiver: sqsFifoReceiver({ config: configFor(server.endpoint), queue: `${topic}.fifo` }),
      decode: ({ headers }) => ({ type: headers['kind'] }),
      handlers: { paid: effect },
    })
    await expect.poll(async () => (await fixture.effects()).sort()).toEqual(['foreign', lookalike])
  })
})

test('events wait while their topic has no subscription', async () => {
  await createTopic('lonely')
  const [publisher, events] = [await connected(), run(1, { topic: 'lonely' })]
  const { failure } = await publisher.publish(events, patience())
  expect([failure?.kind, String(failure?.cause)]).toEqual(['unavailable', expect.stringContaining('no subscription')])
  await subscribe('lonely', 'true')
  await publishAll(publisher, events)
  expect(await direct.read('lonely.fifo')).toHaveLength(1)
  const { Subscriptions: [subscription] = [] } = await sns.listSubscriptionsByTopic({ TopicArn: arnOf('lonely') })
  await sns.unsubscribe({ SubscriptionArn: subscription?.SubscriptionArn })
  await expect.poll(async () => (await publisher.publish(events, patience())).failure?.kind).toBe('unavailable')
})

test.each([
  ['a subscription', 'listed', 1],
  ['a subscription that it may not list', 'denied', 0],
  ['only an unconfirmed subscription', 'pending', 0],
])('where SNS counts none, the publisher judges a topic with %s by its list', async (_, topic, acknowledged) => {
  await subscribe(topic, 'true')
  const client = new SNS(configAt(server.port))
  onTestFinished(() => client.destroy())
  client.middlewareStack.add((next) => async (request) => {
    const answer = await next(request)
    const { output } = answer
    // LocalStack and moto always count 0.
    if ('Attributes' in output) output.Attributes = { SubscriptionsConfirmed: '0' }
    if (!('Subscriptions' in output)) return answer
    if (topic === 'denied') throw Object.assign(new Error('Not authorized'), { name: 'AuthorizationErrorException' })
    if (topic === 'pending') output.Subscriptions = [{ SubscriptionArn: 'PendingConfirmation' }]
    return answer
  })
  const publisher = await connected(snsFifoPublisher({ client, topic: arnOf(topic) }))
  expect(await publisher.publish(run(1, { topic }), patience())).toMatchObject({ acknowledged })
  expect((await publisher.check()).ok).toBe(acknowledged === 1)
})

test.each([
  ['a trace', { traceparent: '00-1-2-01', tracestate: 'a=b', baggage: 'c=d' }, 2, 0],
  ['another header', { tenant: 'a' }, 0, 1],
])('a filter sees a header next to %s, or one warning names the header', async (_, others, arrived, warned) => {
  const topic = `filtered-${arrived}`
  await subscribe(topic, 'true', { FilterPolicy: '{"channel":["web"]}' })
  const warnings: string[] = []
  const note = ({ name, message }: Error): void => {
    if (name === 'InorderWarning') warnings.push(message)
  }
  process.on('warning', note)
  onTestFinished(() => void process.off('warning', note))
  await publishAll(await connected(), run(2, { topic, type: 'paid', headers: { ...others, channel: 'web' } }))
  expect(await direct.read(`${topic}.fifo`)).toHaveLength(arrived)
  expect(warnings).toEqual(Array(warned).fill(expect.stringContaining('the header "channel"')))
})

test('a name, another region and a large event are refused', async () => {
  const config = configAt(server.port)
  expect(() => snsFifoPublisher({ config, topic: 'orders.fifo' })).toThrow('must be the ARN')
  await expect(
    connected(snsFifoPublisher({ config, topic: arnOf('a').replace('us-east', 'eu-west') })),
  ).rejects.toThrow('region to eu-west-1')
  expect(create(1).validate?.(exampleEvent({ payload: Buffer.alloc(262_144, 'a') }))?.reason).toContain('262144')
})

test.each([
  ['AuthorizationErrorException', 'User is not authorized', 'unavailable'],
  ['InvalidParameterException', 'Invalid parameter: TopicArn', 'unavailable'],
  ['InvalidParameterException', 'Invalid parameter: Message too long', 'permanent'],
  ['KMSAccessDeniedException', '', 'unavailable'],
])('%s "%s" is %s', (name, message, kind) => {
  expect(failureOf({ name, message }, arnOf('a')).kind).toBe(kind)
})
