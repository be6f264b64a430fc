import { connect as connectPlain, isIP, Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { syncResult } from '@inorder/core/adapter'
import kafkajs, { type ISocketFactory, type ISocketFactoryArgs, type Kafka, type KafkaConfig } from 'kafkajs'
import { shuffled } from '../session.ts'
import { inTime, saslOf, sortedConfig } from './config.ts'
import { stopIdleTimer } from './idle-timer.ts'

const { logLevel } = kafkajs

/** A client of kafkajs whose sockets can be closed immediately. */
export interface Client {
  readonly kafka: Kafka
  /** Resolves when all its sockets are closed, after `destroy`. */
  readonly ended: Promise<void>
  /** Closes all sockets and prevents new ones, so nothing more is sent. */
  readonly destroy: (reason: Error) => void
  /**
   * Ends the connections to a broker, given as host:port, that left a request unanswered, and opens none to it for
   * `forMs`. Does nothing when there is no other broker to ask.
   */
  readonly avoid: (broker: string, forMs: number) => void
}

/** A lookup fails quickly, so that a missing topic is detected immediately. */
export const lookUpRetry = { retries: 2, initialRetryTime: 50, maxRetryTime: 200 }
const keepAliveMs = 60_000

/** Opens no connection yet. */
export function createClient(
  config: KafkaConfig,
  requestTimeoutMs: number,
  connectMs: number = requestTimeoutMs,
): Client {
  stopIdleTimer()
  const { brokers } = config
  const listed = Array.isArray(brokers) ? brokers : []
  const sockets = createSockets(config.socketFactory ?? openSocket, listed)
  const kafka = new kafkajs.Kafka({
    clientId: 'inorder',
    connectionTimeout: 3000,
    // kafkajs writes every failed attempt to the console. To see these, set a level or a creator.
    ...(config.logCreator === undefined ? { logLevel: logLevel.NOTHING } : {}),
    ...sortedConfig(config).passed(),
    ...saslOf(config, connectMs),
    // kafkajs starts with the first of the list, and keeps trying it even if it never answers.
    brokers: Array.isArray(brokers) ? shuffled(brokers) : () => inTime(config, connectMs, brokers),
    socketFactory: sockets.factory,
    requestTimeout: requestTimeoutMs,
    enforceRequestTimeout: true,
    retry: lookUpRetry,
  })
  const { ended, destroy, avoid } = sockets
  return { kafka, ended, destroy, avoid }
}

interface Sockets extends Omit<Client, 'kafka'> {
  readonly factory: ISocketFactory
}

/** Tracks every socket of the client, which cannot close them immediately itself. */
function createSockets(open: ISocketFactory, listed: readonly string[]): Sockets {
  /** The address of each socket. */
  const all = new Map<Socket, string>()
  /** Until when no connection is opened to a broker. */
  const avoided = new Map<string, number>()
  let refusal: Error | undefined
  const { promise: ended, resolve: finish } = Promise.withResolvers<void>()
  const over = (): void => {
    if (refusal !== undefined && all.size === 0) finish()
  }
  return {
    ended,
    factory(args) {
      const peer = `${args.host}:${args.port}`
      const silent = (avoided.get(peer) ?? 0) > performance.now() ? silence(peer) : undefined
      const why = refusal ?? silent
      const socket = why === undefined ? syncResult('config.socketFactory', open(args)) : new Socket()
      // kafkajs adds a listener for each write before the socket is open, and Node warns of more than ten.
      socket.setMaxListeners(0)
      all.set(socket, peer)
      socket.once('close', () => {
        all.delete(socket)
        over()
      })
      if (why !== undefined) socket.destroy(why)
      return socket
    },
    destroy(reason) {
      refusal ??= reason
      // With an error: kafkajs does not notice a socket that was closed without one.
      for (const socket of all.keys()) socket.destroy(refusal)
      over()
    },
    avoid(broker, forMs) {
      if (![...all.values(), ...listed].some((peer) => peer !== broker)) return
      avoided.set(broker, performance.now() + forMs)
      for (const [socket, peer] of all) if (peer === broker) socket.destroy(silence(broker))
    },
  }
}

function silence(broker: string): Error {
  return new Error(`${broker} has left a request unanswered`)
}

/** The same as kafkajs does by default, and without waiting to fill a packet. */
function openSocket({ host, port, ssl, onConnect }: ISocketFactoryArgs): Socket {
  // The types require `ssl`. Without TLS it is null, or the false of the configuration.
  const tls = ssl as ISocketFactoryArgs['ssl'] | null | false
  const named = isIP(host) === 0 ? { servername: host } : {}
  const socket =
    tls === null || tls === false
      ? connectPlain({ host, port }, onConnect)
      : connectTls({ host, port, ...named, ...tls }, onConnect)
  socket.setKeepAlive(true, keepAliveMs)
  socket.setNoDelay(true)
  return socket
}
