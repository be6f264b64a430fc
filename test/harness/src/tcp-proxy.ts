import { connect, createServer, type Server, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'

/** A connection between a client and a server that tests can break. */
export interface TcpProxy extends AsyncDisposable {
  readonly port: number
  /**
   * Drops the server's data: requests arrive, their answers are lost. Then call `reset()`, because the stream has a
   * gap.
   */
  dropReplies: boolean
  /** Drops the client's data. */
  dropRequests: boolean
  /** A client's data stops at this text, like a packet that is always lost. Earlier requests get their answers. */
  stallAt: string | undefined
  /** Delays all data in both directions by this many milliseconds. Default: 0. */
  delayMs: number
  /**
   * The server's data reaches the client this many milliseconds after it was sent, in order. With `delayMs`, each piece of data also waits
   * for the delay of the piece before it, so a long answer or a steady stream takes longer than the delay. Default: 0.
   */
  replyLatencyMs: number
  /** While it has this many connections, new connections are ended at once, as by a server that is full. Default: Infinity. */
  mostConnections: number
  /**
   * Holds back the data of live connections from now on, but not of new ones. The returned function releases it, and
   * resolves when these connections have ended at both ends.
   */
  holdBack(): () => Promise<void>
  /** Keeps every connection open but moves no data, like a broken network. */
  freeze(): void
  thaw(): void
  /** Ends every live connection with RST. */
  reset(): void
  /**
   * Leaves every live connection open and dead, like a router that dropped its state: no data moves, and neither end
   * gets a notice, even when the other closes. New connections work.
   */
  strand(): void
  /** Sends new connections to another port, like a DNS name that moves to another server. Existing ones stay. */
  retarget(port: number): void
  /** Whether new connections are ended as soon as they are made. */
  refuse(refusing: boolean): void
  /** Returns what has passed since the last call. Requests that a client sends without waiting count as one round trip. */
  takeTraffic(): { readonly roundTrips: number; readonly replyBytes: number }
  /** Live client connections. */
  connections(): number
  /** Resolves when the proxy has closed its port and all connections. */
  close(): Promise<void>
}

interface Link {
  readonly client: Socket
  readonly upstream: Socket
  stranded: boolean
  /** Whether the client has sent data since the server last did. */
  hasAsked: boolean
  /** Resolves when it forwards data again. */
  held: Promise<void> | undefined
  /** Resolves when both of its ends are closed. */
  readonly over: Promise<void>
}

export async function startProxy(targetPort: number): Promise<TcpProxy> {
  const links = new Set<Link>()
  let target = targetPort
  let refusing = false
  let traffic = { roundTrips: 0, replyBytes: 0 }
  let frozen: { readonly end: Promise<void>; thaw(): void } | undefined

  const server = createServer({ allowHalfOpen: true }, (client) => {
    if (refusing || proxy.connections() >= proxy.mostConnections) {
      client.resetAndDestroy()
      return
    }
    const upstream = connect({ port: target, host: '127.0.0.1', allowHalfOpen: true })
    let end = (): void => undefined
    const over = new Promise<void>((resolve) => (end = resolve))
    const link: Link = { client, upstream, stranded: false, hasAsked: false, held: undefined, over }
    links.add(link)
    for (const socket of [client, upstream]) {
      socket.setNoDelay(true)
      // The loops below handle the error too, unless they have ended; then there would be no listener.
      socket.on('error', () => undefined)
    }
    void carry(link, client, upstream, () => proxy.dropRequests)
    void carry(link, upstream, client, () => proxy.dropReplies)
    for (const socket of [client, upstream]) {
      // A stranded connection loses its ends one by one, and the second must still be known to `close`.
      socket.once('close', () => {
        if (!client.destroyed || !upstream.destroyed) return
        links.delete(link)
        end()
      })
    }
  })

  async function carry(link: Link, from: Socket, to: Socket, dropping: () => boolean): Promise<void> {
    let stalled = false
    const later = createDelayLine(() => (from === link.upstream ? proxy.replyLatencyMs : 0))
    try {
      for await (const piece of from as AsyncIterable<Buffer>) {
        if (proxy.delayMs > 0) await delay(proxy.delayMs)
        while (frozen !== undefined) await frozen.end
        await link.held
        if (stalled || link.stranded || dropping() || !to.writable) continue
        const end = from === link.client && proxy.stallAt !== undefined ? piece.indexOf(proxy.stallAt) : -1
        stalled = end >= 0
        count(link, from, piece)
        later(() => to.write(end >= 0 ? piece.subarray(0, end) : piece))
      }
      if (!link.stranded) later(() => to.end())
    } catch {
      // One side was reset: the other side learns it the same way.
      if (!link.stranded) to.resetAndDestroy()
    }
  }

  function count(link: Link, from: Socket, { length }: Buffer): void {
    if (from === link.upstream) {
      traffic.roundTrips += Number(link.hasAsked)
      traffic.replyBytes += length
    }
    link.hasAsked = from === link.client
  }

  const proxy: TcpProxy = {
    port: await listen(server),
    dropReplies: false,
    dropRequests: false,
    stallAt: undefined,
    delayMs: 0,
    replyLatencyMs: 0,
    mostConnections: Infinity,
    holdBack() {
      const now = [...links]
      let letGo = (): void => undefined
      const held = new Promise<void>((resolve) => (letGo = resolve))
      for (const link of now) link.held = held
      return async () => {
        letGo()
        await Promise.all(now.map(({ over }) => over))
      }
    },
    freeze() {
      if (frozen !== undefined) return
      let thaw = (): void => undefined
      const end = new Promise<void>((resolve) => {
        thaw = resolve
      })
      frozen = { end, thaw }
    },
    thaw() {
      frozen?.thaw()
      frozen = undefined
    },
    reset() {
      for (const { client, upstream } of links) {
        client.resetAndDestroy()
        upstream.resetAndDestroy()
      }
    },
    strand() {
      for (const link of links) link.stranded = true
    },
    retarget(port) {
      target = port
    },
    refuse(value) {
      refusing = value
    },
    takeTraffic() {
      const taken = traffic
      traffic = { roundTrips: 0, replyBytes: 0 }
      return taken
    },
    connections: () => [...links].filter(({ client }) => !client.destroyed).length,
    async close() {
      refusing = true
      proxy.thaw()
      proxy.reset()
      await new Promise<void>((resolve) => {
        server.close(() => {
          resolve()
        })
      })
    },
    [Symbol.asyncDispose]: () => proxy.close(),
  }
  return proxy
}

/** Runs each step after the latency that held when it was added, and never before an earlier step. */
function createDelayLine(latencyMs: () => number): (step: () => void) => void {
  let last = Promise.resolve()
  let waiting = 0
  return (step) => {
    const ms = latencyMs()
    if (ms === 0 && waiting === 0) {
      step()
      return
    }
    waiting += 1
    // The sockets keep the process alive while they are open, and a closed proxy must not.
    last = Promise.all([last, delay(ms, undefined, { ref: false })]).then(() => {
      waiting -= 1
      step()
    })
  }
}

async function listen(server: Server): Promise<number> {
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(0, '127.0.0.1', resolve)
  })
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('The proxy listens on no TCP port.')
  return address.port
}
