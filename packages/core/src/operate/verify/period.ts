import { listRules, readFilter } from '../filter.ts'
import { collectInSnapshot, pagesOfALongSearch } from '../inspect/collect.ts'
import { withReading } from '../reading.ts'
import { sentRows, type TablePart } from './deliveries.sql.ts'
import { type End, walk } from './read-ends.ts'

/** Walks through events as `walk` does, and can be called again. A part that lists its ids has at most 1,000. */
export type WalkEvents = (read: (part: TablePart, share: number) => Promise<string | undefined>) => Promise<void>

/**
 * Prepares a walk that leaves out the events that were published before `from`. `scheduled` says whether it needs all scheduled
 * events, or only those that are due. The reader must still check each event's time, because a period with more than a million
 * events is searched in the whole table.
 *
 * A lowest id would not do as the bound, because one old event that was delayed, held or replayed would bring all history with it.
 */
export async function walkSince(end: End, from: Date | undefined, scheduled: 'waiting' | 'due'): Promise<WalkEvents> {
  const ids = from && (await collectSince(end, from, scheduled))
  if (ids === undefined) return (read) => walk(end, read)
  return async (read) => {
    for (let done = 0; done < ids.length; done += sentRows)
      await read(Array.from(ids.subarray(done, done + sentRows), String), done / ids.length)
  }
}

function collectSince(end: End, from: Date, scheduled: 'waiting' | 'due'): Promise<BigInt64Array | undefined> {
  const { criteria: all } = readFilter('verifyConsumer', {}, listRules)
  const paths = [
    ['published', { ...all, publishedFrom: from.toISOString() }] as const,
    ...(['published-undated', 'arrived', scheduled, 'failed', 'undated'] as const).map((path) => [path, all] as const),
  ]
  const search = { mostPages: pagesOfALongSearch, signal: end.signal }
  return withReading(end, end, (session) => collectInSnapshot(session, end.names, paths, search))
}
