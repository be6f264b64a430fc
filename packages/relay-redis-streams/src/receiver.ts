import { setMaxListeners } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { OutboxError, type Receiver, type ReceiverContext, type WaitingMessages } from '@inorder/core'
import { lossAdvice, orAbort, sleep } from '@inorder/core/adapter'
import { firstAbort, noop, reasonOf } from '@inorder/core/internal/kit'
import { passRemoved, type ShardStart, shardStartOf, sourceOf, sourceStartOf } from './beginning.ts'
import { nameOf } from './connection.ts'
import { follow } from './follow.ts'
import { GroupClaims } from './group-claims.ts'
import { createLocator, type Link, openLink, type Place, replyOf } from './link.ts'
import { messageOf } from './received-message.ts'
import { receiverSettingsOf, type RedisStreamsReceiverOptions } from './receiver-options.ts'
import { shardsOf } from './record.ts'
import {
  createGroup,
  isUnused,
  mustBeSafe,
  mustHaveShards,
  otherShardsOf,
  unreadIn,
  waitingIn,
} from './stream-check.ts'
import { trimRead } from './trim-read.ts'

/** Redis serves no other client while the script looks at the streams of a connection. */
const streamsOfConnection = 64
/** How long the other connections continue after one has failed. So a node that is down does not stop all shards. */
const outliveMs = 3000
/** The publisher may create its streams after the start, so the check repeats, with pauses that double up to this. */
const longestCheckPauseMs = 30_000
const trimEveryMs = 5000
const afterLoss = `The receiver creates both again, but a deleted stream has lost its unread entries. ${lossAdvice}`

/**
 * The Redis side of `createConsumer`. It reads streams in a consumer group, which by default has the consumer's name and
 * begins at the first entry. Any number of replicas can run.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const receiver = redisStreamsReceiver({ url: 'redis://localhost:6379', stream: 'orders' })
 */
