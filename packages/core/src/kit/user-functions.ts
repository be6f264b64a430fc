/* eslint-disable no-restricted-globals -- This file owns the timer that limits a user's function. */
/**
 * The one rule for functions that users give us. Each is of one kind:
 *
 * - synchronous: its result is needed immediately, so a promise is an error. `syncFunctionOption` with
 *   `syncResult` or `routing`; `withoutPromise` or `withFallback` where a safe result exists.
 * - awaited, with a deadline: `awaited`.
 * - an observer, whose result is not needed: `notify` and `listener`.
 *
 * No kind leaves a rejection unhandled, because that ends the process.
 */
import { functionOption, type OptionRule } from './option-table.ts'
import { messageText } from './error-text.ts'
import { warn } from './warn.ts'
import { printable } from './wording.ts'

/** Longer than a query with a connection to open, and shorter than the 60 s after which a proxy answers in our place. */
const deadlineMs = 30_000

/** A code and not a class, because a process may load this package twice. */
const promiseCode = 'PROMISE_RETURNED'

const mustReturn = 'must return its result immediately: load what it needs beforehand'

/** The rule for a function whose result cannot be awaited. */
export function syncFunctionOption(): OptionRule {
  return {
    check: (value) =>
      Object.prototype.toString.call(value) === '[object AsyncFunction]'
        ? `cannot be async, and ${mustReturn}`
        : functionOption().check(value),
  }
}

/** The result of the function `name`. @throws TypeError when it is a promise. */
export function syncResult<Result>(name: string, result: Result): Result {
  if (isPromise(result)) throw refusal(name, result)
  return result
}

function refusal(name: string, promise: PromiseLike<unknown>): Error {
  onRejection(promise, () => undefined)
  return Object.assign(new TypeError(`${name} returned a promise, but ${mustReturn}`), { code: promiseCode })
}

/** Whether `syncResult` threw this. The program is then wrong for every event, so no event spends an attempt. */
export function saysPromise(error: unknown): boolean {
  try {
    return (error as { code?: unknown }).code === promiseCode
  } catch {
    return false
  }
}

/**
 * Wraps an option that names where an event goes. The wrapper throws unless the result is a string. Call it in
 * `destination` or `validate`: the relay then retries the event.
 */
export function routing<Event>(name: string, route: (event: Event) => string): (event: Event) => string {
  return (event) => {
    const result: unknown = route(event)
    if (typeof result === 'string') return result
    if (isPromise(result)) throw refusal(name, result)
    throw new TypeError(`${name} must return a string, got ${result === null ? 'null' : typeof result}`)
  }
}

/**
 * Wraps a synchronous function that has a safe result. That result replaces a promise, with one warning. What the function
 * throws goes to the caller.
 */
export function withoutPromise<Given extends unknown[], Result>(
  name: string,
  call: (...given: Given) => Result,
  safe: Result,
): (...given: Given) => Result {
  const onFault = warnOnce(name)
  return (...given) => {
    const result = call(...given)
    if (!isPromise(result)) return result
    onFault(refusal(name, result))
    return safe
  }
}

/** As `withoutPromise`, for a caller that cannot report an error: the safe result also replaces what the function throws. */
export function withFallback<Result>(name: string, call: () => Result, safe: Result): () => Result {
  const onFault = warnOnce(name)
  return () => {
    try {
      return syncResult(name, call())
    } catch (cause) {
      onFault(cause)
      return safe
    }
  }
}

/** The result of the function `name`, which may be a promise. Rejects after 30 s; the function itself continues. */
export function awaited<Result>(name: string, result: Result | PromiseLike<Result>): Result | Promise<Result> {
  if (!isPromise(result)) return result
  return new Promise<Result>((resolve, reject) => {
    const late = (): void => reject(new Error(`${name} did not answer within ${String(deadlineMs / 1000)} s`))
    // A function that hangs must not keep a stopped program alive.
    const timer = setTimeout(late, deadlineMs).unref()
    void Promise.resolve(result)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer))
  })
}

/** Calls an observer and does not wait for it. What it throws or rejects with goes to `onFault`. */
export function notify(call: () => unknown, onFault: (cause: unknown) => void): void {
  try {
    onRejection(call(), onFault)
  } catch (cause) {
    onFault(cause)
  }
}

/** Wraps an observer of an action. What it throws ends the action. A rejection comes too late for that, and is a warning. */
export function listener<Given extends unknown[]>(
  name: string,
  call: ((...given: Given) => unknown) | undefined,
): (...given: Given) => void {
  const onFault = warnOnce(name)
  return (...given) => onRejection(call?.(...given), onFault)
}

/** Reports the first fault of the function `name` as a process warning. It may have one for each event. */
export function warnOnce(name: string): (cause: unknown) => void {
  let hasWarned = false
  return (cause) => {
    if (hasWarned) return
    hasWarned = true
    warn(`Inorder continues without the result of ${name}: ${printable(messageText(cause))}`)
  }
}

function onRejection(result: unknown, handle: (cause: unknown) => void): void {
  if (isPromise(result)) Promise.resolve(result).catch(handle)
}

/** Not `instanceof`: Jest runs code in another realm, and libraries have their own promises. */
function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && typeof (value as { then?: unknown }).then === 'function'
}
