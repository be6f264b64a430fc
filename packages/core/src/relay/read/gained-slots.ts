import { Portion } from '../../postgres/connection/portion.ts'
import { idAfter } from '../../postgres/schema/lane.ts'
import { beginSlotsStatement, type SlotsBegin } from './begin-slots.sql.ts'
import type { KeyReader, KeyReaderOptions } from './key-reader.ts'
import type { SlotGroups } from './slot-groups.ts'
import { type Asked, decideBeginning, rowsPerEvent, Survey } from './survey.ts'

export interface GainedSlotsOptions extends KeyReaderOptions {
  readonly pollLimit: number
  readonly groups: SlotGroups
  readonly byKey: KeyReader
  /** An answer has arrived on the slow session, so the next round is due. */
  readonly onChange: () => void
}

/** A survey returns no rows, so it passes more of them than a poll in the same time. */
const scansOfASurvey = 5

/**
 * Takes gained slots from their survey to their polls, without letting a pile of blocked events delay the other keys.
 *
 * surveyed: no poll includes the slots yet. After each part of a long survey, the keys of recent events are read from their heads.
 * inherited: polls read the backlog that the survey has found, because pages are cheaper than single keys.
 * skipped: those pages brought almost only events of keys that wait. So polls continue behind the backlog, and its keys are searched.
 */
export class GainedSlots {
  readonly #options: GainedSlotsOptions
  readonly #portion: Portion
  #survey: Survey | undefined
  /** The backlog that the last survey has found, how many of its events polls have yet to read, and how many in a row they have read in vain. */
  #inherited:
    | (Pick<Survey, 'gained'> & Pick<SlotsBegin, 'lastId' | 'snapshot'> & { unread: number; inVain: number })
    | undefined

  constructor(options: GainedSlotsOptions) {
    this.#options = options
    this.#portion = new Portion(options.statementTimeoutMs)
  }

  get isSurveying(): boolean {
    return this.#survey !== undefined
  }

  get areAllPolled(): boolean {
    return this.#unpolled().size === 0
  }

  /** Whether the next round can ask for a part of a survey, or take its answer. */
  get canContinue(): boolean {
    return !this.areAllPolled && this.#survey?.isWaiting !== true
  }

  /** Another server has answered. */
  forget(): void {
    this.#survey = this.#inherited = undefined
  }

  /**
   * Asks for the next part of a survey, and returns it if it has arrived. A part passes every dead row that an old snapshot pins, so
   * it runs on the slow session if there are other slots to poll.
   */
  async nextPart(known: Asked): Promise<(SlotsBegin & { readonly asked: Asked }) | undefined> {
    const { session, slowSession, names, topics, limits, groups, onChange } = this.#options
    const gained = this.#unpolled()
    const survey = (this.#survey ??= gained.size > 0 ? new Survey(gained) : undefined)
    if (survey?.hasAsked !== false) return survey?.take()
    const rows = this.#portion.of(limits.scan * scansOfASurvey)
    const statement = beginSlotsStatement(names)([...survey.gained.keys()], topics, rows, survey.parts.at(-1)?.next)
    if (groups.polled().length === 0) await survey.asked(this.#portion.watch(session.run(statement)), known)
    else void survey.asked(this.#portion.watch(slowSession.run(statement)), known).then(onChange)
    return survey.take()
  }

  /** Accepts the part that `nextPart` has returned. After the last part polls include the slots, and it returns their number of events. */
  accept({ next, hasMoreHeld }: SlotsBegin): number | undefined {
    const { limits, scheduler, groups } = this.#options
    const [firstPart, ...laterParts] = this.#survey?.parts ?? []
    if (this.#survey === undefined || firstPart === undefined) return undefined
    const { gained } = this.#survey
    // A key that is read from now on has every event that the first part could see, so it can stay when the polls begin.
    if (laterParts.length === 0) scheduler.keys.slotsLost(new Set(gained.keys()))
    if (next !== null) return undefined
    this.#survey = undefined
    // What changed since the first part is late in its snapshot.
    const { snapshot, lastId } = firstPart
    const ranges = [firstPart, ...laterParts].flatMap((part) => part.ranges)
    const { first, searched } = decideBeginning(ranges, lastId, limits.scan)
    groups.begin(gained, first, snapshot)
    const unread = ranges.reduce((sum, { events }) => sum + events, 0)
    this.#inherited = { gained, lastId, snapshot, unread, inVain: 0 }
    this.search(hasMoreHeld ? gained.keys() : searched)
    return unread
  }

  /** Finds keys that need not wait for the end of the survey. It includes the slots that were gained since that survey began. */
  async findRecentKeys(server: string | undefined, { hasRoom }: { readonly hasRoom: boolean }): Promise<void> {
    const { limits, byKey } = this.#options
    limits.onReached?.('scan')
    const few = 2 * limits.keysPerRead
    const ids = this.#survey?.nextRecentIds(hasRoom ? { newer: limits.scan, older: few } : { newer: few, older: 0 })
    if (ids !== undefined) await byKey.findRecent([...this.#unpolled().keys()], ids, server)
  }

  /** A poll has returned these events, and `queued` of them went into the queues of their keys. */
  polled(page: { readonly events: number; readonly queued: number; readonly isCut: boolean }): void {
    const { limits, slots, scheduler, groups } = this.#options
    if (!page.isCut) this.#inherited = undefined
    const inherited = this.#inherited
    if (inherited === undefined) return
    inherited.inVain = page.queued * rowsPerEvent < page.events ? inherited.inVain + page.events : 0
    inherited.unread -= page.events
    // A search needs some statements for each slot, so a small rest of the backlog is cheaper to read.
    if (inherited.inVain <= limits.scan || inherited.unread <= limits.scan * scansOfASurvey) return
    this.#inherited = undefined
    const owned = new Map([...inherited.gained].filter(([slot, epoch]) => slots.epoch(slot) === epoch))
    if (owned.size === 0) return
    groups.begin(owned, idAfter(inherited.lastId), inherited.snapshot)
    scheduler.keys.slotsLost(new Set(owned.keys()))
    this.search(owned.keys())
  }

  /** These slots have pending events that no poll will return. */
  search(unread: Iterable<number>): void {
    for (const slot of unread) {
      this.#options.limits.onReached?.('scan')
      this.#options.scheduler.keys.evicted.add(slot, 'unread', performance.now())
    }
  }

  #unpolled(): ReadonlyMap<number, string> {
    return this.#options.groups.unknown(this.#options.slots.usable())
  }
}
