import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import type { Publisher } from '../../src/index.ts'
import { type Answer, type OutboxFixture, outboxFixture } from './outbox-fixture.ts'

/** One fixture for all tests of a file, emptied after each. A test may set how the broker answers. */
export interface SharedFixture {
  readonly fixture: OutboxFixture
  answer: Answer
}

/** Its database is made once: with a hundred small tests that is most of the time. */
export function sharedFixture(publisher: Partial<Publisher> = {}): SharedFixture {
  let fixture: OutboxFixture | undefined
  const shared: { answer: Answer; readonly fixture: OutboxFixture } = {
    answer: () => undefined,
    get fixture() {
      if (fixture === undefined) throw new Error('there is no fixture outside a test')
      return fixture
    },
  }
  beforeAll(async () => {
    fixture = await outboxFixture((event, tries) => shared.answer(event, tries), { publisher })
  })
  afterEach(async () => {
    shared.answer = () => undefined
    if (fixture === undefined) return
    for (const kept of [fixture.delivered, fixture.events, fixture.signals]) kept.length = 0
    for (const table of ['events', 'failures', 'relays', 'slots', 'group_topics', 'retentions'])
      await fixture.pool.query(`delete from outbox.${table}`)
  })
  afterAll(() => fixture?.[Symbol.asyncDispose]())
  return shared
}

/** Resolves when the relays know that `count` events are published: other sessions may see it slightly earlier. */
export async function untilPublished(fixture: OutboxFixture, count: number): Promise<void> {
  await fixture.when(() => {
    const told = fixture.signals.map((signal) => (signal.kind === 'settled' ? signal.published : 0))
    return told.reduce((sum, published) => sum + published, 0) === count
  })
  expect(await fixture.states()).toEqual({ published: count })
}
