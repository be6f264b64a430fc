import type { DeliveryReport } from '@inorder/core/watch'
import type { Context } from './command.ts'
import { inboxName } from './consumers.ts'
import type { Inbox } from './places.ts'
import type { WholeConsumer } from './whole-consumer.ts'

/** The events that an old backup lacks can count as unknown, and the usual repair does not copy those. */
export function stoppedAction({ needsRepair, counts: { unknown = 0 } }: DeliveryReport): string {
  if (unknown === 0) return needsRepair === true ? 'The steps below say when to start it.' : 'Start the consumer.'
  const otherwise = needsRepair === true ? 'the steps below say when to start it' : 'start the consumer'
  return `If its database was restored and it should have the unknown events, follow the recipes for an old backup BEFORE you start it. Otherwise ${otherwise}.`
}

/**
 * Says when to start the stopped inboxes of a consumer that may need a repair. In two cases they must first read their backlog
 * with paused topics: the broker may have events that the outbox has deleted, which must come before all copies, or several inboxes are
 * stopped, and a repair of one inbox requires that all other inboxes have caught up.
 */
export function stepsAroundRepair(
  { at }: Context,
  { inboxes, report }: WholeConsumer & { readonly report: DeliveryReport },
  stopped: readonly Inbox[],
): { readonly before: string[]; readonly after: string[] } {
  if (stopped.length === 0) return { before: [], after: [] }
  const [isOne, isSharded] = [stopped.length === 1, inboxes.length > 1]
  const names = stopped.map((inbox) => inboxName(inbox.consumer)).join(' and ')
  if (isOne && report.hasExpired !== true)
    return { before: [`${firstStep('repair it', names, isSharded, report)}.`], after: [] }
  const forEachTopic = (verb: 'pause' | 'resume', flags: object): string[] =>
    stopped.flatMap((inbox) => report.topics.map((topic) => `  ${at(inbox).command(verb, { topic, ...flags })}`))
  const statuses = stopped.map((inbox) => `\`${at(inbox).command('status', {})}\``).join(' and ')
  const before = [
    isOne
      ? `${firstStep('pause every topic that it reads', names, isSharded, report)}:`
      : `${names} are stopped. Pause every topic that they read BEFORE you start them, so that no later event takes effect first:`,
    ...forEachTopic('pause', { reason: 'repair' }),
    'Only the compared topics are listed here, so treat any other topics in the same way.',
    `Then start ${isSharded ? 'each inbox that is not retired' : 'it'}, and let it read its backlog, until the line "at the broker" of ${statuses} has stayed at 0, or at its usual level, for two minutes. If that line stays "unknown", ask the broker itself.`,
    report.hasExpired === true &&
      "Do not repair earlier, because the broker may still have events that the outbox has deleted, and the copies would overtake them. If the broker has lost such events too, you have to apply their changes yourself before you resume the topics, as in the recipe for a backup that is older than the outbox's events.",
  ].filter((line) => line !== false)
  return {
    before,
    after: [
      'When the consumer has all events that it should get, from each of its outboxes, resume the topics:',
      ...forEachTopic('resume', {}),
    ],
  }
}

/** Says under which condition a stopped inbox needs `action` before its start. The text has no final punctuation. */
function firstStep(action: string, name: string, isSharded: boolean, { counts, beforeHeld }: DeliveryReport): string {
  const step = `${action} BEFORE you start it, so that no later event takes effect first`
  const loss = 'its database was restored or the broker may have lost or deleted some of its messages'
  if (isSharded)
    return `${name} is stopped. Unless it is retired, you usually start it and let it catch up first, because a repair with a wrong route would give its waiting events to a second inbox. But if ${loss}, ${step}`
  if (counts.missing + (beforeHeld?.absent ?? 0) + (beforeHeld?.behindHeld ?? 0) > 0)
    return `${name} is stopped. You need to ${step}`
  return `${name} is stopped, so its events may simply wait at the broker, and usually you only need to start it. But if ${loss}, and nobody has moved its group or read in its place, ${step}`
}
