import { getEventListeners } from 'node:events'
import { describe, expect, it } from 'vitest'
import { firstAbort, orAbort } from '../../src/kit/waits.ts'

describe('firstAbort', () => {
  it('aborts with the first of its signals and its reason, even if that was aborted before', () => {
    const [first, second] = [new AbortController(), new AbortController()]
    const both = firstAbort([first.signal, second.signal])
    second.abort(new Error('second'))
    first.abort(new Error('first'))
    expect(both.signal.reason).toEqual(new Error('second'))
    expect(firstAbort([new AbortController().signal, first.signal]).signal.reason).toEqual(new Error('first'))
  })

  it('shares one listener with other waits, and leaves none on its signals', () => {
    const { signal } = new AbortController()
    const several = [1, 2, 3].map(() => firstAbort([signal]))
    expect(getEventListeners(signal, 'abort')).toHaveLength(1)
    for (const each of several) each.release()
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })
})

describe('orAbort', () => {
  it('returns the result of the work or the reason of the signal, and removes its listener', async () => {
    const stop = new AbortController()
    expect(await orAbort(Promise.resolve(1), stop.signal)).toBe(1)
    await expect(orAbort(Promise.reject(new Error('work')), stop.signal)).rejects.toThrow('work')
    const endless = orAbort(new Promise(() => undefined), stop.signal)
    stop.abort(new Error('stopped'))
    await expect(endless).rejects.toThrow('stopped')
    expect(getEventListeners(stop.signal, 'abort')).toEqual([])
  })
})
