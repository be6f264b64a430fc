import { randomUUID } from 'node:crypto'
import { SQS } from '@aws-sdk/client-sqs'
import { type OwnServer, startElasticMq, startFauxqs, startProxy } from '@inorder/harness'
import { anybody } from './address.ts'
import { type BrokerOptions, serverFaults, type StartedBroker } from './broker.ts'

export async function elasticMq(open: AsyncDisposableStack, options: BrokerOptions): Promise<StartedBroker> {
  return emulated(open.use(await startElasticMq()), open, options)
}

/** Unlike ElasticMQ, fauxqs also emulates SNS. */
export async function fauxqs(open: AsyncDisposableStack, options: BrokerOptions): Promise<StartedBroker> {
  const server = open.use(await startFauxqs())
  const broker = await emulated(server, open, options)
  return {
    ...broker,
    variables: { ...broker.variables, SNS_ENDPOINT: server.endpoint, AWS_ACCOUNT_ID: '000000000000' },
  }
}

async function emulated(
  server: OwnServer & { readonly endpoint: string },
  open: AsyncDisposableStack,
  { proxied, sqsAttributes }: BrokerOptions,
): Promise<StartedBroker> {
  const proxy = proxied ? open.use(await startProxy(server.port)) : undefined
  const endpoint = `http://127.0.0.1:${(proxy ?? server).port}`
  async function withClient(use: (client: SQS) => Promise<unknown>): Promise<void> {
    const client = new SQS({ ...anybody, endpoint: server.endpoint })
    await use(client).finally(() => client.destroy())
  }
  const withQueue = (name: string, use: (client: SQS, url: string | undefined) => Promise<unknown>): Promise<void> =>
    withClient(async (client) => use(client, (await client.getQueueUrl({ QueueName: `${name}.fifo` })).QueueUrl))
  return {
    server,
    proxy,
    address: { kind: 'sqs', endpoint },
    variables: {
      SQS_ENDPOINT: endpoint,
      AWS_REGION: anybody.region,
      AWS_ACCESS_KEY_ID: anybody.credentials.accessKeyId,
      AWS_SECRET_ACCESS_KEY: anybody.credentials.secretAccessKey,
    },
    create: (names) =>
      withClient(async (client) => {
        for (const name of names)
          await client.createQueue({ QueueName: `${name}.fifo`, Attributes: { FifoQueue: 'true', ...sqsAttributes } })
      }),
    remove: (name) => withQueue(name, (client, QueueUrl) => client.deleteQueue({ QueueUrl })),
    send: (name, messages) =>
      withQueue(name, async (client, QueueUrl) => {
        const entries = messages.map(({ key = 'foreign', body, headers = {} }, index) => ({
          Id: String(index),
          MessageBody: body,
          MessageGroupId: key,
          MessageDeduplicationId: randomUUID(),
          MessageAttributes: Object.fromEntries(
            Object.entries(headers).map(([header, StringValue]) => [header, { DataType: 'String', StringValue }]),
          ),
        }))
        while (entries.length > 0) await client.sendMessageBatch({ QueueUrl, Entries: entries.splice(0, 10) })
      }),
    // Both emulators keep their messages in memory, so they are never killed.
    faults: { paused: serverFaults(server).paused },
  }
}
