import { OutboxError } from './errors.ts'
import { reasonOf } from './reason-of.ts'
import { ifAliveAfter, within } from './waits.ts'

/** An outbox, a relay, a consumer, a server, a pool or an ORM. For anything else, a function that closes it. */
export type Closable =
  | AsyncDisposable
  | { end(): unknown }
  | { close(): unknown }
  | { destroy(): unknown }
  | { $disconnect(): unknown }
  | (() => unknown)

const signals = ['SIGTERM', 'SIGINT'] as const
/** Kubernetes kills a process after 30 s, without a reason in its log. */
const deadlineMs = 25_000

/**
 * At SIGTERM or Ctrl-C, closes these things in their order, so that the process ends. Name the pool last. After a failure it closes
 * the others, and the exit code is 1. After 25 s it ends the process with that code.
 *
 * @example
 * closeOnSignal(server, billing, outbox, pool)
 *
 * @throws OutboxError OPTIONS_INVALID for something that cannot be closed.
 */
export function closeOnSignal(...things: readonly Closable[]): void {
  const steps = things.map(closerOf)
  let closing: Promise<void> | undefined
  // A second signal changes nothing: npm passes on a Ctrl-C that its child has got already.
  for (const signal of signals) process.on(signal, () => void (closing ??= closeAll(steps)))
}

async function closeAll(steps: readonly (() => unknown)[]): Promise<void> {
  const endsAt = performance.now() + deadlineMs
  const leftMs = (): number => Math.max(1, Math.ceil(endsAt - performance.now()))
  for (const [index, close] of steps.entries()) {
    const name = `argument ${String(index + 1)}`
    try {
      if ((await within(close(), leftMs())) === undefined) exitDespite(name)
    } catch (error) {
      fail(`${name} could not be closed: ${reasonOf(error)}`)
    }
  }
  ifAliveAfter(leftMs(), () => exitDespite('something else'))
}

function fail(what: string): void {
  process.stderr.write(`closeOnSignal: ${what}\n`)
  process.exitCode = 1
}

function exitDespite(open: string): never {
  fail(
    `${open} is still open after ${String(deadlineMs / 1000)} s. Check that its server answers, and that you pass everything that is open, the pool last.`,
  )
  process.exit()
}

/** Methods come first, because Knex and postgres.js are functions. */
function closerOf(thing: Closable, index: number): () => unknown {
  const members = Object(thing) as Record<PropertyKey, unknown>
  const methods = [Symbol.asyncDispose, '$disconnect', 'end', 'close', 'destroy'].map((name) => members[name])
  const close = [...methods, thing].find((each) => typeof each === 'function')
  if (close === undefined)
    throw new OutboxError(
      'OPTIONS_INVALID',
      `closeOnSignal cannot close argument ${String(index + 1)}. Await it if it is a promise, or pass a function, as in () => db.$client.end().`,
    )
  return (): unknown => close.call(thing)
}
