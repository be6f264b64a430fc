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
  type TableOf,
  textOption,
  warnOfIgnored,
} from '@inorder/core/adapter'
import { addressTable, whereOf } from './address.ts'
import type { Connection, Where } from './connection.ts'
import { duration, shardCount } from './options.ts'
import { shardsOf } from './record.ts'

export interface RedisStreamsReceiverOptions {
  /** Address of Redis: `redis://`, `rediss://` or the path of a socket. Required, unless `connection` is set. */
  readonly url?: string
  /** Address of Redis in any form that the publisher takes, such as Sentinel or a cluster. Replaces `url`. */
  readonly connection?: Connection
  /** The stream or the streams, as the publisher's option `stream` returns them: by default the topics. Required. */
  readonly stream: string | readonly string[]
  /**
   * The publisher's option `shards`. Default 1, maximum 16,384. Every replica reads all shards. In a cluster each shard
   * costs a connection.
   */
  readonly shards?: number
  /**
   * Whether to remove the entries that every group of a stream has acknowledged, about every 5 s. Default false. A group that is
   * created later, and a client without a group, miss them.
   */
  readonly trimRead?: boolean
  /** Settings of Redis that can lose events, and that you cannot change. Default: the consumer refuses them. */
  readonly accept?: readonly ('eviction' | 'expiry')[]
  /** Name of the receiver in logs and in `CLIENT LIST`: letters, digits, `.`, `_` and `-`. Default `redis-streams`. */
  readonly name?: string
  /**
   * How long opening a connection may take, and how long Redis may be silent when an answer is due, in milliseconds.
   * Default 5,000, minimum 1.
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
