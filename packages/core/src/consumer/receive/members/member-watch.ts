import type { GroupMembers } from '../../../contract/receiver.ts'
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
}

/**
 * Notices that another database reads the group or queue of this consumer. It compares replicas, and not an id of the inbox,
 * because a copy of the database would have the same id. It asks the inbox only while a member is not known as a replica.
 */
export class MemberWatch implements GroupMembers {
  readonly ownId: string
  readonly #options: MemberWatchOptions
  readonly #strangers = new Strangers()
  /** Each controller ends the warning about a queue. */
  readonly #warnings = new Map<string, AbortController>()
  #asking: Promise<readonly unknown[]> | undefined

  constructor(options: MemberWatchOptions) {
    this.#options = options
    this.ownId = options.ownId
  }

  /** The name of the group, while another database reads in it. */
  get sharedGroup(): string | undefined {
    return this.#strangers.has('stranger', performance.now()) ? this.#options.group : undefined
  }

  see(members: Parameters<GroupMembers['see']>[0]): void {
    const now = performance.now()
    for (const { id, idleMs } of members) if (id !== this.ownId) this.#strangers.see(id, now - idleMs)
    if (!this.#strangers.has('undecided', now) && !this.#strangers.has('stranger', now)) return
    this.#withReplicas((ids) => {
      this.#strangers.compare(ids, performance.now())
      if (this.sharedGroup !== undefined)
        this.#options.notices.inform(
          `A consumer with another database also reads in the group ${this.sharedGroup}, and takes messages that this inbox needs.`,
          'Stop the consumer that does not belong there, or give it its own group with the option group.',
        )
    })
  }

  count(queue: string, consumers: number): void {
    if (consumers <= 1) this.#judgeQueue(queue, 0)
    else this.#withReplicas((ids) => this.#judgeQueue(queue, consumers - ids.length))
  }

  #judgeQueue(queue: string, excess: number): void {
    const outdated = this.#warnings.get(queue) ?? new AbortController()
    if (!this.#strangers.isCrowded(queue, excess, performance.now())) {
      this.#warnings.delete(queue)
      outdated.abort()
      return
    }
    this.#warnings.set(queue, outdated)
    this.#options.notices.warn(
      `The queue ${queue} has more consumers than this inbox has replicas, so another database or program may take its messages.`,
      'Give each database its own queue. Then run `inorder verify` to find the events that this inbox has missed.',
      outdated.signal,
    )
  }

  /**
   * A list without this replica proves nothing, because all leases expire during an outage of the database. The heartbeats
   * report such an outage, so a failure here only postpones the comparison.
   */
  #withReplicas(use: (ids: readonly unknown[]) => void): void {
    const { session, names } = this.#options
    this.#asking ??= session
      .run(memberIdsStatement(names))
      .then(({ rows }) => rows.map(([id]) => id))
      .finally(() => (this.#asking = undefined))
    this.#asking.then((ids) => {
      if (ids.includes(this.ownId)) use(ids)
    }, noop)
  }
}
