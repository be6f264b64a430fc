import { startProxy, startRedis } from '@inorder/harness'
import { redisStreamsReader } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import { topics } from '../event-mix.ts'
import { entryTime, readArrivals } from '../broker.ts'
import { type BrokerPlan, serverBreakages } from './real-broker.ts'

/** Redis writes everything to disk before it answers. Relays have a separate user, who can be locked out. */
export const redis: BrokerPlan = {
  needs: ['redis'],
  title: 'Redis',
  async start(open) {
    // As a setting, the user exists again after a restart.
    const server = open.use(
      await startRedis({ appendOnly: true, user: ['relay', 'on', '>secret', '~*', '&*', '+@all'] }),
    )
    const proxy = open.use(await startProxy(server.port))
    const order = async (...commands: [string, ...string[]][]): Promise<void> => {
      const client = new Redis(server.url)
      for (const [command, ...args] of commands) await client.call(command, ...args)
      client.disconnect()
    }
    return {
      address: { kind: 'redis', url: `redis://relay:secret@127.0.0.1:${proxy.port}` },
      proxy,
      read: () => readArrivals(redisStreamsReader({ connection: server.url, streams: topics }), entryTime),
      sendForeign: (topic, text) => order(['xadd', topic, '*', 'text', text]),
      breakages: {
        ...serverBreakages(server),
        async 'out of memory'(wait) {
          await order(['config', 'set', 'maxmemory-policy', 'noeviction'], ['config', 'set', 'maxmemory', '1'])
          await wait()
          await order(['config', 'set', 'maxmemory', '0'])
        },
        async 'credentials revoked'(wait) {
          await order(['acl', 'setuser', 'relay', 'off'], ['client', 'kill', 'user', 'relay'])
          await wait()
          await order(['acl', 'setuser', 'relay', 'on'])
        },
      },
    }
  },
}
