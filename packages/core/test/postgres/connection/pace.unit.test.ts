import { describe, expect, it } from 'vitest'
import { createDeadlines } from '../../../src/relay/publish/deadlines.ts'
import { createPace, retryPauseMs } from '../../../src/postgres/connection/pace.ts'
import { sleep, within } from '../../../src/kit/waits.ts'

const never = new Promise<never>(() => undefined)
const hourMs = 3_600_000

describe('the wait between two polls', () => {
  it('ends with a wake-up, even one that came before it began', async () => {
    const pace = createPace()
    pace.wake()
    await pace.wait(Infinity)
    const waiting = pace.wait(Infinity)
    pace.wake()
    await waiting
    // A wake-up is used up by the wait it ended.
    const next = pace.wait(Infinity)
    expect(await within(next, 1)).toBeUndefined()
    pace.wake()
    await next
  })

  it('ends when the next event is due', async () => {
    await createPace().wait(1)
    await createPace().wait(-5)
  })
})

describe('a pause', () => {
  it('ends when its signal aborts, before or during it', async () => {
    await sleep(hourMs, AbortSignal.abort())
    const controller = new AbortController()
    const pausing = sleep(hourMs, controller.signal)
    controller.abort()
    await pausing
  })

  it('longer than the timer limit does not end immediately', async () => {
    const controller = new AbortController()
    const pausing = sleep(2 ** 40, controller.signal)
    expect(await within(pausing, 5)).toBeUndefined()
    controller.abort()
    await pausing
  })

  it('between two attempts doubles from 100 ms to 2 s', () => {
    expect([0, 1, 2, 3, 4, 5, 6, 1e9].map(retryPauseMs)).toEqual([50, 100, 200, 400, 800, 1600, 2000, 2000])
  })
})

describe('work with a time limit', () => {
  it('returns its value or its error, or reports that it is late', async () => {
    expect(await within(Promise.resolve('value'), hourMs)).toEqual({ value: 'value' })
    await expect(within(Promise.reject(new Error('no')), hourMs)).rejects.toThrow('no')
    expect(await within(never, 1)).toBeUndefined()
  })
})

describe('a publish call with a deadline', () => {
  /** Ends when it is aborted, and answers with the reason. */
  const abortable = (signal: AbortSignal): Promise<{ reason: unknown }> =>
    new Promise((resolve) => signal.addEventListener('abort', () => resolve({ reason: signal.reason })))

  it('is aborted at its deadline, and its answer after that counts', async () => {
    const answer = await createDeadlines({ ms: 1, graceMs: hourMs }).run(abortable)
    expect(answer?.value).toMatchObject({ reason: { message: 'no answer within 1 ms' } })
  })

  it('times out when it does not end within the grace', async () => {
    expect(await createDeadlines({ ms: 1, graceMs: 1 }).run(() => never)).toBeUndefined()
  })

  it('can be aborted earlier, with every other one, when the relay stops', async () => {
    const deadlines = createDeadlines({ ms: hourMs, graceMs: 1 })
    const reason = new Error('the relay stops')
    const working = [deadlines.run(abortable), deadlines.run(abortable), deadlines.run(() => never)]
    deadlines.abortAll(reason)
    expect(await Promise.all(working)).toEqual([{ value: { reason } }, { value: { reason } }, undefined])
    // What begins afterwards has its own time.
    expect(await deadlines.run((signal) => Promise.resolve({ aborted: signal.aborted }))).toEqual({
      value: { aborted: false },
    })
  })

  it('returns its answer or its error when it ends in time', async () => {
    const deadlines = createDeadlines({ ms: hourMs, graceMs: hourMs })
    expect(await deadlines.run(() => Promise.resolve(1))).toEqual({ value: 1 })
    await expect(deadlines.run(() => Promise.reject(new Error('no')))).rejects.toThrow('no')
  })
})
