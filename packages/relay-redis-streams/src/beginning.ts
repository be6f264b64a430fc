import type { ReceiverContext, ReceiverSource, SourceStart } from '@inorder/core'
import { idAt, positionOf, timeOf } from './entry-id.ts'
import type { Link } from './link.ts'
import { groupIn, idBefore } from './stream-check.ts'

/** Where a group stands in one shard. */
export interface ShardStart {
  readonly stream: string
  readonly delivered: bigint
  /** Whether a group that was created now would stand at the same place. */
  readonly isAsNew: boolean
  readonly hasEntries: boolean
}

export function sourceOf(base: string): ReceiverSource {
  return { broker: 'redis', name: base }
}

/** It does not matter who created the group, because that may have been another replica, or this one before a crash. */
export async function shardStartOf(
  link: Link,
  { name, startAt }: ReceiverContext,
  stream: string,
): Promise<ShardStart> {
  const firstAfter = async (id: string): Promise<string | undefined> =>
    ((await link.call('XRANGE', [stream, `(${id}`, '+', 'COUNT', 1])) as [Buffer][])[0]?.[0].toString()
  const group = groupIn(await link.call('XINFO', ['GROUPS', stream]), name)
  const last = (group?.get('last-delivered-id') ?? '0-0') as string
  const [delivered, next] = [positionOf(last), await firstAfter(last)]
  const start = startAt === undefined ? 0n : positionOf(await idBefore(link, stream, startAt))
  const isAsNew = delivered <= start && (next === undefined || positionOf(next) > start)
  return { stream, delivered, isAsNew, hasEntries: next !== undefined }
}

export function sourceStartOf(shards: readonly ShardStart[], startAt: Date | undefined): SourceStart {
  if (startAt !== undefined && shards.every(({ isAsNew }) => isAsNew)) return { at: 'time', time: startAt }
  const newest = shards.reduce((most, { delivered }) => (delivered > most ? delivered : most), 0n)
  if (newest > 0n) return { at: 'position', time: timeOf(idAt(newest)) }
  return { at: 'oldest', hasMessages: shards.some(({ hasEntries }) => hasEntries) }
}
