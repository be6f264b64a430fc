import { once } from 'node:events'
import { describe, expect, it } from 'vitest'
import { diagnose } from '../../src/entries/doctor.ts'
import { overview } from '../../src/entries/watch.ts'
import { findSchemas } from '../../src/entries/internal-tools.ts'
import { fromPg, OutboxError, type Receiver } from '../../src/index.ts'
import { consumerFixture, effect, message, poisoned } from '../support/consumer-fixture.ts'
import { gate } from '../support/gate.ts'

const jane = { actor: 'jane' }

describe('erase in an inbox', () => {
  it('runs no handler for a held or pending event, unblocks the key, and still recognises duplicates', async () => {
    await using fixture = await consumerFixture()
    const replica = await poisoned(fixture)
    const operator = replica.operator(jane)
    const { event } = await operator.why({ id: '3' })
    expect(await operator.erase({ ids: ['3'] })).toMatchObject({ changed: 1 })
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'p2'])
    replica.fix()
    await replica.store([message('p1', { eventId: event?.eventId ?? '' })])
    expect(await replica.drain()).toMatchObject({ duplicates: 1, handled: 2 })
    const { state, action } = await operator.why({ id: '3' })
    expect([state, action]).toEqual(['skipped', expect.stringMatching(/^No handler runs/)])
  })

  it('keeps events from their handler that a replica has read already, and skips the one in its handler', async () => {
    await using fixture = await consumerFixture()
    const [begun, mayEnd] = [gate(), gate()]
    const replica = await fixture.started({
      handlers: {
        async orders(event, context) {
          begun.open()
          await mayEnd.opened
          return effect(event, context)
        },
      },
    })
    await replica.store(['a1', 'a2', 'a3', 'a4'].map((label) => message(label)))
    await begun.opened
    const unhandled = { ids: ['1', '2', '3'], status: 'pending' } as const
    expect(await replica.operator(jane).erase(unhandled)).toMatchObject({ changed: 2, skipped: 1 })
    mayEnd.open()
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'a4'])
  })

  it('of a key counts the unreadable messages that it leaves, and reaches them by their topic', async () => {
    await using fixture = await consumerFixture()
    const operator = (await poisoned(fixture)).operator(jane)
    expect(await operator.erase({ topic: 'orders', key: 'p' })).toMatchObject({ changed: 0, skipped: 2, unreadable: 1 })
    expect(await operator.erase({ topic: 'inorder.unreadable' })).toMatchObject({ changed: 1 })
    expect(await operator.content({ id: '1' })).toMatchObject({ payload: null, headers: {} })
    expect(await operator.erase({ topic: 'orders', key: 'a' })).not.toHaveProperty('unreadable')
  })
})

describe('an action in an inbox', () => {
  it('warns that a replay takes effect again, and leaves out erased events', async () => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started()
    const operator = replica.operator(jane)
    await replica.store([message('a1'), message('a2')])
    await replica.drain()
    await operator.erase({ ids: ['1'] })
    const { changed, duplicateRisk } = await operator.replay({ topic: 'orders', key: 'a' })
    expect([changed, duplicateRisk?.sentence]).toEqual([1, expect.stringContaining('runs the handlers again')])
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'a2', 'a2'])
  })

  it('recovers an old held event in its order, without a warning of duplicates', async () => {
    await using fixture = await consumerFixture()
    const replica = await poisoned(fixture)
    const operator = replica.operator(jane)
    const { groups } = await operator.failures({ topic: 'orders' })
    const target = { fingerprint: groups[0]?.fingerprint ?? '' }
    const previews = [
      await operator.why({ id: '3' }),
      await operator.requeue({ ids: ['3'] }, { dryRun: true }),
      await operator.recover(target, { dryRun: true }),
    ]
    expect(previews.map(({ duplicateRisk }) => duplicateRisk)).toEqual([undefined, undefined, undefined])
    replica.fix()
    expect(await operator.recover(target)).toMatchObject({ end: 'done', published: 1 })
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'p1', 'p2'])
  })

  it('reports no success of a recovery whose event is skipped, because its type is now ignored', async () => {
    await using fixture = await consumerFixture()
    await (await poisoned(fixture)).stop()
    const operator = (await fixture.started({ handlers: { orders: null } })).operator(jane)
    const { groups } = await operator.failures({ topic: 'orders' })
    const report = await operator.recover({ fingerprint: groups[0]?.fingerprint ?? '' })
    expect(report).toMatchObject({ end: 'failed again', published: 0 })
  })

  it('refuses another ordering and verify, and purges nothing within the retention of the consumer', async () => {
    await using fixture = await consumerFixture()
    const operator = (await poisoned(fixture)).operator(jane)
    await expect(operator.setOrdering('none', { force: true })).rejects.toThrow('The ordering of an inbox must be key')
    const reader = { name: 'unused', empties: false, read: () => expect.unreachable() }
    await expect(operator.verify(reader)).rejects.toThrow('Verify the outbox of the producer')
    expect(await operator.purge({ retainPublishedMs: 0 })).toMatchObject({ deleted: 0 })
  })
})

