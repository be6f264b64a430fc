import { firstLane, lastLane, slotCount, slotOf } from '../../postgres/schema/lane.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import type { RelaySettings } from '../relay-options.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { dueKeyStatement, readDueKey } from './find-due-key.sql.ts'
import type { Limits } from '../limits.ts'
import type { RelayRules } from '../relay-rules.ts'

interface DrainCheckOptions {
  readonly names: Names
  readonly settings: Pick<RelaySettings, 'group' | 'topics'>
  readonly limits: Pick<Limits, 'keysPerRead'>
  readonly rules: Pick<RelayRules, 'drain'>
}

/** A statement covers only this many slots, because its limit of keys does not count the dead rows that it passes. */
const slotsPerStatement = 32

/**
 * Tells from the table when a drain may end, for a relay that does not own all slots.
 *
 * The check goes through the keys once, and stays at a key for as long as its first event is due. It ignores events that are
 * written after its first statement, or it would never end next to a busy relay.
 */
export class DrainCheck {
  readonly #session: SqlSession
  readonly #options: DrainCheckOptions
  #from = firstLane(0)
  #lastId: string | null = null

  constructor(session: SqlSession, options: DrainCheckOptions) {
    this.#session = session
    this.#options = options
  }

  /** Runs one statement, and returns what the drain has to wait for. After `nothing-yet`, more keys are left to check. */
  async next(): Promise<'event' | 'event-without-relay' | 'nothing-yet' | 'nothing'> {
    const { names, settings, limits, rules } = this.#options
    const to = lastLane(Math.min(slotOf(this.#from) + slotsPerStatement, slotCount) - 1)
    const range = { from: this.#from, to, keys: limits.keysPerRead, lastId: this.#lastId }
    const statement = dueKeyStatement(names, settings, range, rules.drain.leavesOut?.eventSql(names))
    const { lastId, readTo, due } = readDueKey((await this.#session.run(statement)).rows)
    this.#lastId = lastId
    if (due !== undefined) {
      this.#from = due.lane
      return due.hasOwner ? 'event' : 'event-without-relay'
    }
    if (readTo === lastLane(slotCount - 1)) return 'nothing'
    this.#from = String(BigInt(readTo) + 1n)
    return 'nothing-yet'
  }
}
