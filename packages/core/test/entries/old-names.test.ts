/* eslint-disable @typescript-eslint/no-deprecated -- the old names are the subject */
import assert from 'node:assert/strict'
import { describe, expect, it } from 'vitest'
import { type RelayOptions, retrySchedule } from '../../src/index.ts'
import { readRelayOptions } from '../../src/relay/relay-options.ts'
import { failed, insertEvents, outboxFixture } from '../support/outbox-fixture.ts'
import { testPublisher } from '../support/test-publisher.ts'

const publisher = testPublisher(async (run) => ({ acknowledged: run.length }))
const settingsOf = (options: Partial<RelayOptions>): object => readRelayOptions({ publisher, ...options })

describe('an option under its old name', () => {
  it.each<[Partial<RelayOptions>, Partial<RelayOptions>]>([
    [{ maxRun: 7 }, { batchSize: 7 }],
    [{ maxRunBytes: 7 }, { batchBytes: 7 }],
    [{ findLimit: 7 }, { pollLimit: 7 }],
    [{ backoffBaseMs: 7 }, { backoffMinMs: 7 }],
    [{ backoffCapMs: 7000 }, { backoffMaxMs: 7000 }],
    [{ onExhausted: 'continue' }, { onExhausted: 'skip' }],
    [{ onExhausted: 'hold' }, { onExhausted: 'block' }],
  ])('%o does the same as %o', (old, current) => {
    expect(settingsOf(old)).toEqual(settingsOf(current))
    expect(settingsOf({ ...current, ...old })).toEqual(settingsOf(current))
  })

  it('is refused next to the new one with another value, in an error that names both', () => {
    expect(() => settingsOf({ maxRun: 5, batchSize: 6 })).toThrow(
      'maxRun is the old name of batchSize, and their values differ: 5 and 6. Set only batchSize',
    )
  })

  it('is named in the errors about its value', () => {
    expect(() => settingsOf({ maxRun: 0 })).toThrow('maxRun must be a whole number from 1 to 100, got 0')
    expect(() => settingsOf({ backoffCapMs: 5 })).toThrow('backoffCapMs must not be below backoffMinMs (1000), got 5')
  })

  it('gives the same retry schedule', () => {
    expect(retrySchedule({ backoffBaseMs: 5, backoffCapMs: 50 })).toEqual(
      retrySchedule({ backoffMinMs: 5, backoffMaxMs: 50 }),
    )
  })
})

describe('an operator under the old names', () => {
  it('pauses, resumes and lists the blocked keys', async () => {
    await using fixture = await outboxFixture()
    const { operator } = fixture
    await insertEvents(fixture.pool, 1, { ...failed, status: `'held'` })
    expect(await operator.hold({ topic: 'orders' }, { reason: 'the test' })).toMatchObject({ changed: true })
    expect(await operator.pause({ topic: 'orders' }, { reason: 'the test' })).toMatchObject({ changed: false })
    const found = await operator.blockedKeys()
    expect(await operator.lanes()).toEqual(found)
    expect([found.lanes, found.holds]).toEqual([found.keys, found.pauses])
    expect([found.keys.length, found.pauses.length]).toEqual([1, 1])
    expect(found.keys[0]?.stop).toEqual(found.keys[0]?.blockedBy)
    expect(await operator.release({ topic: 'orders' })).toMatchObject({ changed: true })
    expect(await operator.resume({ topic: 'orders' })).toMatchObject({ changed: false })
  })

  it('explains an event with the old verdict next to the state', async () => {
    await using fixture = await outboxFixture()
    const { operator, pool } = fixture
    const answerOf = async (id = ''): Promise<readonly string[]> => {
      const { verdict, state, next, action } = await operator.why({ id })
      expect(next).toBe(action)
      return [verdict, state]
    }
    const [held] = await insertEvents(pool, 1, { ...failed, status: `'held'`, key: `'a'` })
    const [blocked] = await insertEvents(pool, 1, { key: `'a'` })
    const [unserved] = await insertEvents(pool, 1, { key: `'b'` })
    expect(await answerOf(held)).toEqual(['gave-up', 'held'])
    expect(await answerOf(blocked)).toEqual(['behind', 'blocked'])
    expect(await answerOf(unserved)).toEqual(['no-relay', 'no-relay'])
    await operator.pause({ topic: 'orders' }, { reason: 'the test' })
    expect(await answerOf(unserved)).toEqual(['on-hold', 'paused'])
    await using _ = await fixture.polling()
    await operator.resume({ topic: 'orders' })
    await fixture.signal(({ kind }) => kind === 'settled')
    // The relay has read past it, and nothing wakes it.
    await pool.query(`update outbox.events set status = 'pending', published_at = null where id = $1`, [unserved])
    expect(await answerOf(unserved)).toEqual(['next', 'ready'])
  })
})

describe('numbers under their old names', () => {
  it('are in the counts of an operator, of the outbox and of each topic', async () => {
    await using fixture = await outboxFixture()
    const later = `now() + interval '1 hour'`
    await insertEvents(fixture.pool, 1, { attempts: '1', available_at: later, last_error: `'no'` })
    const counts = await fixture.operator.counts()
    expect(counts.retrying).toEqual({ count: 1, more: false })
    expect([counts.waiting, counts.topics[0]?.waiting]).toEqual([counts.retrying, counts.topics[0]?.retrying])
  })

  it('are in the signals and counts of a relay, which equal those of earlier versions', async () => {
    await using fixture = await outboxFixture((_, tries) =>
      tries === 1 ? { kind: 'rejected', cause: new Error('no') } : undefined,
    )
    await fixture.enqueue({ payload: '1' })
    const counts = await fixture.relay({ backoffMinMs: 0 }).drain()
    expect(counts.failedAttempts).toBe(1)
    assert.deepEqual(counts, { published: 1, counted: 1, failed: 0 })
    const signals = fixture.signals.map((signal): unknown => {
      if (signal.kind === 'settled') return [signal.counted, signal.failedAttempts]
      return signal.kind === 'found' ? [signal.hit, signal.truncated] : undefined
    })
    expect(signals).toContainEqual([1, 1])
    expect(signals).toContainEqual([false, false])
  })
})
