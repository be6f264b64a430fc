import { describe, expect, it } from 'vitest'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { pause } from '../../support/pause.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const unswept = { sweepIntervalMs: 3_600_000 }

describe('a relay that takes over', () => {
  it('delivers other events immediately although 20,000 keys are held', async () => {
    await using fixture = await outboxFixture()
    await fixture.pool.query(
      `insert into outbox.events (topic, key, payload, status, attempts, failed_at)
       select 'orders', 'held-' || n, 'x', 'held', 1, now() from generate_series(1, 20000) n`,
    )
    await fixture.enqueue({ key: 'held-7', payload: 'behind a held one' })
    await using relay = fixture.relay(unswept)
    await relay.start()
    await fixture.enqueue({ key: 'free', payload: 'free' })
    expect(await fixture.deliveries(1)).toEqual(['free'])
    await relay.drain()
    expect(fixture.delivered).toEqual(['free'])
  })

  it('reads a restored database once, although its transaction ids are ahead of this server', async () => {
    await using fixture = await outboxFixture()
    const payloads = Array.from({ length: 50 }, (_, n) => String(n))
    await fixture.enqueue(...payloads.map((payload) => ({ key: String(Number(payload) % 5), payload })))
    await fixture.pool.query("update outbox.events set xid = '4000000000'")
    await using relay = fixture.relay(unswept)
    await relay.start()
    await fixture.deliveries(50)
    await fixture.enqueue({ key: '1', payload: 'new' })
    await fixture.deliveries(51)
    await relay.drain()
    expect([...fixture.delivered].sort()).toEqual([...payloads, 'new'].sort())
  })
})

describe('the last failure of an event', () => {
  it('is stored before the next event of its key is published', async () => {
    const storing = pause()
    await using fixture = await outboxFixture(
      ({ headers }) => (headers['poison'] === 'true' ? { kind: 'permanent', cause: new Error('never') } : undefined),
      {
        alter: (client) =>
          aroundStatements(client, async (statement, run) => {
            if (purposeOf(statement) === 'settle') await storing.stop()
            return run()
          }),
      },
    )
    await using relay = fixture.relay({ ...unswept, onExhausted: 'skip' })
    await relay.start()
    await fixture.enqueue({ payload: 'poison', headers: { poison: true } }, { payload: 'next' })
    await storing.reached
    // Whatever the relay has read since, a successor would find the first event pending.
    await fixture.enqueue({ key: 'other', payload: 'other' })
    expect(await fixture.deliveries(1)).toEqual(['other'])
    storing.goOn()
    expect(await fixture.deliveries(2)).toEqual(['other', 'next'])
  })
})
