import { type ChildProcess, fork } from 'node:child_process'
import { guardProcess, releaseProcess } from './watchdog.ts'

/** A process that exchanges messages with this process, such as a relay or a writer. */
export interface Child<In> {
  readonly name: string
  /** Resolves when it reports `started`. Rejects when it ends before. */
  readonly started: Promise<void>
  send(message: In): void
  /** SIGKILL: ends it without any cleanup. */
  kill(): void
  /** SIGSTOP: freezes it without notice. */
  pause(): void
  resume(): void
  /** Resolves when it has ended, with how: `0` is a clean end. */
  readonly ended: Promise<string>
}

/**
 * Starts a program with these options of node, and hands it its orders. Messages keep
 * bytes, dates and errors as they are, and arrive in the order in which they were sent.
 */
export function startChild<In extends object>(
  program: URL,
  orders: { readonly name: string },
  hear: (message: unknown) => void,
  nodeOptions: readonly string[] = [],
): Child<In> {
  const child = fork(program, [JSON.stringify(orders)], {
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    execArgv: [...nodeOptions],
  })
  const { pid } = child
  // A frozen process would not notice that this one has ended.
  if (pid !== undefined) guardProcess(pid, 'SIGKILL')
  const ended = endOf(child).finally(() => {
    if (pid !== undefined) releaseProcess(pid)
  })
  const started = new Promise<void>((resolve, reject) => {
    child.on('message', (message: object) => {
      if ('kind' in message && message.kind === 'started') resolve()
      else hear(message)
    })
    void ended.then((how) => {
      reject(new Error(`${orders.name} ended with ${how} before it had started`))
    })
  })
  // The caller may be waiting for `ended` alone.
  started.catch(() => undefined)
  return {
    name: orders.name,
    started,
    send(message) {
      // A process that is ending has no channel any more; `ended` reports its exit.
      if (child.connected) child.send(message, () => undefined)
    },
    kill: () => child.kill('SIGKILL'),
    pause: () => child.kill('SIGSTOP'),
    resume: () => child.kill('SIGCONT'),
    ended,
  }
}

function endOf(child: ChildProcess): Promise<string> {
  return new Promise((resolve) => {
    // `close` and not `exit`: all its output has been read by then.
    child.once('close', (code, signal) => resolve(signal ?? String(code)))
    child.once('error', (error) => resolve(error.message))
  })
}
