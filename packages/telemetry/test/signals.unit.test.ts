import type { RelaySignal } from '@inorder/core'
import type { RelayMessage } from '@inorder/core/internal/tools'
import { describe, expect, it } from 'vitest'
import { createRelays } from '../src/relays.ts'
import { attemptedOf } from '../src/signal-metrics.ts'

describe('the events answered by a publisher', () => {
  it('are a whole batch that it acknowledged', () => {
    expect(attemptedOf(3, 3, undefined)).toEqual({ acknowledged: 3, failed: 0, outcome: undefined })
  })

  it('are one event when that is rejected, because nothing behind it was sent', () => {
    expect(attemptedOf(5, 2, { kind: 'rejected' })).toEqual({ acknowledged: 2, failed: 1, outcome: 'rejected' })
  })

  it('are all remaining ones when the outcome is unknown', () => {
    expect(attemptedOf(5, 2, { kind: 'unknown' })).toEqual({ acknowledged: 2, failed: 3, outcome: 'unknown' })
  })
})

describe('the relays of a process', () => {
  const source = { state: 'running', health: () => ({ state: source.state }) }
  const say = (signal: RelaySignal, relay = 'a'): RelayMessage => ({ schema: 'outbox', relay, source, signal })
  const down = { kind: 'breaker', destination: 'orders', cause: undefined } as const

  it('are identified by the slots they own and wait for, also under their new name after their lease expired', () => {
    const relays = createRelays()
    relays.follow(say({ kind: 'slots', owned: 256, gained: 256, lost: 0 }), 'shop')
    relays.follow(say({ ...down, open: true }), 'shop')
    expect(relays.running()).toMatchObject([{ name: 'a', slots: 256, openBreakers: 1 }])
    relays.follow(say({ kind: 'lease-lost' }), 'shop')
    expect(relays.running()).toMatchObject([{ name: 'a', slots: 0, openBreakers: 1 }])
    relays.follow(say({ kind: 'slots', owned: 128, gained: 128, lost: 0 }, 'b'), 'shop')
    relays.follow(say({ ...down, open: false }, 'b'), 'shop')
    expect(relays.running()).toMatchObject([{ name: 'b', slots: 128, openBreakers: 0 }])
  })

  it('are none when they have stopped, or did not start', () => {
    const relays = createRelays()
    relays.follow(say({ kind: 'slots', owned: 1, gained: 1, lost: 0 }), 'shop')
    source.state = 'stopped'
    expect(relays.running()).toEqual([])
    source.state = 'running'
    relays.follow(say({ kind: 'started', relay: 'a' }), 'shop')
    relays.follow(say({ kind: 'stopped', relay: 'a' }), 'shop')
    expect(relays.running()).toEqual([])
  })
})