export function redisStreamsReceiver(options: RedisStreamsReceiverOptions): Receiver {
  const settings = receiverSettingsOf(options)
  const { streams, shards } = settings
  const others = otherShardsOf(settings)
  const shardNames = new Map(
    settings.bases.flatMap((base) => shardsOf(base, shards).map((stream, index) => [stream, { base, index }] as const)),
  )
  const locate = createLocator(settings)
  // A cluster refuses a command with streams of several slots.
  let together = settings.where.cluster === undefined ? streamsOfConnection : 1
  /** By stream without an entry: ends the notice about it. */
  const firstEntries = new Map<string, AbortController>()
  /** Each group that a check has found or created, with its stream. */
  const known = new Set<string>()
  const claims = new GroupClaims()

  async function withLink<T>(place: Place, signal: AbortSignal, use: (link: Link) => Promise<T>): Promise<T> {
    const link = await openLink(settings, place, signal)
    try {
      return await use(link)
    } finally {
      link.close()
    }
  }

  async function nodesOf(
    all: readonly string[],
    signal: AbortSignal,
  ): Promise<{ place: Place; isHere: (stream: string) => boolean }[]> {
    const placeOf = await locate(signal)
    const nodeOf = (stream: string): string => nameOf(placeOf(stream) ?? { host: '', port: 0 })
    const nodes = new Map(all.map((stream) => [nodeOf(stream), placeOf(stream)]))
    return [...nodes].map(([node, place]) => ({ place, isHere: (stream) => nodeOf(stream) === node }))
  }

  /** On its own connections, because those that read are blocked. */
  async function count(group: string, signal: AbortSignal): Promise<WaitingMessages[] | undefined> {
    const counts: (WaitingMessages | undefined)[] = []
    for (const { place, isHere } of await nodesOf(streams, signal))
      await withLink(place, signal, async (link) => {
        for (const stream of streams.filter(isHere)) {
          counts.push(await waitingIn(link, group, stream))
          const used = firstEntries.get(stream)
          if (used?.signal.aborted === false && !(await isUnused(link, stream))) used.abort()
        }
      })
    return counts.every((each) => each !== undefined) ? counts : undefined
  }

  /** Calls `use` for each server with those of `all` that it has. Only a refusal or the failure of all servers rejects. */
  async function onEachNode<T>(
    all: readonly string[],
    signal: AbortSignal,
    use: (link: Link, own: readonly string[]) => Promise<T>,
  ): Promise<T[]> {
    const outcomes = await Promise.allSettled(
      (await nodesOf(all, signal)).map(({ place, isHere }) =>
        withLink(place, signal, (link) => use(link, all.filter(isHere))),
      ),
    )
    signal.throwIfAborted()
    const errors = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason as Error] : []))
    const error = errors.find(isRefusal) ?? (errors.length === outcomes.length ? errors[0] : undefined)
    if (error !== undefined) throw error
    return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
  }

  async function check(context: Omit<ReceiverContext, 'store'>): Promise<void> {
    const { signal } = context
    const isOther = new Set(others)
    const left = await onEachNode([...streams, ...others], signal, async (link, here) => {
      await mustBeSafe(
        link,
        here.filter((stream) => !isOther.has(stream)),
        options.accept ?? [],
      )
      return unreadIn(
        link,
        context,
        here.filter((stream) => isOther.has(stream)),
      )
    })
    if (left.flat().length === 0) return
    const own = await onEachNode(streams, signal, (link, here) => unreadIn(link, context, here))
    mustHaveShards(settings, own.flat(), left.flat())
  }

  /** Resolves with the streams that have never had an entry. */
  async function createGroups(context: Omit<ReceiverContext, 'store'>): Promise<Set<string>> {
    const { name: group, signal, notice, damage } = context
    const unused = new Set<string>()
    await onEachNode(streams, signal, async (link, own) => {
      for (const stream of own) {
        const existed = await createGroup(link, context, stream).catch((error: unknown) => {
          throw explained(error, group, [stream])
        })
        if (!existed && known.has(`${group} ${stream}`))
          await (damage ?? notice)?.(`${lossOf(stream, group)}.`, `${afterLoss}.`)
        known.add(`${group} ${stream}`)
        await claims.claim(link, context, stream)
        if (await isUnused(link, stream)) unused.add(stream)
      }
    })
    return unused
  }

  /** A mistyped name would receive nothing, silently. */
  async function prepare(context: Omit<ReceiverContext, 'store'>): Promise<void> {
    const { name, owner = name, notice } = context
    await check(context)
    const unused = await createGroups(context)
    const fix = 'That is normal before its first event. Otherwise correct the option stream.'
    for (const base of settings.bases) {
      const own = shardsOf(base, shards)
      if (!own.every((stream) => unused.has(stream))) continue
      const used = firstEntries.get(own[0] ?? '') ?? new AbortController()
      for (const stream of own) firstEntries.set(stream, used)
      notice?.(`The stream ${base} had no entry yet when the consumer ${owner} connected.`, fix, used.signal)
    }
  }

  async function claimAgain(context: ReceiverContext): Promise<void> {
    const unclaimed = streams.filter((stream) => claims.isRefused(context, stream))
    if (unclaimed.length === 0) return
    await onEachNode(unclaimed, context.signal, async (link, own) => {
      for (const stream of own) await claims.claim(link, context, stream)
    })
  }

  /** Rejects with a refusal. The connections that read report other faults. */
  async function keepChecking(context: ReceiverContext): Promise<never> {
    for (let pauseMs = 1000; ; pauseMs = Math.min(2 * pauseMs, longestCheckPauseMs)) {
      await delay(pauseMs, undefined, { signal: context.signal })
      try {
        await check(context)
        await claimAgain(context)
      } catch (error) {
        if (isRefusal(error)) throw error
      }
    }
  }

  /** The connections that read report a server that is down. */
  async function keepTrimming({ signal, notice }: ReceiverContext): Promise<void> {
    while (await sleep(trimEveryMs, signal))
      await onEachNode(streams, signal, async (link, own) => {
        for (const stream of own)
          await trimRead(link, stream).catch((error: unknown) => {
            if (replyOf(error) === '') throw error
            notice?.(
              `The receiver cannot trim its streams: ${replyOf(error)}.`,
              'Allow its user XTRIM, or remove trimRead.',
            )
          })
      }).catch(noop)
  }

  async function beginSources(context: ReceiverContext): Promise<void> {
    const { begin, startAt, signal } = context
    if (begin === undefined) return
    const starts = new Map<string, ShardStart>()
    await onEachNode(streams, signal, async (link, own) => {
      for (const stream of own) starts.set(stream, await shardStartOf(link, context, stream))
    })
    for (const base of settings.bases) {
      const own = shardsOf(base, shards).flatMap((stream) => starts.get(stream) ?? [])
      const isNew = own.length > 0 && (await orAbort(begin(sourceOf(base), sourceStartOf(own, startAt)), signal))
      const unread = own.filter(({ delivered }) => delivered === 0n).map(({ stream }) => stream)
      if (isNew && unread.length > 0) await beginAfterRemoved(context, base, unread)
    }
  }

  /** Entries that were removed before a consumer first read a stream are not a loss of the broker. */
  async function beginAfterRemoved(context: ReceiverContext, base: string, unread: readonly string[]): Promise<void> {
    const { name, owner = name, signal, notice } = context
    const logged = new AbortController()
    await onEachNode(unread, signal, async (link, own) => {
      for (const stream of own)
        if (await passRemoved(link, name, stream))
          notice?.(
            `Redis had removed the oldest entries of the stream ${base} before the consumer ${owner} began to read it.`,
            'If the consumer needs those events, give it its past with the command backfill.',
            logged.signal,
          )
    })
    logged.abort()
  }

  async function receive(context: ReceiverContext, end: (reason: unknown) => void): Promise<void> {
    const { name, signal } = context
    const placeOf = await locate(signal)
    const lists = Array.from({ length: Math.ceil(streams.length / together) }, (_, index) =>
      streams.slice(index * together, (index + 1) * together),
    )
    const errors: unknown[] = []
    context.countWith?.(async (limit) => {
      if (errors.length > 0) throw errors[0]
      return count(name, limit)
    })
    await beginSources(context)
    const layout = { shards: shardNames, connections: lists.length, trimsRead: options.trimRead === true }
    const following = lists.map(async (list) => {
      try {
        await withLink(placeOf(list[0] ?? ''), signal, (link) => follow(link, list, context, layout))
      } catch (error) {
        // One address can hide a cluster, as with ElastiCache Serverless.
        if (replyOf(error).startsWith('CROSSSLOT')) together = 1
        if (errors.push(explained(error, name, list)) < lists.length) await sleep(outliveMs, signal)
        end(errors[0])
      }
    })
    await Promise.all([
      ...following,
      keepChecking(context).catch(end),
      options.trimRead === true ? keepTrimming(context) : Promise.resolve(),
    ])
    signal.throwIfAborted()
  }

  return {
    name: settings.name,
    hasHistory: true,
    sources: settings.bases.map(sourceOf),
    messageOf,
    check: (context) => scoped(context.signal, (signal) => prepare({ ...context, signal })),
    receive: (context) =>
      scoped(context.signal, (signal, end) => receive({ ...context, signal }, end)).catch((error: unknown) => {
        if (!context.signal.aborted) throw error
      }),
  }
}

/** Runs `work` with a signal that it can abort itself, and on which every shard may listen. */
async function scoped(
  outer: AbortSignal,
  work: (signal: AbortSignal, end: (reason: unknown) => void) => Promise<void>,
): Promise<void> {
  const ending = new AbortController()
  const scope = firstAbort([outer, ending.signal])
  setMaxListeners(0, scope.signal)
  try {
    await work(scope.signal, (reason) => ending.abort(reason))
  } finally {
    scope.release()
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof OutboxError && error.code === 'QUEUE_UNSAFE'
}

/** Redis names neither the stream nor the remedy. */
function explained(cause: unknown, group: string, streams: readonly string[]): unknown {
  const reply = replyOf(cause)
  if (reply.includes('WRONGTYPE'))
    return new Error(`${reasonOf(cause)}. Delete the key ${streams.join(' or ')}, or correct the option stream`, {
      cause,
    })
  if (!reply.includes('NOGROUP')) return cause
  const [, stream = streams.join(' or ')] = /No such key '(.*)' or consumer group/.exec(reply) ?? []
  return new Error(`${lossOf(stream, group)}. ${afterLoss}`, { cause })
}

function lossOf(stream: string, group: string): string {
  return `The stream ${stream} or its group ${group} no longer exists`
}
