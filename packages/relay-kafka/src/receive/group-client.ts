import { withDeadline } from '@inorder/core/adapter'
import type { Fetched, Place, Range } from '../reader.ts'
import type { MarkedPlace } from './commit-mark.ts'

/**
 * What the receiver needs of a client library: single requests, over connections that are used until their first fault.
 *
 * The consumers of both libraries are not used. They reset offsets and restart without a report, and cannot close their
 * sockets during a request.
 */
export interface GroupClient {
  /** The current leader of each partition, by its number. */
  leaders(topic: string): Promise<readonly number[]>
  /** The id of the cluster, or an empty text if it has none. Call it after `leaders`. */
  clusterId(): string
  /** With `since`, `from` is the first record that is not older, or -1. It is read after `end`. */
  ranges(topic: string, since?: Date): Promise<readonly Range[]>
  /** The results have the order of `places`. Undefined when one of the partitions has no such offset. */
  fetch(leader: number, places: readonly Place[], maxBytes: number): Promise<readonly Fetched[] | undefined>
  /** Finds the broker that coordinates a group. Call it after `leaders`. */
  coordinator(groupId: string): Promise<Coordinator>
  close(): Promise<void>
}

/** The requests of Kafka's classic group protocol. */
export interface Coordinator {
  /** Resolves when all members have joined, or after `timeoutMs` without the others. A new member has an empty id. */
  join(request: {
    readonly memberId: string
    readonly timeoutMs: number
    /** The member prefers the first. */
    readonly protocols: readonly { readonly name: string; readonly metadata: Buffer }[]
  }): Promise<Member & { readonly members: readonly MemberBytes[] }>
  /** Resolves with this member's assignment. Only the leader of the group sends any. */
  sync(member: Member, assignments: readonly MemberBytes[]): Promise<Buffer>
  heartbeat(member: Member): Promise<unknown>
  leave(memberId: string): Promise<unknown>
  /** Where the group continues. `from` is below 0 for a partition without an offset. */
  committed(topic: string, partitions: readonly number[]): Promise<readonly MarkedPlace[]>
  commit(member: Member, places: readonly MarkedPlace[]): Promise<unknown>
}

export interface Member {
  readonly memberId: string
  readonly generationId: number
}

export interface MemberBytes {
  readonly memberId: string
  readonly bytes: Buffer
}

/** Timeout of one answer. Except in a fetch, only a dead connection or a frozen broker reaches it. */
export const answerMs = 10_000

/** The answer to a request. Rejects when `signal` aborts, or after `ms`. */
export function inTime<T>(request: Promise<T>, signal: AbortSignal, ms: number = answerMs): Promise<T> {
  return withDeadline({ ms, signal }, () => request)
}

/** A commit names each topic once. */
export function byTopic(places: readonly MarkedPlace[]): [string, MarkedPlace[]][] {
  const topics = new Set(places.map(({ topic }) => topic))
  return [...topics].map((topic) => [topic, places.filter((place) => place.topic === topic)])
}
