import { describe, expect, it } from 'vitest'
import type { Publisher } from '../../../src/index.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

/** A publisher whose broker accepts nothing without a connection, as that of every adapter. */
function connected(): {
  readonly calls: string[]
  readonly changes: Partial<Publisher>
  readonly isOpen: () => boolean
} {
  const calls: string[] = []
  const isOpen = (): boolean => calls.at(-1) === 'connect'
  const call = (name: string) => () => {
    if (calls.at(-1) !== name) calls.push(name)
    return Promise.resolve()
  }
  return { calls, isOpen, changes: { connect: call('connect'), close: call('close') } }
}

describe('two relays with the same publisher', () => {
  it('share its connection, and the last one closes it', async () => {
    const { calls, changes, isOpen } = connected()
    await using fixture = await outboxFixture(
      () => (isOpen() ? undefined : { kind: 'unavailable', cause: new Error('Not connected') }),
      { publisher: changes },
    )
    const [first, second] = [fixture.relay(), fixture.relay()]
    await Promise.all([first.start(), second.start()])
    await fixture.enqueue({ payload: '1' })
    await fixture.deliveries(1)
    await first.stop()
    await fixture.enqueue({ payload: '2' })
    await fixture.deliveries(2)
    expect(calls).toEqual(['connect'])
    await second.stop()
    expect(calls).toEqual(['connect', 'close'])
    await first.drain()
    expect(calls).toEqual(['connect', 'close', 'connect', 'close'])
  })

  it('stay connected when the relay that replaces the connection stops', async () => {
    const { changes, isOpen } = connected()
    let wasClosed = false
    let refuses = false
    await using fixture = await outboxFixture(
      ({ key }) => {
        if (key === 'hangs' && !wasClosed) return new Promise(() => undefined)
        return isOpen() ? undefined : { kind: 'unavailable', cause: new Error('Not connected') }
      },
      {
        publisher: {
          async connect(signal) {
            if (refuses) throw new Error('connection refused')
            await changes.connect?.(signal)
          },
          async close() {
            wasClosed = true
            refuses = true
            await changes.close?.()
          },
        },
      },
    )
    const relays = [0, 1].map(() => fixture.relay({ publishTimeoutMs: 20, publishGraceMs: 0 }))
    for (const relay of relays) await relay.start()
    const ready = (): boolean[] => relays.map((relay) => relay.health().publisher.state === 'ready')
    await expect.poll(ready).toEqual([true, true])
    await fixture.enqueue({ key: 'hangs', payload: '1' })
    await expect.poll(ready).toContain(false)
    await relays[ready().indexOf(false)]?.stop()
    refuses = false
    await fixture.enqueue({ payload: '2' })
    expect([...(await fixture.deliveries(2))].sort()).toEqual(['1', '2'])
  })
})
