import { conformanceCases, receiverCases } from '@inorder/conformance'
import { describe, expect, test } from 'vitest'
import { memoryReceiverSubject, memorySubject } from './subject.ts'

describe('the in-process broker keeps the publish contract', () => {
  const cases = conformanceCases(memorySubject())

  for (const { name, run, skipped } of cases) if (skipped === undefined) test(name, run)

  test('every case runs except the one about a broker that deduplicates', () => {
    const skipped = cases.flatMap((each) => (each.skipped === undefined ? [] : [`${each.name}: ${each.skipped}`]))
    expect(skipped).toEqual(['a broker with deduplication drops duplicates: the broker drops none'])
  })
})

describe('the in-process broker keeps the receive contract', () => {
  for (const { name, run } of receiverCases(memoryReceiverSubject())) test(name, run)
})
