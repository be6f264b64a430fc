import type { OwnServer, ServerName, TcpProxy } from '@inorder/harness'
import { createDisposal, type Disposal } from '../disposal.ts'
import type { BrokerAddress } from '../broker-address.ts'
import type { Broker } from '../broker.ts'

/** A way in which a broker fails: breaks it, waits, and repairs it. */
export type Breakage = (wait: () => Promise<unknown>) => Promise<void>

/** A real broker of one campaign, and how it can fail. */
export interface RealBroker extends Broker {
  readonly title: string
  readonly address: BrokerAddress
  /** Between the relays and the broker. */
  readonly proxy: TcpProxy | undefined
  readonly breakages: Readonly<Record<string, Breakage>>
  /** Adds a message that is not an event to a destination, as another program would. */
  sendForeign(topic: string, text: string): Promise<void>
}

export interface BrokerPlan {
  readonly needs: readonly ServerName[]
  /** Its name in messages. */
  readonly title: string
  /** Starts it with all destinations of the event mix. Resources that it opens are added to `open`. */
  readonly start: (open: Disposal) => Promise<Omit<RealBroker, 'title' | 'publish' | typeof Symbol.asyncDispose>>
}

/** Starts a broker with everything that belongs to it. */
export async function startBroker({ title, start }: BrokerPlan): Promise<RealBroker> {
  const open = createDisposal()
  try {
    return {
      title,
      ...(await start(open)),
      publish: () => Promise.reject(new Error('Relays publish to this broker themselves')),
      [Symbol.asyncDispose]: () => open.run(),
    }
  } catch (error) {
    await open.run()
    throw error
  }
}

/** What can happen to any server: it is killed and restarted, or frozen. */
export function serverBreakages(server: OwnServer): Readonly<Record<'killed' | 'paused', Breakage>> {
  return {
    async killed(wait) {
      await server.kill()
      await wait()
      await server.restart()
    },
    async paused(wait) {
      server.pause()
      await wait()
      server.resume()
    },
  }
}
