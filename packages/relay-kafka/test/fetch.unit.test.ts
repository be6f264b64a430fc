import { describe, expect, it } from 'vitest'
import { accessOf } from '../src/kafkajs/config.ts'
import { behind, type FetchedRecord } from '../src/kafkajs/fetch.ts'
import { createReader, type ReaderClient } from '../src/reader.ts'
import { consumable } from '../src/transactions.ts'
import { all } from './fixture.ts'

/** A record in a batch from one offset to another. */
const record = (offset: number, from: number, to: number, part: Partial<FetchedRecord> = {}): FetchedRecord => ({
  offset: String(offset),
  key: null,
  value: null,
  headers: {},
  batchContext: { firstOffset: String(from), lastOffsetDelta: to - from, producerId: '1', inTransaction: false },
  ...part,
})

/** The bytes of a batch before its records. */
function batchHead(from: number, to: number, records: number): Buffer {
  const head = Buffer.alloc(61)
  head.writeBigInt64BE(BigInt(from))
  head.writeInt32BE(49 + 100 * records, 8)
  head.writeInt8(2, 16)
  head.writeInt32BE(to - from, 23)
  head.writeInt32BE(records, 57)
  return head
}

describe('the next fetch of a partition begins', () => {
  it('behind the batch, even if compaction removed its last records', () => {
    expect(behind([record(3, 0, 19)], 0n, undefined)).toBe(20n)
  })

  it.each<[string, Buffer[], bigint]>([
    ['at the same offset after an answer without a batch', [], 7n],
    ['behind batches without records', [batchHead(5, 9, 0), batchHead(12, 19, 0)], 20n],
    ['before a batch whose records were cut off', [batchHead(5, 9, 0), batchHead(10, 19, 10)], 10n],
    ['before a batch whose head was cut off', [batchHead(7, 9, 0).subarray(0, 60)], 7n],
    ['before a message of an older format', [batchHead(7, 9, 0).fill(1, 16, 17)], 7n],
  ])('%s', (_, batches, next) => {
    expect(behind([], 7n, Buffer.concat(batches))).toBe(next)
  })

  it('behind the last record in formats without the end of a batch, and never at an earlier offset', () => {
    const { batchContext: _, ...old } = record(2, 0, 0)
    expect(behind([old], 0n, undefined)).toBe(3n)
    expect(behind([old], 5n, undefined)).toBe(5n)
  })
})

it('the reader fails when a partition never returns its next record', async () => {
  // A stand-in for Kafka, which would delay each of these answers.
  let fetches = 0
  const client: ReaderClient = {
    ranges: async () => [{ partition: 0, from: 7n, end: 9n }],
    fetch: async (_topic, _partition, from) => ({ records: [], next: ++fetches > 10_000 ? 9n : from, waitMs: 0 }),
    close: async () => undefined,
  }
  const reader = createReader(
    { topics: ['orders'] },
    { access: accessOf({ brokers: ['kafka.invalid:1'] }), open: () => client },
  )
  await expect(all(reader)).rejects.toThrow('nothing from offset 7 of partition 0')
})

describe('a consumer', () => {
  const inTransaction = (offset: number, producerId: string): FetchedRecord =>
    record(offset, offset, offset, {
      batchContext: { firstOffset: String(offset), lastOffsetDelta: 0, producerId, inTransaction: true },
    })
  const mark = (offset: number, producerId: string, type: number): FetchedRecord => ({
    ...inTransaction(offset, producerId),
    key: Buffer.from([0, 0, 0, type]),
    isControlRecord: true,
  })

  it('receives all records except those of aborted transactions, whatever other producers write between them', () => {
    const messages = [
      inTransaction(0, 'a'),
      inTransaction(1, 'b'),
      record(2, 2, 2),
      mark(3, 'a', 0),
      inTransaction(4, 'a'),
      mark(5, 'b', 1),
      mark(6, 'a', 1),
    ]
    const aborted = [{ producerId: 'a', firstOffset: '0' }]
    expect(consumable(messages, aborted).map(({ offset }) => offset)).toEqual(['1', '2', '4'])
  })
})
