import { randomUUID } from 'node:crypto'
import { type RabbitMqServer, startProxy, startRabbitMq } from '@inorder/harness'
import { type ConfirmChannel, connect } from 'amqplib'
import { type BrokerOptions, type ServerFault, serverFaults, type StartedBroker } from './broker.ts'

/** Starts one node with classic queues, because RabbitMQ 3.10 elects no leader for a quorum queue whose only node was killed. */
export async function rabbitMq(
  open: AsyncDisposableStack,
  options: BrokerOptions,
): Promise<StartedBroker & { server: RabbitMqServer }> {
  const { proxied, durable = true, rabbitMqSettings: settings = {} } = options
  const server = open.use(await startRabbitMq({ settings }))
  const proxy = proxied ? open.use(await startProxy(server.port)) : undefined
  const url = proxy ? `amqp://relay:secret@127.0.0.1:${proxy.port}` : server.url
  async function withChannel(use: (channel: ConfirmChannel, version: string) => Promise<unknown>): Promise<void> {
    const model = await connect(server.url)
    const { version } = model.connection.serverProperties
    await use(await model.createConfirmChannel(), version).finally(() => model.close())
  }
  return {
    server,
    proxy,
    address: { kind: 'rabbitmq', url, queueType: 'classic' },
    variables: { RABBITMQ_URL: url },
    create: (queues) =>
      withChannel(async (channel, version) => {
        for (const queue of queues)
          await channel.assertQueue(queue, { durable: true, arguments: { 'x-single-active-consumer': true } })
        // RabbitMQ 3.10 can confirm a new queue, and lose it if it is killed within the next seconds.
        if (durable && version.startsWith('3.')) await server.ctl('eval', 'mnesia:sync_log().')
      }),
    remove: (queue) => withChannel((channel) => channel.deleteQueue(queue)),
    send: (queue, messages) =>
      withChannel((channel) => {
        for (const { body, headers } of messages)
          channel.sendToQueue(queue, Buffer.from(body), { headers, messageId: randomUUID(), persistent: true })
        return channel.waitForConfirms()
      }),
    faults: { ...serverFaults(server), ...(proxy && (await prepareRefusals(server))) },
  }
}

/** Starts one node on which the receivers create their own queues. With quorum queues, it restarts cleanly and is never killed. */
export function rabbitMqForReceivers(
  queueType: 'classic' | 'quorum',
): (open: AsyncDisposableStack) => Promise<StartedBroker> {
  return async (open) => {
    const broker = await rabbitMq(open, {})
    const restarted: ServerFault = (meanwhile) => meanwhile().then(() => broker.server.restart())
    return {
      ...broker,
      address: { kind: 'rabbitmq', url: broker.server.url, queueType },
      create: () => Promise.resolve(),
      faults: queueType === 'quorum' ? { restarted } : broker.faults,
    }
  }
}

/** Adds the user `relay`, and returns the faults in which the running server refuses that user's messages. */
async function prepareRefusals(server: RabbitMqServer): Promise<Record<string, ServerFault>> {
  const allow = (): Promise<string> => server.ctl('set_permissions', 'relay', '.*', '.*', '.*')
  const limitQueues = (definition: object): Promise<string> =>
    server.ctl('set_policy', 'limit', '.*', JSON.stringify(definition), '--apply-to', 'queues')
  await server.ctl('add_user', 'relay', 'secret')
  await allow()
  // If this were set together with a limit, RabbitMQ would first drop the messages above the limit.
  await limitQueues({ overflow: 'reject-publish' })
  return {
    async 'memory alarm'(meanwhile) {
      await server.ctl('set_vm_memory_high_watermark', '0.00001')
      await meanwhile()
      await server.ctl('set_vm_memory_high_watermark', '0.4')
    },
    async 'disk alarm'(meanwhile) {
      await server.ctl('set_disk_free_limit', '100000GB')
      await meanwhile()
      await server.ctl('set_disk_free_limit', '1MB')
    },
    async 'queues full'(meanwhile) {
      await limitQueues({ overflow: 'reject-publish', 'max-length': 1 })
      await meanwhile()
      await limitQueues({ overflow: 'reject-publish' })
    },
    async 'credentials revoked'(meanwhile) {
      await server.ctl('change_password', 'relay', 'another')
      await server.ctl('close_all_user_connections', 'relay', 'revoked')
      await meanwhile()
      await server.ctl('change_password', 'relay', 'secret')
    },
    async 'rights revoked'(meanwhile) {
      await server.ctl('clear_permissions', 'relay')
      await meanwhile()
      await allow()
    },
  }
}
