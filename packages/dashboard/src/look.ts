import { type Overview, overview, type WatchedOutbox } from '@inorder/core/watch'
import { type BackfillFacts, history, listBackfills } from '@inorder/core/internal/tools'
import { within } from '@inorder/core/adapter'
import { latestGap, type Reads, type Timeline, timelineOf, withRead } from './timeline.ts'

/** How the outbox was at one moment. */
export interface Look extends Overview {
  /** That moment by the clock of this process. */
  readonly readAtMs: number
  readonly timeline: Timeline
  /** The backfills whose copies are being handled. */
  readonly backfills: readonly BackfillFacts[]
}

/** The latest look. With `error` it is an old one, or there is none yet. */
export interface Latest {
  readonly look: Look | undefined
  readonly error: unknown
}

/** Returns the look, or throws why the last attempt failed: an old look is no evidence. */
export function currentLook({ look, error }: Latest): Look {
  if (look === undefined || error !== undefined) throw error
  return look
}

/** Says for which topics the rates are known. They count the published events of the last minute, which a shorter retention has deleted. */
export function knownRates({ counts: { shortRetention } }: Look): 'all' | 'some' | 'none' {
  if (shortRetention === undefined || shortRetention.retainPublishedMs > 60_000) return 'all'
  return shortRetention.isOfEveryTopic ? 'none' : 'some'
}

/** How long all visitors see the same figures, in ms. */
const sharedMs = 2000
/** How long a visitor waits for new figures during an outage: a frozen server takes 6 s to time out. */
const outageMs = 500
/** In each state. Their rows are anywhere in the table: at ten million events, 10,000 of them take 250 ms. */
const countedEvents = 1000
/** How long the count of a backfill's copies may take, in ms. The page must still come within its own deadline. */
const countMs = 3000

/** Looks at the outbox when someone visits, once for all visitors. Without a visitor it costs the database nothing. */
export function createLooks(outbox: WatchedOutbox): () => Promise<Latest> {
  let latest: Latest = { look: undefined, error: undefined }
  let running: Promise<void> | undefined
  let triedAtMs = -Infinity
  let reads: Reads = []
  let nextCountAt = 0

  /** True when the gap had no more events than one read takes. */
  async function fillGap(nowMs: number): Promise<boolean> {
    const gap = latestGap(reads, nowMs)
    if (gap === undefined) return false
    const read = await history(outbox, gap)
    reads = withRead(reads, read, nowMs)
    return read.fromMs === gap.fromMs
  }

  /** This count reads all unhandled copies. So it runs only while there are some, and takes at most a tenth of the time. */
  async function countBackfills({ hasCopies }: Overview): Promise<Look['backfills']> {
    if (hasCopies !== true) return []
    const [began, known = []] = [performance.now(), latest.look?.backfills]
    if (known.length > 0 && began < nextCountAt) return known
    const all = await listBackfills(outbox, { statementTimeoutMs: countMs })
    nextCountAt = began + 10 * (performance.now() - began)
    return all.filter(({ copied, handled }) => handled !== copied)
  }

  async function look(): Promise<void> {
    triedAtMs = performance.now()
    try {
      const seen = await overview(outbox, { limit: countedEvents, published: false })
      const readAtMs = Date.now()
      // So the charts of a busy outbox grow into the past with each refresh.
      if (await fillGap(seen.atMs)) await fillGap(seen.atMs)
      const timeline = timelineOf(reads, seen.atMs, seen.counts.oldestPendingAgeMs)
      latest = { look: { ...seen, readAtMs, timeline, backfills: await countBackfills(seen) }, error: undefined }
    } catch (error) {
      latest = { look: latest.look, error }
    }
  }

  return async () => {
    if (performance.now() - triedAtMs >= sharedMs)
      running ??= look().finally(() => {
        running = undefined
      })
    await (latest.error === undefined ? running : within(running, outageMs))
    return latest
  }
}