describe('the verdict of an inbox', () => {
  it.each([
    ['block', 'held'],
    ['skip', 'failed'],
  ] as const)('with %s tells an unreadable message from a %s event', async (onExhausted, cause) => {
    await using fixture = await consumerFixture()
    const { schema } = await poisoned(fixture, { onExhausted })
    const { verdict, blocked, isInbox } = await overview({ client: fromPg(fixture.pool), schema })
    expect(isInbox).toBe(true)
    expect(verdict.problems).toMatchObject([
      { cause, event: '3', sentence: expect.stringMatching(/^Event #3/) as string },
      { cause: 'unreadable', event: '1', sentence: 'Message #1 could not be read. No key waits for it.' },
    ])
    expect(blocked.keys.map(({ blockedBy }) => blockedBy.id)).toEqual(cause === 'held' ? ['3'] : [])
  })

  it('keeps a report of damage across restarts, apart from unreadable messages, until an operator discards it', async () => {
    await using fixture = await consumerFixture()
    await (await poisoned(fixture)).stop()
    const inbox = { client: fromPg(fixture.pool), schema: 'inbox_billing' }
    async function problemsAfterAReport(): Promise<unknown[]> {
      const stored = gate()
      const receive: Receiver['receive'] = async ({ damage, signal }) => {
        await damage?.('Records were deleted.', 'Replay them.', 'offset 7')
        stored.open()
        await once(signal, 'abort')
      }
      await using replica = await fixture.started({ receiver: { receive } })
      await stored.opened
      await replica.drain()
      return (await overview(inbox)).verdict.problems.filter(({ cause }) => ['damage', 'unreadable'].includes(cause))
    }
    const damage = {
      event: '5',
      sentence: 'The broker may have lost or reordered events.',
      error: 'Error: Records were deleted. Replay them.',
    }
    const unreadable = { sentence: 'Message #1 could not be read. No key waits for it.' }
    expect(await problemsAfterAReport()).toMatchObject([damage, unreadable])
    expect(await problemsAfterAReport()).toMatchObject([damage, unreadable])
    expect((await diagnose(inbox)).findings.filter(({ id }) => id === 'failed-events')).toMatchObject([
      { evidence: { reports: 1, latest: '5' } },
      { evidence: { messages: 1, first: '1' } },
    ])
    await fixture
      .replica()
      .operator(jane)
      .discard({ ids: ['5'] })
    expect(await problemsAfterAReport()).toMatchObject([unreadable])
  })

  it('names the setting for which a running replica refuses its queue', async () => {
    await using fixture = await consumerFixture()
    const receive = (): Promise<void> => Promise.reject(new OutboxError('QUEUE_UNSAFE', 'Remove the redrive policy'))
    const { schema } = await fixture.started({ receiver: { receive }, leaseMs: 1500 })
    await expect
      .poll(async () => (await overview({ client: fromPg(fixture.pool), schema })).verdict.problems)
      .toMatchObject([{ cause: 'not-receiving', error: expect.stringContaining('redrive policy') as string }])
  })

  it('is found from the error of a missing outbox', async () => {
    await using fixture = await consumerFixture()
    const client = fromPg(fixture.pool)
    await expect(overview({ client })).rejects.toThrow('name its schema: inbox_billing.')
    expect(await findSchemas({ client, schemas: ['*'] })).toEqual([{ schema: 'inbox_billing', isInbox: true }])
  })
})
