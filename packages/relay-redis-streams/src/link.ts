import { orAbort } from '@inorder/core/adapter'
import { longestTimerMs, reasonOf } from '@inorder/core/internal/kit'
import { ReplyError } from 'ioredis'
import { findSlots, redirectOf } from './cluster.ts'
import { type Address, describe } from './connection.ts'
import type { ReceiverSettings } from './receiver-options.ts'
import { destroy, openConnection } from './session.ts'
import { slotOf } from './slot.ts'

/** A node of a cluster. Undefined is the one server of the connection options. */
export type Place = Required<Address> | undefined

/** A connection of a receiver, for one command at a time. It follows a stream that moves to another node. */
export interface Link {
  /**
   * The reply, with Buffers for all texts. `blockMs` is how long the command itself may wait.
   *
   * @throws Error that names the server. Its cause is the reply, if there is one.
   */
  call(command: string, args: readonly (string | number)[], blockMs?: number): Promise<unknown>
  close(): void
}

/** Nodes that disagree about a slot would send a command in circles. */
const mostRedirects = 3

export async function openLink(settings: ReceiverSettings, place: Place, signal: AbortSignal): Promise<Link> {
  const { where, name, connectTimeoutMs } = settings
  const open = async (at: Place) => {
    const redis = await openConnection(settings, at, `${name}-receiver`, [signal], (ready) => Promise.resolve(ready))
    const silence = new AbortController()
    redis.stream.on('timeout', () =>
      silence.abort(new Error(`no answer for ${connectTimeoutMs} ms (connectTimeoutMs)`)),
    )
    return { redis, at, silent: silence.signal }
  }
  let current = await open(place)
  let asking = false

  async function call(command: string, args: readonly (string | number)[], blockMs = 0): Promise<unknown> {
    for (let redirects = 0; ; redirects++) {
      const { redis, at, silent } = current
      // The socket's own timer, because a large reply may take longer while its bytes arrive.
      redis.stream.setTimeout(Math.min(connectTimeoutMs + blockMs, longestTimerMs))
      try {
        if (asking) redis.asking().catch(() => undefined)
        return await orAbort(redis.callBuffer(command, ...args), signal, silent)
      } catch (cause) {
        signal.throwIfAborted()
        const redirect = cause instanceof ReplyError ? redirectOf(settings, reasonOf(cause), at) : undefined
        if (redirect === undefined || redirects === mostRedirects)
          throw new Error(`Receiving from ${describe(where, at)}: ${reasonOf(cause)}${hintAt(cause, at)}`, { cause })
        destroy(redis)
        current = await open(redirect.at)
        asking = redirect.asking
      } finally {
        redis.stream.setTimeout(0)
      }
    }
  }

  return { call, close: () => destroy(current.redis) }
}

function hintAt(cause: unknown, at: Place): string {
  const isCluster = at === undefined && /^(MOVED|ASK) /.test(reasonOf(cause))
  return isCluster ? '. The server is a node of a cluster: set connection: { cluster: [{ host, port }] }' : ''
}

/** The text of the server's reply in an error of `call`. Empty for every other error. */
export function replyOf(error: unknown): string {
  return error instanceof Error && error.cause instanceof ReplyError ? reasonOf(error.cause) : ''
}

/** Finds the current node of each stream. It remembers the nodes, because those of the options may be down next time. */
export function createLocator(settings: ReceiverSettings): (signal: AbortSignal) => Promise<(stream: string) => Place> {
  const { cluster } = settings.where
  let known: readonly Required<Address>[] = []
  return async (signal) => {
    if (cluster === undefined) return () => undefined
    const ranges = await findSlots(settings, [...known, ...cluster], [signal])
    known = ranges.map(({ at }) => at)
    return (stream) => {
      const slot = slotOf(stream)
      // Any node answers for a slot without an owner, with CLUSTERDOWN.
      return ranges.find(({ first, last }) => first <= slot && slot <= last)?.at ?? known[0] ?? cluster[0]
    }
  }
}
