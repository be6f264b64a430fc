import { setTimeout as delay } from 'node:timers/promises'
import { contract } from './contract.ts'
import { openPool } from './database.ts'
import { openOutbox } from './events.ts'
import { p99Ms } from './figures.ts'
import { page } from './page.ts'
import { runProcess } from './run-process.ts'
import { oneLine } from './settings.ts'

const lookEveryMs = 1000
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

// Separate from the relay, because a dead relay raises no alert. Run one.
await runProcess(async () => {
  const pool = await openPool('orders', 'watch', 2)
  const operator = openOutbox(pool).operator({ actor: 'watch' })
  const stopping = new AbortController()
  const { signal } = stopping
  const alerts = { pending: false, lag: false, database: false }

  /** Reports an alert once when it begins, and once when it ends. */
  function alert(what: keyof typeof alerts, raised: boolean, text: string): void {
    if (raised && !alerts[what]) page(text)
    if (!raised && alerts[what]) console.log(`over: ${text}`)
    alerts[what] = raised
  }

  async function look(): Promise<void> {
    const { oldestPendingAgeMs: oldest, pending } = await operator.counts()
    const age = oldest ?? 0
    alert('pending', age > contract.alertMs, `the oldest of ${pending.count} pending rows is ${seconds(age)} old`)
    const lag = (await p99Ms(pool, 5)) ?? 0
    alert('lag', lag > contract.p99Ms, `p99 from commit to acknowledgement is ${seconds(lag)}`)
  }

  async function run(): Promise<void> {
    while (!signal.aborted) {
      try {
        await look()
        alert('database', false, 'the database is away')
      } catch (error) {
        alert('database', true, `the database is away: ${oneLine(error)}`)
      }
      await delay(lookEveryMs, undefined, { signal }).catch(() => undefined)
    }
  }

  const running = run()
  return async () => {
    stopping.abort()
    await running
    await pool.end()
  }
})
