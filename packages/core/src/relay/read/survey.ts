import { compareIds, idAfter } from '../../postgres/schema/lane.ts'
import type { RowSet } from '../../contract/sql-client.ts'
import { type PendingRange, readSlotsBegin, type SlotsBegin } from './begin-slots.sql.ts'

/** Locates the pending events of gained slots, one part of the table at a time. */
export class Survey {
  /** The slots, each with its epoch. */
  readonly gained: ReadonlyMap<number, string>
  readonly parts: SlotsBegin[] = []
  #asked: { readonly answer: Promise<RowSet>; readonly xmaxBefore: bigint } | undefined
  #isWaiting = false

  constructor(gained: ReadonlyMap<number, string>) {
    this.gained = gained
  }

  get hasAsked(): boolean {
    return this.#asked !== undefined
  }

  get isWaiting(): boolean {
    return this.#isWaiting
  }

  /** Notes the statement for the next part, and the server's `xmax` before it was sent. Resolves when it ends or fails. */
  async asked(answer: Promise<RowSet>, xmaxBefore: bigint): Promise<void> {
    this.#asked = { answer, xmaxBefore }
    this.#isWaiting = true
    await answer.catch(() => undefined)
    this.#isWaiting = false
  }

  /** Adds the next part and returns it, if it has arrived. Rejects if its statement failed, which may then be sent again. */
  async take(): Promise<(SlotsBegin & { readonly xmaxBefore: bigint }) | undefined> {
    if (this.#asked === undefined || this.#isWaiting) return undefined
    const { answer, xmaxBefore } = this.#asked
    this.#asked = undefined
    const part = readSlotsBegin((await answer).rows)
    this.parts.push(part)
    return { ...part, xmaxBefore }
  }
}

/** To read a key separately costs about as much as to pass this many published rows. */
const rowsPerEvent = 8

/**
 * Decides from which id polls read gained slots. They pass every published row behind it, so it is only as far back as the
 * pending events are worth, or `spareRows` further. Slots with older events are `searched` key by key.
 */
export function decideBeginning(
  ranges: readonly PendingRange[],
  lastId: string,
  spareRows: number,
): { readonly first: string; readonly searched: ReadonlySet<number> } {
  let first = idAfter(lastId)
  let events = 0
  let best = 0
  for (const range of ranges.toSorted((a, b) => compareIds(b.first, a.first))) {
    events += range.events
    const gain = events * rowsPerEvent - Math.max(0, Number(BigInt(lastId) - BigInt(range.first)))
    best = Math.max(best, gain)
    if (gain >= best - spareRows && compareIds(range.first, first) < 0) first = range.first
  }
  const older = ranges.filter((range) => compareIds(range.first, first) < 0)
  return { first, searched: new Set(older.flatMap(({ slots }) => slots)) }
}
