import { OutboxError, type ReceiverContext, type WaitingMessages } from '@inorder/core'
import { acceptAdvice } from '@inorder/core/adapter'
import { type Link, replyOf } from './link.ts'
import { type ReceiverSettings, type Risk, risks } from './receiver-options.ts'
import { shardsOf } from './record.ts'
import { fieldsOf } from './trimmed.ts'

/** Keys spread evenly, so a publisher with more shards soon writes to one of the next few. */
const probedShards = 32

/** Streams that the receiver does not read, and that a publisher with another number of shards would write. */
export function otherShardsOf({ bases, shards, streams }: ReceiverSettings): string[] {
  const own = new Set(streams)
  const others = bases.flatMap((base) => [base, ...shardsOf(base, shards + probedShards)])
  return others.filter((stream) => !own.has(stream))
}

/** Undefined if Redis refuses: what this user may not read counts as safe. */
function ask(link: Link, command: string, ...args: string[]): Promise<unknown> {
  return link.call(command, args).catch((error: unknown) => {
    if (replyOf(error) === '') throw error
  })
}

/**
 * Checks one server and its streams.
 *
 * @throws OutboxError QUEUE_UNSAFE
 */
export async function mustBeSafe(link: Link, streams: readonly string[], accepted: readonly Risk[]): Promise<void> {
  function refuse(risk: Risk, what: string, fix: string): void {
    if (!accepted.includes(risk))
      throw new OutboxError('QUEUE_UNSAFE', `${what}. ${fix}. ${acceptAdvice(risks, [risk])}`)
  }
  // Managed servers refuse CONFIG, but answer INFO.
  const memory = streams.length === 0 ? '' : String(await ask(link, 'INFO', 'memory'))
  const policy = /^maxmemory_policy:(allkeys-\S+)/m.exec(memory)?.[1]
  if (policy !== undefined && !/^maxmemory:0\s/m.test(memory))
    refuse(
      'eviction',
      `maxmemory-policy is ${policy}, so a full Redis deletes whole streams with their unread entries`,
      'Run CONFIG SET maxmemory-policy noeviction',
    )
  for (const stream of streams) {
    if (Number(await ask(link, 'PTTL', stream)) >= 0)
      refuse(
        'expiry',
        `The stream ${stream} has a time to live, so Redis will delete its unread entries`,
        `Run PERSIST ${stream}`,
      )
  }
}

/** A group, and where it begins in a stream that does not have it. */
type Group = Pick<ReceiverContext, 'name' | 'startAt'>

/** A stream with entries that a group has not acknowledged. */
export interface Unread {
  readonly stream: string
  /** The time of the oldest. */
  readonly sinceMs: number
}

export async function unreadIn(link: Link, { name, startAt }: Group, streams: readonly string[]): Promise<Unread[]> {
  const firstId = async (command: string, ...args: string[]): Promise<Buffer | undefined> =>
    ((await ask(link, command, ...args)) as [Buffer][] | undefined)?.[0]?.[0]
  const unread: Unread[] = []
  // Usually none of the streams exists. A cluster refuses to say that in one answer, and is then asked about each.
  if (streams.length > 1 && (await ask(link, 'EXISTS', ...streams)) === 0) return unread
  for (const stream of streams) {
    if (!(Number(await ask(link, 'EXISTS', stream)) > 0)) continue
    const last = groupIn((await ask(link, 'XINFO', 'GROUPS', stream)) ?? [], name)?.get('last-delivered-id')
    const from = typeof last === 'string' ? `(${last}` : String(startAt?.getTime() ?? '-')
    const id =
      (await firstId('XPENDING', stream, name, '-', '+', '1')) ??
      (await firstId('XRANGE', stream, from, '+', 'COUNT', '1'))
    if (id !== undefined) unread.push({ stream, sinceMs: Number.parseInt(String(id), 10) })
  }
  return unread
}

/**
 * Refuses a number of shards that leaves entries unread. After a change from or to one shard, the old number may finish its streams.
 * Other numbers share streams, so their entries mix. Pure.
 *
 * @throws OutboxError QUEUE_UNSAFE
 */
export function mustHaveShards(
  { bases, shards }: ReceiverSettings,
  own: readonly Unread[],
  others: readonly Unread[],
): void {
  const ownMs = Math.min(...own.map(({ sinceMs }) => sinceMs))
  const left = others.find(({ stream, sinceMs }) => sinceMs < ownMs || (shards > 1 && !bases.includes(stream)))
  if (left !== undefined)
    throw new OutboxError(
      'QUEUE_UNSAFE',
      `The stream ${left.stream} has unread entries, and a receiver with shards: ${shards} does not read it. Set shards to the number of the publisher. If the stream is left from an earlier number, first run with that number until it is read.`,
    )
}

/** An existing group stays as it is. Resolves with whether it existed. */
export async function createGroup(link: Link, { name: group, startAt }: Group, stream: string): Promise<boolean> {
  // A full Redis refuses XGROUP CREATE even for a group that exists.
  const exists = await link.call('XPENDING', [stream, group, '-', '+', 1]).then(
    () => true,
    (error: unknown) => {
      if (replyOf(error).startsWith('NOGROUP')) return false
      throw error
    },
  )
  if (exists) return true
  const after = startAt === undefined ? '0' : await idBefore(link, stream, startAt)
  await link.call('XGROUP', ['CREATE', stream, group, after, 'MKSTREAM']).catch((error: unknown) => {
    if (!replyOf(error).startsWith('BUSYGROUP')) throw error
  })
  return false
}

/** Never past the end of the stream, because the clock of Redis may be behind. */
export async function idBefore(link: Link, stream: string, time: Date): Promise<string> {
  if (time.getTime() === 0 || Number(await link.call('EXISTS', [stream])) === 0) return '0'
  const end = await endOf(link, stream)
  if (Number.parseInt(end, 10) < time.getTime()) return end
  const id = `${time.getTime() - 1}-${2n ** 64n - 1n}`
  // Without an older entry, a trim may have passed that time. A group at the very start reports it.
  return ((await link.call('XRANGE', [stream, '-', id, 'COUNT', 1])) as unknown[]).length === 0 ? '0' : id
}

async function endOf(link: Link, stream: string): Promise<string> {
  const about = (await link.call('XINFO', ['STREAM', stream])) as unknown[]
  return String(fieldsOf(about.map((each) => (Array.isArray(each) ? '' : String(each)))).get('last-generated-id'))
}

/** Whether a stream has never had an entry. False if Redis does not say. */
export async function isUnused(link: Link, stream: string): Promise<boolean> {
  return (await endOf(link, stream).catch(() => '')) === '0-0'
}

/** Undefined before Redis 7, and while Redis does not know the lag of the group, as after XDEL. */
export async function waitingIn(link: Link, group: string, stream: string): Promise<WaitingMessages | undefined> {
  const own = groupIn(await link.call('XINFO', ['GROUPS', stream]), group)
  const pending = Number(own?.get('pending'))
  const messages = Number(own?.get('lag')) + pending
  const position = `${String(own?.get('last-delivered-id'))} ${pending}`
  return Number.isNaN(messages) ? undefined : { where: `the stream ${stream}`, messages, position }
}

/** In a reply to XINFO GROUPS. */
export function groupIn(reply: unknown, group: string): Map<unknown, unknown> | undefined {
  return (reply as unknown[][]).map((flat) => fieldsOf(flat.map(String))).find((each) => each.get('name') === group)
}
