import type { Finding } from '@inorder/core'
import { verdictOf } from './failure.ts'
import type { Session } from './session.ts'

/** The settings of a topic that `check` reads. */
export interface TopicSettings {
  readonly topic: string
  readonly partitions: number
  /** Partitions before some were added under this publisher. */
  readonly partitionsBefore: number | undefined
  readonly leastReplicas: number
  readonly withoutLeader: number
  /** Undefined when the user may not read it. */
  readonly config: Readonly<Record<string, string>> | undefined
}

const configNames = [
  'min.insync.replicas',
  'unclean.leader.election.enable',
  'cleanup.policy',
  'max.message.bytes',
  'retention.ms',
  'retention.bytes',
]

/** Reads the settings of a topic from its cluster. */
export async function readTopic(
  session: Pick<Session, 'partitions' | 'config'>,
  topic: string,
): Promise<Omit<TopicSettings, 'partitionsBefore'>> {
  const partitions = await session.partitions(topic)
  const config = session.config(topic, configNames).catch((error: unknown) => {
    if (verdictOf(error) === 'topic') return undefined
    throw error
  })
  return {
    topic,
    partitions: partitions.length,
    leastReplicas: Math.min(...partitions.map(({ replicas }) => replicas.length)),
    withoutLeader: partitions.filter(({ leader }) => leader < 0).length,
    config: await config,
  }
}

/** Options of the publisher that a topic has to fit. */
export interface FittingOptions {
  readonly maxEventBytes: number
  readonly partitions?: number | undefined
}

/** A consumer that is down overnight must find its events in the morning. */
const leastRetentionMs = 24 * 60 * 60 * 1000

/** The doctor hides what looks like a secret, such as the word after "tokens:" or "basic ". So a comma follows the topic's name. */
function aboutTopic(topic: string, what: string): string {
  return `In the topic ${topic}, ${what}`
}

/** Reports unsafe settings of a topic, and those that do not fit the publisher's options. */
export function findingsOf(topic: TopicSettings, { maxEventBytes, partitions }: FittingOptions): Finding[] {
  const findings: Finding[] = []
  const add = (severity: Finding['severity'], what: string, fix: string): void =>
    void findings.push({ severity, what: aboutTopic(topic.topic, what), fix })
  const { config = {}, leastReplicas } = topic
  if (topic.config === undefined)
    add(
      'warning',
      'the settings may not be read, so they are not checked',
      'Grant the user DescribeConfigs on the topic',
    )
  const inSync = Number(config['min.insync.replicas'] ?? Number.NaN)

  if (topic.withoutLeader > 0)
    add('error', `${topic.withoutLeader} partitions have no leader`, 'Start the brokers that hold them')
  if (leastReplicas < 2) {
    add(
      'warning',
      'a partition has only one replica: acknowledged events are lost with its broker',
      'Use a replication factor of 3',
    )
  } else if (inSync < 2) {
    const what = `min.insync.replicas is ${inSync}: an acknowledgement can mean one replica`
    add('warning', what, 'Set min.insync.replicas to 2 on the topic')
  }
  if (inSync > leastReplicas)
    add('error', `min.insync.replicas is ${inSync} with ${leastReplicas} replicas: every write is refused`, 'Lower it')
  if (config['unclean.leader.election.enable'] === 'true') {
    const fix = 'Set unclean.leader.election.enable to false'
    add('warning', 'a replica that lacks acknowledged events may become leader', fix)
  }
  if (config['cleanup.policy']?.includes('compact') === true) {
    const what = 'compaction keeps only the newest event of a key'
    add('warning', what, 'Set cleanup.policy to delete unless the events are whole states')
  }
  if (config['cleanup.policy']?.includes('delete') === true) {
    const [ms, bytes] = [Number(config['retention.ms']), Number(config['retention.bytes'])]
    const fix = 'Keep records for longer than a consumer can be down'
    if (ms >= 0 && ms < leastRetentionMs)
      add('warning', `retention.ms is ${ms}: events are deleted soon, read or not`, fix)
    if (bytes >= 0) add('warning', `retention.bytes is ${bytes}: a burst deletes events, read or not`, fix)
  }
  const maxMessage = Number(config['max.message.bytes'] ?? Number.NaN)
  if (maxMessage < maxEventBytes) {
    const fix =
      'Raise max.message.bytes, or lower the option maxEventBytes to that size and set maxPayloadBytes of the outbox below it, so that enqueue refuses larger payloads'
    add('warning', `max.message.bytes is ${maxMessage}, below maxEventBytes (${maxEventBytes})`, fix)
  }
  if (partitions !== undefined && partitions > topic.partitions) {
    const what = `there are ${topic.partitions} partitions, fewer than the option partitions (${partitions}): it accepts no event`
    add('error', what, 'Add partitions, or lower the option')
  }
  if (topic.partitionsBefore !== undefined)
    findings.push(movedKeys({ topic: topic.topic, before: topic.partitionsBefore, now: topic.partitions }))
  return findings
}

/** A topic that got partitions while events were published. */
export interface GrownTopic {
  readonly topic: string
  readonly before: number
  readonly now: number
}

/** A running relay may have cached the old number of partitions, so the steps include a restart. */
export const howToAddPartitions =
  'The next time, pause the topic, wait until all consumers have caught up, add the partitions, restart the relays, and then resume the topic'

export function movedKeys({ topic, before, now }: GrownTopic): Finding {
  return {
    severity: 'warning',
    what: aboutTopic(
      topic,
      `partitions were added while events are published (${before} before, ${now} now): keys have moved, their order across the change is lost`,
    ),
    fix: howToAddPartitions,
  }
}
