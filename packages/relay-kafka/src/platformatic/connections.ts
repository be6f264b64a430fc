import type { Socket } from 'node:net'
import {
  type Broker,
  type Callback,
  type Connection,
  type ConnectionPool,
  ProtocolError,
  TimeoutError,
} from '@platformatic/kafka'
import { noop } from '@inorder/core/internal/kit'

/** The connections of some clients. */
export interface Connections {
  /** Resolves when all sockets are closed, after `destroy`. */
  readonly ended: Promise<void>
  /** Closes all sockets and prevents new ones. */
  readonly destroy: (reason: Error) => void
}

type Connect = (broker: Broker | undefined, callback: Callback<Connection>) => void

/**
 * Guards the connections of clients, which can neither close them immediately nor leave out a broker that does not
 * answer: a broker that left a request unanswered gets no connection for `avoidMs`, if there is another one to ask.
 */
export function guardConnections(
  pools: readonly ConnectionPool[],
  listed: readonly string[],
  avoidMs: number,
): Connections {
  /** The address of each socket. */
  const sockets = new Map<Socket, string>()
  /** Until when no connection is opened to a broker. */
  const avoided = new Map<string, number>()
  let refusal: Error | undefined
  const { promise: ended, resolve: finish } = Promise.withResolvers<void>()
  const over = (): void => {
    if (refusal !== undefined && sockets.size === 0) finish()
  }

  function track(socket: Socket, peer: string): void {
    if (sockets.has(socket) || socket.closed) return
    sockets.set(socket, peer)
    // The client listens for the first error only, and another one would end the process.
    socket.on('error', noop)
    socket.once('close', () => {
      sockets.delete(socket)
      over()
    })
  }

  function refusalOf(broker: Broker | undefined): Error | undefined {
    // The client takes a partition without a leader for one that a broker without an address leads.
    if (broker === undefined) return new ProtocolError('LEADER_NOT_AVAILABLE')
    if (refusal !== undefined) return unconnected(refusal)
    const isAvoided = (avoided.get(addressOf(broker)) ?? 0) > performance.now()
    return isAvoided ? unconnected(new Error(`${addressOf(broker)} has left a request unanswered`)) : undefined
  }

  function watch(connection: Connection, peer: string): void {
    connection.on('error', noop)
    const send = connection.send.bind(connection)
    connection.send = (key, version, create, parse, requestTags, responseTags, callback) =>
      send(key, version, create, parse, requestTags, responseTags, (error, answer) => {
        if (!(error instanceof TimeoutError)) {
          callback(error, answer)
          return
        }
        if ([...sockets.values(), ...listed].some((other) => other !== peer))
          avoided.set(peer, performance.now() + avoidMs)
        // Its late answer would be taken for that of another request.
        connection.socket.destroy()
        // The retries of the client are nested, so it would wait for this broker nine times.
        callback(new TimeoutError(error.message, { canRetry: false }))
      })
  }

  for (const pool of pools) {
    const get = pool.get.bind(pool) as Connect
    const guarded: Connect = (broker, callback) => {
      const why = refusalOf(broker)
      if (why !== undefined || broker === undefined) {
        callback(why ?? null)
        return
      }
      get(broker, (error, connection) => callback(error === null ? null : unconnected(error), connection))
      const socket = pool.getEstablishedConnection(broker)?.socket
      if (socket !== undefined) track(socket, addressOf(broker))
    }
    pool.get = guarded as typeof pool.get
    pool.on('connecting', ({ broker, connection }) => watch(connection, addressOf(broker)))
  }

  return {
    ended,
    destroy(reason) {
      refusal ??= reason
      for (const socket of sockets.keys()) socket.destroy(refusal)
      over()
    },
  }
}

function addressOf({ host, port }: Broker): string {
  return `${host}:${port}`
}

/** Says that no request was written, unless the cause has a better answer. */
function unconnected(cause: Error): Error {
  return new ProtocolError('NETWORK_EXCEPTION', cause.message, { cause })
}
