import { OutboxError, type WaitingMessages } from '@inorder/core'
import { type Link, replyOf } from './link.ts'
import type { ReceiverSettings } from './receiver-options.ts'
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

/**
 * Checks one server and its streams. What this user may not read counts as safe.
 *
 * @throws OutboxError QUEUE_UNSAFE
 */
export async function mustBeSafe(
  link: Link,
  { group, shards }: { readonly group: string; readonly shards: number },
  { streams, others }: { readonly streams: readonly string[]; readonly others: readonly string[] },
): Promise<void> {
  const ask = (command: string, ...args: string[]): Promise<unknown> =>
    link.call(command, args).catch((error: unknown) => {
      if (replyOf(error) === '') throw error
    })
  // Managed servers refuse CONFIG, but answer INFO.
  const memory = streams.length === 0 ? '' : String(await ask('INFO', 'memory'))
  const policy = /^maxmemory_policy:(allkeys-\S+)/m.exec(memory)?.[1]
  if (policy !== undefined && !/^maxmemory:0\s/m.test(memory))
    refuse(
      `maxmemory-policy is ${policy}, so a full Redis deletes whole streams with their unread entries`,
      'Run CONFIG SET maxmemory-policy noeviction',
    )
  for (const stream of streams) {
    if (Number(await ask('PTTL', stream)) >= 0)
      refuse(
        `The stream ${stream} has a time to live, so Redis will delete its unread entries`,
        `Run PERSIST ${stream}`,
      )
  }
  for (const stream of others) {
    if (!(Number(await ask('EXISTS', stream)) > 0)) continue
    const [newest] = ((await ask('XREVRANGE', stream, '+', '-', 'COUNT', '1')) ?? []) as [Buffer][]
    if (newest === undefined) continue
    const own = groupIn((await ask('XINFO', 'GROUPS', stream)) ?? [], group)
    if (own?.get('pending') === '0' && own.get('last-delivered-id') === String(newest[0])) continue
    refuse(
      `The stream ${stream} has unread entries, and a receiver with shards: ${shards} does not read it`,
      'Set shards to the number of the publisher. If the stream is left from an earlier number, read it to its end or delete it',
    )
  }
}

/** A new group begins at the first entry. An existing one stays as it is. Resolves with whether the group existed. */
export async function createGroup(link: Link, group: string, stream: string): Promise<boolean> {
  // A full Redis refuses XGROUP CREATE even for a group that exists.
  const exists = await link.call('XPENDING', [stream, group, '-', '+', 1]).then(
    () => true,
    (error: unknown) => {
      if (replyOf(error).startsWith('NOGROUP')) return false
      throw error
    },
  )
  if (exists) return true
  await link.call('XGROUP', ['CREATE', stream, group, '0', 'MKSTREAM']).catch((error: unknown) => {
    if (!replyOf(error).startsWith('BUSYGROUP')) throw error
  })
  return false
}

/** Whether a stream has never had an entry. False if Redis does not say. */
export async function isUnused(link: Link, stream: string): Promise<boolean> {
  const about = (await link.call('XINFO', ['STREAM', stream]).catch(() => [])) as unknown[]
  return fieldsOf(about.map((each) => (Array.isArray(each) ? '' : String(each)))).get('last-generated-id') === '0-0'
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
function groupIn(reply: unknown, group: string): Map<unknown, unknown> | undefined {
  return (reply as unknown[][]).map((flat) => fieldsOf(flat.map(String))).find((each) => each.get('name') === group)
}

function refuse(what: string, fix: string): never {
  throw new OutboxError('QUEUE_UNSAFE', `${what}. ${fix}.`)
}
