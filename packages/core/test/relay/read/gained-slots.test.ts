import { describe, expect, it } from 'vitest'
import type { RowSet, Statement } from '../../../src/index.ts'
import { type Around, aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { type Answer, insertEvents, type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

/** A part of the survey has 500 events, and a look for recent keys 20. */
const limits = { scan: 100, keysPerRead: 10 }
const options = { pollLimit: 20 }
const held = { status: `'held'`, attempts: '1', failed_at: 'now()' }

const fixtureWith = (around: Around, answer?: Answer): Promise<OutboxFixture> =>
  outboxFixture(answer, { alter: (client) => aroundStatements(client, around) })

async function insertPile({ pool }: OutboxFixture, events: number): Promise<void> {
  await insertEvents(pool, 5, { key: `'blocked-' || n % 5`, ...held })
  await insertEvents(pool, events, { key: `'blocked-' || n % 5` })
}

const isPart = (statement: Statement): boolean => statement.name !== undefined && purposeOf(statement) === 'begin'
const payloadsIn = ({ rows }: RowSet): number => rows.flat().filter((value) => value instanceof Uint8Array).length

describe('a relay that starts beside a pile of blocked events', () => {
  it.each([2000, 20_000])('fetches only a few pages of %i, and publishes an event in their middle', async (events) => {
    let payloads = 0
    await using fixture = await fixtureWith(async (_, run) => {
      const answer = await run()
      payloads += payloadsIn(answer)
      return answer
    })
    await insertPile(fixture, events / 2)
    await fixture.enqueue({ key: 'healthy', payload: 'healthy' })
    await insertEvents(fixture.pool, events / 2, { key: `'blocked-' || n % 5` })
    await using relay = await fixture.limited(limits, options)
    await relay.drain()
    expect(fixture.delivered).toEqual(['healthy'])
    expect(payloads).toBeLessThan(3 * limits.scan)
  })

  it('reads a small rest of the pile in pages, which needs fewer statements than a search of each slot', async () => {
    let statements = 0
    await using fixture = await fixtureWith((_, run) => {
      statements += 1
      return run()
    })
    await insertPile(fixture, 300)
    await insertEvents(fixture.pool, 50, { key: `'healthy-' || n` })
    await using relay = await fixture.limited({ scan: 100 }, { pollLimit: 50 })
    await relay.drain()
    expect(fixture.delivered).toHaveLength(50)
    expect(statements).toBeLessThan(200)
  })

  it('publishes the events from before and after its start long before the survey ends', async () => {
    let parts = 0
    const partsBefore: number[] = []
    await using fixture: OutboxFixture = await fixtureWith(
      async (statement, run) => {
        if (isPart(statement) && ++parts === 5) await fixture.enqueue({ key: 'b', payload: 'after' })
        return run()
      },
      () => void partsBefore.push(parts),
    )
    await insertPile(fixture, 10_000)
    await fixture.enqueue({ key: 'a', payload: 'before 1' }, { key: 'a', payload: 'before 2' })
    await insertEvents(fixture.pool, 30, { key: `'blocked-' || n % 5` })
    await using relay = await fixture.limited(limits, options)
    await relay.drain()
    expect(fixture.delivered.toSorted()).toEqual(['after', 'before 1', 'before 2'])
    expect(parts).toBeGreaterThan(20)
    expect(Math.max(...partsBefore)).toBeLessThan(10)
  })

  it('keeps a key blocked whose head becomes held before the survey has reached it', async () => {
    let parts = 0
    await using fixture: OutboxFixture = await fixtureWith(async (statement, run) => {
      // The late outcome of a call from before the start has this effect.
      if (isPart(statement) && ++parts === 2)
        await fixture.pool.query(`update outbox.events set status = 'held', failed_at = now() where payload = 'head'`)
      return run()
    })
    await fixture.enqueue({ key: 'a', payload: 'head' })
    await insertEvents(fixture.pool, 600, { key: `'healthy-' || n % 50` })
    // A retry gives a row a new transaction id, and the survey follows those ids.
    await fixture.pool.query(`update outbox.events set xid = pg_current_xact_id() where payload = 'head'`)
    await fixture.enqueue({ key: 'a', payload: 'behind the head' })
    await using relay = await fixture.limited(limits, options)
    await relay.drain()
    expect(fixture.delivered).toHaveLength(600)
    expect(fixture.delivered).not.toContain('behind the head')
  })
})

it('a relay reads an ordinary backlog in pages, although its survey has several parts', async () => {
  let readByKey = 0
  await using fixture = await fixtureWith(async (statement, run) => {
    const answer = await run()
    if (purposeOf(statement) === 'keys') readByKey += payloadsIn(answer)
    return answer
  })
  await insertEvents(fixture.pool, 2000, { key: `'healthy-' || n % 100` })
  await using relay = await fixture.limited(limits, options)
  await relay.drain()
  expect([fixture.delivered.length, readByKey]).toEqual([2000, 0])
})
