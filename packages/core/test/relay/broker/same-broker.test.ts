import { expect, it } from 'vitest'
import { aroundStatements } from '../../support/around-statements.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const to = (host: string, kind = 'kafka', connect = (): Promise<void> => Promise.resolve()) => ({
  publisher: testPublisher((run) => ({ acknowledged: run.length }), {
    kind,
    connect,
    identity: { hosts: () => [host] },
  }),
})
const waiting = { timeout: 20_000 }

it('the check of the broker costs two statements at the start, and then at most one in each lease', async () => {
  const times: number[] = []
  await using fixture = await outboxFixture(undefined, {
    alter: (client) =>
      aroundStatements(client, ({ text }, run) => {
        if (text.includes('.brokers')) times.push(performance.now())
        return run()
      }),
  })
  const leaseMs = 1500
  await fixture.relay({ ...to('a.example.com'), leaseMs }).start()
  await expect.poll(() => times.length, waiting).toBeGreaterThanOrEqual(4)
  const leases = Math.round(((times.at(-1) ?? 0) - (times[0] ?? 0)) / leaseMs)
  expect(times.length).toBeLessThanOrEqual(2 + leases)
})

it('a relay that stands by with another kind of publisher does not keep production from starting', async () => {
  await using fixture = await outboxFixture()
  await fixture.enqueue({ payload: 1 })
  await fixture.relay(to('a.example.com')).drain()
  await fixture.relay(to('memory', 'memory')).start()
  const reported = `select from outbox.relays where state -> 'otherBroker' is not null`
  await expect.poll(async () => (await fixture.pool.query(reported)).rowCount, waiting).toBe(1)
  await fixture.enqueue({ payload: 1 })
  expect(await fixture.relay(to('a.example.com')).drain()).toMatchObject({ published: 1 })
})

it('a relay whose broker was down at first still signals that it stands by', async () => {
  await using fixture = await outboxFixture()
  await fixture.enqueue({ payload: 1 })
  await fixture.relay(to('a.example.com')).drain()
  const failures = [new Error('ECONNREFUSED')]
  const connect = (): Promise<void> => Promise.all(failures.splice(0).map((each) => Promise.reject(each))).then()
  const laptop = fixture.relay(to('localhost', 'kafka', connect))
  await laptop.start()
  expect(await fixture.signal((signal) => signal.kind === 'breaker' && signal.standsBy === true)).toMatchObject({
    cause: { code: 'QUEUE_UNSAFE' },
  })
  await expect.poll(() => laptop.health().slots, waiting).toBe(0)
})
