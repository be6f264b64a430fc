import type { ReceiverContext, ReceiverSource, SourceStart } from '@inorder/core'
import { idAt, positionOf, timeOf } from './entry-id.ts'
import type { Link } from './link.ts'
import { groupIn, idBefore } from './stream-check.ts'
import { streamFunctions } from './take.ts'
import { fieldsOf } from './trimmed.ts'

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

/** It does not matter who created the group, because that may have been another replica, or this replica before a crash. */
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

/** Runs XGROUP SETID with ARGV for the stream KEYS[1], unless another replica has begun to read in the meantime. */
const moveUnreadScript = `${streamFunctions}
for _, flat in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
  if flat[2] == ARGV[1] and named(flat)['last-delivered-id'] == '0-0' then redis.call('XGROUP', 'SETID', KEYS[1], unpack(ARGV)) end
end
`

/** Moves a group that has read nothing past the removed entries, so that they are no damage. Resolves with whether there are any. */
export async function passRemoved(link: Link, group: string, stream: string): Promise<boolean> {
  const reply = (await link.call('XINFO', ['STREAM', stream])) as unknown[]
  const about = fieldsOf(reply.map((each) => (Buffer.isBuffer(each) ? String(each) : each)))
  const first = about.get('first-entry') as [Buffer] | null
  const id = first ? idAt(positionOf(String(first[0])) - 1n) : String(about.get('last-generated-id'))
  // Redis 6 has no count, so only an emptied stream shows that entries were removed.
  const removed = Number(about.get('entries-added')) - Number(about.get('length'))
  if (first ? !(removed > 0) : id === '0-0') return false
  await link.call('EVAL', [moveUnreadScript, 1, stream, group, id, ...(removed > 0 ? ['ENTRIESREAD', removed] : [])])
  return true
}
