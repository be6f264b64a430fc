import type { MemberBytes } from './group-client.ts'

/** The topics of a member, with the number of partitions that it knows of each. */
export type Subscription = ReadonlyMap<string, number>

/** The partitions of each topic that a member reads. */
export type Assignment = ReadonlyMap<string, readonly number[]>

/** A consumer of another library offers other names, so Kafka keeps it out of the group. */
export const protocolName = 'inorder'

/**
 * Deals the partitions of each topic to its subscribers in turn. Members can name different topics during a deployment,
 * and one can know of added partitions before the others.
 */
function assign(members: ReadonlyMap<string, Subscription>): Map<string, Assignment> {
  const ids = [...members.keys()].sort()
  const assigned = new Map(ids.map((id) => [id, new Map<string, number[]>()]))
  const topics = new Set([...members.values()].flatMap((subscription) => [...subscription.keys()]))
  let turn = 0
  for (const topic of [...topics].sort()) {
    const subscribers = ids.filter((id) => members.get(id)?.has(topic))
    const count = Math.max(...subscribers.map((id) => members.get(id)?.get(topic) ?? 0))
    for (let partition = 0; partition < count; partition++) {
      const own = assigned.get(subscribers[turn++ % subscribers.length] ?? '')
      own?.set(topic, [...(own.get(topic) ?? []), partition])
    }
  }
  return assigned
}

/** What the leader of a group answers to the subscriptions of its members. Each learns which replicas share a topic with it. */
export function assignmentsFor(members: readonly MemberBytes[]): MemberBytes[] {
  const all = members.map(({ memberId, bytes }) => ({ memberId, ...readSubscription(bytes) }))
  const subscriptions = new Map(all.map(({ memberId, subscription }) => [memberId, subscription]))
  return [...assign(subscriptions)].map(([memberId, own]) => {
    const topics = [...(subscriptions.get(memberId)?.keys() ?? [])]
    const sharing = all.filter(({ subscription }) => topics.some((topic) => subscription.has(topic)))
    const replicaIds = sharing.map(({ replicaId }) => replicaId)
    return { memberId, bytes: assignmentBytes(own, replicaIds) }
  })
}

// Both messages have version 0 of Kafka's consumer protocol, which the broker and its tools read: a version, a list and
// bytes for the library's own use. The ids of replicas come last in those bytes, where other clients do not look.

/** The own bytes are the numbers of partitions. When one changes, the next join starts a rebalance. */
export function subscriptionBytes(subscription: Subscription, replicaId = ''): Buffer {
  const own = Buffer.concat([...[...subscription.values()].map(int32), Buffer.from(replicaId)])
  return Buffer.concat([int16(0), list([...subscription.keys()].map(text)), int32(own.length), own])
}

function readSubscription(bytes: Buffer): { subscription: Subscription; replicaId: string } {
  const read = readerOf(bytes)
  const topics = read.list(read.text)
  read.int32()
  return { subscription: new Map(topics.map((topic) => [topic, read.int32()])), replicaId: read.rest() }
}

function assignmentBytes(assignment: Assignment, replicaIds: readonly string[]): Buffer {
  const topics = [...assignment].map(([topic, partitions]) => Buffer.concat([text(topic), list(partitions.map(int32))]))
  const own = Buffer.from(replicaIds.join(' '))
  return Buffer.concat([int16(0), list(topics), int32(own.length), own])
}

export function readAssignment(bytes: Buffer): Assignment {
  const read = readerOf(bytes)
  return new Map(read.list(() => [read.text(), read.list(read.int32)] as const))
}

/** Reads the ids that come with an assignment. Members that are no consumers of Inorder announce none, and as leaders they pass none on. */
export function readReplicaIds(bytes: Buffer): string[] {
  const read = readerOf(bytes)
  read.list(() => [read.text(), read.list(read.int32)])
  read.int32()
  return read.rest().split(' ').filter(Boolean)
}

function int16(value: number): Buffer {
  return int32(value).subarray(2)
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}

function text(value: string): Buffer {
  return Buffer.concat([int16(Buffer.byteLength(value)), Buffer.from(value)])
}

function list(items: readonly Buffer[]): Buffer {
  return Buffer.concat([int32(items.length), ...items])
}

/** Reads the fields behind the version. */
function readerOf(bytes: Buffer): {
  int32: () => number
  text: () => string
  rest: () => string
  list: <T>(item: () => T) => T[]
} {
  let at = 2
  const take = (length: number): Buffer => bytes.subarray(at, (at += length))
  return {
    int32: () => take(4).readInt32BE(),
    text: () => take(take(2).readInt16BE()).toString(),
    rest: () => bytes.subarray(at).toString(),
    list: (item) => Array.from({ length: take(4).readInt32BE() }, item),
  }
}
