import { Agent } from 'node:http'
import { type SendMessageBatchRequestEntry, SQSClient, type SQSClientConfig } from '@aws-sdk/client-sqs'
import type { Publisher } from '@inorder/core'
import { startFauxqs } from '@inorder/harness'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { sqsFifoPublisher, type SqsFifoPublisherOptions, sqsFifoReader } from '../src/index.ts'
import { readerClientOf } from '../src/options.ts'
import { emulatorFixture } from './emulator-fixture.ts'
import { configFor, patience, publishAll, readAll, run } from './fixture.ts'

describe('options of the AWS client', async () => {
  const { direct, sqsProxy } = await emulatorFixture(startFauxqs)
  const config = configFor(sqsProxy.endpoint)
  await direct.createQueue('options.fifo')
  const queue = (await direct.urlOf('options.fifo')) ?? ''

  async function open(options: Omit<SqsFifoPublisherOptions, 'queue'>): Promise<Publisher> {
    const publisher = sqsFifoPublisher({ queue, ...options })
    onTestFinished(() => publisher.close())
    await publisher.connect(patience())
    return publisher
  }

  function clientWith(more: SQSClientConfig = {}): SQSClient {
    const client = new SQSClient({ ...config, ...more })
    onTestFinished(() => client.destroy())
    return client
  }

  test.each<[string, unknown, number]>([
    ['an agent', { httpAgent: new Agent() }, 10_000],
    ['undefined', undefined, 10_000],
    ['a timeout', { requestTimeout: 7000 }, 7000],
  ])('keep a deadline for requests when requestHandler is %s', async (_, requestHandler, requestTimeout) => {
    const { client, end } = readerClientOf({
      config: { ...config, requestHandler } as SQSClientConfig,
      queues: [queue],
      remove: true,
    })()
    onTestFinished(end)
    await publishAll(await open({ client }), run(1))
    const handler = client.config.requestHandler as unknown as { httpHandlerConfigs(): object }
    expect(handler.httpHandlerConfigs()).toMatchObject({ requestTimeout, throwOnRequestTimeout: true })
  })

  const credentials = (): Promise<never> => Promise.reject(new Error('the vault is closed'))

  test.each([
    ['config', () => ({ config: { ...config, credentials } }), /config\.credentials failed: the vault is closed/],
    ['client', () => ({ client: clientWith({ credentials }) }), /the vault is closed.*credentials/],
  ])('name a function for credentials that fails, which costs no attempt: in %s', async (_, options, words) => {
    const { failure } = await (await open(options())).publish(run(1), patience())
    expect(failure?.kind).toBe('unavailable')
    expect(String(failure?.cause)).toMatch(words)
  })

  test('name that function in the errors of connect and of the reader', async () => {
    const failing = { config: { ...config, credentials } }
    const words = 'config.credentials failed: the vault is closed'
    await expect(sqsFifoPublisher({ ...failing, queue: 'options.fifo' }).connect(patience())).rejects.toThrow(words)
    await expect(readAll(sqsFifoReader({ ...failing, queues: [queue], remove: true }), patience())).rejects.toThrow(
      words,
    )
  })

  test.each<[string, Partial<SendMessageBatchRequestEntry>]>([
    ['MessageBody', { MessageBody: 'other' }],
    ['MessageGroupId', { MessageGroupId: 'other' }],
    ['MessageDeduplicationId', { MessageDeduplicationId: 'other' }],
    ['MessageAttributes', { MessageAttributes: {} }],
    ['', {}],
  ])('name in one warning what a middleware of the client changes: %s', async (field, change) => {
    const client = clientWith({ md5: false })
    client.middlewareStack.add(
      (next) => (request) => {
        for (const entry of (request.input as { Entries: SendMessageBatchRequestEntry[] }).Entries) {
          const added = { ...entry.MessageAttributes, trace: { DataType: 'String', StringValue: '1' } }
          Object.assign(entry, { MessageAttributes: added }, change)
        }
        return next(request)
      },
      { step: 'initialize' },
    )
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    onTestFinished(() => warn.mockRestore())
    await publishAll(await open({ client }), run(2))
    const ours = warn.mock.calls.filter((call) => (call[1] as unknown) === 'InorderWarning')
    expect(ours).toEqual(field === '' ? [] : [[expect.stringContaining(`changes ${field} `), 'InorderWarning']])
  })
})
