import { earlierCopies, type RelayMessage } from '@inorder/core/internal/tools'
import type { Attributes } from '@opentelemetry/api'

/** A relay of this process, as its signals describe it. */
export interface KnownRelay {
  readonly outbox: string
  readonly name: string
  /** Its labels. Under `relayMany` not its name, which is new at each start: the SDK remembers every series. */
  readonly labels: Attributes
  readonly slots: number
  readonly openBreakers: number
}

/** The observed relays of this process, tracked by their signals. */
export interface Relays {
  follow(message: RelayMessage, outbox: string): void
  running(): readonly KnownRelay[]
}

interface Followed {
  readonly outbox: string
  readonly isListed: boolean
  name: string
  slots: number
  readonly open: Set<string>
}

export function createRelays(): Relays {
  // By the relay itself, because its name changes when its lease expires, and its breakers stay unchanged.
  const relays = new Map<RelayMessage['source'], Followed>()
  return {
    follow({ source, relay, signal, outbox: listed }, outbox) {
      if (signal.kind === 'stopped') {
        relays.delete(source)
        return
      }
      const known = relays.getOrInsertComputed(source, () => ({
        outbox,
        isListed: listed !== undefined,
        name: '',
        slots: 0,
        open: new Set(),
      }))
      known.name = relay
      if (signal.kind === 'slots') known.slots = signal.owned
      else if (signal.kind === 'lease-lost') known.slots = 0
      else if (signal.kind === 'breaker' && signal.open) known.open.add(signal.destination)
      else if (signal.kind === 'breaker') known.open.delete(signal.destination)
    },
    running() {
      // A relay whose start failed sends no more signals.
      for (const source of relays.keys()) if (source.health().state === 'stopped') relays.delete(source)
      return [...relays.values()].map(({ outbox, isListed, name, slots, open }) => ({
        outbox,
        name,
        slots,
        labels: isListed ? { outbox } : { outbox, relay: name },
        // The wait for the copies of an earlier topic ends by itself, so it must not raise the alert of an outage.
        openBreakers: [...open].filter((destination) => !destination.startsWith(earlierCopies)).length,
      }))
    },
  }
}
