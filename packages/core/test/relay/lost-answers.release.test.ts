import { describe, expect, it } from 'vitest'
import type { SqlConnection } from '../../src/index.ts'
import { type Around, aroundStatements, purposeOf } from '../support/around-statements.ts'
import { type Answer, type OutboxFixture, outboxFixture } from '../support/outbox-fixture.ts'

const quick = { backoffMinMs: 20, backoffMaxMs: 40 }
const rejected = { kind: 'rejected', cause: new Error('the broker says no') } as const

function fixtureWith(around: Around, answer?: Answer): Promise<OutboxFixture> {
  return outboxFixture(answer, { alter: (client) => aroundStatements(client, around) })
}

/** Lets `times` statements of one purpose reach the server, and loses their answers with the connection. */
function losingAnswers(purpose: string, times: number): Around {
  let lost = 0
  return async (statement, run, connection) => {
    const answer = await run()
    if (purposeOf(statement) !== purpose || lost >= times) return answer
    lost += 1
    await connection.close()
    throw new Error('the connection broke before the answer came')
  }
}

describe('an outcome that was stored although the answer got lost', () => {
  it.each(['skip', 'block'] as const)(
    'signals a failed event exactly once, with onExhausted %s',
    async (onExhausted) => {
      const paged: unknown[] = []
      await using fixture = await fixtureWith(losingAnswers('settle', 2), () => rejected)
      await fixture.enqueue({ payload: 'poison' })
      await using relay = fixture.relay({
        ...quick,
        maxAttempts: 1,
        onExhausted,
        onFailed: ({ key, attempts }, cause) => void paged.push([key, attempts, cause]),
      })
      await relay.start()
      await fixture.signal(({ kind }) => kind === 'failed')
      await relay.drain()
      expect(paged).toEqual([['k', 1, rejected.cause]])
      expect(fixture.signals.filter(({ kind }) => kind === 'failed')).toHaveLength(1)
      expect(relay.counts()).toMatchObject({ published: 0, failedAttempts: 1, failed: 1 })
      expect((await fixture.pool.query('select 1 from outbox.failures')).rowCount).toBe(1)
    },
  )

  it('counts a failure once', async () => {
    await using fixture = await fixtureWith(losingAnswers('settle', 2), (_, tries) =>
      tries === 1 ? rejected : undefined,
    )
    await fixture.enqueue({ payload: 'x' })
    await using relay = fixture.relay(quick)
    await relay.start()
    await fixture.deliveries(1)
    await relay.drain()
    const { rows } = await fixture.pool.query('select status, attempts from outbox.events')
    expect(rows).toEqual([{ status: 'published', attempts: 1 }])
    expect((await fixture.pool.query('select 1 from outbox.failures')).rowCount).toBe(1)
  })

  it('publishes nothing again, and the key continues behind it', async () => {
    await using fixture = await fixtureWith(losingAnswers('acknowledge', 3))
    await using relay = fixture.relay()
    await relay.start()
    for (const payload of ['1', '2', '3', '4', '5']) await fixture.enqueue({ payload })
    await fixture.deliveries(5)
    await relay.drain()
    expect(fixture.delivered).toEqual(['1', '2', '3', '4', '5'])
    expect(await fixture.states()).toEqual({ published: 5 })
  })
})

describe('a registration', () => {
  /** Ends the session of a relay that registers once the statement with these words has been answered. */
  function endingSessionAfter(words: string): {
    readonly around: Around
    readonly arm: (fixture: OutboxFixture) => void
  } {
    let armed: OutboxFixture | undefined
    return {
      arm: (fixture) => void (armed = fixture),
      async around({ text }, run, connection) {
        if (armed === undefined || !text.includes(words)) return run()
        const { pool } = armed
        armed = undefined
        const { rows } = await connection.run({ text: 'select pg_backend_pid()', values: [] })
        const answer = await run()
        await pool.query('select pg_terminate_backend($1)', [rows[0]?.[0]])
        await connection.ended
        if (words === 'commit') throw new Error('the answer to the commit was lost')
        return answer
      },
    }
  }

  it.each([
    ['begin isolation level', 'begun'],
    ['pg_advisory_xact_lock', 'got its lock'],
    ['insert into "outbox".relays', 'written its row'],
    ['insert into "outbox".slots', 'written everything'],
    ['commit', 'committed, before the answer came'],
  ])(
    'whose session is lost after it has %s leaves no relay that believes it is registered, and the next start succeeds',
    async (words) => {
      const { around, arm } = endingSessionAfter(words)
      await using fixture = await fixtureWith(around)
      arm(fixture)
      await fixture.enqueue({ payload: 'x' })
      const relay = fixture.relay()
      await expect(relay.start()).rejects.toThrow()
      expect(relay.health().state).toBe('stopped')
      expect((await fixture.pool.query('select 1 from outbox.relays')).rowCount).toBe(0)
      await relay.start()
      expect(await fixture.deliveries(1)).toEqual(['x'])
      await relay.stop()
    },
  )
})

