/**
 * The result of a generator that awaits users' functions only if they return promises. An async function would always pause, and its caller could then
 * no longer send a statement before the application's next statement.
 */
export type Pausable<T> = Generator<Promise<unknown>, T, unknown>

/** `yield* settled(value)` takes the place of `await value` in such a function. */
export function* settled<T>(value: T | Promise<T>): Pausable<T> {
  return value instanceof Promise ? ((yield value) as T) : value
}

/** Runs the steps. It returns a promise only if one of them has met a promise, and otherwise returns or throws immediately. */
export function withoutPause<T>(steps: Pausable<T>): T | Promise<T> {
  const step = steps.next()
  return step.done === true ? step.value : finish(steps, step.value)
}

async function finish<T>(steps: Pausable<T>, first: Promise<unknown>): Promise<T> {
  for (let awaited = first; ;) {
    const step = await awaited.then(
      (value) => steps.next(value),
      (error: unknown) => steps.throw(error),
    )
    if (step.done === true) return step.value
    awaited = step.value
  }
}
