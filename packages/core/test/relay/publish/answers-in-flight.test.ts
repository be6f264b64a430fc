import { describe, expect, it } from 'vitest'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { insert } from '../../support/outbox-database.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

/** Without sweeps, an event that no poll returns is not found. */
const unswept = { sweepIntervalMs: 3_600_000 }

describe('the late answer of a poll', () => {
  it('does not publish events again that were settled since', async () => {
    const [publishing, published, asked, ask, answered, answer] = [gate(), gate(), gate(), gate(), gate(), gate()]
    let holding = false
    await using fixture = await outboxFixture(
      async ({ payload }) => {
        if (Buffer.from(payload ?? []).toString() !== 'first') return undefined
        publishing.open()
        await published.opened
        return undefined
      },
      {
        alter: (client) =>
          aroundStatements(client, async (statement, run) => {
            if (!holding || purposeOf(statement) !== 'find') return run()
            holding = false
            asked.open()
            await ask.opened
            const found = await run()
            answered.open()
            await answer.opened
            return found
          }),
      },
    )
    await using relay = fixture.relay(unswept)
    await relay.start()
    // Its first sweep has ended, which would return the first event too.
    await fixture.signal(({ kind }) => kind === 'idle')
    await fixture.enqueue({ payload: 'first' })
    await publishing.opened
    holding = true
    await asked.opened
    // The delayed poll is the first to see the second event, so it returns both.
    await fixture.enqueue({ payload: 'second' })
    ask.open()
    await answered.opened
    published.open()
    await fixture.signal(({ kind }) => kind === 'settled')
    answer.open()
    await fixture.deliveries(2)
    await relay.drain()
    expect(fixture.delivered).toEqual(['first', 'second'])
  })
})

describe('an event committed between two connections', () => {
  it('is found on the next connection', async () => {
    let cut = false
    await using fixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, async (statement, run, connection) => {
          if (!cut || purposeOf(statement) !== 'find') return run()
          cut = false
          await connection.close()
          await insert(fixture.pool, 'k', 'meanwhile')
          throw new Error('the connection broke')
        }),
    })
    await using relay = fixture.relay(unswept)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    cut = true
    await fixture.signal((signal) => signal.kind === 'database' && signal.use === 'find' && signal.ok)
    const from = fixture.signals.length
    await fixture.signal((signal) => signal.kind === 'idle' && fixture.signals.indexOf(signal) >= from)
    expect(fixture.delivered).toEqual(['meanwhile'])
  })
})
