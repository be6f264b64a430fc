import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

export interface RoundTripCounter extends Disposable {
  /** The connection string whose connections are counted. */
  readonly url: string
  /** Returns the round trips since the last call, from each BEGIN to its COMMIT. Polls and heartbeats are in no transaction. */
  take(): number
}

/** Counts on the socket, because one statement of a library can take several round trips, and several statements can take one. */
export async function countRoundTrips(databaseUrl: string): Promise<RoundTripCounter> {
  const url = new URL(databaseUrl)
  const target = { host: url.hostname, port: Number(url.port), noDelay: true }
  let count = 0

  function watch(client: Socket): void {
    const server = connect(target)
    let unread = Buffer.alloc(0)
    let hasAsked = false
    let trips = 0
    let status = 'I'
    client.on('data', () => (hasAsked = true))
    server.on('data', (bytes: Buffer) => {
      if (hasAsked) trips += 1
      hasAsked = false
      unread = Buffer.concat([unread, bytes])
      // A message has a type, a length and a body. The body of ReadyForQuery, whose type is Z, is I outside a transaction.
      while (unread.length >= 5 && unread.length > unread.readInt32BE(1)) {
        if (unread.toString('latin1', 0, 1) === 'Z') {
          const before = status
          status = unread.toString('latin1', 5, 6)
          if (before !== 'I' || status !== 'I') count += trips
          trips = 0
        }
        unread = unread.subarray(1 + unread.readInt32BE(1))
      }
    })
    client.on('error', () => server.destroy()).pipe(server)
    server.on('error', () => client.destroy()).pipe(client)
  }

  const listener = createServer({ noDelay: true }, watch).listen(0, '127.0.0.1')
  await once(listener, 'listening')
  const counted = new URL(url)
  counted.host = `127.0.0.1:${String((listener.address() as AddressInfo).port)}`
  return {
    url: counted.href,
    take() {
      const taken = count
      count = 0
      return taken
    },
    [Symbol.dispose]: () => void listener.close(),
  }
}
