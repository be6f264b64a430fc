import { setTimeout as delay } from 'node:timers/promises'
import { describe, it } from 'vitest'
import { fromPg, type SqlConnector } from '../../../src/index.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import { consumerFixture, message } from '../../support/consumer-fixture.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

const statementTimeoutMs = 2000
/** With this rate, a statement that carries 400 kB misses its deadline. */
const bytesPerMs = 200

const bytesOf = (values: readonly unknown[]): number =>
  values.flat().reduce<number>((sum, value) => sum + (value instanceof Uint8Array ? value.length : 0), 0)

/** Delays each statement of the real server by the time that its payloads need on the link, in either direction. */
function narrow<Client extends SqlConnector>(client: Client): Client {
  return aroundStatements(client, async ({ values }, run) => {
    await delay(bytesOf(values) / bytesPerMs)
    const answer = await run()
    await delay(bytesOf(answer.rows) / bytesPerMs)
    return answer
  })
}

const padded = (bytes: number): string => `convert_to(rpad(n::text, ${String(bytes)}), 'UTF8')`
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

// These tests mostly wait, so they run at the same time.
describe.concurrent('on a link that is too narrow for a whole statement', () => {
  it.for([
    ['a poll', 1000, 500],
    ['the load of large payloads', 50, 10_000],
  ] as const)('%s asks for less after its timeout', async ([, count, bytes], { expect }) => {
    await using fixture = await outboxFixture(undefined, { alter: narrow })
    const relay = await fixture.polling({ statementTimeoutMs })
    await insertEvents(fixture.pool, count, { payload: padded(bytes) })
    await expect.poll(() => String(relay.health().database.cause)).toContain('2000 ms, which statementTimeoutMs sets')
    await expect.poll(() => fixture.delivered.map(Number)).toEqual(upTo(count))
  })

  it('the read of waiting keys asks for less after its timeout', async ({ expect }) => {
    await using fixture = await outboxFixture(undefined, { alter: narrow })
    const relay = await fixture.polling({ statementTimeoutMs })
    await fixture.operator.pause({ topic: 'orders' }, { reason: 'a test' })
    for (let part = 1; part <= 2; part++) {
      await insertEvents(fixture.pool, 250, { key: `(n + ${String(part)}000)::text`, payload: padded(1000) })
      await expect.poll(() => relay.health().waitingKeys.blocked).toBe(250 * part)
    }
    await fixture.operator.resume({ topic: 'orders' })
    await expect.poll(() => fixture.delivered.length).toBe(500)
  })

  it('a consumer stores fewer messages at a time after a timeout', async ({ expect }) => {
    await using fixture = await consumerFixture()
    const replica = await fixture.started({ client: narrow(fromPg(fixture.pool)), statementTimeoutMs })
    // The link is so slow that the connection of the first try is closed before the server has the statement.
    const messages = upTo(1000).map((n) => message(`a${String(n)}`, { payload: Buffer.from(String(n).padEnd(600)) }))
    void replica.store(messages).catch(() => undefined)
    await expect.poll(async () => Object.keys(await fixture.rows()).map(Number)).toEqual(upTo(1000))
  })
})
