import { describe, expect, it } from 'vitest'
import { backoffMs } from '../../../src/relay/backoff/backoff.ts'
import { retrySchedule } from '../../../src/relay/backoff/retry-schedule.ts'

describe('the retry schedule', () => {
  it('equals that of the relay: one wait between two attempts, with its jitter range', () => {
    const { waits, more, lastsMs } = retrySchedule()
    expect(waits.map(({ minMs, maxMs }) => [minMs, maxMs]).slice(0, 3)).toEqual([
      [500, 1000],
      [1000, 2000],
      [2000, 4000],
    ])
    expect([waits.length, more, lastsMs]).toEqual([9, 0, { min: 121_500, max: 243_000 }])
    for (const { failures, minMs, maxMs } of waits) {
      const drawn = backoffMs(failures, { baseMs: 1000, capMs: 60_000 }, () => 0.3)
      expect(drawn).toBeGreaterThan(minMs)
      expect(drawn).toBeLessThan(maxMs)
    }
  })

  it('lists a thousand waits and counts the rest, and never ends with onExhausted hold', () => {
    const many = retrySchedule({ maxAttempts: 1501, backoffMinMs: 10, backoffMaxMs: 10 })
    expect([many.waits.length, many.more, many.lastsMs]).toEqual([1000, 500, { min: 7500, max: 15_000 }])
    const strict = retrySchedule({ maxAttempts: Infinity })
    expect([strict.waits.length, strict.more, strict.lastsMs]).toEqual([1000, Infinity, null])
    expect(retrySchedule({ maxAttempts: 1 })).toEqual({ waits: [], more: 0, lastsMs: { min: 0, max: 0 } })
  })

  it('refuses what a relay refuses', () => {
    expect(() => retrySchedule({ backoffMinMs: 5, backoffMaxMs: 1 })).toThrow(/backoffMaxMs must not be below/)
    expect(() => retrySchedule({ maxAttempts: 0 })).toThrow(/maxAttempts must be/)
  })
})
