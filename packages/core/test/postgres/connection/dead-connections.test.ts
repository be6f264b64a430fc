import { startProxy } from '@inorder/harness'
import { describe, expect, it, onTestFinished } from 'vitest'
import { relayMany } from '../../../src/entries/many.ts'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { Session } from '../../../src/postgres/connection/session.ts'
import { consumerFixture, effect, message } from '../../support/consumer-fixture.ts'
import { gate } from '../../support/gate.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import { patientPool } from '../clients/library.ts'

/** No test lasts as long as this `statementTimeoutMs`, so an event that arrives has not waited for it. */
const options = { leaseMs: 3000, statementTimeoutMs: 3_600_000 }

async function behindProxy(url: string) {
  const proxy = await startProxy(Number(new URL(url).port))
  const pool = patientPool(Object.assign(new URL(url), { port: proxy.port }).href, 20)
  onTestFinished(() => proxy.close().then(() => pool.end()))
  return { proxy, client: fromPg(pool) }
}

describe('after a failover that leaves the old connections open', () => {
  it.each(['relay', 'relayMany'])('%s publishes a large event without waiting for their timeouts', async (kind) => {
    await using fixture = await outboxFixture()
    const { proxy, client } = await behindProxy(fixture.url)
    const all = { ...options, publisher: testPublisher((run) => ({ acknowledged: run.length })) }
    await using relay =
      kind === 'relay'
        ? createOutbox({ client }).relay(all)
        : relayMany({ ...all, outboxes: [{ client, schema: 'outbox' }] })
    await relay.start()
    for (const published of [1, 2]) {
      if (published === 2) proxy.strand()
      await fixture.enqueue({ payload: 'x'.repeat(5000) })
      await expect.poll(() => fixture.states(), { timeout: 40_000 }).toEqual({ published })
    }
  })

  it('a consumer stores and handles a new event, and its running handler keeps its connection', async () => {
    await using fixture = await consumerFixture()
    const { proxy, client } = await behindProxy(fixture.url)
    const [begun, slow] = [gate(), gate()]
    const replica = await fixture.started({
      ...options,
      client,
      leaseMs: 10_000,
      handlerTimeoutMs: 100_000,
      handlers: {
        async orders(event, context) {
          await effect(event, context)
          begun.open()
          if (event.key === 'a') await slow.opened
        },
      },
    })
    await replica.store([message('a1')])
    await begun.opened
    proxy.strand()
    await replica.store([message('b1')])
    await expect.poll(() => fixture.effects()).toEqual(['b1'])
    slow.open()
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'b1'])
  })
})

describe('on a server that is only slow', () => {
  const sql = (text: string) => ({ text, values: [] })
  const processOf = async (session: Session): Promise<unknown> =>
    (await session.run(sql('select pg_backend_pid()'))).rows

  async function sessions() {
    const fixture = await outboxFixture()
    const client = fromPg(fixture.pool)
    const [hasty, other] = [new Session({ client, timeoutMs: 2000 }), new Session({ client, timeoutMs: 60_000 })]
    onTestFinished(() => Promise.all([hasty.close(), other.close()]).then(() => fixture[Symbol.asyncDispose]()))
    await hasty.connect()
    return { hasty, other, before: await processOf(other) }
  }

  it('a connection stays if it has answered while a statement of another connection timed out', async () => {
    const { hasty, other, before } = await sessions()
    await Promise.all([
      expect(hasty.run(sql('select pg_sleep(5)'))).rejects.toThrow('did not answer'),
      processOf(other),
    ])
    await processOf(hasty)
    expect(await processOf(other)).toEqual(before)
  })

  it('no connection is replaced while the timeouts last', async () => {
    const { hasty, other, before } = await sessions()
    for (const _ of [1, 2]) await expect(hasty.run(sql('select pg_sleep(5)'))).rejects.toThrow('within 2000 ms')
    expect(await processOf(other)).toEqual(before)
  })

  it("no connection is replaced after the server's own timeout, which is an answer", async () => {
    const { hasty, other, before } = await sessions()
    await hasty.run(sql('set statement_timeout = 500'))
    await expect(hasty.run(sql('select pg_sleep(5)'))).rejects.toMatchObject({ code: '57014' })
    await processOf(hasty)
    expect(await processOf(other)).toEqual(before)
  })
})
