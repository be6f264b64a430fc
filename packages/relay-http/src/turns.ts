import { coalesce, type Submit } from '@inorder/core/adapter'

type Work<Result> = () => Promise<Result>

export interface Turns<Result> {
  /** Runs the work when its turn has come. Resolves with undefined when the signal aborts before that. */
  take(name: string, work: Work<Result>, signal: AbortSignal): Promise<Result | undefined>
  /** Whether more work of this name would wait. */
  isFull(name: string): boolean
}

/** Lets at most `most` works of a name run at the same time. The others wait, in the order of the calls. */
export function createTurns<Result>(most: number): Turns<Result> {
  const queues = new Map<string, { readonly submit: Submit<Work<Result>, Result>; users: number }>()

  function queueOf(): Submit<Work<Result>, Result> {
    const send = (works: readonly Work<Result>[]): Promise<Result[]> => Promise.all(works.map((work) => work()))
    return coalesce({ maxItems: 1, maxSize: 1, sizeOf: () => 1, concurrency: most, send })
  }

  const take: Turns<Result>['take'] = async (name, work, signal) => {
    const queue = queues.getOrInsertComputed(name, () => ({ submit: queueOf(), users: 0 }))
    queue.users += 1
    try {
      return await queue.submit(work, signal)
    } finally {
      queue.users -= 1
      // There may be as many names as customers.
      if (queue.users === 0) queues.delete(name)
    }
  }
  return { take, isFull: (name) => (queues.get(name)?.users ?? 0) >= most }
}
