import type { Condition, Destination, Refusal } from './broker.ts'
import type { StallPoint } from './network.ts'
import type { Action } from './operator-actions.ts'
import type { Insert } from './writers.ts'

/** What happens next to running relays. */
export type Step =
  /** A whole transaction. */
  | ({ readonly do: 'write' } & Insert)
  /** A statement of a long transaction. */
  | ({ readonly do: 'insert'; readonly writer: number } & Insert)
  | { readonly do: 'commit' | 'rollback'; readonly writer: number }
  | { readonly do: 'commit all' }
  | ({ readonly do: 'operate' } & Action)
  | { readonly do: 'make'; readonly destination: Destination; readonly condition: Condition }
  /** The broker acknowledges `after` events, and refuses the next `events`. */
  | { readonly do: 'refuse'; readonly refusal: Refusal; readonly after: number; readonly events: number }
  /** The whole broker is unavailable until the next `catch up`. */
  | { readonly do: 'outage' }
  /** Calls pass one at a time, each in this time. With 0 the link is quick again. */
  | { readonly do: 'link'; readonly callMs: number }
  /** As a backup does, it keeps dead rows until the end of the script. */
  | { readonly do: 'keep a snapshot' }
  /** After `begin to stop` the relay waits for its calls, while the script continues with a new one. */
  | { readonly do: 'stop' | 'begin to stop' | 'kill' | 'expire'; readonly relay: number }
  | { readonly do: 'cut'; readonly session: number }
  /** Lasts until another stall, or a step that it would block. The next step follows after `ms`, on which no check depends. */
  | { readonly do: 'stall'; readonly at: StallPoint; readonly ms: number }
  /** Stalls the polls, and lets the relays do what they can without one. */
  | { readonly do: 'stall polls'; readonly at: 'before find' | 'after find' }
  /** What is committed between these two is lost. The relays cannot connect until the next stall or wait. */
  | { readonly do: 'lag' | 'fail over' }
  | { readonly do: 'wait'; readonly polls: number }
  | { readonly do: 'catch up' }
