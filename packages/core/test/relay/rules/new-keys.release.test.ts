import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { fill } from '../../plans/plan-database.ts'
import { type OutboxFixture, outboxFixture } from '../../support/outbox-fixture.ts'

const backlog = 200_000

describe('a new key next to a backlog', () => {
  let fixture: OutboxFixture
  let pollsAtDelivery: number | undefined
  const polls = (): number => fixture.signals.filter(({ kind }) => kind === 'found').length
  beforeAll(async () => {
    fixture = await outboxFixture(({ key }) => {
      if (key === 'new') pollsAtDelivery = polls()
      return undefined
    })
    await fill(fixture.pool, backlog, "'key-' || n % 20000")
    // Takes 8 s, and minutes while others use the machine.
  }, 600_000)
  afterAll(() => fixture[Symbol.asyncDispose]())

  it('is published within 3 polls', async () => {
    await fixture.relay().start()
    await fixture.deliveries(1)
    await fixture.enqueue({ key: 'new', payload: 'new' })
    const before = polls()
    await fixture.when(() => pollsAtDelivery !== undefined)
    expect((pollsAtDelivery ?? Infinity) - before).toBeLessThanOrEqual(3)
    expect(fixture.delivered.length).toBeLessThan(backlog / 2)
  })
})
