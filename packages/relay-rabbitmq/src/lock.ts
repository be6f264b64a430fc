import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { orAbort } from '@inorder/core/adapter'
import { noop } from '@inorder/core/internal/kit'
import type { ChannelModel } from 'amqplib'
import { heartbeatOf } from './client-options.ts'
import { type ConnectionSettings } from './connection.ts'

const accessRefused = 403
const resourceLocked = 405
const retryMs = 50
/** The server's own default, and so the longest that it waits when the client disables heartbeats. */
const serverHeartbeatSeconds = 60

/** An exclusive queue, which the server refuses to other connections while the previous one of this publisher lives. */
export interface Lock {
  /** Resolves when this connection holds the lock. Rejects when a signal aborts first. */
  take(model: ChannelModel, signals: readonly AbortSignal[]): Promise<void>
}

/**
 * The lock of one publisher, for all its connections.
 *
 * A server closes a dead connection within three heartbeats. When it refuses the lock for longer, no connection holds
 * it: since 4.2 a cluster keeps the record of an exclusive queue whose node is down, until that node is back. The
 * publisher then takes a lock with another name.
 */
export function createLock({ name: publisher, urls }: ConnectionSettings): Lock {
  const patienceMs = 3000 * Math.max(...urls.map((url) => heartbeatOf(url) || serverHeartbeatSeconds))
  const nextName = (): string => `${publisher}.${randomUUID()}`
  let name = nextName()
  let refusedAt: number | undefined

  return {
    async take(model, signals) {
      for (;;) {
        try {
          await declare(model, name, signals)
          refusedAt = undefined
          return
        } catch (error) {
          const { code } = error as { code?: number }
          const late = signals.some(({ aborted }) => aborted)
          if (code !== resourceLocked && !(late && refusedAt !== undefined))
            throw code === accessRefused ? denied(name, error) : error
          refusedAt ??= performance.now()
          const refusedMs = performance.now() - refusedAt
          if (refusedMs >= patienceMs) {
            name = nextName()
            refusedAt = undefined
          } else if (late) throw held(name, patienceMs - refusedMs, error)
        }
        await delay(retryMs)
      }
    },
  }
}

async function declare(model: ChannelModel, name: string, signals: readonly AbortSignal[]): Promise<void> {
  const channel = await orAbort(model.createChannel(), ...signals)
  channel.on('error', noop)
  await orAbort(channel.assertQueue(name, { exclusive: true, durable: false, autoDelete: true }), ...signals)
}

function denied(name: string, cause: unknown): Error {
  const what = `This user may not declare the queue ${name}, which the publisher uses as a lock`
  return new Error(`${what}. Grant the configure permission on queues of that name, or set fence: 'none'`, { cause })
}

function held(name: string, leftMs: number, cause: unknown): Error {
  const what = `The previous connection of this publisher still has its lock, the queue ${name}`
  return new Error(`${what}. The publisher takes another lock in ${Math.ceil(leftMs / 1000)} s at the latest`, {
    cause,
  })
}
