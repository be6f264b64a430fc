/** Runs the work, unless the result for this name is known or a call with this name is in progress. */
export interface Shared<Result> {
  (name: string, work: () => Promise<Result>): Promise<Result>
  /** The next call with this name runs its work. */
  forget(name: string): void
}

/** `keepMs` says how long a result is used again. A rejection is never kept. */
export function createShared<Result>(keepMs: (result: Result) => number = () => 0): Shared<Result> {
  const results = new Map<string, Promise<Result>>()

  async function run(name: string, work: Promise<Result>): Promise<Result> {
    let ms = 0
    try {
      const result = await work
      ms = keepMs(result)
      return result
    } finally {
      if (ms > 0) setTimeout(() => results.delete(name), ms).unref()
      else results.delete(name)
    }
  }

  function share(name: string, work: () => Promise<Result>): Promise<Result> {
    return results.getOrInsertComputed(name, () => run(name, work()))
  }

  return Object.assign(share, { forget: (name: string) => void results.delete(name) })
}
