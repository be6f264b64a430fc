import type { SqlSession } from '../../../contract/sql-client.ts'
import { splitBySize } from '../../../kit/split-by-size.ts'
import { sleep } from '../../../kit/waits.ts'
import { sum } from '../../health/facts.ts'
import type { Backfill } from '../backfill-parts.ts'
import { rowsOfAPage } from '../read/copies.sql.ts'
import type { NewestEvent } from '../read/past.sql.ts'
import { fatesOf } from '../read/past.ts'
import { lastProgressStatement, stoppedKeysStatement } from './await-handlers.sql.ts'

/** For each part, the events of its snapshot that the consumer has not handled. */
export type UnhandledEvents = ReadonlyMap<Backfill, readonly NewestEvent[]>

/** The wait ends when the consumer has handled no event of the snapshots for this long. */
const mostStandstillMs = 10_000
const lookMs = 100

/**
 * Waits until the consumer has handled the events that the snapshots see, so that their handlers send their follow-up events before
 * the rows of a query replace them. It waits for no event that needs a person.
 */
export async function awaitHandlers(tx: SqlSession, unhandled: UnhandledEvents, total: number): Promise<void> {
  const open = new Map([...unhandled].map(([part, events]) => [part, events.filter(({ isDead }) => !isDead)]))
  let [left, progressAt] = [Infinity, performance.now()]
  for (;;) {
    for (const [part, events] of open) {
      const running = await thoseThatCanRun(tx, part, events)
      if (running.length > 0) open.set(part, running)
      else open.delete(part)
    }
    const [part] = open.keys()
    if (part === undefined) return
    const count = sum([...open.values()].map(({ length }) => length))
    if (count < left) [left, progressAt] = [count, performance.now()]
    if (performance.now() - progressAt >= mostStandstillMs) {
      // The list has only the newest event of a key, so it does not shrink while the earlier events of that key are handled.
      const agoMs = await msSinceProgress(tx, open)
      if (agoMs >= mostStandstillMs) return
      progressAt = performance.now() - agoMs
    }
    part.tell('handlers', 0, total)
    await sleep(lookMs, part.signal)
  }
}

async function thoseThatCanRun(tx: SqlSession, part: Backfill, events: readonly NewestEvent[]): Promise<NewestEvent[]> {
  const running: NewestEvent[] = []
  for (const page of splitBySize(events, rowsOfAPage, () => 0)) {
    const fates = await fatesOf(part, page)
    const coming = page.filter((_, at) => fates[at] === 'pending' || fates[at] === 'absent')
    const keys = coming.map(({ key }) => key)
    const stopped = new Set((await tx.run(stoppedKeysStatement(part, keys))).rows.map(([key]) => key))
    running.push(...coming.filter(({ key }) => !stopped.has(key)))
  }
  return running
}

/** Live events are handled all the time, so only an event that is no younger than those of the wait counts as progress. */
async function msSinceProgress(tx: SqlSession, open: UnhandledEvents): Promise<number> {
  let agoMs = Infinity
  for (const [{ inbox, topic }, events] of open) {
    const newest = new Date(events.reduce((time, { createdAt }) => Math.max(time, Date.parse(createdAt)), 0))
    const [row] = (await tx.run(lastProgressStatement(inbox.names, topic, newest, mostStandstillMs))).rows
    agoMs = Math.min(agoMs, Number(row?.[0] ?? Infinity))
  }
  return agoMs
}
