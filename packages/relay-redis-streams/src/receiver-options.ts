import {
  acceptOption,
  fillDefaults,
  flagOption,
  listOption,
  nameOption,
  optionProblems,
  refuseProblems,
  required,
  type Risks,
  textOption,
} from '@inorder/core/adapter'
import { type TableOf, warnOfIgnored } from '@inorder/core/internal/kit'
import { addressTable, whereOf } from './address.ts'
import type { Connection, Where } from './connection.ts'
import { duration, shardCount } from './options.ts'
import { shardsOf } from './record.ts'

export interface RedisStreamsReceiverOptions {
  /**
   * The URL of Redis, which begins with `redis://` or `rediss://`, or the path of a socket. You must set either `url` or
   * `connection`.
   */
  readonly url?: string
  /** Use this instead of `url` for Sentinel or a cluster. It takes any form that `redisStreamsPublisher` accepts. */
  readonly connection?: Connection
  /**
   * The stream to read, or a list of streams. A stream has the name of its topic, unless you set the publisher's option
   * `stream`.
   */
  readonly stream: string | readonly string[]
  /**
   * Set this to the `shards` of the publisher, up to 16,384. Every replica of the consumer reads all shards. In a Redis
   * cluster, each shard needs a connection. Default: 1.
   */
  readonly shards?: number
  /**
   * If true, the receiver removes the entries that all consumer groups of the stream have acknowledged, about every 5
   * seconds. Turn it on to keep streams from growing without a limit. A group that you add later, or a client that reads
   * without a group, misses the removed entries. A consumer whose database you restore from a backup cannot read them again
   * either, so it reports damage and needs the command `repair`. Default: `false`.
   */
  readonly trimRead?: boolean
  /**
   * The consumer refuses to read from Redis if a setting there can lose events. If you cannot change such a setting and
   * accept the risk, list it here. The error `QUEUE_UNSAFE` tells you which value to add. Default: none.
   */
  readonly accept?: readonly ('eviction' | 'expiry')[]
  /**
   * The name of the receiver in logs and in the output of `CLIENT LIST`. It can contain letters, digits, `.`, `_` and `-`.
   * Default: `'redis-streams'`.
   */
  readonly name?: string
  /**
   * How long each step of opening a connection may take, and how long the receiver waits for an overdue answer from Redis, in
   * milliseconds. Default: 5 seconds.
   */
  readonly connectTimeoutMs?: number
}

export type Risk = NonNullable<RedisStreamsReceiverOptions['accept']>[number]

export const risks: Risks<Risk> = {
  eviction: 'a full Redis loses unread events',
  expiry: 'events that are unread when the stream expires are lost',
}

export interface ReceiverSettings {
  readonly where: Where
  readonly name: string
  /** The names before sharding. */
  readonly bases: readonly string[]
  readonly shards: number
  /** Every shard of every name. */
  readonly streams: readonly string[]
  readonly connectTimeoutMs: number
}

const streamName = textOption({ maxBytes: 1024 })

export const redisReceiverTable: TableOf<RedisStreamsReceiverOptions, 'url' | 'connection' | 'trimRead'> = {
  ...addressTable,
  stream: required({
    check: (value) => (Array.isArray(value) ? listOption(streamName) : streamName).check(value),
    example: "'orders'",
  }),
  shards: { ...shardCount, default: 1 },
  trimRead: flagOption(),
  accept: acceptOption(risks),
  name: { ...nameOption(), default: 'redis-streams' },
  connectTimeoutMs: { ...duration, default: 5000 },
}

/** @throws OutboxError OPTIONS_INVALID with one problem per option. */
export function receiverSettingsOf(options: RedisStreamsReceiverOptions): ReceiverSettings {
  const problems = optionProblems(options, redisReceiverTable)
  const where = whereOf(options, problems, 'url')
  refuseProblems('redisStreamsReceiver', problems)
  warnOfIgnored('redisStreamsReceiver', where.ignored)
  const { stream, shards, name, connectTimeoutMs } = fillDefaults(options, redisReceiverTable)
  const bases = [...new Set([stream].flat())]
  return { where, name, bases, shards, streams: bases.flatMap((base) => shardsOf(base, shards)), connectTimeoutMs }
}
