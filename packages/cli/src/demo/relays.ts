import type { Publisher } from '@inorder/core'
import { type MemoryBroker, memoryPublisher } from '@inorder/relay-memory'
import type pg from 'pg'
import { type Child, startChild } from './child.ts'
import { databaseTime, sessionsEnded } from './demo-database.ts'
import type { Departure } from './promises.ts'
import type { PublishRequest } from './remote-publisher.ts'
import type { FromRelay, RelayOrders, ToRelay } from './relay-process.ts'
import type { Screen } from './screen.ts'

export interface Relays extends AsyncDisposable {
  readonly departures: readonly Departure[]
  /** Rejects when a relay ends unexpectedly. */
  readonly failed: Promise<never>
  /** Resolves when the relay owns its first slots. */
  start(name: string): Promise<void>
  /**
   * Ends a relay between an acknowledgement and its settle: the broker stores its next batch, and the relay is killed
   * before it receives the answer. Resolves with the number of events of that batch.
   */
  kill(name: string): Promise<number>
  /** Resolves when every relay has stopped cleanly. */
  stop(): Promise<void>
}

interface Running {
  readonly child: Child<ToRelay>
  readonly publisher: Publisher
  /**
   * Set when the next batch is the last one: called with its length once the broker has stored it and the relay is
   * killed.
   */
  lastRun: ((events: number) => void) | undefined
}

type Options = Omit<RelayOrders, 'name'> & {
  readonly db: pg.Pool
  readonly broker: MemoryBroker
  readonly screen: Screen
}

/** Relays in separate processes, all of which publish to the one broker in this process. */
export function createRelays({ db, broker, screen, ...orders }: Options): Relays {
  const all = new Map<string, Running>()
  const departures: Departure[] = []
  const { signal } = new AbortController()
  let stopping = false
  const { promise: failed, reject: fail } = Promise.withResolvers<never>()
  failed.catch(() => undefined)

  async function publish(relay: Running, { call, run }: PublishRequest): Promise<void> {
    const result = await relay.publisher.publish(run, signal)
    if (relay.lastRun === undefined || result.acknowledged === 0) {
      relay.child.tell({ kind: 'published', call, result })
    } else {
      relay.child.kill()
      relay.lastRun(result.acknowledged)
    }
  }

  async function start(name: string): Promise<void> {
    const publisher = memoryPublisher(broker, { name })
    await publisher.connect(signal)
    await new Promise<void>((resolve) => {
      const child = startChild<ToRelay>('relay-process', { ...orders, name }, (given) => {
        const message = given as FromRelay
        if (message.kind === 'publish') void publish(relay, message)
        else if (message.gained > 0) {
          screen.say('relay', `${name} owns ${message.owned} of 256 slots`)
          resolve()
        }
      })
      const relay: Running = { child, publisher, lastRun: undefined }
      all.set(name, relay)
      void child.ended.then((how) => {
        all.delete(name)
        if (!stopping && relay.lastRun === undefined) fail(new Error(`${name} ended with ${how}`))
      })
    })
  }

  return {
    departures,
    failed,
    start,
    async kill(name) {
      const relay = all.get(name)
      if (relay === undefined) throw new Error(`There is no ${name}`)
      const events = await new Promise<number>((resolve) => (relay.lastRun = resolve))
      await relay.child.ended
      await sessionsEnded(db, name)
      departures.push({ relay: name, at: await databaseTime(db) })
      return events
    },
    async stop() {
      stopping = true
      const rest = [...all.values()]
      for (const { child } of rest) child.tell({ kind: 'stop' })
      await Promise.all(rest.map(({ child }) => child.ended))
    },
    async [Symbol.asyncDispose]() {
      stopping = true
      const rest = [...all.values()]
      for (const { child } of rest) child.kill()
      await Promise.all(rest.map(({ child }) => child.ended))
    },
  }
}
