import { AsyncLocalStorage } from 'node:async_hooks'
import { expect } from 'vitest'

// A test ends at its first failed expectation. If an exception excuses that expectation, the later ones must still be checked. So
// `prepare-released-tests.ts` puts these functions into the files of such tests.

const waiting = new AsyncLocalStorage<true>()

/** Notes a failure and goes on. Inside a wait it throws as usual, because the wait would otherwise end at its first attempt. */
export function expectAndGoOn(actual: unknown, message?: string): unknown {
  return (waiting.getStore() ? expect : expect.soft)(actual, message)
}

/** Calls a function that repeats an attempt. If an expectation still fails when the time is up, one more attempt notes that failure. */
export async function waitAndGoOn(wait: (...given: unknown[]) => unknown, ...given: unknown[]): Promise<unknown> {
  try {
    return await waiting.run(true, wait, ...given)
  } catch (error) {
    const [attempt] = given
    if (!(error instanceof Error) || error.name !== 'AssertionError' || typeof attempt !== 'function') throw error
    return (attempt as () => unknown)()
  }
}
