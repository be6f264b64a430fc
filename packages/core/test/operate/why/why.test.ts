import { randomUUID } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { WhyState } from '../../../src/index.ts'
import { decideWhy } from '../../../src/operate/why/why.ts'
import { vocabularyOf } from '../../../src/postgres/schema/vocabulary.ts'
import { gate } from '../../support/gate.ts'
import { failed, insertEvents, type OutboxFixture, outboxFixture, published } from '../../support/outbox-fixture.ts'

const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const
const unavailable = { kind: 'unavailable', cause: new Error('connection refused') } as const

const answerOf = async (fixture: OutboxFixture, id: string | undefined): Promise<[WhyState, string, string]> => {
  const { state, sentence, action } = await fixture.operator.why({ id: id ?? '' })
  return [state, sentence, action]
}

/** Makes every other relay look dead, whatever its lease is. */
async function killRelays({ pool }: OutboxFixture): Promise<void> {
  await pool.query(`update outbox.relays set expires_at = now() - interval '1 minute'`)
}

describe('why', () => {
  it('shows when an event was published', async () => {
    await using fixture = await outboxFixture()
    const [id] = await insertEvents(fixture.pool, 1, { ...published, attempts: '2' })
    expect(await answerOf(fixture, id)).toEqual([
      'published',
      expect.stringMatching(/^It was published at 20.*Z, after 2 failures\.$/),
      expect.stringContaining('`verify` with --consumer'),
    ])
  })

  it('names the event that blocks a key, its error, its next attempt and the number of events in front', async () => {
    await using fixture = await outboxFixture(() => rejected)
    await fixture.enqueue({ payload: '1' }, { payload: '2' }, { payload: '3' })
    await using _ = await fixture.polling({ backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000, maxAttempts: 4 })
    await fixture.signal(({ kind }) => kind === 'settled')
    expect(await answerOf(fixture, '1')).toEqual([
      'retrying',
      expect.stringMatching(
        /^It failed once \(maxAttempts: 4\)\. The relay retries it in \d+ min\. Last error: .*the broker says no/,
      ),
      expect.stringContaining('reschedule'),
    ])
    expect(await answerOf(fixture, '3')).toEqual([
      'blocked',
      expect.stringMatching(
        /^It is blocked by #1 of its key, which failed once and is retried in \d+ min\. 2 events are in front of it\./,
      ),
      expect.stringContaining('reschedule'),
    ])
    expect((await fixture.operator.why({ id: '1' })).failures).toMatchObject([{ attempt: 1, outcome: 'rejected' }])
  })

  it.each([
    [1, false],
    [2, true],
  ])('says whether a slot publishes one event at a time after %i crashes: %s', async (crashes, isIsolated) => {
    const broker = gate()
    await using fixture = await outboxFixture(() => broker.opened.then(() => undefined))
    await using _ = await fixture.polling()
    await fixture.enqueue({ payload: '1' })
    await fixture.pool.query('update outbox.slots set crashes = $1', [crashes])
    const [state, sentence] = await answerOf(fixture, '1')
    broker.open()
    expect([state, sentence.includes('one at a time')]).toEqual(['ready', isIsolated])
  })

  it('counts the retries of a held event into the time for which its key is blocked', async () => {
    await using fixture = await outboxFixture()
    const [id] = await insertEvents(fixture.pool, 1, { ...failed, status: `'held'`, ready_at: `'2026-01-01T00:00Z'` })
    expect((await answerOf(fixture, id))[1]).toContain('has blocked its key since 2026-01-01T00:00')
  })

  it('distinguishes an event that blocks its key from one that its key left behind', async () => {
    await using fixture = await outboxFixture(() => rejected)
    await fixture.enqueue({ payload: '1' }, { payload: '2' })
    await using _ = await fixture.polling({ maxAttempts: 1, onExhausted: 'block' })
    await fixture.signal(({ kind }) => kind === 'failed')
    expect((await answerOf(fixture, '1')).slice(0, 2)).toEqual([
      'held',
      expect.stringContaining('has blocked its key since'),
    ])
    expect((await answerOf(fixture, '2')).slice(0, 2)).toEqual(['blocked', expect.stringContaining('and is held')])
    const [id] = await insertEvents(fixture.pool, 1, failed)
    expect((await answerOf(fixture, id)).slice(0, 2)).toEqual([
      'failed',
      expect.stringContaining('its key has continued without it since'),
    ])
  })

  it('warns that a requeue is out of order when the key continued, and counts the events behind a held event', async () => {
    await using fixture = await outboxFixture()
    const [late] = await insertEvents(fixture.pool, 1, failed)
    expect((await answerOf(fixture, late))[2]).toContain('no later event of its key is published')
    await insertEvents(fixture.pool, 2, published)
    expect((await answerOf(fixture, late))[2]).toContain('It will arrive after 2 later events of its key')
    const [held] = await insertEvents(fixture.pool, 1, { ...failed, status: `'held'`, key: `'h'` })
    await insertEvents(fixture.pool, 3, { key: `'h'` })
    expect((await answerOf(fixture, held))[1]).toContain('with 3 events behind it')
  })

  it('shows when a scheduled event is due', async () => {
    await using fixture = await outboxFixture()
    const times = [`now() + interval '2 hours'`, `'infinity'`]
    const sentences: string[] = []
    for (const available_at of times) {
      const [id] = await insertEvents(fixture.pool, 1, { status: `'scheduled'`, available_at })
      const [state, sentence] = await answerOf(fixture, id)
      expect(state).toBe('scheduled')
      sentences.push(sentence)
    }
    expect(sentences).toEqual([
      expect.stringMatching(/Z, in (2 h|120 min)\.$/),
      expect.stringContaining('infinity, which never comes'),
    ])
  })

  it('shows who paused a topic or a key, and why', async () => {
    await using fixture = await outboxFixture()
    const [id] = await insertEvents(fixture.pool, 1, {})
    await fixture.operator.pause({ topic: 'orders', key: 'k' }, { reason: 'a wrong price' })
    expect((await answerOf(fixture, id))[1]).toMatch(/^jane paused its key at 20.*: a wrong price\.$/)
    await fixture.operator.pause({ topic: 'orders' }, { reason: 'the broker is being moved' })
    expect((await answerOf(fixture, id))[1]).toMatch(/^jane paused its topic at 20.*: the broker is being moved\.$/)
  })

  it('reports a topic that no relay serves, and one whose relay stopped', async () => {
    await using fixture = await outboxFixture()
    const [id] = await insertEvents(fixture.pool, 1, {})
    expect((await answerOf(fixture, id)).slice(0, 2)).toEqual(['no-relay', 'No live relay serves the topic orders.'])
    await using first = fixture.relay({ topics: ['bills'] })
    await first.start()
    expect((await answerOf(fixture, id))[0]).toBe('no-relay')
    await first.stop()
    await using relay = fixture.relay()
    await relay.start()
    await fixture.deliveries(1)
    await relay.stop()
    const [later] = await insertEvents(fixture.pool, 1, {})
    await using _ = await fixture.polling()
    await fixture.pool.query(`update outbox.slots set owner = 'gone'`)
    await fixture.pool.query(`insert into outbox.relays (id, relay_group, host, pid, version, expires_at)
      values ('gone', 'default', 'h', 1, '0', now() - interval '1 minute')`)
    await fixture.pool.query(`update outbox.events set status = 'pending', published_at = null where id = ${later}`)
    expect((await answerOf(fixture, later)).slice(0, 2)).toEqual([
      'between-owners',
      expect.stringMatching(/^The relay gone served its key, but its lease expired at 20/),
    ])
  })

  it('reports since when the broker is unavailable, as soon as a heartbeat has stored it', async () => {
    await using fixture = await outboxFixture(() => unavailable)
    await fixture.enqueue({ payload: '1' })
    await using relay = fixture.relay({ leaseMs: 3000 })
    await relay.start()
    await expect
      .poll(async () => (await answerOf(fixture, '1'))[1])
      .toMatch(/has been unavailable since 20.*Z: Error: connection refused\. This costs no attempts\.$/)
    expect((await fixture.operator.relays())[0]?.state).toMatchObject({ publisher: 'ready', maxAttempts: 10 })
  })

  it.each([
    ['a few keys', 3],
    ['more keys than a heartbeat lists', 450],
  ])('reports an unavailable shard for %s, and not for the same topic on another shard', async (_, keys) => {
    const slow = gate()
    await using fixture = await outboxFixture(
      async ({ key }) => {
        if (key === 'slow') await slow.opened
        if (key === 'slow' || key === 'refused') return { ...rejected, retryAfterMs: 60_000 }
        return { kind: 'unavailable', destination: 'shard', cause: new Error('out of memory') }
      },
      { publisher: { destination: ({ key }) => (key === 'slow' || key === 'refused' ? 'orders' : 'shard') } },
    )
    await fixture.enqueue({ key: 'slow', payload: '1' }, { key: 'refused', payload: '2' })
    const waiting = await insertEvents(fixture.pool, keys, { key: 'n' })
    await using relay = fixture.relay({ leaseMs: 1500, publishTimeoutMs: 60_000 })
    await relay.start()
    await expect
      .poll(async () => (await answerOf(fixture, waiting.at(-1)))[1])
      .toMatch(/^The destination shard has been unavailable since .*: Error: out of memory/)
    const states = await Promise.all(['1', '2', waiting[0]].map(async (id) => (await answerOf(fixture, id))[0]))
    slow.open()
    expect(states).toEqual(['ready', 'retrying', 'unavailable'])
  })

  it('reports an event as ready when nothing blocks it', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    const [id] = await insertEvents(fixture.pool, 1, { status: `'published'`, published_at: 'now()' })
    // The relay has read past it, and nothing wakes it.
    await fixture.enqueue({ key: 'later', payload: 'later' })
    await fixture.deliveries(1)
    await fixture.pool.query(`update outbox.events set status = 'pending', published_at = null where id = $1`, [id])
    const [state, sentence] = await answerOf(fixture, id)
    expect([state, sentence]).toEqual([
      'ready',
      expect.stringMatching(/^It has been pending for \d+ ms\. The relay \S+ serves its key\.$/),
    ])
  })

  it('lists causes that need an operator before those that resolve alone: a missing relay before a retry', async () => {
    await using fixture = await outboxFixture()
    const tried = { attempts: '3', available_at: `now() + interval '1 hour'`, last_error: `'no'` }
    const [first] = await insertEvents(fixture.pool, 1, tried)
    const [second] = await insertEvents(fixture.pool, 1, {})
    expect([(await answerOf(fixture, first))[0], (await answerOf(fixture, second))[0]]).toEqual([
      'no-relay',
      'no-relay',
    ])
    const [due] = await insertEvents(fixture.pool, 1, {
      status: `'scheduled'`,
      available_at: `now() - interval '3 hours'`,
      key: `'later'`,
    })
    expect((await answerOf(fixture, due))[0]).toBe('no-relay')
    await using _ = await fixture.polling({ topics: ['bills', 'orders'] })
    expect((await answerOf(fixture, second))[0]).toBe('blocked')
  })

  it('names the paused topic that blocks the others under total ordering', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, { ordering: `'total'`, topic: `'bills'` })
    const [id] = await insertEvents(fixture.pool, 1, { ordering: `'total'` })
    await fixture.operator.pause({ topic: 'bills' }, { reason: 'the test' })
    expect((await answerOf(fixture, id)).slice(0, 2)).toEqual([
      'blocked',
      'It is blocked by #1, whose topic bills is paused. 1 event is in front of it.',
    ])
  })

  it("shows the state of the topic's own destination, as its relay reported it", async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    const [id] = await insertEvents(fixture.pool, 1, { status: `'published'`, published_at: 'now()' })
    await fixture.enqueue({ key: 'later', payload: 'later' })
    await fixture.deliveries(1)
    await fixture.pool.query(`update outbox.events set status = 'pending', published_at = null where id = $1`, [id])
    await fixture.pool.query(`update outbox.relays set state = state ||
      '{"unavailable": [{"destination": "orders-archive", "forMs": 1000, "cause": "gone"}]}'`)
    expect((await answerOf(fixture, id)).slice(0, 2)).toEqual([
      'ready',
      expect.stringContaining('reports unavailable destinations: orders-archive'),
    ])
  })

  it('says that the places of its relay are taken, and quotes no error of another key', async () => {
    const call = gate()
    await using fixture = await outboxFixture(() => call.opened.then(() => undefined))
    await using _ = await fixture.polling({ maxInFlight: 1, leaseMs: 3000, publishTimeoutMs: 60_000 })
    const [, id] = await insertEvents(fixture.pool, 3, { key: 'n' })
    await expect.poll(async () => (await answerOf(fixture, id))[1]).toContain('2 keys wait there for a place')
    const facts = await fixture.operator.why({ id: id ?? '' })
    call.open()
    const uncounted = [{ id: '9', lane: '9', topic: 'orders', tries: 2, forMs: 1, cause: 'other.example hangs' }]
    Object.assign(facts.line?.owner?.state ?? {}, { uncounted })
    const { sentence } = decideWhy(facts, vocabularyOf({ schema: 'outbox' }))
    expect(sentence).toContain('retries events of other keys')
    expect(sentence).not.toContain('other.example')
  })

  it('gives the time of an uncounted retry, and does not advise to reschedule it', async () => {
    await using fixture = await outboxFixture(() => ({ kind: 'transient', cause: 'busy', retryAfterMs: 600_000 }))
    await using _ = await fixture.polling({ leaseMs: 3000 })
    const [first, second] = await insertEvents(fixture.pool, 2, {})
    await expect.poll(async () => (await answerOf(fixture, first))[1]).toMatch(/retries it in \d+ min/)
    const [state, sentence, action] = await answerOf(fixture, second)
    expect([state, sentence]).toEqual(['blocked', expect.stringMatching(/is retried in \d+ min/)])
    expect(action).not.toContain('reschedule')
  })

  it('names the retry that never comes', async () => {
    await using fixture = await outboxFixture()
    await using _ = await fixture.polling()
    const [first] = await insertEvents(fixture.pool, 1, {
      attempts: '2',
      available_at: `'infinity'`,
      last_error: `'no'`,
    })
    const [second] = await insertEvents(fixture.pool, 1, {})
    expect((await answerOf(fixture, first)).slice(0, 2)).toEqual(['retrying', expect.stringContaining('in 9')])
    expect((await answerOf(fixture, second)).slice(0, 2)).toEqual([
      'blocked',
      expect.stringMatching(/^It is blocked by #1 of its key, which failed 2 times .* Last error of #1: no$/),
    ])
  })

  it('finds in the audit log who discarded an event, by either of its ids', async () => {
    await using fixture = await outboxFixture()
    const [id = ''] = await insertEvents(fixture.pool, 1, failed)
    const { eventId = '' } = (await fixture.operator.why({ id })).event ?? {}
    await fixture.operator.discard({ ids: [id] })
    for (const reference of [{ id }, { id: `0${id}` }, { eventId }, { eventId: eventId.toUpperCase() }])
      expect(await fixture.operator.why(reference)).toMatchObject({
        state: 'discarded',
        sentence: expect.stringMatching(/^jane discarded an event of the key k at 20/) as string,
      })
    expect(await fixture.operator.why({ eventId: randomUUID() })).toMatchObject({ state: 'unknown' })
  })

  it('refuses an unknown event, and cancels a statement that takes too long', async () => {
    await using fixture = await outboxFixture()
    for (const reference of [{}, { id: 'x' }, { eventId: '1' }, { id: '1', eventId: randomUUID() }, null])
      await expect(fixture.operator.why(reference as { id: string })).rejects.toMatchObject({ code: 'OPTIONS_INVALID' })
    const locker = await fixture.pool.connect()
    await locker.query('begin')
    await locker.query('lock table outbox.events in access exclusive mode')
    await expect(fixture.operator.why({ id: '1' }, { statementTimeoutMs: 50 })).rejects.toMatchObject({
      code: 'STATEMENT_TIMEOUT',
      message: expect.stringContaining('within 50 ms') as string,
    })
    await locker.query('rollback')
    locker.release()
    expect(await fixture.operator.why({ id: '1' })).toMatchObject({ state: 'unknown' })
  })

  it('ignores the status of a dead relay', async () => {
    await using fixture = await outboxFixture()
    const relay = await fixture.polling()
    await killRelays(fixture)
    const [id] = await insertEvents(fixture.pool, 1, { status: `'published'`, published_at: 'now()' })
    await fixture.pool.query(`update outbox.events set status = 'pending', published_at = null where id = $1`, [id])
    expect((await answerOf(fixture, id))[0]).toBe('no-relay')
    await relay.stop()
  })
})
