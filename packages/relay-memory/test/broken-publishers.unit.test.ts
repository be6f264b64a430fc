import { AssertionError } from 'node:assert'
import { breakSubject, brokenPublishers, conformanceCases } from '@inorder/conformance'
import { describe, expect, test } from 'vitest'
import { memorySubject } from './subject.ts'

describe('the conformance suite rejects a publisher that', () => {
  // Each has its own broker, and spends most of its time waiting.
  test.concurrent.each(brokenPublishers)('$name', async (broken) => {
    const failed: string[] = []
    const patient = conformanceCases(breakSubject(memorySubject(), broken))
    // A case that must fail may wait for its whole patience, so only such a case gets a short one.
    const hasty = conformanceCases(breakSubject({ ...memorySubject(), patienceMs: 1500 }, broken))
    const mustFail = ({ name }: { name: string }): boolean => broken.breaks.includes(name)
    for (const { name, run, skipped } of [...hasty.filter(mustFail), ...patient.filter((each) => !mustFail(each))]) {
      if (skipped !== undefined) continue
      const error = await run().then(
        () => undefined,
        (reason: unknown) => reason,
      )
      if (error === undefined) continue
      expect(error, `${name} must fail with an assertion`).toBeInstanceOf(AssertionError)
      expect((error as AssertionError).message).toMatch(/expected .* saw /is)
      failed.push(name)
    }
    expect(failed).toEqual(broken.breaks)
  })
})

test('every conformance case has a publisher that fails it', () => {
  const names = conformanceCases(memorySubject()).map(({ name }) => name)
  const broken = new Set(brokenPublishers.flatMap(({ breaks }) => breaks))
  expect(names.filter((name) => !broken.has(name))).toEqual([])
  expect([...broken].filter((name) => !names.includes(name))).toEqual([])
})
