import type { OutboxEvent } from '../../contract/event.ts'
import { publishMany } from './publish-many.ts'
import type { Publisher, PublishMany, RunResult } from '../../contract/publisher.ts'

/** What a wrapper changes. Members other than `around` replace the members of the inner publisher. */
export interface PublisherWrapper extends Partial<Omit<Publisher, 'publish' | 'many'>> {
  /** Runs for each batch. It must call `send` once, which publishes the batch, and resolve with its result. */
  readonly around: (batch: readonly OutboxEvent[], send: () => Promise<RunResult>) => Promise<RunResult>
}

/** The symbol is global because a process can load core twice, as an ES module and as CommonJS. */
const innermostKey = Symbol.for('inorder.innermostPublisher')

/**
 * Returns a publisher that runs your code around each batch, and passes every other member on to `inner`. Unlike
 * `{ ...inner, publish }`, it keeps `many` and the methods of a class. Relays treat all wrappers of one publisher as one
 * connection, so only the last relay that stops calls `close`.
 */
export function wrapPublisher(inner: Publisher, { around, ...replaced }: PublisherWrapper): Publisher {
  const publish: Publisher['publish'] = (batch, signal) => around(batch, () => inner.publish(batch, signal))
  const { many } = inner
  const wrapper: Partial<Publisher> = {
    ...replaced,
    publish,
    ...(typeof many?.publish === 'function' && {
      many: {
        // The relay must not bypass a `publish` that someone has put in the place of the original, even after the wrapping.
        get replaces() {
          return many.replaces === inner.publish ? publish : many.replaces
        },
        publish(batches, signal, answer) {
          const send = sendTogether(many, signal)
          publishMany(async (batch) => around(batch, () => send(batch))).publish(batches, signal, answer)
        },
      },
    }),
  }
  Object.defineProperty(wrapper, innermostKey, { value: innermostPublisher(inner) })
  passOnMembers(wrapper, inner)
  return wrapper as Publisher
}

/** Returns the publisher that owns the connection, below any number of wrappers. */
export function innermostPublisher(publisher: Publisher): Publisher {
  return (Reflect.get(publisher, innermostKey) as Publisher | undefined) ?? publisher
}

/** Adds each member that the wrapper lacks as an own property, so that a spread of the wrapper is complete too. */
function passOnMembers(wrapper: object, inner: object): void {
  for (let owner: object | null = inner; owner !== null; owner = Reflect.getPrototypeOf(owner)) {
    for (const key of Reflect.ownKeys(owner).filter((each) => !(each in wrapper))) {
      Object.defineProperty(wrapper, key, {
        enumerable: true,
        configurable: true,
        get(): unknown {
          const member: unknown = Reflect.get(inner, key)
          return typeof member === 'function' ? member.bind(inner) : member
        },
        set(this: object, value: unknown) {
          Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true })
        },
      })
    }
  }
}

interface UnsentBatch {
  readonly batch: readonly OutboxEvent[]
  readonly resolve: (result: RunResult) => void
  readonly reject: (cause: unknown) => void
}

/**
 * Collects the batches that are sent at the same time into one call of `many`. They cannot go to `publish` instead, because a
 * publisher with a hand-written `many` may be unable to share a signal there.
 */
function sendTogether(many: PublishMany, signal: AbortSignal): (batch: readonly OutboxEvent[]) => Promise<RunResult> {
  const waiting: UnsentBatch[] = []
  async function sendWaiting(): Promise<void> {
    const taken = waiting.splice(0)
    const batches = taken.map(({ batch }) => batch)
    try {
      await many.publish(batches, signal, (index, result) => taken[index]?.resolve(result))
    } catch (cause) {
      for (const { reject } of taken) reject(cause)
    }
  }
  return (batch) =>
    new Promise((resolve, reject) => {
      if (waiting.push({ batch, resolve, reject }) === 1) queueMicrotask(() => void sendWaiting())
    })
}
