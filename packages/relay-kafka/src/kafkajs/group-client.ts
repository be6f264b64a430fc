import type { Broker, Cluster, KafkaConfig, PartitionOffset } from 'kafkajs'
import { markOf, withMark } from '../receive/commit-mark.ts'
import { byTopic, type Coordinator, type GroupClient, type Member } from '../receive/group-client.ts'
import { shuffled } from '../session.ts'
import { openCluster } from './cluster.ts'
import { fetchRecords } from './fetch.ts'

/** The requests of a broker that the types of kafkajs leave out. */
interface GroupBroker extends Broker {
  findGroupCoordinator(request: object): Promise<{ coordinator: { nodeId: number } }>
  joinGroup(request: object): Promise<Member & { members: { memberId: string; memberMetadata: Buffer }[] }>
  syncGroup(request: object): Promise<{ memberAssignment: Buffer }>
  heartbeat(request: object): Promise<unknown>
  leaveGroup(request: object): Promise<unknown>
}

/** The types of kafkajs also leave out the metadata that a cluster keeps. */
interface KnowingCluster extends Cluster {
  readonly brokerPool: { readonly metadata: { readonly clusterId?: string | null } | null }
}

const groupType = 0

/** kafkajs has a separate connection to each broker for fetches, so they delay no heartbeat. */
export function createGroupClient(config: KafkaConfig, requestTimeoutMs: number): GroupClient {
  const { knowing, ranges, close } = openCluster(config, requestTimeoutMs)
  let known: Cluster | undefined
  let clusterId = ''

  async function brokerOf(nodeId: number | undefined): Promise<GroupBroker> {
    if (known === undefined) throw new Error('The brokers are not known before the leaders of a topic')
    return (await known.findBroker({ nodeId: String(nodeId) })) as GroupBroker
  }

  return {
    ranges,
    close,
    clusterId: () => clusterId,
    async leaders(topic) {
      known = await knowing(topic)
      await known.refreshMetadata()
      clusterId = (known as KnowingCluster).brokerPool.metadata?.clusterId ?? clusterId
      const partitions = [...known.findTopicPartitionMetadata(topic)]
      return partitions.sort((a, b) => a.partitionId - b.partitionId).map(({ leader }) => leader)
    },
    fetch: async (leader, places, maxBytes) => fetchRecords(await brokerOf(leader), places, maxBytes),
    async coordinator(groupId) {
      // The cluster's own lookup hides why it failed, such as a missing right.
      const any = await brokerOf(shuffled(known?.getNodeIds() ?? [])[0])
      const { coordinator } = await any.findGroupCoordinator({ groupId, coordinatorType: groupType })
      return coordinatorOf(await brokerOf(coordinator.nodeId), groupId)
    },
  }
}

function coordinatorOf(broker: GroupBroker, groupId: string): Coordinator {
  return {
    async join({ memberId, timeoutMs, protocols }) {
      const timeouts = { sessionTimeout: timeoutMs, rebalanceTimeout: timeoutMs }
      const joined = await broker.joinGroup({ groupId, memberId, ...timeouts, groupProtocols: [...protocols] })
      const members = joined.members.map((each) => ({ memberId: each.memberId, bytes: each.memberMetadata }))
      return { memberId: joined.memberId, generationId: joined.generationId, members }
    },
    async sync(member, assignments) {
      const groupAssignment = assignments.map(({ memberId, bytes }) => ({ memberId, memberAssignment: bytes }))
      return (await broker.syncGroup({ groupId, ...member, groupAssignment })).memberAssignment
    },
    heartbeat: ({ memberId, generationId }) => broker.heartbeat({ groupId, memberId, groupGenerationId: generationId }),
    leave: (memberId) => broker.leaveGroup({ groupId, memberId }),
    async committed(topic, partitions) {
      // The types ask for offsets, which are not sent, and leave out the metadata of the answer.
      const topics = [{ topic, partitions: partitions.map((partition) => ({ partition, offset: '' })) }]
      const { responses } = await broker.offsetFetch({ groupId, topics })
      const found = responses.flatMap((each) => each.partitions as (PartitionOffset & { metadata: string | null })[])
      return found.map(({ partition, offset, metadata }) =>
        withMark({ topic, partition, from: BigInt(offset) }, metadata),
      )
    },
    commit({ memberId, generationId }, places) {
      const topics = byTopic(places).map(([topic, own]) => ({
        topic,
        partitions: own.map((place) => ({
          partition: place.partition,
          offset: String(place.from),
          metadata: markOf(place),
        })),
      }))
      return broker.offsetCommit({ groupId, memberId, groupGenerationId: generationId, topics })
    },
  }
}
