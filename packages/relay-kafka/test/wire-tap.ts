import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { EventEmitter, once } from 'node:events'
import type { Socket } from 'node:net'

/** Watches the requests of clients of this process to a real broker, and changes nothing. */
export interface WireTap extends Disposable {
  /** Produce requests so far. */
  readonly produced: () => number
  /** Resolves as the next Produce request is written, before anything can answer it. */
  readonly nextProduced: () => Promise<unknown>
  /** Most simultaneous produce requests for one partition. */
  readonly mostAtOnce: () => number
  readonly openSockets: () => number
  /** The version of the last request with this API key. */
  readonly versionOf: (key: number) => number | undefined
}

const produceKey = 0
const fetchKey = 1

/** Watches the sockets opened from now on that lead to this port. */
export function tapWire(port: number): WireTap {
  const sockets = new Set<Socket>()
  /** How many requests are in flight to a partition. */
  const inFlight = new Map<string, number>()
  const versions = new Map<number, number>()
  let produced = 0
  let mostAtOnce = 0
  const requests = new EventEmitter()

  function watch(socket: Socket): void {
    sockets.add(socket)
    const waiting = new Map<number, string>()
    const write = socket.write.bind(socket)
    socket.write = (frame: Buffer, ...rest: []) => {
      versions.set(frame.readInt16BE(4), frame.readInt16BE(6))
      if (frame.readInt16BE(4) === produceKey) {
        const target = targetOf(frame)
        const now = (inFlight.get(target) ?? 0) + 1
        inFlight.set(target, now)
        waiting.set(frame.readInt32BE(8), target)
        produced += 1
        mostAtOnce = Math.max(mostAtOnce, now)
        requests.emit('produced')
      }
      return write(frame, ...rest)
    }
    const end = (correlation: number): void => {
      const target = waiting.get(correlation)
      if (target !== undefined) inFlight.set(target, (inFlight.get(target) ?? 0) - 1)
      waiting.delete(correlation)
    }
    let rest = Buffer.alloc(0)
    socket.on('data', (piece) => {
      rest = Buffer.concat([rest, piece])
      while (rest.length >= 8 && rest.length >= 4 + rest.readInt32BE(0)) {
        end(rest.readInt32BE(4))
        rest = rest.subarray(4 + rest.readInt32BE(0))
      }
    })
    socket.once('close', () => {
      sockets.delete(socket)
      for (const correlation of [...waiting.keys()]) end(correlation)
    })
  }

  function onSocket(message: unknown): void {
    const { socket } = message as { readonly socket: Socket }
    // Earlier, a socket would restore its own `write`. The clients write nothing before.
    socket.once('connect', () => {
      if (socket.remotePort === port) watch(socket)
    })
  }
  subscribe('net.client.socket', onSocket)

  return {
    produced: () => produced,
    nextProduced: () => once(requests, 'produced'),
    mostAtOnce: () => mostAtOnce,
    openSockets: () => sockets.size,
    versionOf: (key) => versions.get(key),
    [Symbol.dispose]: () => void unsubscribe('net.client.socket', onSocket),
  }
}

/**
 * Makes Kafka answer one fetch of a topic without records and without an error, as it does when tiered storage is slow. It
 * changes the offset in the request to `end`, where the only partition ends. It acts on sockets that are opened from now on.
 */
export function emptyFirstFetch(topic: string, end: bigint): Disposable & { readonly isDone: () => boolean } {
  let isDone = false

  function change(frame: Buffer): void {
    if (isDone || frame.length < 8 || frame.readInt16BE(4) !== fetchKey || !frame.includes(topic)) return
    // Behind the name are the number of partitions, which has one byte from version 12 on, the partition and its epoch.
    frame.writeBigInt64BE(end, frame.indexOf(topic) + topic.length + (frame.readInt16BE(6) >= 12 ? 1 : 4) + 4 + 4)
    isDone = true
  }

  function onSocket(message: unknown): void {
    const { socket } = message as { readonly socket: Socket }
    socket.once('connect', () => {
      const write = socket.write.bind(socket)
      socket.write = (frame: Buffer | string, ...rest: []) => {
        if (Buffer.isBuffer(frame)) change(frame)
        return write(frame, ...rest)
      }
    })
  }
  subscribe('net.client.socket', onSocket)
  return { isDone: () => isDone, [Symbol.dispose]: () => void unsubscribe('net.client.socket', onSocket) }
}

/** Topic and partition of a Produce request of version 3 to 12 with one partition. */
function targetOf(frame: Buffer): string {
  // From version 9 on, lengths are one byte here and count one more, and each part ends with a byte for its tags.
  const isCompact = frame.readInt16BE(6) >= 9
  let at = 14 + Math.max(0, frame.readInt16BE(12)) + (isCompact ? 1 : 0)
  const read = (plain: 'readInt16BE' | 'readInt32BE'): number => {
    const length = isCompact ? frame.readUInt8(at) - 1 : frame[plain](at)
    at += isCompact ? 1 : plain === 'readInt16BE' ? 2 : 4
    return length
  }
  const transactionalId = Math.max(0, read('readInt16BE'))
  at += transactionalId + 2 + 4 // with acks and timeout
  const topics = read('readInt32BE')
  const length = read('readInt16BE')
  const topic = frame.toString('utf8', at, (at += length))
  const partitions = read('readInt32BE')
  if (topics !== 1 || partitions !== 1) throw new Error(`A request to ${topics} topics and ${partitions} partitions`)
  return `${topic} ${frame.readInt32BE(at)}`
}
