import { plural } from '../../kit/wording.ts'
import { overview } from '../../operate/health/overview.ts'
import { leavesAtBroker } from '../../operate/health/problem.ts'
import { askEnd } from '../../operate/verify/read-ends.ts'
import type { ShardEnd } from '../../operate/verify/shards.ts'
import type { Routing } from './routing.ts'
import { newestReceivedStatement } from './waiting-events.sql.ts'

/**
 * Warns of each inbox for which the broker may still hold events that the route gives to another inbox.
 *
 * An event that has arrived contradicts a wrong route, but an event that still waits cannot. It would take effect twice: first as
 * the copy, and then in the inbox that it was waiting for. Call this at the end of a dry run. The repair itself compares again, so
 * it never copies an event that has arrived by then.
 */
export async function signsOfWaitingEvents(inboxes: readonly ShardEnd[], routing: Routing): Promise<string[]> {
  const signs: string[] = []
  for (const [index, inbox] of inboxes.entries()) {
    const publishedAt = routing.newestMissingOutside(index)
    const reason = publishedAt === undefined ? undefined : await whyBehind(inbox, publishedAt)
    if (reason !== undefined)
      signs.push(
        `If the route is outdated, some of the events may still wait at the broker for the inbox ${inbox.label ?? ''}. ${reason}`,
      )
  }
  return signs
}

/** Says why an inbox may not have read up to `publishedAt` yet, and what to do. That time is in microseconds. */
async function whyBehind(inbox: ShardEnd, publishedAt: number): Promise<string | undefined> {
  const { statementTimeoutMs } = inbox
  const { verdict, atBroker = null } = await overview(inbox, {
    published: false,
    ...(statementTimeoutMs !== undefined && { statementTimeoutMs }),
  })
  const fault = verdict.problems.find(leavesAtBroker)
  // A consumer that has lost events would handle the later events of their keys first. A pause lets it receive without handling.
  if (fault !== undefined)
    return `${fault.sentence} Unless that inbox is retired, let it catch up and repair again. If it has lost events too, pause its topics before you start it, and resume them after the repair.`
  // A busy consumer nearly always has some messages at the broker, so a later event also counts as proof.
  if (atBroker === 0 || Number((await askEnd(inbox, newestReceivedStatement(inbox.names)))[0]?.[0]) > publishedAt)
    return undefined
  const count =
    atBroker === null
      ? 'It has not reported how many messages wait for it, which takes a few seconds after its start.'
      : `The broker had ${plural(atBroker, 'message')} for it at the last count.`
  return `${count} So let it catch up and repair again.`
}
