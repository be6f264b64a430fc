import { AssertionError } from 'node:assert'
import { breakReceivers, brokenReceivers, receiverCases } from '@inorder/conformance'
import { describe, expect, test } from 'vitest'
import { memoryReceiverSubject } from './subject.ts'

describe('the conformance suite rejects a receiver that', () => {
  // Each has its own broker, and spends most of its time waiting.
  test.concurrent.each(brokenReceivers)('$name', async (broken) => {
    const failed: string[] = []
    for (const { name, run } of receiverCases(breakReceivers(memoryReceiverSubject(), broken))) {
      await run().catch((error: unknown) => {
        expect(error, `${name} must fail with an assertion`).toBeInstanceOf(AssertionError)
        expect((error as AssertionError).message).toMatch(/expected .* saw /is)
        failed.push(name)
      })
    }
    expect(failed).toEqual(broken.breaks)
  })
})

test('every case for receivers has a receiver that fails only it', () => {
  const alone = brokenReceivers.flatMap(({ breaks }) => (breaks.length === 1 ? breaks : []))
  expect(new Set(alone)).toEqual(new Set(receiverCases(memoryReceiverSubject()).map(({ name }) => name)))
})
