import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createRateLimits, type RateLimit, type RateLimits } from '../../src/relay/publish/rate-limits.ts'

let time = 0
const limits = (limit: RateLimit | undefined, slots = 256): RateLimits =>
  createRateLimits({ limit, slots: () => slots, now: () => time })

describe('a rate limit', () => {
  it('is never exceeded, whenever and for however many events a relay asks', () => {
    const steps = fc.array(fc.record({ afterMs: fc.nat(3000), wanted: fc.integer({ min: 1, max: 50 }) }), {
      minLength: 1,
      maxLength: 60,
    })
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 500 }),
        fc.integer({ min: 1, max: 256 }),
        steps,
        (perSecond, slots, all) => {
          time = 1_000_000
          const began = time
          const rates = limits(perSecond, slots)
          const own = (perSecond * slots) / 256
          let sent = 0
          for (const { afterMs, wanted } of all) {
            time += afterMs
            const events = Math.min(wanted, rates.room('orders'))
            rates.take('orders', events)
            sent += events
            // A tenth of a second may be sent in one go.
            expect(sent).toBeLessThanOrEqual(((time - began) / 1000) * own + Math.max(1, own / 10) + 1e-3)
          }
        },
      ),
      { seed: 19 },
    )
  })

  it('is reached by a relay that sends as soon as it may', () => {
    time = 0
    const rates = limits(100)
    let sent = 0
    while (time < 10_000) {
      const room = rates.room('orders')
      rates.take('orders', room)
      sent += room
      time = rates.room('orders') > 0 ? time : Math.max(time + 1, rates.nextAt())
    }
    expect(sent).toBeGreaterThan(990)
  })

  it('applies to the destinations that it names, each alone', () => {
    time = 5000
    const rates = limits({ bills: 10 })
    expect([rates.has('bills'), rates.has('orders'), rates.room('orders')]).toEqual([true, false, Infinity])
    rates.take('bills', rates.room('bills'))
    expect([rates.room('bills'), rates.reached()]).toEqual([0, [{ destination: 'bills', perSecond: 10 }]])
    expect(rates.nextAt()).toBe(5100)
    time = 5100
    expect([rates.room('bills'), rates.reached(), rates.nextAt()]).toEqual([1, [], Infinity])
  })
})

it('a destination at its limit wakes the relay once, if no event waits for it any more', () => {
  let now = 10_000
  const rates = createRateLimits({ limit: 1, slots: () => 256, now: () => now })
  rates.take('mails', 1)
  expect(rates.room('mails')).toBe(0)
  now += 2000
  expect([rates.nextAt(), rates.nextAt()]).toEqual([now, Infinity])
})
