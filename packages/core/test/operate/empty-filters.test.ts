import { describe, expect, it } from 'vitest'
import type { Operator } from '../../src/index.ts'
import { failed, insertEvents, outboxFixture, published } from '../support/outbox-fixture.ts'

// As a program has it whose variable was never set.
const nothing = { topic: undefined } as object

const verbs: readonly [string, (operator: Operator) => Promise<unknown>][] = [
  ['requeue', (operator) => operator.requeue(nothing)],
  ['discard', (operator) => operator.discard(nothing)],
  ['reschedule', (operator) => operator.reschedule(nothing, { at: 'now' })],
  ['replay', (operator) => operator.replay(nothing)],
]

describe('an empty filter', () => {
  it.each(verbs)('is refused by %s, and changes nothing', async (_, run) => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 3, failed)
    await insertEvents(fixture.pool, 3, published)
    await insertEvents(fixture.pool, 3, { status: `'scheduled'`, available_at: `now() + interval '1 minute'` })
    const contents = await fixture.contents()
    await expect(run(fixture.operator)).rejects.toMatchObject({ code: 'FILTER_EMPTY' })
    expect(await fixture.contents()).toEqual(contents)
  })
})
