import { Socket } from 'node:net'

const delayMs = 2

/** One chunk of data that has arrived at a socket. */
interface Arrival {
  /** The port of the server. */
  readonly port: number | undefined
  readonly bytes: number
  /** Whether this is the first answer to one or more requests. */
  readonly endsRoundTrip: boolean
}

/**
 * Intercepts everything that this process receives on the connections that it opens from now on. A proxy would double the system
 * calls of each round trip, and so take CPU time from the programs that are measured.
 *
 * @param onArrival must call `deliver`, at once or later, to pass the chunk on to the reader of the socket.
 */
export function interceptArrivals(onArrival: (arrival: Arrival, deliver: () => void) => void): void {
  const connect = Reflect.get(Socket.prototype, 'connect') as (...given: unknown[]) => Socket
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
    const push = this.push.bind(this)
    let answeredBytes = 0
    this.push = (chunk: Buffer | null) => {
      const endsRoundTrip = this.bytesWritten > answeredBytes
      answeredBytes = this.bytesWritten
      onArrival({ port: this.remotePort, bytes: chunk?.length ?? 0, endsRoundTrip }, () => void push(chunk))
      return true
    }
    return connect.apply(this, given)
  }
}

/**
 * Delays everything that this process receives on the connections that it opens from now on, as a network would.
 *
 * The timers of Node.js count whole milliseconds, so a single delay may be off by a millisecond.
 *
 * @param onRoundTrip is called for each round trip to the PostgreSQL at `url`.
 */
export function simulateNetwork(url: string, onRoundTrip: () => void): void {
  const databasePort = Number(new URL(url).port)
  interceptArrivals(({ port, endsRoundTrip }, deliver) => {
    if (endsRoundTrip && port === databasePort) onRoundTrip()
    setTimeout(deliver, delayMs)
  })
}
