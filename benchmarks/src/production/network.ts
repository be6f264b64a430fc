import { Socket } from 'node:net'

const delayMs = 2

/**
 * Delays everything that this process receives on the connections that it opens from now on, as a network would. A proxy would
 * double the system calls of each round trip, and so take CPU time from the programs that are measured.
 *
 * The timers of Node.js count whole milliseconds, so a single delay may be off by a millisecond.
 *
 * @param onRoundTrip is called with the server's port when the first answer to one or more requests arrives.
 */
export function simulateNetwork(onRoundTrip: (port: number | undefined) => void): void {
  const connect = Reflect.get(Socket.prototype, 'connect') as (...given: unknown[]) => Socket
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
    const deliver = this.push.bind(this)
    let answeredBytes = 0
    this.push = (chunk: unknown) => {
      if (this.bytesWritten > answeredBytes) onRoundTrip(this.remotePort)
      answeredBytes = this.bytesWritten
      setTimeout(() => deliver(chunk), delayMs)
      return true
    }
    return connect.apply(this, given)
  }
}
