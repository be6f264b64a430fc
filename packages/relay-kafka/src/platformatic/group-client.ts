import {
  type Broker,
  type Connection,
  findCoordinatorV4,
  heartbeatV4,
  joinGroupV7,
  leaveGroupV4,
  offsetCommitV8,
  offsetFetchV8,
  syncGroupV5,
} from '@platformatic/kafka'
import { answerOf } from '../failure.ts'
import { protocolName } from '../receive/assignment.ts'
import { byTopic, type Coordinator, type GroupClient } from '../receive/group-client.ts'
import { groupAnswers } from '../receive/problems.ts'
import { shuffled } from '../session.ts'
import { openCluster } from './cluster.ts'
import type { KafkaConfig } from './config.ts'
import { inKafkaTerms, rethrow } from './errors.ts'
import { fetchRecords } from './fetch.ts'

const groupType = 0
const protocolType = 'consumer'

/** Kafka has these versions of the requests since 3.0. */
export function createGroupClient(config: KafkaConfig, requestTimeoutMs: number): GroupClient {
  const group = openCluster(config, requestTimeoutMs)
  // A broker answers the requests of a connection in sequence, so a waiting fetch would delay heartbeats and commits.
  const fetching = openCluster(config, requestTimeoutMs)
  let brokers: ReadonlyMap<number, Broker> = new Map()

  async function findCoordinator(groupId: string): Promise<Connection> {
    const any = await group.connect(shuffled([...brokers.values()])[0])
    const [found] = (await findCoordinatorV4.api.async(any, groupType, [groupId])).coordinators
    return group.connect(found === undefined ? undefined : { host: found.host, port: found.port })
  }

  return {
    ranges: group.ranges,
    async leaders(topic) {
      const metadata = await group.admin.metadata({ topics: [topic], forceUpdate: true }).catch(rethrow)
      brokers = metadata.brokers
      return (metadata.topics.get(topic)?.partitions ?? []).map(({ leader }) => leader)
    },
    fetch: (leader, places) =>
      fetching
        .connect(brokers.get(leader))
        .then((connection) => fetchRecords(connection, places))
        .catch(rethrow),
    coordinator: async (groupId) => coordinatorOf(await findCoordinator(groupId).catch(rethrow), groupId),
    close: async () => void (await Promise.all([group.close(), fetching.close()])),
  }
}

function coordinatorOf(to: Connection, groupId: string): Coordinator {
  return {
    async join({ memberId, timeoutMs, protocol }) {
      const joinAs = (id: string): Promise<joinGroupV7.JoinGroupResponse> =>
        joinGroupV7.api.async(to, groupId, timeoutMs, timeoutMs, id, null, protocolType, [protocol])
      const joined = await joinAs(memberId)
        .catch((error: unknown) => {
          if (answerOf(inKafkaTerms(error)) !== groupAnswers.memberIdRequired) throw error
          return joinAs((error as { response: { memberId: string } }).response.memberId)
        })
        .catch(rethrow)
      const members = joined.members.map((each) => ({ memberId: each.memberId, bytes: each.metadata ?? Buffer.of() }))
      return { memberId: joined.memberId ?? '', generationId: joined.generationId, members }
    },
    async sync({ memberId, generationId }, assignments) {
      const all = assignments.map((each) => ({ memberId: each.memberId, assignment: each.bytes }))
      const synced = syncGroupV5.api.async(to, groupId, generationId, memberId, null, protocolType, protocolName, all)
      return (await synced.catch(rethrow)).assignment
    },
    heartbeat: ({ memberId, generationId }) =>
      heartbeatV4.api.async(to, groupId, generationId, memberId, null).catch(rethrow),
    leave: (memberId) => leaveGroupV4.api.async(to, groupId, [{ memberId }]).catch(rethrow),
    async committed(topic, partitions) {
      const wanted = { groupId, memberEpoch: -1, topics: [{ name: topic, partitionIndexes: [...partitions] }] }
      const { groups } = await offsetFetchV8.api.async(to, [wanted], false).catch(rethrow)
      const found = groups.flatMap(({ topics }) => topics).flatMap((each) => each.partitions)
      return found.map(({ partitionIndex, committedOffset }) => ({
        topic,
        partition: partitionIndex,
        from: committedOffset,
      }))
    },
    commit({ memberId, generationId }, places) {
      const topics = byTopic(places).map(([name, own]) => ({
        name,
        partitions: own.map(({ partition, from }) => ({
          partitionIndex: partition,
          committedOffset: from,
          committedLeaderEpoch: -1,
        })),
      }))
      return offsetCommitV8.api.async(to, groupId, generationId, memberId, null, topics).catch(rethrow)
    },
  }
}
