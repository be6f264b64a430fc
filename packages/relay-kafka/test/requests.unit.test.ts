import { expect, test } from 'vitest'
import { countsForAll, KafkaError } from '../src/failure.ts'
import { offsetsOf, type Written } from '../src/requests.ts'
import { createTroubles } from '../src/troubles.ts'

const answer = (type: string, code: number): Error => new KafkaError(type, { type, code, retriable: false })
const tooLarge = answer('MESSAGE_TOO_LARGE', 10)
const waitsForReplica = answer('REQUEST_TIMED_OUT', 7)
const at = (partition: number, topic = 'orders'): Written => ({ topic, partition, offset: BigInt(10 * partition) })

test('each batch gets the offset of its own partition, in whatever order Kafka answers', () => {
  expect(offsetsOf([at(0), at(1)], [at(1), at(0)])).toEqual([0n, 10n])
})

test.each([
  ['lacks a partition', [at(0)]],
  ['names a partition twice', [at(0), at(0)]],
  ['names another topic', [at(0), at(1, 'other')]],
  ['has an additional entry', [at(0), at(1), at(1)]],
])('an answer that %s acknowledges no batch', (_, written) => {
  expect(() => offsetsOf([at(0), at(1)], written)).toThrow('The client resolved without a write')
})

test('a lost answer counts for every batch of a shared request, but a refusal does not', () => {
  const lost = new KafkaError('Request timed out', { code: 'ETIMEDOUT', retriable: true })
  expect([lost, tooLarge, answer('TOPIC_AUTHORIZATION_FAILED', 29)].map(countsForAll)).toEqual([true, false, false])
})

test('a partition shares requests again when it succeeds at least 5 seconds after its last failure', () => {
  const troubles = createTroubles()
  troubles.failed('a', tooLarge, 0)
  troubles.succeeded('a', 4999)
  expect([troubles.mayShare('a'), troubles.mayShare('b')]).toEqual([false, true])
  troubles.succeeded('a', 5000)
  expect(troubles.mayShare('a')).toBe(true)
})

test('a partition takes a producer for itself only while it waits for a replica', () => {
  const troubles = createTroubles()
  troubles.failed('a', tooLarge, 0)
  expect(troubles.takesProducer('a', 0)).toBe(false)
  troubles.failed('a', waitsForReplica, 0)
  expect(troubles.takesProducer('a', 0)).toBe(true)
  troubles.succeeded('a', 1)
  expect(troubles.takesProducer('a', 2000)).toBe(false)
})

test('all slow partitions together take at most one producer a second', () => {
  const troubles = createTroubles()
  for (const partition of ['a', 'b']) troubles.failed(partition, waitsForReplica, 0)
  expect(troubles.takesProducer('a', 0)).toBe(true)
  expect(troubles.takesProducer('b', 999)).toBe(false)
  expect(troubles.takesProducer('b', 1000)).toBe(true)
})
