import type pg from 'pg'
import { describe, expect, it } from 'vitest'
import type { OutboxEvent } from '../../../src/index.ts'
import { aroundStatements, purposeOf, stopAfterSave } from '../../support/around-statements.ts'
import { gate } from '../../support/gate.ts'
import { insert } from '../../support/outbox-database.ts'
import { pause } from '../../support/pause.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

// A writer takes a low id and commits late: after a higher id of its key was read, and before a third event of the key
// is inserted. So the low id must be delivered before the third one, whatever the relay is doing.

/** Without sweeps, an event that no poll returns is not found. */
const unswept = { sweepIntervalMs: 3_600_000 }

const text = ({ payload }: Pick<OutboxEvent, 'payload'>): string => Buffer.from(payload ?? []).toString()

async function beginLateCommit(pool: pg.Pool): Promise<() => Promise<void>> {
  const writer = await pool.connect()
  await writer.query('begin')
  await insert(writer, 'k', 'low id, late commit')
  return async () => {
    await writer.query('commit')
    writer.release()
  }
}

const ofTheKey = ({ events }: OutboxFixture): string[] => events.filter(({ key }) => key === 'k').map(text)
const inOrder = ['high id', 'low id, late commit', 'third']

async function fixtureWithStoppedFind(stop: () => Promise<void>, broker: (event: OutboxEvent) => Promise<void>) {
  return outboxFixture(
    async (event) => {
      await broker(event)
      return undefined
    },
    { alter: (client) => aroundStatements(client, stopAfterSave(stop)) },
  )
}

describe('a low id that commits late', () => {
  it('is found after a higher id of its lane was read and is in flight', async () => {
    const publishing = pause()
    await using fixture = await outboxFixture(async (event) => {
      if (text(event) === 'high id') await publishing.stop()
      return undefined
    })
    const commit = await beginLateCommit(fixture.pool)
    await using relay = fixture.relay(unswept)
    await relay.start()
    await fixture.enqueue({ payload: 'high id' })
    await publishing.reached
    await commit()
    await fixture.enqueue({ payload: 'third' })
    // The lane is in flight, and both events have turned up.
    const found = fixture.signals.length
    const looked = (from: number): Promise<unknown> =>
      fixture.signal((signal) => signal.kind === 'found' && fixture.signals.indexOf(signal) >= from)
    await looked(found)
    await looked(fixture.signals.length)
    publishing.goOn()
    expect(await fixture.deliveries(3)).toEqual(inOrder)
  })

  it('is found by the poll that continues its lane', async () => {
    const naming = pause()
    await using fixture = await fixtureWithStoppedFind(naming.stop, async () => undefined)
    const commit = await beginLateCommit(fixture.pool)
    await using relay = fixture.relay(unswept)
    await relay.start()
    await fixture.enqueue({ payload: 'high id' })
    await naming.reached
    await commit()
    await fixture.enqueue({ payload: 'third' })
    naming.goOn()
    expect(await fixture.deliveries(3)).toEqual(inOrder)
  })
})

describe('a poll that reaches its limit before a low id that committed late', () => {
  const limited = { ...unswept, pollLimit: 3 }

  /** The poll that continues the lane of `high id` returns three other events, and neither of the two that follow. */
  async function lateCommitFixture(broker: (event: OutboxEvent) => Promise<void>): Promise<{
    readonly fixture: OutboxFixture
    readonly start: (options: Parameters<OutboxFixture['relay']>[0]) => Promise<void>
  }> {
    const naming = pause()
    const fixture = await fixtureWithStoppedFind(naming.stop, broker)
    return {
      fixture,
      async start(options) {
        const commit = await beginLateCommit(fixture.pool)
        const relay = fixture.relay({ ...limited, ...options })
        await relay.start()
        await fixture.enqueue({ payload: 'high id' })
        await naming.reached
        for (const topic of ['a', 'b', 'c']) await fixture.enqueue({ topic, key: 'other', payload: 'other' })
        await commit()
        await fixture.enqueue({ payload: 'third' })
        naming.goOn()
        await fixture.signal((signal) => signal.kind === 'found' && signal.truncated)
      },
    }
  }

  it('reads its lanes from their start', async () => {
    const { fixture, start } = await lateCommitFixture(async () => undefined)
    await using _ = fixture
    await start({})
    await fixture.deliveries(6)
    expect(ofTheKey(fixture)).toEqual(inOrder)
  })

  it('reads a lane from its start later, when there is no room yet', async () => {
    const others = gate()
    const { fixture, start } = await lateCommitFixture(async ({ topic }) => {
      if (topic !== 'orders') await others.opened
    })
    await using _ = fixture
    await start({ maxInFlight: 3 })
    others.open()
    await fixture.deliveries(6)
    expect(ofTheKey(fixture)).toEqual(inOrder)
  })

  it('reads a lane that is in flight from its start later', async () => {
    const [publishing, finding, others] = [pause(), pause(), gate()]
    let holdsNext = false
    await using fixture = await outboxFixture(
      async (event) => {
        if (text(event) === 'high id') await publishing.stop()
        if (event.topic !== 'orders') await others.opened
        return undefined
      },
      {
        alter: (client) =>
          aroundStatements(client, async (statement, run) => {
            if (holdsNext && purposeOf(statement) === 'find') {
              holdsNext = false
              await finding.stop()
            }
            return run()
          }),
      },
    )
    const commit = await beginLateCommit(fixture.pool)
    // With the lane and the three others in flight there is no room to sweep: a poll continues the lane before that.
    await using relay = fixture.relay({ ...limited, maxInFlight: 4 })
    await relay.start()
    await fixture.enqueue({ payload: 'high id' })
    await publishing.reached
    holdsNext = true
    await finding.reached
    for (const topic of ['a', 'b', 'c']) await fixture.enqueue({ topic, key: 'other', payload: 'other' })
    await commit()
    await fixture.enqueue({ payload: 'third' })
    finding.goOn()
    await fixture.signal((signal) => signal.kind === 'found' && signal.truncated)
    publishing.goOn()
    await fixture.when(() => ofTheKey(fixture).length === 3)
    others.open()
    expect(ofTheKey(fixture)).toEqual(inOrder)
  })

  it('leaves no event behind', async () => {
    await using fixture = await outboxFixture()
    await using relay = fixture.relay(limited)
    await relay.start()
    await fixture.signal(({ kind }) => kind === 'idle')
    await fixture.enqueue(...Array.from({ length: 20 }, (_, n) => ({ key: `k${n}`, payload: String(n) })))
    await fixture.deliveries(20)
  })
})
