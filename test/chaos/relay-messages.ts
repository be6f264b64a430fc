import type { RelayOptions } from '@inorder/core'
import type { PublishReply, PublishRequest } from '../../packages/cli/src/demo/remote-publisher.ts'
import type { CampaignAddress } from './broker.ts'
import type { Answer } from './faulty-publisher.ts'
import type { Lies } from './lying-publisher.ts'
import type { SlowTurnsOrder } from './slow-turns.ts'

/** The settings of a relay process. */
export interface RelayOrders {
  readonly name: string
  readonly databaseUrl: string
  /** Absent: the broker is in the parent process. */
  readonly broker: CampaignAddress | undefined
  readonly seed: number
  /** Shares of attempts that its publisher refuses. */
  readonly rejected: number
  readonly unavailable: number
  readonly relayOptions: Partial<RelayOptions>
  /** Whether the relay hears the broker's answer only after the parent has replied to `answered`. */
  readonly waitsForParent: boolean
  /** Makes the relay's publisher break its contract. */
  readonly lies: Lies | undefined
}

export type ToRelay =
  | PublishReply
  /** The reply to `answered`: whether the acknowledgement gets lost. */
  | { readonly kind: 'heard'; readonly lost: boolean }
  | { readonly kind: 'look' }
  | SlowTurnsOrder
  | { readonly kind: 'stop' }

/** The state that a relay process reports. */
export interface Look {
  readonly lanes: number
  readonly events: number
  readonly slots: number
  readonly leaseHolds: boolean
  /** Bytes of its heap; garbage counts only where node was not started with `--expose-gc`. */
  readonly heap: number
  /** How long slow turns have blocked its event loop so far, in ms. */
  readonly blockedMs: number
}

export type FromRelay =
  | PublishRequest
  | { readonly kind: 'started' }
  /** The broker answered. The relay gets the answer after the parent's reply. */
  | ({ readonly kind: 'answered' } & Answer)
  | { readonly kind: 'lease-lost' }
  /** An event is out of attempts. */
  | { readonly kind: 'failed'; readonly eventId: string; readonly why: string }
  /** A signal of the kind `fault`. */
  | { readonly kind: 'fault'; readonly what: string }
  | ({ readonly kind: 'looked' } & Look)
  | {
      readonly kind: 'stopped'
      /** Whether it held its lease when it was asked to stop. */
      readonly leaseHeld: boolean
      /** Resources that would keep the process alive: timers, sockets. */
      readonly left: readonly string[]
    }
