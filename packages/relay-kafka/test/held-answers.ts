import type { Socket } from 'node:net'
import { watchSockets } from './wire-tap.ts'

/** Delays Kafka's answers on one connection, while the other connections of the same client work. */
export interface HeldAnswers extends Disposable {
  /** Resolves when the next request that names this topic is written. Its answer waits until the returned function is called. */
  readonly holdNext: (topic: string) => Promise<() => void>
  readonly isHeldSocketClosed: () => boolean
}

/** Acts on the sockets that are opened from now on and lead to this port. */
export function holdAnswers(port: number): HeldAnswers {
  let wanted: { readonly topic: string; readonly resolve: (release: () => void) => void } | undefined
  let held: Socket | undefined

  function watch(socket: Socket): void {
    const write = socket.write.bind(socket)
    socket.write = (frame: Buffer, ...rest: []) => {
      if (wanted !== undefined && frame.includes(wanted.topic)) {
        held = socket.pause()
        wanted.resolve(() => void socket.resume())
        wanted = undefined
      }
      return write(frame, ...rest)
    }
  }

  return {
    holdNext: (topic) => new Promise((resolve) => (wanted = { topic, resolve })),
    isHeldSocketClosed: () => held?.closed === true,
    [Symbol.dispose]: watchSockets(port, watch),
  }
}
