import { keepTraces, orAbort, sleep } from '@inorder/core/adapter'
import type { KafkaMessage } from './record.ts'

/** A producer and its connections, used until its first fault. */
export interface Session extends Pick<SessionClient, 'ended' | 'partitions' | 'askLeaders' | 'config' | 'destroy'> {
  /** Batches in flight. */
  inFlight: number
  /**
   * Sends one batch and resolves with the offset of its first record. Adds the error of each failed attempt to `tries`.
   *
   * @throws the reason of the signal when it aborts during an attempt, which may then still be written.
   */
  send(batch: Batch, tries: unknown[], signal: AbortSignal): Promise<bigint>
}

/** What a session needs of a client library. Each call is one attempt. */
export interface SessionClient {
  connect(): Promise<unknown>
  /** Resolves with the places in its topics that the client says it wrote to. */
  send(batch: Batch): Promise<readonly Written[]>
  /** Whether another attempt with the same producer may succeed after this error. */
  mayPass(error: unknown): boolean
  partitions(topic: string): Promise<readonly Partition[]>
  /** Resolves when the leader of each partition has answered. Any broker answers for metadata, so it reads offsets. */
  askLeaders(topic: string): Promise<void>
  /** The values of these settings of a topic. */
  config(topic: string, names: readonly string[]): Promise<Readonly<Record<string, string>>>
  /** Resolves when all its sockets are closed and it has ended all work, after `destroy`. */
  readonly ended: Promise<unknown>
  /** Closes all sockets and prevents new ones, so nothing more is sent. */
  destroy(reason: Error): void
}

/** Records for one partition. */
export interface Batch {
  readonly topic: string
  readonly partition: number
  readonly messages: KafkaMessage[]
}

export interface Written {
  readonly topic: string
  readonly partition: number
  /** Of the first record. */
  readonly offset: bigint
}

export interface Partition {
  /** The node that leads it; below 0 when there is none. */
  readonly leader: number
  readonly replicas: readonly number[]
}

/**
 * How long one batch is retried, in ms. Its partition waits for it, and the deadline of the publish call may end it
 * sooner. A dead leader is noticed after 9 s. With this pause the next one is found within 0.4 s.
 */
const triesLastMs = 15_000
const pauseMs = 200

/**
 * Connects a client.
 *
 * @throws the client's error, or the reason of the first signal that aborts.
 */
export async function openSession(client: SessionClient, signals: readonly AbortSignal[]): Promise<Session> {
  const works = new Set<Promise<unknown>>()
  const ended = client.ended.then(() => Promise.allSettled(works))
  let destroyed = false

  /** The session ends after this work, even if callers still wait for it. */
  function untilEnded<T>(work: Promise<T>): Promise<T> {
    works.add(work)
    return work.finally(() => works.delete(work))
  }

  async function sendInTries(batch: Batch, tries: unknown[], signal: AbortSignal): Promise<bigint> {
    const end = performance.now() + triesLastMs
    for (;;) {
      try {
        const headers = batch.messages.map((message) => message.headers)
        const sending = keepTraces(headers, () => client.send(batch))
        return offsetOf(batch, await orAbort(sending, signal))
      } catch (error) {
        if (error === signal.reason) throw error
        tries.push(error)
        if (!client.mayPass(error) || performance.now() > end) throw error
        await sleep(pauseMs, signal)
        if (destroyed || signal.aborted) throw error
      }
    }
  }

  function destroy(reason: Error): void {
    destroyed = true
    client.destroy(reason)
  }

  try {
    await orAbort(untilEnded(client.connect()), ...signals)
  } catch (error) {
    destroy(error instanceof Error ? error : new Error(String(error)))
    await ended
    throw error
  }
  return {
    inFlight: 0,
    ended,
    destroy,
    send: (batch, tries, signal) => untilEnded(sendInTries(batch, tries, signal)),
    partitions: (topic) => client.partitions(topic),
    askLeaders: (topic) => client.askLeaders(topic),
    config: (topic, names) => client.config(topic, names),
  }
}

/** A send can resolve although nothing was written, after a leader moved. Only one entry for the partition proves it. */
function offsetOf({ topic, partition }: Batch, written: readonly Written[]): bigint {
  const [entry] = written
  if (written.length === 1 && entry?.topic === topic && entry.partition === partition) return entry.offset
  const places = written.map((each) => `partition ${each.partition} of ${each.topic}`).join(', ')
  throw new Error(`The client resolved without a write to partition ${partition} of ${topic}, but to: ${places || '-'}`)
}

/** Both clients start with the first broker of their list, even if it never answers. */
export function shuffled<T>(list: readonly T[]): T[] {
  return list
    .map((value) => ({ value, at: Math.random() }))
    .sort((a, b) => a.at - b.at)
    .map(({ value }) => value)
}
