import { coalesce, keepTraces, type Submit } from '@inorder/core/adapter'
import type { KafkaMessage } from './record.ts'

/** Records for one partition. */
export interface Batch {
  readonly topic: string
  readonly partition: number
  readonly messages: KafkaMessage[]
  readonly bytes: number
  /** The node that led the partition at the last lookup of its topic. */
  readonly leader: number | undefined
  /** Whether the batch may be in one request with the batches of other partitions. */
  readonly mayShare: boolean
}

export interface Written {
  readonly topic: string
  readonly partition: number
  /** Of the first record. */
  readonly offset: bigint
}

/**
 * Makes one attempt, and resolves with the places in its topics that the client says it wrote to. It first tells `onLeader`
 * where the client is going to send each batch. If `onLeader` throws, nothing is sent.
 */
export type Send = (
  batches: readonly Batch[],
  onLeader: (batch: Batch, leader: number | undefined) => void,
) => Promise<readonly Written[]>

/** An attempt that failed. The error of a shared request may be about any of its partitions. */
export interface FailedAttempt {
  readonly error: unknown
  readonly wasShared: boolean
}

/** What became of a batch in one request. */
export type Attempt = { readonly offset: bigint } | FailedAttempt | 'unsent'

/** The requests of one producer. The caller has at most one batch of a partition in flight. */
export interface Requests {
  /** Sends a batch in the next request to its leader. */
  inTurn(batch: Batch, signal: AbortSignal): Promise<Attempt>
  alone(batch: Batch): Promise<Attempt>
}

export interface RequestSettings {
  readonly idempotent: boolean
  readonly maxBatchBytes: number
}

/** A request needs fewer bytes than this for the header of a batch, not counting the name of its topic. */
const batchHeaderBytes = 100

/** An idempotent producer sends one request to a broker at a time, so the batches that wait for a broker share its next request. */
export function createRequests(send: Send, { idempotent, maxBatchBytes }: RequestSettings): Requests {
  const queues = new Map<number | undefined, Submit<Batch, Attempt>>()
  /** The producer learns of an election long before the next lookup of the topic. */
  const leaders = new Map<string, number | undefined>()

  async function request(batches: readonly Batch[]): Promise<Attempt[]> {
    const nodes = new Set<number | undefined>()
    function onLeader(batch: Batch, leader: number | undefined): void {
      leaders.set(partitionName(batch), leader)
      // The client would make a request for each leader. If only one of them failed, the sequence numbers of the other
      // request would still advance, and Kafka could not recognise its batches when they are repeated.
      if (nodes.add(leader).size > 1) throw new Error('A leader has moved, so the batches are sent separately')
    }
    try {
      const headers = batches.flatMap(({ messages }) => messages.map((message) => message.headers))
      const written = await keepTraces(headers, () => send(batches, onLeader))
      return offsetsOf(batches, written).map((offset) => ({ offset }))
    } catch (error) {
      return batches.map(() => (nodes.size > 1 ? 'unsent' : { error, wasShared: batches.length > 1 }))
    }
  }

  function queueOf(leader: number | undefined): Submit<Batch, Attempt> {
    const queue =
      queues.get(leader) ??
      coalesce<Batch, Attempt>({
        maxItems: Infinity,
        // Some hosted brokers apply their limit for a batch to the whole request.
        maxSize: maxBatchBytes,
        sizeOf: ({ mayShare, bytes, topic }) => (mayShare ? bytes + topic.length + batchHeaderBytes : Infinity),
        concurrency: 1,
        send: request,
      })
    queues.set(leader, queue)
    return queue
  }

  async function alone(batch: Batch): Promise<Attempt> {
    const [attempt = 'unsent'] = await request([batch])
    return attempt
  }

  async function inTurn(batch: Batch, signal: AbortSignal): Promise<Attempt> {
    const queue = queueOf(leaders.get(partitionName(batch)) ?? batch.leader)
    return (await queue(batch, signal)) ?? 'unsent'
  }

  // Without idempotence, one refused batch would cause duplicates of all the other batches of its request.
  return { alone, inTurn: idempotent ? inTurn : alone }
}

type Place = Pick<Batch, 'topic' | 'partition'>

export function partitionName({ topic, partition }: Place): string {
  return `partition ${partition} of ${topic}`
}

/**
 * Returns the offset of each batch. A send can resolve although a batch was not written, for example because its partition
 * is gone. Only exactly one entry for each partition proves the writes.
 */
export function offsetsOf(batches: readonly Place[], written: readonly Written[]): bigint[] {
  const byName = new Map(written.map((entry) => [partitionName(entry), entry.offset]))
  const offsets = batches.flatMap((batch) => byName.get(partitionName(batch)) ?? [])
  if (offsets.length === batches.length && written.length === batches.length) return offsets
  const list = (places: readonly Place[]): string => places.map(partitionName).join(', ') || '-'
  throw new Error(`The client resolved without a write to ${list(batches)}, but to: ${list(written)}`)
}
