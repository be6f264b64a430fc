import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { startProxy } from '@inorder/harness'
import type { CampaignBroker } from './broker.ts'
import type { Arrival } from './duplicates.ts'
import { wallTime } from './faults.ts'
import { fingerprintOf } from './payload.ts'

export async function serveHttp(listener: RequestListener): Promise<AsyncDisposable & { readonly port: number }> {
  const server = createServer(listener).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    port: (server.address() as AddressInfo).port,
    async [Symbol.asyncDispose]() {
      const closed = once(server.close(), 'close')
      server.closeAllConnections()
      await closed
    },
  }
}

/** An endpoint that accepts every request, and records the webhooks. Relays reach it through a proxy. */
export async function startWebhookEndpoint(): Promise<CampaignBroker> {
  const arrivals: Arrival[] = []
  const server = await serveHttp((request, response) => {
    const eventId = request.headers['webhook-id']
    buffer(request).then(
      (body) => {
        if (typeof eventId === 'string')
          arrivals.push({ eventId, payload: fingerprintOf(body), relay: '', at: wallTime() })
        response.writeHead(204).end()
      },
      () => response.destroy(),
    )
  })
  const proxy = await startProxy(server.port)
  return {
    address: { kind: 'webhook', url: `http://127.0.0.1:${proxy.port}/hooks` },
    network: { proxy, port: server.port },
    publish: () => Promise.reject(new Error('Relays publish to this endpoint themselves.')),
    read: () => Promise.resolve(arrivals),
    [Symbol.asyncDispose]: () => proxy.close().then(() => server[Symbol.asyncDispose]()),
  }
}
