import type { ReceivedMessage, Receiver } from '@inorder/core'
import type { TestContext } from 'vitest'

interface Connection {
  /** For each call of `store`: event ids, and the value of other records. */
  readonly batches: string[][]
  readonly ids: () => string[]
  readonly storedAt: (Date | undefined)[]
  readonly notices: string[]
  /** Resolves with the error of `receive`. */
  readonly ended: Promise<unknown>
  readonly stop: () => Promise<unknown>
}

function idOf(message: ReceivedMessage): string {
  try {
    return message.decode().eventId
  } catch {
    return String((message.raw as { value: unknown }).value)
  }
}

/** Connects a receiver until the test ends, and records what it stores and reports. */
export function connect(
  { onTestFinished }: TestContext,
  receiver: Receiver,
  name: string,
  wait: (signal: AbortSignal) => unknown = () => undefined,
): Connection {
  const stopping = new AbortController()
  const { signal } = stopping
  const batches: string[][] = []
  const storedAt: (Date | undefined)[] = []
  async function store(messages: readonly ReceivedMessage[]): Promise<void> {
    batches.push(messages.map(idOf))
    storedAt.push(...messages.map((message) => message.storedAt))
    await wait(signal)
    signal.throwIfAborted()
  }
  const notices: string[] = []
  const notice = (what: string): void => void notices.push(what)
  const damage = async (what: string): Promise<void> => notice(`damage: ${what}`)
  const ended = receiver.receive({ name, store, signal, notice, damage }).catch((error: unknown) => error)
  const stop = (): Promise<unknown> => {
    stopping.abort(new Error('stopped'))
    return ended
  }
  onTestFinished(async () => {
    await stop()
  })
  return { batches, ids: () => batches.flat(), storedAt, notices, ended, stop }
}
