import { startProxy, startRabbitMq } from '@inorder/harness'
import { rabbitMqReader } from '@inorder/relay-rabbitmq'
import { connect } from 'amqplib'
import { topics } from '../event-mix.ts'
import { readArrivals } from '../broker.ts'
import { type Breakage, type BrokerPlan, serverBreakages } from './real-broker.ts'

/** One node with durable queues. RabbitMQ 3.10 elects no leader for a quorum queue of one node that was killed. */
export const rabbitMq: BrokerPlan = {
  needs: ['rabbitmq'],
  title: 'RabbitMQ',
  async start(open) {
    const server = open.use(await startRabbitMq())
    const proxy = open.use(await startProxy(server.port))
    const model = await connect(server.url)
    const channel = await model.createChannel()
    for (const queue of topics) await channel.assertQueue(queue, { durable: true })
    await model.close()
    await server.ctl('add_user', 'relay', 'secret')
    const allow = (): Promise<string> => server.ctl('set_permissions', 'relay', '.*', '.*', '.*')
    await allow()
    const limitQueues = (definition: object): Promise<string> =>
      server.ctl('set_policy', 'limit', '.*', JSON.stringify(definition), '--apply-to', 'queues')
    // Set from the start: if it is set together with a limit, RabbitMQ first drops the excess.
    await limitQueues({ overflow: 'reject-publish' })
    return {
      address: { kind: 'rabbitmq', url: `amqp://relay:secret@127.0.0.1:${proxy.port}`, queueType: 'classic' },
      proxy,
      sendForeign: (queue, text) => sendForeign(server.url, queue, text),
      read: () => readArrivals(rabbitMqReader({ url: server.url, queues: topics })),
      breakages: {
        ...serverBreakages(server),
        async 'memory alarm'(wait) {
          await server.ctl('set_vm_memory_high_watermark', '0.00001')
          await wait()
          await server.ctl('set_vm_memory_high_watermark', '0.4')
        },
        async 'disk alarm'(wait) {
          await server.ctl('set_disk_free_limit', '100000GB')
          await wait()
          await server.ctl('set_disk_free_limit', '1MB')
        },
        async 'queues full'(wait) {
          await limitQueues({ overflow: 'reject-publish', 'max-length': 1 })
          await wait()
          await limitQueues({ overflow: 'reject-publish' })
        },
        async 'credentials revoked'(wait) {
          await server.ctl('change_password', 'relay', 'another')
          await server.ctl('close_all_user_connections', 'relay', 'revoked')
          await wait()
          await server.ctl('change_password', 'relay', 'secret')
        },
        async 'rights revoked'(wait) {
          await server.ctl('clear_permissions', 'relay')
          await wait()
          await allow()
        },
      },
    }
  },
}

/** One node without queues, because receivers create their own. It is stopped cleanly if they are quorum queues. */
export function rabbitMqForReceivers(queueType: 'classic' | 'quorum'): BrokerPlan {
  return {
    needs: ['rabbitmq'],
    title: `RabbitMQ with ${queueType} queues`,
    async start(open) {
      const server = open.use(await startRabbitMq())
      const { url } = server
      const restarted: Breakage = (wait) => wait().then(() => server.restart())
      return {
        address: { kind: 'rabbitmq', url, queueType },
        proxy: undefined,
        read: () => readArrivals(rabbitMqReader({ url, queues: topics })),
        sendForeign: (queue, text) => sendForeign(url, queue, text),
        breakages: queueType === 'quorum' ? { restarted } : serverBreakages(server),
      }
    },
  }
}

async function sendForeign(url: string, queue: string, text: string): Promise<void> {
  const model = await connect(url)
  const channel = await model.createConfirmChannel()
  channel.sendToQueue(queue, Buffer.from(text), { persistent: true })
  await channel.waitForConfirms()
  await model.close()
}
