import { type Child, type Random, startChild } from '@inorder/harness'
import { bundle } from './bundle.ts'
import type { FaultLog } from './faults.ts'
import type { FixtureOptions } from './fixture-options.ts'
import { createLedger, type FromWriter, type Ledger, type WriterOrders } from './ledger.ts'

/** The writer processes of a campaign, and the ledger of their events. */
export interface Writers {
  readonly ledger: Ledger
  readonly names: readonly string[]
  /** Unexpected events. */
  readonly unexpected: readonly string[]
  /** Starts another one. Resolves when it writes. */
  start(): Promise<string>
  /** Resolves when `events` more events are committed. */
  written(events: number): Promise<void>
  /**
   * SIGKILL at any point, or just as its next COMMIT is sent. Resolves when it has ended and all its output was read.
   */
  kill(name: string, when: 'now' | 'at commit'): Promise<void>
  /** Resolves when every hand has ended its transaction. */
  stop(): Promise<void>
  /** Ends the running ones. */
  end(): Promise<void>
}

export async function createWriters(
  options: FixtureOptions,
  parts: { databaseUrl: string; random: Random; faults: FaultLog },
): Promise<Writers> {
  const program = await bundle(new URL('./writer-process.ts', import.meta.url))
  const ledger = createLedger()
  const children = new Map<string, Child<{ kind: 'stop' }>>()
  const unexpected: string[] = []
  const dying = new Set<string>()
  /** Writers that die as soon as they announce a COMMIT. */
  const doomed = new Set<string>()
  const waiters = new Set<() => void>()
  let count = 0

  function hear(name: string, news: FromWriter): void {
    ledger.hear(news)
    if (news.kind === 'committing' && doomed.has(name)) children.get(name)?.kill()
    if (news.kind === 'committed') for (const check of waiters) check()
  }

  async function start(): Promise<string> {
    const name = `writer-${++count}`
    const { databaseUrl, random } = parts
    // A real broker has an order within each of its destinations, and none across them.
    const total = options.broker === 'memory' ? options.total : 0
    const orders: WriterOrders = { ...options, total, name, databaseUrl, seed: random.below(1e9) }
    const child = startChild<{ kind: 'stop' }>(program, orders, (news) => {
      hear(name, news as FromWriter)
    })
    children.set(name, child)
    void child.ended.then((how) => {
      children.delete(name)
      if (how !== '0' && !dying.has(name)) unexpected.push(`${name} ended with ${how}`)
    })
    // Where a fault killed it before, that is not an error of the campaign; any other end is unexpected, see above.
    await child.started.catch(() => undefined)
    return name
  }

  async function allEnded(): Promise<void> {
    await Promise.all([...children.values()].map(({ ended }) => ended))
  }

  return {
    ledger,
    unexpected,
    get names() {
      return [...children.keys()]
    },
    start,
    written(events) {
      const wanted = ledger.committed + events
      return new Promise((resolve) => {
        const check = (): void => {
          if (ledger.committed < wanted) return
          waiters.delete(check)
          resolve()
        }
        waiters.add(check)
        check()
      })
    },
    async kill(name, when) {
      const child = children.get(name)
      if (child === undefined) return
      dying.add(name)
      if (when === 'now') child.kill()
      else doomed.add(name)
      await child.ended
      parts.faults.strike('writer killed', name)
    },
    async stop() {
      doomed.clear()
      for (const child of children.values()) child.send({ kind: 'stop' })
      await allEnded()
    },
    async end() {
      for (const child of children.values()) {
        dying.add(child.name)
        child.kill()
      }
      await allEnded()
    },
  }
}
