import type { BrokerMessage, ReceivedMessage } from '@inorder/core'
import { rawBytes } from '@inorder/core/adapter'
import type { Delivery } from './delivery.ts'

/** A message of another producer. */
interface ForeignMessage extends Partial<Pick<BrokerMessage, 'key' | 'headers'>> {
  readonly destination: string
  readonly foreign: string | Uint8Array
}

/** The replicas of one consumer that read the same destinations. */
export interface Group {
  /** Whether a message waits that no replica has acknowledged. */
  hasMessages(): boolean
  /** False while a replica has a batch: the next one would leave a gap. */
  canTake(): boolean
  take(): Batch
}

interface Batch {
  readonly messages: readonly ReceivedMessage[]
  acknowledge(): void
  /** Lets the next replica take a batch: this one again, unless it was acknowledged. */
  release(): void
}

/** The messages that consumers receive, and how far each consumer has acknowledged them. */
export interface MessageLog {
  append(message: Delivery | ForeignMessage): void
  /** A new group starts at the oldest message since `startAt`. Without destinations it reads all. */
  join(name: string, destinations: readonly string[] | undefined, startAt?: Date): Group
  /** False for a consumer that has not connected yet, because its destinations are unknown. */
  isReceivedBy(name: string): boolean
  clear(): void
}

const batchSize = 100

export function messageLog(): MessageLog {
  const consumers = new Map<string, Map<string, Group>>()
  let messages: (Delivery | ForeignMessage)[] = []
  let times: number[] = []
  /** Positions continue after `clear`, so that equal foreign messages stay distinct. */
  let cleared = 0

  function createGroup(destinations: readonly string[] | undefined, startMs = 0): Group {
    let position = cleared + times.filter((time) => time < startMs).length
    let isTaken = false

    function* unacknowledged(): Generator<[number, Delivery | ForeignMessage]> {
      for (let at = Math.max(position, cleared); ; at++) {
        const message = messages[at - cleared]
        if (message === undefined) return
        if (destinations?.includes(message.destination) ?? true) yield [at, message]
      }
    }

    const hasMessages = (): boolean => unacknowledged().next().done !== true
    return {
      hasMessages,
      canTake: () => !isTaken && hasMessages(),
      take() {
        const taken: ReceivedMessage[] = []
        let end = position
        for (const [at, message] of unacknowledged()) {
          end = at + 1
          if (taken.push(received(at, message)) === batchSize) break
        }
        isTaken = true
        return { messages: taken, acknowledge: () => void (position = end), release: () => void (isTaken = false) }
      },
    }
  }

  return {
    append(message) {
      messages.push(message)
      times.push(Date.now())
    },
    join(name, destinations, startAt) {
      const groups = consumers.getOrInsert(name, new Map())
      const selection = JSON.stringify(destinations?.toSorted() ?? null)
      return groups.getOrInsertComputed(selection, () => createGroup(destinations, startAt?.getTime()))
    },
    isReceivedBy(name) {
      const groups = consumers.get(name)
      return groups !== undefined && ![...groups.values()].some((group) => group.hasMessages())
    },
    clear() {
      cleared += messages.length
      messages = []
      times = []
    },
  }
}

function received(position: number, message: Delivery | ForeignMessage): ReceivedMessage {
  if (!('foreign' in message)) return { raw: message, decode: () => message }
  const { foreign: body, ...others } = message
  return {
    raw: { ...others, position, body },
    decode() {
      throw new Error('Not an event of an outbox: it was added with addForeign')
    },
  }
}

export function messageOf(raw: object): BrokerMessage | undefined {
  if (!('destination' in raw && 'body' in raw)) return undefined
  const {
    destination,
    key = null,
    headers = {},
    body,
    position,
  } = raw as ForeignMessage & { position: number; body: unknown }
  return { topic: destination, key, headers, body: rawBytes(body), position: String(position) }
}
