import { named } from '../../kit/wording.ts'
import type { AllInboxes } from '../verify/all-inboxes.ts'
import type { ShardEnd } from '../verify/shards.ts'
import type { UnlistedSearch } from '../verify/unlisted.ts'
import { checkOutboxes } from './doubtful-outbox.ts'
import { type GivenUpEvents, signOfBacklog } from './give-up.ts'
import { isConfirmedBy } from './left-out-inbox.ts'
import { signInOtherInboxes } from './other-inboxes.ts'
import type { RepairedOutbox } from './repair-from-outbox.ts'
import type { RepairReport } from './repair-options.ts'
import type { Routing } from './routing.ts'

/** What a dry run knows when it has read the outboxes. */
interface FinishedComparison {
  /** All given outboxes, including those from which the repair copies nothing. */
  readonly outboxes: readonly ShardEnd[]
  readonly repaired: readonly RepairedOutbox[]
  readonly all: AllInboxes
  readonly routing: Routing
  /** The topics of which the repair would copy events, or give them up. */
  readonly copiedTopics: ReadonlySet<string>
  readonly givenUp: GivenUpEvents
  readonly from: Date | undefined
  readonly trustInboxes: boolean
  readonly signal: AbortSignal | undefined
}

type Doubts = Pick<RepairReport, 'unlisted' | 'signOfOtherInbox' | 'signOfBacklog' | 'unseen'>

/**
 * Reads each inbox once, and looks for reasons why a repair could be wrong or incomplete. `onProgress` gets the number of inboxes
 * that have been read, with a fraction.
 */
export async function findDoubts(comparison: FinishedComparison, onProgress: (done: number) => void): Promise<Doubts> {
  const { repaired, all, routing, copiedTopics, from, trustInboxes, signal } = comparison
  const inboxes = all.inboxes.map(({ end, history }) => ({ end: { ...end, signal }, history }))
  const possible = inboxes.map((_, index) => repaired.flatMap(({ signsByInbox }) => signsByInbox[index] ?? []))
  let confirmed = possible.flat().find(({ needsEvent }) => needsEvent === undefined)
  const search: UnlistedSearch = {
    outboxes: comparison.outboxes.map((end) => repaired.find((each) => each.end === end) ?? { end }),
    inboxes,
    isCounted: all.isOfTopics,
    onPage({ inbox, events, share }) {
      confirmed ??= possible[inbox]?.find((sign) => isConfirmedBy(sign, events))
      onProgress(inbox + share)
    },
  }
  try {
    const { unlisted, unseen } = await checkOutboxes(search, copiedTopics)
    const ends = inboxes.map(({ end }) => end)
    const ofLeftOut = trustInboxes ? undefined : (confirmed?.sentence ?? routing.signOfOutdatedRoute(all.inboxes))
    // The operator must see both kinds of sign at once, because `trustInboxes` overrules both.
    const found = copiedTopics.size === 0 ? [] : [ofLeftOut, await signInOtherInboxes(ends, routing)]
    const signs = found.filter((sign) => sign !== undefined)
    const ofBacklog = await signOfBacklog(comparison.givenUp, comparison.outboxes, signal)
    onProgress(inboxes.length)
    return {
      unlisted,
      ...(ofBacklog !== undefined && { signOfBacklog: ofBacklog }),
      ...(signs.length > 0 && !trustInboxes && { signOfOtherInbox: signs.join(' ') }),
      unseen: [...(trustInboxes ? signs : []), ...unseen, ...(await unseenBy(all, repaired, from))],
    }
  } catch (error) {
    // An aborted repair resolves with its report, which says that it has not finished.
    if (signal?.aborted !== true) throw error
    return { unlisted: 0, unseen: [] }
  }
}

async function unseenBy(
  all: AllInboxes,
  repaired: readonly RepairedOutbox[],
  from: Date | undefined,
): Promise<string[]> {
  const { unseen, expired } = await all.unseen(from)
  const topics = new Set(
    repaired.flatMap(({ end, missingTheirOldest }) => (expired.includes(end) ? missingTheirOldest : [])),
  )
  if (topics.size === 0) return unseen
  return [
    ...unseen,
    `Even the oldest event of ${named('topic', [...topics])} that the outbox has for this consumer is missing, so the loss may have begun earlier. If the broker still has older events, the copies would overtake them, so first follow the steps of verify for a stopped consumer, which let it read its backlog. No later check can notice that older events are missing or late, so also compare the consumer's tables with the producer's tables for the time before.`,
  ]
}
