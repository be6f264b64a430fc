import { type Child, type ReleasedCore, startChild, startProxy, type TcpProxy } from '@inorder/harness'
import type { BrokerAddress } from '@inorder/harness-brokers'
import { bundle } from '../bundle.ts'
import { database, type Fixture } from '../fixture.ts'
import { marked } from '../write-marked.ts'

export interface MemberOrders {
  readonly name: string
  readonly databaseUrl: string
  readonly library: 'pg' | 'drizzle'
  readonly broker: BrokerAddress
  readonly topic: string
  /** For the port of each server, the port of this process's proxy. */
  readonly proxyPorts: Readonly<Record<number, number>>
}

export type ToMember =
  | { readonly handlers: 'work' | 'throw' }
  /** Replaces the relay, as a deployment does. The new relay reaches the database at this port, with its own pool. */
  | { readonly newRelayAt: number }

export type FromMember = { readonly kind: 'received' } | { readonly kind: 'note'; readonly what: string }

/** One of the three processes, with its own ways to the servers. */
export interface Member extends Child<ToMember> {
  readonly ways: Readonly<Record<'broker' | 'database', TcpProxy>>
  /** Leads to the way to the database, for the connections of a new relay alone. */
  readonly wayOfNewRelay: TcpProxy
  readonly isReleased: boolean
  /** When it last got messages from the broker. */
  receivedAt(): number
}

/** Resolves when the process runs. `open` ends it. */
export async function startMember(
  name: string,
  fixture: Fixture,
  open: AsyncDisposableStack,
  core?: ReleasedCore,
): Promise<Member> {
  const { realBroker, pooler, postgres, say, unexpected } = fixture
  if (realBroker === undefined) throw new Error('A sick process needs a real broker.')
  const [brokerPort, server] = [(realBroker.proxy ?? realBroker.server).port, pooler ?? postgres]
  const ways = { broker: open.use(await startProxy(brokerPort)), database: open.use(await startProxy(server.port)) }
  const wayOfNewRelay = open.use(await startProxy(ways.database.port))
  const orders: MemberOrders = {
    name,
    databaseUrl: server.url(database),
    library: pooler === undefined ? 'pg' : 'drizzle',
    broker: realBroker.address,
    topic: marked.topic,
    proxyPorts: { [brokerPort]: ways.broker.port, [server.port]: ways.database.port },
  }
  let receivedAt = 0
  const program = await bundle(new URL('./member-process.ts', import.meta.url), core)
  const child = startChild<ToMember>(program, orders, (message) => {
    const news = message as FromMember
    if (news.kind === 'note') say(`${name} ${news.what}`)
    else receivedAt = performance.now()
  })
  const ended = child.ended.then((how) => void unexpected.push(`${name} ended with ${how}`))
  open.defer(() => (child.kill(), ended))
  await child.started
  return { ...child, ways, wayOfNewRelay, isReleased: core !== undefined, receivedAt: () => receivedAt }
}