describe('a LISTEN without an answer', () => {
  it('times out with its connection, and the relay publishes over another one', async () => {
    const hung: SqlConnection[] = []
    await using fixture = await fixtureWith((statement, run, connection) => {
      if (purposeOf(statement) !== 'listen' || hung.length === 2) return run()
      hung.push(connection)
      return new Promise(() => undefined)
    })
    await fixture.enqueue({ payload: 'x' })
    await using relay = fixture.relay({ statementTimeoutMs: 500 })
    await relay.start()
    expect(await fixture.deliveries(1)).toEqual(['x'])
    expect(hung).toHaveLength(2)
    for (const connection of hung) await connection.ended
    expect(fixture.signals).toContainEqual(expect.objectContaining({ kind: 'database', use: 'find', ok: false }))
    await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'find' && signal.ok)
    expect(relay.health().database.ok).toBe(true)
  })

  it('does not keep a relay from stopping', async () => {
    let asked: () => void = () => undefined
    const listening = new Promise<void>((resolve) => (asked = resolve))
    await using fixture = await fixtureWith((statement, run) => {
      if (purposeOf(statement) !== 'listen') return run()
      asked()
      return new Promise(() => undefined)
    })
    const relay = fixture.relay({ statementTimeoutMs: 500 })
    await relay.start()
    await listening
    await relay.stop()
    expect(relay.health().state).toBe('stopped')
  })
})

describe('a poll without an answer', () => {
  it('stops its relay until the statement timeout, but the lease is renewed, no other relay takes over, and nothing is lost', async () => {
    const statementTimeoutMs = 9000
    let armed = false
    let hung: SqlConnection | undefined
    await using fixture = await fixtureWith((statement, run, connection) => {
      if (!armed || purposeOf(statement) !== 'find') return run()
      armed = false
      hung = connection
      return new Promise(() => undefined)
    })
    const options = { statementTimeoutMs, leaseMs: 2000, sweepIntervalMs: 3_600_000 }
    await using one = fixture.relay(options)
    await using two = fixture.relay(options)
    await Promise.all([one.start(), two.start()])
    await fixture.when(() => one.health().slots === 128 && two.health().slots === 128)
    armed = true
    await expect.poll(() => hung).toBeDefined()
    await fixture.enqueue(...Array.from({ length: 40 }, (_, n) => ({ key: String(n), payload: String(n) })))
    const stalled = (): number => Math.max(...[one, two].map((relay) => relay.health().sinceLastFindMs ?? 0))
    // Three leases later.
    await expect.poll(stalled, { timeout: 20_000 }).toBeGreaterThan(6000)
    for (const relay of [one, two])
      expect(relay.health()).toMatchObject({ live: true, leaseHolds: true, slots: 128, database: { ok: true } })
    expect(fixture.delivered.length).toBeGreaterThan(0)
    expect(fixture.delivered.length).toBeLessThan(40)
    await fixture.deliveries(40)
    expect(fixture.signals).toContainEqual(expect.objectContaining({ kind: 'database', use: 'find', ok: false }))
    await Promise.all([one.drain(), two.drain(), hung?.ended])
    expect(new Set(fixture.delivered).size).toBe(40)
    expect(fixture.delivered).toHaveLength(40)
    expect(fixture.signals.filter(({ kind }) => kind === 'lease-lost')).toEqual([])
  }, 60_000)
})

describe('a payload that cannot be loaded', () => {
  const large = Buffer.alloc(10_000, 'L').toString()

  it('is loaded later: its key waits, others continue, and nothing is lost or counted', async () => {
    let failures = 0
    let seenBehind: readonly string[] = []
    await using fixture = await fixtureWith(
      async (statement, run, connection) => {
        if (purposeOf(statement) !== 'load' || failures === 2) return run()
        failures += 1
        await connection.close()
        throw new Error('the connection broke')
      },
      (event) => {
        if (event.key === 'big') seenBehind = [...fixture.delivered]
        return undefined
      },
    )
    await fixture.enqueue(
      { key: 'big', payload: 'before' },
      { key: 'big', payload: large },
      { key: 'big', payload: 'behind' },
    )
    await using relay = fixture.relay({ maxAttempts: 1 })
    await relay.start()
    await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'load' && !signal.ok)
    expect(relay.health().database.ok).toBe(false)
    await fixture.enqueue({ key: 'small', payload: 'small' })
    expect((await fixture.deliveries(4)).filter((payload) => payload !== 'small')).toEqual(['before', large, 'behind'])
    expect(seenBehind).toContain('small')
    expect(failures).toBe(2)
    await relay.drain()
    expect(relay.health().database.ok).toBe(true)
    const { rows } = await fixture.pool.query('select distinct status, attempts from outbox.events')
    expect(rows).toEqual([{ status: 'published', attempts: 0 }])
    expect(relay.counts()).toMatchObject({ published: 4, failedAttempts: 0, failed: 0 })
  })

  it('because its row was deleted ends the batch, and the key continues behind it', async () => {
    let deleted = false
    await using fixture = await fixtureWith(async (statement, run) => {
      if (purposeOf(statement) === 'load' && !deleted) {
        deleted = true
        await fixture.pool.query('delete from outbox.events where octet_length(payload) > 4096')
      }
      return run()
    })
    await fixture.enqueue({ payload: 'before' }, { payload: large }, { payload: 'behind' })
    await fixture.relay().drain()
    expect(fixture.delivered).toEqual(['before', 'behind'])
    expect(await fixture.states()).toEqual({ published: 2 })
  })
})
