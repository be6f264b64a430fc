import { startProxy, startRedis } from '@inorder/harness'
import { Redis } from 'ioredis'
import { type BrokerOptions, serverFaults, type StartedBroker } from './broker.ts'

type Command = [name: string, ...args: string[]]

export async function redis(
  open: AsyncDisposableStack,
  { proxied, durable = true }: BrokerOptions,
): Promise<StartedBroker> {
  // The user is a setting of the server, so it exists again after a restart.
  const user = ['relay', 'on', '>secret', '~*', '&*', '+@all']
  const server = open.use(await startRedis({ ...(durable && { appendOnly: true }), user }))
  const proxy = proxied ? open.use(await startProxy(server.port)) : undefined
  const url = proxy ? `redis://relay:secret@127.0.0.1:${proxy.port}` : server.url
  async function run(...commands: Command[]): Promise<void> {
    const client = new Redis(server.url)
    await Promise.all(commands.map(([name, ...args]) => client.call(name, ...args))).finally(() => client.disconnect())
  }
  return {
    server,
    proxy,
    address: { kind: 'redis', url },
    variables: { REDIS_URL: url },
    // The first entry creates a stream.
    create: () => Promise.resolve(),
    remove: (stream) => run(['del', stream]),
    send: (stream, messages) =>
      run(
        ...messages.map(
          ({ headers, ...fields }): Command => [
            'xadd',
            stream,
            '*',
            ...Object.entries({ ...fields, ...headers }).flat(),
          ],
        ),
      ),
    faults: {
      ...serverFaults(server),
      async 'out of memory'(meanwhile) {
        await run(['config', 'set', 'maxmemory-policy', 'noeviction'], ['config', 'set', 'maxmemory', '1'])
        await meanwhile()
        await run(['config', 'set', 'maxmemory', '0'])
      },
      ...(proxy && {
        async 'credentials revoked'(meanwhile) {
          await run(['acl', 'setuser', 'relay', 'off'], ['client', 'kill', 'user', 'relay'])
          await meanwhile()
          await run(['acl', 'setuser', 'relay', 'on'])
        },
      }),
    },
  }
}
