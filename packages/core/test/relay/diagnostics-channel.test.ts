import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { expect, it } from 'vitest'
import { relayChannel, type RelayMessage } from '../../src/relay/index.ts'
import { outboxFixture } from '../support/outbox-fixture.ts'

it('every signal of a relay is published on the channel inorder:relay, with its name and schema', async () => {
  await using fixture = await outboxFixture()
  const messages: RelayMessage[] = []
  const listen = (message: unknown): void => {
    messages.push(message as RelayMessage)
  }
  subscribe(relayChannel.name, listen)
  try {
    const relay = fixture.relay()
    await fixture.enqueue({ payload: '1' })
    await relay.drain()
    expect(messages.map(({ signal }) => signal)).toEqual(fixture.signals)
    const published = messages.find(({ signal }) => signal.kind === 'published')
    const started = messages.find(({ signal }) => signal.kind === 'started')
    expect(started?.signal).toMatchObject({ relay: published?.relay })
    expect(published).toMatchObject({ schema: 'outbox' })
    expect(published?.source).toBe(relay)
    const [event] = published?.signal.kind === 'published' ? published.signal.events : []
    expect(Math.abs(Date.now() - (event?.readyAtMs ?? 0))).toBeLessThan(60_000)
  } finally {
    unsubscribe(relayChannel.name, listen)
  }
})
