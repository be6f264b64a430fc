import type { ReceivedMessage, ReceiverContext } from '@inorder/core'
import { onTestFinished } from 'vitest'
import { redisStreamsReceiver, type RedisStreamsReceiverOptions } from '../src/index.ts'
import { eventually } from './fixture.ts'

/** A receiver of the consumer `billing` that a test connects by hand. */
export interface Replica {
  /** The event id of each message, or why it has none. */
  readonly stored: string[]
  readonly storedAt: (Date | undefined)[]
  readonly batches: number[]
  readonly notices: string[]
  readonly check: () => Promise<void>
  /** Checks and receives until the test ends. Resolves with the error that ends the connection. */
  readonly connect: (beforeStore?: () => unknown) => Promise<unknown>
  readonly until: (count: number) => Promise<string[]>
}

export function replica(
  options: RedisStreamsReceiverOptions,
  more?: Pick<ReceiverContext, 'startAt' | 'owner'>,
): Replica {
  const receiver = redisStreamsReceiver(options)
  const stop = new AbortController()
  const notices: string[] = []
  const context = { name: 'billing', signal: stop.signal, notice: (what: string) => notices.push(what), ...more }
  const stored: string[] = []
  const storedAt: (Date | undefined)[] = []
  const batches: number[] = []
  const connections: Promise<unknown>[] = []
  onTestFinished(async () => {
    stop.abort()
    await Promise.all(connections)
  })
  const check = async (): Promise<void> => receiver.check?.(context)
  return {
    stored,
    storedAt,
    batches,
    notices,
    check,
    connect(beforeStore) {
      async function store(messages: readonly ReceivedMessage[]): Promise<void> {
        await beforeStore?.()
        batches.push(messages.length)
        storedAt.push(...messages.map((message) => message.storedAt))
        stored.push(...messages.map(textOf))
      }
      const ended = check()
        .then(() => receiver.receive({ ...context, store }))
        .catch((error: unknown) => error)
      connections.push(ended)
      return ended
    },
    until: (count) => eventually(`${count} stored messages`, () => stored.length >= count).then(() => stored),
  }
}

function textOf(message: ReceivedMessage): string {
  try {
    return message.decode().eventId
  } catch (error) {
    return (error as Error).message
  }
}
