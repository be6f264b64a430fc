import { OutboxError } from '@inorder/core'
import { acceptAdvice, type Risks } from '@inorder/core/adapter'
import { type Access, answerOf, connectProblem, saysNoTopic, topicProblem, verdictOf } from '../failure.ts'
import type { TopicSettings } from '../findings.ts'

/** Kafka's numbers for its answers about a group. */
export const groupAnswers = {
  coordinatorLoading: 14,
  noCoordinator: 15,
  notCoordinator: 16,
  illegalGeneration: 22,
  otherProtocol: 23,
  unknownMember: 25,
  invalidSessionTimeout: 26,
  rebalancing: 27,
  denied: 30,
  memberIdRequired: 79,
} as const

const { coordinatorLoading, noCoordinator, notCoordinator, illegalGeneration, unknownMember, rebalancing } =
  groupAnswers
const rejoinAnswers: ReadonlySet<number | undefined> = new Set([
  coordinatorLoading,
  noCoordinator,
  notCoordinator,
  illegalGeneration,
  unknownMember,
  rebalancing,
])

/** Whether the member has to find its coordinator and join again. The connection still works. */
export function asksToRejoin(error: unknown): boolean {
  return rejoinAnswers.has(answerOf(error))
}

type Risk = 'compaction' | 'unclean-leader-election'

export const risks: Risks<Risk> = {
  compaction: 'a consumer that is behind may get only the last event of a key',
  'unclean-leader-election': 'a failure of several brokers can lose events',
}

/** Why events of a topic could be lost with these settings. Undefined if they are safe, accepted or unknown. */
export function refusalOf(
  { topic, config = {}, leastReplicas }: Pick<TopicSettings, 'topic' | 'config' | 'leastReplicas'>,
  accepted: readonly Risk[] = [],
): OutboxError | undefined {
  const { 'cleanup.policy': policy = '', 'unclean.leader.election.enable': unclean } = config
  const reasons = new Map<Risk, string>()
  if (policy.includes('compact'))
    reasons.set(
      'compaction',
      `Its cleanup.policy is ${policy}, which deletes earlier events of a key, read or not. Set cleanup.policy to delete.`,
    )
  if (unclean === 'true' && leastReplicas > 1)
    reasons.set(
      'unclean-leader-election',
      'A replica that lacks events may become its leader. Set unclean.leader.election.enable to false.',
    )
  for (const risk of accepted) reasons.delete(risk)
  if (reasons.size === 0) return undefined
  const sentences = [...reasons.values(), acceptAdvice(risks, [...reasons.keys()])]
  return new OutboxError('QUEUE_UNSAFE', `The topic ${topic} can lose events. ${sentences.join(' ')}`)
}

/** Why a consumer cannot receive, and what to change. `topics` are those that the error may be about. */
export function receivingProblem(error: unknown, access: Access, group: string, topics: readonly string[]): Error {
  const because = (why: string): Error => new Error(`Kafka at ${access.addresses}: ${why}`, { cause: error })
  const topic = topics.join(' or ')
  const answer = answerOf(error)
  if (answer === groupAnswers.denied) return because(`The user has no right to the group ${group}. Grant it Read`)
  if (answer === groupAnswers.otherProtocol)
    return because(
      `Consumers of another library are in the group ${group}, or one with another name. Stop them, or give this one its own group`,
    )
  if (answer === groupAnswers.invalidSessionTimeout)
    return because('Set sessionTimeoutMs between its group.min.session.timeout.ms and group.max.session.timeout.ms')
  if (asksToRejoin(error)) return because(`The group ${group} is unavailable: ${(error as Error).message}`)
  if (saysNoTopic(error)) return because(`The topic ${topic} does not exist. Create it, then the consumer receives`)
  if (['topic', 'partition'].includes(verdictOf(error))) return because(topicProblem(error, topic, 'Read'))
  return connectProblem(error, access)
}
