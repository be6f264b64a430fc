import { fork } from 'node:child_process'

/** A relay or a consumer in a separate process, so that it can be killed at any point. */
export interface Child<In> {
  /** Resolves when it has ended, with its exit: `0` is a clean one. */
  readonly ended: Promise<string>
  tell(message: In): void
  kill(): void
}

/** Starts a program next to this file, as a source or as a build. */
export function startChild<In extends object>(
  name: string,
  orders: object,
  hear: (message: unknown) => void,
): Child<In> {
  const program = new URL(`./${name}.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url)
  const child = fork(program, [JSON.stringify(orders)], {
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  child.on('message', hear)
  return {
    ended: new Promise((resolve) => {
      // `close` and not `exit`: all its output has been read by then.
      child.once('close', (code, signal) => resolve(signal ?? String(code)))
      child.once('error', (error) => resolve(error.message))
    }),
    tell(message) {
      // A process that is ending has no channel any more; `ended` reports its end.
      if (child.connected) child.send(message, () => undefined)
    },
    kill: () => void child.kill('SIGKILL'),
  }
}

/** The other side. It ends with its parent, however that ends, and leaves Ctrl-C, which reaches the whole group, to it. */
export function joinParent(): { readonly orders: unknown; readonly tell: (message: object) => void } {
  process.on('disconnect', () => process.exit(1))
  process.on('SIGINT', () => undefined)
  process.on('SIGTERM', () => undefined)
  return {
    orders: JSON.parse(process.argv[2] ?? 'null'),
    // When the parent has ended, `disconnect` ends this process, so an error here can be ignored.
    tell: (message) => void process.send?.(message, undefined, {}, () => undefined),
  }
}
