import { plural } from '../../kit/wording.ts'
import type { Overview } from '../health/overview.ts'
import { leavesAtBroker } from '../health/problem.ts'
import { askEnd } from '../verify/read-ends.ts'
import type { ShardEnd } from '../verify/shards.ts'
import { newestReceivedStatement } from './other-inboxes.sql.ts'
import type { Routing } from './routing.ts'
import { countAgeMs, watchInbox } from './watch-inbox.ts'

interface InboxDoubt {
  readonly sentence: string
  readonly advice: keyof typeof advice
}

const advice = {
  // A consumer that has lost events would handle the later events of their keys first. A pause lets it receive without handling.
  start:
    'Unless a stopped inbox is retired, follow the steps of verify, which pause its topics, start it, and say when to repair.',
  wait: 'Repair again when every inbox has caught up.',
  recheck: 'If you have already repaired that inbox and verified it, dismiss its report.',
}

/**
 * Looks for signs that the events which the route gives to one inbox were meant for another of the given inboxes. Returns a
 * paragraph with the signs and what to do, or undefined.
 *
 * An event that has arrived contradicts an outdated route, but an event that still waits at the broker cannot. It would take effect
 * twice: first as the copy, and then in the inbox that it was waiting for. Call this at the end of a dry run. The repair itself
 * compares again, so it never copies an event that has arrived by then.
 */
export async function signInOtherInboxes(inboxes: readonly ShardEnd[], routing: Routing): Promise<string | undefined> {
  const doubts: InboxDoubt[] = []
  for (const [index, inbox] of inboxes.entries()) {
    const { own, others } = routing.newestMissing(index)
    if (others === undefined) continue
    const { doubt, state } = await awaitEvidence(inbox, others / 1000)
    if (doubt !== undefined) doubts.push(doubt)
    else if (own === undefined && state.verdict.problems.some(({ cause }) => cause === 'damage'))
      doubts.push({
        sentence: `The inbox ${inbox.label ?? ''} has reported a loss, but the route gives it none of the missing events.`,
        advice: 'recheck',
      })
  }
  if (doubts.length === 0) return undefined
  return [
    ...doubts.map(({ sentence }) => sentence),
    "If the route is outdated, some of the events may be meant for such an inbox, so compare the route with your publisher's current rule.",
    ...new Set(doubts.map((each) => advice[each.advice])),
  ].join(' ')
}

/** A replica that has just crashed still looks alive, and its last count is 0. So this waits until its heartbeats decide. */
async function awaitEvidence(
  inbox: ShardEnd,
  publishedAtMs: number,
): Promise<{ readonly doubt: InboxDoubt | undefined; readonly state: Overview }> {
  const { label = '' } = inbox
  const { verdict, state } = await watchInbox(inbox, async (current) => {
    const newestReceivedMs = Number((await askEnd(inbox, newestReceivedStatement(inbox.names)))[0]?.[0]) / 1000
    return whyBehind(label, current, publishedAtMs, newestReceivedMs)
  })
  if (verdict !== 'undecided') return { doubt: verdict, state }
  const sentence = `The inbox ${label} has no recent count of its messages at the broker.`
  return { doubt: { sentence, advice: 'wait' }, state }
}

/** Returns undefined if the inbox has read everything that the broker had for it at `publishedAtMs`. Pure. */
function whyBehind(
  label: string,
  { verdict, relays, atBroker = null }: Overview,
  publishedAtMs: number,
  newestReceivedMs: number,
): InboxDoubt | 'undecided' | undefined {
  const behind = (what: string): InboxDoubt => ({ sentence: `The inbox ${label} ${what}`, advice: 'wait' })
  const fault = verdict.problems.find(leavesAtBroker)
  if (fault?.cause === 'no-relay') return { sentence: `The inbox ${label} is stopped.`, advice: 'start' }
  if (fault !== undefined) return behind(`does not get its messages. ${fault.sentence}`)
  // A busy consumer nearly always has some messages at the broker, so a later event also counts as proof.
  if (newestReceivedMs > publishedAtMs) return undefined
  if (atBroker === null)
    return behind('has not counted its messages at the broker, which takes a few seconds after its start.')
  if (atBroker > 0) return behind(`has ${plural(atBroker, 'message')} waiting at the broker.`)
  const isCurrent = relays.some(
    ({ state: { receiver, atMs = 0 } }) => receiver?.backlog !== undefined && atMs - countAgeMs > publishedAtMs,
  )
  return isCurrent ? undefined : 'undecided'
}
