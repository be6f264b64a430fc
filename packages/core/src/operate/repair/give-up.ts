import { OutboxError } from '../../contract/errors.ts'
import { leavesAtBroker } from '../health/problem.ts'
import type { AllInboxes } from '../verify/all-inboxes.ts'
import { hasReadBacklog } from '../verify/backlog.ts'
import type { SentRow } from '../verify/deliveries.sql.ts'
import type { ShardEnd } from '../verify/shards.ts'
import type { RepairOptions, RepairReport } from './repair-options.ts'
import { countAgeMs, watchInbox } from './watch-inbox.ts'

export type GiveUpKind = NonNullable<RepairOptions['giveUp']>[number]

const mostKeys = 100

/** Decides which absent events a repair gives up, and keeps what its report says about them. It does no I/O. */
export class GivenUpEvents {
  count = 0
  readonly topics: Set<string> = new Set()
  readonly #kinds: readonly GiveUpKind[]
  /** For each inbox, when the newest of its events was published that the broker may still deliver, in ms since 1970. */
  readonly unprovenUntilMs: Map<ShardEnd, number> = new Map()
  readonly #limitMs: number
  readonly #keys = new Map<string, Pick<SentRow, 'topic' | 'key'>>()
  #untilMs = 0

  /** Only the dry run checks that nothing is on its way. So the repair itself takes no event that was published or replayed later. */
  constructor({ giveUp = [], dryRun, preview }: RepairOptions) {
    this.#kinds = giveUp
    this.#limitMs = dryRun === true ? Infinity : (preview?.givenUpUntilMs ?? 0)
  }

  /** Returns whether to give the event up. `isLost` says that the broker has delivered an event of its key that was published later. */
  take(inbox: ShardEnd, kind: GiveUpKind, { topic, key, at }: SentRow, isLost: boolean): boolean {
    const atMs = Math.ceil(at / 1000)
    if (!this.#kinds.includes(kind) || atMs > this.#limitMs) return false
    this.topics.add(topic)
    if (this.#keys.size < mostKeys) this.#keys.set(JSON.stringify([topic, key]), { topic, key })
    this.#untilMs = Math.max(this.#untilMs, atMs)
    if (!isLost) this.unprovenUntilMs.set(inbox, Math.max(this.unprovenUntilMs.get(inbox) ?? 0, atMs))
    return true
  }

  report(): Pick<RepairReport, 'givenUp' | 'givenUpKeys' | 'givenUpUntilMs'> {
    if (this.#kinds.length === 0) return {}
    const until = this.#untilMs > 0 && { givenUpUntilMs: this.#untilMs }
    return { givenUp: this.count, givenUpKeys: [...this.#keys.values()], ...until }
  }
}

/** An inbox that knows no handler takes every event for unknown, including all that the consumer needs. */
export function requireDeployments({ inboxes }: AllInboxes, { giveUp = [] }: RepairOptions): void {
  const unused = inboxes.find(({ history }) => history.deployments.length === 0)
  if (unused === undefined || !giveUp.includes('unknown')) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `No replica has run on the inbox "${unused.end.label ?? unused.end.names.schema}" yet, so every event is unknown to it, and none was given up. Verify the consumer, which says how to start it.`,
  )
}

/** Says why the broker may still deliver some of the events to give up. It waits for evidence that is about to come. */
export async function signOfBacklog(
  { unprovenUntilMs }: GivenUpEvents,
  outboxes: readonly ShardEnd[],
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  for (const [inbox, untilMs] of unprovenUntilMs) {
    const sign = await signInInbox({ ...inbox, signal }, outboxes, untilMs)
    if (sign !== undefined) return inbox.label === undefined ? sign : `In the inbox ${inbox.label}: ${sign}`
  }
  return undefined
}

async function signInInbox(
  inbox: ShardEnd,
  outboxes: readonly ShardEnd[],
  untilMs: number,
): Promise<string | undefined> {
  const { verdict } = await watchInbox(inbox, async (state) => {
    const fault = state.verdict.problems.find(leavesAtBroker)
    if (fault !== undefined) return fault
    return (await hasReadBacklog({ inbox, state, outboxes, untilMs, quietMs: countAgeMs })) ? undefined : 'undecided'
  })
  return verdict === 'undecided' ? 'The consumer has not finished reading its backlog.' : verdict?.sentence
}

/** Takes the report of a dry run. The inbox would drop a given-up event when it arrives. */
export function refuseEventsOnTheirWay({ signOfBacklog: sign }: RepairReport): void {
  if (sign === undefined) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `The events to give up may still be on their way. ${sign} Nothing was changed. Verify the consumer again when it has caught up.`,
  )
}
