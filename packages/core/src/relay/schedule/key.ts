import type { EventRow } from '../read/event-row.sql.ts'
import type { UnknownTries } from '../settle/decide-outcome.ts'

/** A key in memory. Only `keys.ts` changes one, and lists the transitions. */
export interface Key {
  /** The 64-bit hash that stands for the key, as decimal text. */
  readonly lane: string
  readonly slot: number
  readonly turn: Turn
  readonly source: Source
  /** Read and not yet handed to the publisher, in the order of ids. */
  readonly queue: readonly EventRow[]
  /** Events that were handed to the publisher and have no stored outcome. */
  readonly inFlight: number
  /** Under which epoch of its slot the events in `queue` were read. */
  readonly epoch: string | undefined
  /** When its first event was last read. -Infinity if another may be the first now. */
  readonly checkedAt: number
  /** `slow` from when it had to drop its events until it has caught up. Polls never wait for slow keys. */
  readonly budget: 'usual' | 'slow'
  /** The line that it was last in, and the topic of its first event then. */
  readonly route: Route | undefined
  readonly topic: string
  /** The id of its newest live event, unless the key has since had to join a backlog. `live-lines.ts` has the rule. */
  readonly liveId: string | undefined
  /** The uncounted attempts of its first event. */
  readonly unknown: UnknownTries | undefined
  /** The set of `places.ts` that it is in. Only that file changes it. */
  place: Set<Key> | undefined
}

/** How close a key is to the publisher. */
export type Turn =
  | { readonly is: 'idle' | 'publishing' }
  /** In a line, with or without its events. A prefetching key keeps its turn while it is read. */
  | { readonly is: 'waiting' | 'prefetching'; readonly route: Route }

/** Names a line. */
export interface Route {
  readonly destination: string
  /** A topic with its own rate limit. It has its own line at each destination, so that it delays no other topic. */
  readonly topic?: string | undefined
  /** This is the short line for live keys, which takes turns with the long line of the same destination and topic. */
  readonly isLive?: true
}

/** Where the events behind the queue of a key come from. */
export type Source =
  | { readonly is: 'polled' }
  /**
   * It is read from its first pending event, once its queue is empty and nothing of it is in flight. Thousands of keys can
   * be `woken` together, so they are read after the others. A delay continues if its event is still the first.
   */
  | { readonly is: 'to-read' | 'woken'; readonly delay?: Delayed | undefined }
  | Blocked
  | Delayed

/** The table says that its first event waits: for a retry, or without an end for an operator. */
export interface Blocked {
  readonly is: 'blocked'
  readonly by: string
  readonly until: number
  readonly pausedTopic?: string | undefined
}

/** Its first event waits for a time that only this relay knows. */
export interface Delayed {
  readonly is: 'delayed'
  readonly by: string
  readonly eventId: string
  /** An operator who wants the event now changes this time in its row. */
  readonly readyAtMs: number
  readonly until: number
  readonly destination: string
  /** The event failed while its destination was silent, so the destination's next acknowledgement ends the delay. */
  readonly endsWithOutage?: true
}

/** What keys without events in memory wait for. Each reason gets an equal share of memory. */
export type Reason = 'blocked' | `${'destination' | 'delayed' | 'paused'} ${string}`

export function reasonOf({ turn, source }: Key): Reason | undefined {
  if (turn.is === 'waiting') return reasonOfRoute(turn.route)
  if (source.is === 'delayed') return `delayed ${source.destination}`
  if (source.is !== 'blocked') return undefined
  return source.pausedTopic === undefined ? 'blocked' : `paused ${source.pausedTopic}`
}

/** Unique for each line. */
export function reasonOfRoute({ destination, topic = '', isLive }: Route): Reason {
  return `destination ${isLive ? 'live ' : ''}${String(topic.length)} ${topic}${destination}`
}

export function delayOf({ source }: Key): Delayed | undefined {
  if (source.is === 'delayed') return source
  return 'delay' in source ? source.delay : undefined
}
