import { type EventKind, type HandlerSet, kindText } from '../../contract/handler-set.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { Notices } from '../observer.ts'
import { lacksHandler } from './choose-handler.ts'
import { pendingKindsStatement, readPendingKinds } from './unknown-types.sql.ts'

export interface WaitingKindsOptions {
  readonly run: SqlSession['run']
  readonly names: Names
  readonly consumer: string
  readonly handlers: HandlerSet
  readonly notices: Notices
}

/** Each heartbeat has the list, so it must stay small. */
const mostKinds = 100

/** A look reads all pending events. So the pause after it is at least this long, in ms, and a hundred times as long as the look. */
const leastPauseMs = 2000

/**
 * Finds the kinds of event that wait because this replica has no handler for them. The relay offers only the first event of some
 * keys, so without a look at the table a user would learn of each further type only after a deployment.
 */
export class WaitingKinds {
  /** Each entry is a text of `kindText`. */
  list: readonly string[] = []
  readonly #options: WaitingKindsOptions
  #nextLookAt = 0

  constructor(options: WaitingKindsOptions) {
    this.#options = options
  }

  /** Takes an event that waits, and logs the list if it is new. It never rejects. */
  async see(event: EventKind): Promise<void> {
    const { run, names, consumer, handlers, notices } = this.#options
    const began = performance.now()
    if (began < this.#nextLookAt) return
    this.#nextLookAt = Infinity
    // The relay reports a database that fails or is slow, and the next look tries again.
    const kinds = await run(pendingKindsStatement(names)).then(
      ({ rows }) => readPendingKinds(rows),
      () => [event],
    )
    this.#nextLookAt = performance.now() + Math.max(leastPauseMs, 100 * (performance.now() - began))
    const waiting = kinds.filter((kind) => lacksHandler(handlers, kind))
    this.list = [...new Set(waiting.map(kindText))].slice(0, mostKinds)
    if (this.list.length > 0)
      notices.inform(
        `The consumer ${consumer} has no handler for events of ${this.list.join(', ')}, so those events and the later events of their keys wait.`,
        'Deploy a handler for each of them, or a handler of null to ignore them.',
      )
  }
}
