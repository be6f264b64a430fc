import { describe, expect, it } from 'vitest'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { eraseUnpublished } from '../../support/erase-unpublished.ts'
import { insertEvents, type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'
import { pause } from '../../support/pause.ts'

const ids = ['2', '3']
const reason = { reason: 'test' }

/** Each event is a call. */
const inOneBatch = { batchBytes: 2 }
const twoBytes = { payload: `(n || '!')::bytea` }

const actions: readonly [string, (fixture: OutboxFixture) => Promise<unknown>, string[]][] = [
  ['erase', ({ pool }) => eraseUnpublished(pool, { ids, status: 'pending' }), ['', '']],
  ['discard', ({ operator }) => operator.discard({ ids }), []],
  ['reschedule', ({ operator }) => operator.reschedule({ ids }, { at: new Date(Date.now() + 3_600_000) }), []],
  ['a pause of the topic', ({ operator }) => operator.pause({ topic: 'orders' }, reason), []],
  ['a pause of the key', ({ operator }) => operator.pause({ topic: 'orders', key: 'k' }, reason), []],
  [
    'a pause that is inserted with SQL',
    ({ pool }) => pool.query(`insert into outbox.holds (topic) values ('orders')`),
    [],
  ],
]

describe.each([
  ['in a batch that has begun', inOneBatch],
  ['in the queue of their key', { maxInFlight: 1 }],
])('events %s', (_, options) => {
  it.each(actions)('are read again after %s and one poll', async (_name, act, sent) => {
    const call = pause()
    await using fixture = await outboxFixture(() => call.stop().then(() => undefined))
    await insertEvents(fixture.pool, 3, twoBytes)
    await using relay = await fixture.limited({ copyMs: Infinity }, options)
    await call.reached
    await act(fixture)
    await fixture.polled()
    call.goOn()
    await relay.drain()
    expect(fixture.delivered).toEqual(['1!', ...sent])
  })

  it('are not published once their copies are old, although no poll answers', async () => {
    const [call, poll] = [pause(), pause()]
    let calledAt = Infinity
    await using fixture = await outboxFixture(
      async () => {
        calledAt = performance.now()
        return call.stop().then(() => undefined)
      },
      {
        alter: (client) =>
          aroundStatements(client, async (statement, run) => {
            if (purposeOf(statement) === 'find' && performance.now() > calledAt + 500) await poll.stop()
            return run()
          }),
      },
    )
    await insertEvents(fixture.pool, 3, twoBytes)
    await using relay = await fixture.limited({ copyMs: 500 }, options)
    await poll.reached
    await fixture.pool.query('delete from outbox.events where id = 2')
    call.goOn()
    await fixture.signal(({ kind }) => kind === 'settled')
    poll.goOn()
    await relay.drain()
    expect(fixture.delivered).toEqual(['1!', '3!'])
  })
})

describe('events whose payloads are being loaded', () => {
  /** Drains three events, and lets the relay poll after `act` before it gets the answer to each load. */
  async function drainedWith(act: (fixture: OutboxFixture, load: number) => Promise<unknown>) {
    let loads = 0
    await using fixture: OutboxFixture = await outboxFixture(undefined, {
      alter: (client) =>
        aroundStatements(client, async (statement, run) => {
          const answer = await run()
          if (purposeOf(statement) !== 'load' || loads >= 5) return answer
          await act(fixture, loads++)
          await fixture.polled()
          return answer
        }),
    })
    await insertEvents(fixture.pool, 3, twoBytes)
    await using relay = await fixture.limited({ inlineBytes: 1 })
    await relay.drain()
    return { loads, delivered: fixture.delivered }
  }

  it.each(actions)('are read again after %s', async (name, act, sent) => {
    const { delivered } = await drainedWith(async (fixture, load) => load === 0 && act(fixture))
    expect(delivered).toEqual(name.includes('pause') ? [] : ['1!', ...sent])
  })

  it('are published after one load, although an operator keeps acting on other events', async () => {
    const drained = await drainedWith(({ operator }, load) => operator.pause({ topic: `other-${load}` }, reason))
    expect(drained).toEqual({ loads: 1, delivered: ['1!', '2!', '3!'] })
  })
})
