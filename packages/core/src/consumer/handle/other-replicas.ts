import { type EventKind, handlerIn, handlerNames, type HandlerSet } from '../../contract/handler-set.ts'
import type { OtherReplica } from '../../relay/lease/slots.sql.ts'

/**
 * What this replica knows of the handlers of the others, from its heartbeats.
 *
 * A replica still counts for `graceMs` after the first heartbeat that misses it. It may be restarting, or all leases expired
 * in an outage of the database and this replica was the first to return.
 */
export class OtherReplicas {
  readonly #own: HandlerSet
  readonly #known = new Map<string, { readonly handlers: HandlerSet; missedAt?: number }>()
  /** Of all replicas that it has ever seen. */
  readonly #names = new Set<string>()

  constructor(own: HandlerSet) {
    this.#own = own
  }

  /** Takes the live replicas whose handlers differ from its own. */
  see(live: readonly OtherReplica[], now: number, graceMs: number): void {
    for (const known of this.#known.values()) known.missedAt ??= now
    for (const { id, handlers } of live) {
      this.#known.set(id, { handlers })
      for (const name of handlerNames(handlers)) this.#names.add(name)
    }
    for (const [id, { missedAt = Infinity }] of this.#known) if (now >= missedAt + graceMs) this.#known.delete(id)
  }

  /**
   * For an event without a named handler here: the replica that it must wait for. A named handler goes before `otherwise`,
   * which often ignores its events.
   */
  better(kind: EventKind): string | undefined {
    for (const [id, { handlers }] of this.#known)
      if (handlerIn(handlers, kind) !== undefined || (handlers.otherwise && !this.#own.otherwise)) return id
    return undefined
  }

  /**
   * The destination of such an event. It stays when the other replica has stopped, so that the first skip ends the wait of all
   * keys. Each destination may exceed `concurrency` by one, so all other events share one.
   */
  destination({ type, topic }: EventKind): string {
    const name = [type, topic].find((each) => each !== null && this.#names.has(each))
    return typeof name === 'string' ? `${name} of another replica` : 'otherwise'
  }
}
