import type { AnnouncedMembers } from '../../../contract/receiver.ts'
import type { SqlSession } from '../../../contract/sql-client.ts'
import { noop } from '../../../kit/waits.ts'
import type { Names } from '../../../postgres/schema/names.ts'
import type { Notices } from '../../observer.ts'
import { memberIdsStatement } from '../inbox-state.sql.ts'
import { Strangers } from './strangers.ts'

export interface MemberWatchOptions {
  readonly session: SqlSession
  readonly names: Names
  readonly group: string
  readonly ownId: string
  readonly notices: Notices
  /** Called when `sharedGroup` has changed. */
  readonly onChange: () => void
}

/**
 * Notices that another database reads in the group of this consumer. It compares replicas, and not an id of the inbox,
 * because a copy of the database would have the same id. It asks the inbox only while a member is not known as a replica.
 */
export class MemberWatch implements AnnouncedMembers {
  readonly ownId: string
  readonly #options: MemberWatchOptions
  readonly #strangers = new Strangers()
  #isComparing = false
  #reported: string | undefined

  constructor(options: MemberWatchOptions) {
    this.#options = options
    this.ownId = options.ownId
  }

  /** The name of the group, while another database reads in it. */
  get sharedGroup(): string | undefined {
    return this.#strangers.has('stranger', performance.now()) ? this.#options.group : undefined
  }

  see(members: Parameters<AnnouncedMembers['see']>[0]): void {
    const now = performance.now()
    for (const { id, idleMs } of members) if (id !== this.ownId) this.#strangers.see(id, now - idleMs)
    this.#reportChange()
    if (!this.#strangers.has('undecided', now) && !this.#strangers.has('stranger', now)) return
    if (this.#isComparing) return
    this.#isComparing = true
    // The heartbeats report an outage of the database, so a failure here only postpones the comparison.
    void this.#compare()
      .catch(noop)
      .finally(() => (this.#isComparing = false))
  }

  async #compare(): Promise<void> {
    const { session, names } = this.#options
    const ids = (await session.run(memberIdsStatement(names))).rows.map(([id]) => id)
    // A list without this replica proves nothing, because all leases expire during an outage of the database.
    if (!ids.includes(this.ownId)) return
    this.#strangers.compare(ids, performance.now())
    this.#reportChange()
  }

  #reportChange(): void {
    const { notices, onChange } = this.#options
    if (this.sharedGroup === this.#reported) return
    this.#reported = this.sharedGroup
    onChange()
    if (this.sharedGroup !== undefined)
      notices.inform(
        `A consumer with another database also reads in the group ${this.sharedGroup}, and takes messages that this inbox needs.`,
        'Stop the consumer that does not belong there, or give it its own group with the option group.',
      )
  }
}
