import { randomUUID } from 'node:crypto'
import type { Publisher } from '@inorder/core'
import { addressOf } from './connection.ts'
import type { Session, SessionSettings } from './session.ts'

const notFound = 404
/** A relay that drains once a week still finds its queue, and those that test suites leave behind go away. */
const expiresMs = 8 * 24 * 3_600_000

/**
 * The id of a virtual host is the name of an empty queue. A client cannot list queues, so it looks up those that its group knows, and
 * creates a queue if none is there. RabbitMQ logs an error only for a missing queue, which means another broker or a broker that was wiped.
 *
 * With `fence: 'none'` the user may lack the permission to create a queue, so only the hosts count.
 */
export function createIdentity(
  { name, urls, fence }: SessionSettings,
  current: () => Session | undefined,
): NonNullable<Publisher['identity']> {
  const hosts = (): string[] => urls.map((url) => addressOf(url).replaceAll(/^\w+:\/\/|:\d+(?=\/|$)|\/(%2f)?$/gi, ''))
  /** The outboxes of `relayMany` share one queue, also if they ask at the same time. */
  let own: Promise<string | undefined> = Promise.resolve(undefined)

  async function ensure(session: Session, queue: string | undefined): Promise<string> {
    if (queue !== undefined && (await has(session, queue))) return queue
    const created = `${name}.broker.${randomUUID()}`
    await session.createEmptyQueue(created, expiresMs)
    return created
  }

  async function id(known: readonly string[]): Promise<string | undefined> {
    const session = current()
    // A blocked connection answers nothing.
    if (session === undefined || session.blocked !== undefined) return undefined
    for (const queue of known) if (queue.includes('.broker.') && (await has(session, queue))) return queue
    own = own.catch(() => undefined).then((queue) => ensure(session, queue))
    return own
  }

  return fence === 'none' ? { hosts } : { hosts, id }
}

function has(session: Session, queue: string): Promise<boolean> {
  return session.checkQueue(queue).then(
    () => true,
    (error: unknown) => {
      if ((error as { code?: number }).code === notFound) return false
      throw error
    },
  )
}
