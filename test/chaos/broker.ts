import type { TcpProxy } from '@inorder/harness'
import type { Broker, BrokerAddress } from '@inorder/harness-brokers'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import type { PublishReply, PublishRequest } from '../../packages/cli/src/demo/remote-publisher.ts'
import type { Arrival } from './duplicates.ts'
import { topics } from './event-mix.ts'
import { relayHeader } from './faulty-publisher.ts'
import { fingerprintOf } from './payload.ts'

export type CampaignAddress = BrokerAddress | { readonly kind: 'webhook'; readonly url: string }

/** The broker of a campaign, as its relays reach it and as it is read at the end. */
export interface CampaignBroker extends AsyncDisposable {
  /** Where relays connect; undefined when they send `publish` messages instead. */
  readonly address: CampaignAddress | undefined
  readonly real?: Broker
  /** The proxy at that address, and the port of the server behind it. */
  readonly network?: { readonly proxy: TcpProxy; readonly port: number } | undefined
  /** Publishes the batch of a relay. Brings the batches of all relays into one order. */
  publish(request: PublishRequest): Promise<PublishReply>
  /** All its events, each key in order of arrival. */
  read(): Promise<Arrival[]>
}

/** A broker in this process that acknowledges events `acknowledgeAfterMs` after it has stored them. */
export function inProcessBroker(acknowledgeAfterMs: number): CampaignBroker {
  const broker = memoryBroker()
  broker.acknowledgeLate(acknowledgeAfterMs)
  const publisher = memoryPublisher(broker)
  const connected = publisher.connect(endless())
  return {
    address: undefined,
    async publish({ call, run }) {
      await connected
      return { kind: 'published', call, result: await publisher.publish(run, endless()) }
    },
    read: async () =>
      broker.deliveries.map(({ eventId, payload, headers, at }) => ({
        eventId,
        payload: fingerprintOf(payload),
        relay: headers[relayHeader] ?? '',
        at: microseconds(performance.timeOrigin + at),
      })),
    [Symbol.asyncDispose]: () => publisher.close(),
  }
}

/** A real broker, to which the relays connect themselves. */
export function overNetwork(broker: Broker): CampaignBroker {
  return {
    address: broker.address,
    real: broker,
    network: broker.proxy && { proxy: broker.proxy, port: broker.server.port },
    publish: () => Promise.reject(new Error('Relays publish to this broker themselves.')),
    read: () => readArrivals(broker),
    [Symbol.asyncDispose]: () => broker[Symbol.asyncDispose](),
  }
}

/** Reads real destinations back. A key has one destination, so its order is the order within that. */
async function readArrivals(broker: Broker): Promise<Arrival[]> {
  const reader = await broker.reader(topics)
  const arrivals: Arrival[] = []
  for await (const arrival of reader.read(endless())) {
    if ('foreign' in arrival) throw new Error(`${arrival.destination} has what no relay wrote: ${arrival.foreign}`)
    const { eventId, payload, headers } = arrival.event
    const at = broker.address.kind === 'redis' ? entryTime(arrival.position) : undefined
    arrivals.push({
      eventId,
      payload: fingerprintOf(payload),
      relay: headers[relayHeader] ?? '',
      ...(at === undefined ? {} : { at }),
    })
  }
  return arrivals
}

/** An entry's id begins with the milliseconds of the server's clock. */
function entryTime(position: string): bigint {
  return microseconds(Number.parseInt(position, 10))
}

/** Creates a signal for each call, because Node warns of many listeners on one. */
function endless(): AbortSignal {
  return new AbortController().signal
}

function microseconds(ms: number): bigint {
  return BigInt(Math.round(ms * 1000))
}
