import { describe, expect, it } from 'vitest'
import { consumerFixture, message, type Options } from '../../support/consumer-fixture.ts'

/** Starts a consumer with a backlog of so many keys for each type. Its handlers run until the test lets one end. */
async function backlog(keysOfType: Readonly<Record<string, number>>, options: Options = {}) {
  const fixture = await consumerFixture()
  const types = Object.keys(keysOfType)
  const running = new Map(types.map((type) => [type, new Set<() => void>()]))
  async function handle(type: string, signal: AbortSignal): Promise<void> {
    if (type === 'failing') throw new Error('no such customer')
    if (type === 'limited') return
    await new Promise<void>((resolve) => {
      function end(): void {
        running.get(type)?.delete(end)
        resolve()
      }
      running.get(type)?.add(end)
      signal.addEventListener('abort', end)
    })
  }
  const replica = await fixture.started({
    handlers: Object.fromEntries(types.map((type) => [type, (_, { signal }) => handle(type, signal)])),
    handlerTimeoutMs: 60_000,
    ...options,
  })
  const add = (counts: typeof keysOfType): Promise<unknown> =>
    replica.store(
      Object.entries(counts).flatMap(([type, keys]) =>
        Array.from({ length: keys }, (_, key) => message(`${type}-${key}-1`, { type })),
      ),
    )
  await add(keysOfType)
  return {
    add,
    running: (): number[] => [...running.values()].map(({ size }) => size),
    endOne: (type: string): void => [...(running.get(type) ?? [])][0]?.(),
    [Symbol.asyncDispose]: () => fixture[Symbol.asyncDispose](),
  }
}

describe('the ten handlers of a consumer', () => {
  it.each<[string, Record<string, number>, number[], Options?]>([
    ['one type', { a: 40 }, [10]],
    ['two types', { a: 40, b: 40 }, [5, 5]],
    ['three types', { a: 40, b: 40, c: 40 }, [4, 3, 3]],
    ['a type with fewer keys than its share', { a: 40, b: 2 }, [8, 2]],
    ['a type beside one that fails', { a: 40, failing: 40 }, [10, 0]],
    ['a type beside one at its rate limit', { a: 40, limited: 40 }, [10, 0], { maxPerSecond: { limited: 0.1 } }],
  ])('all run in a backlog of %s', async (_, keys, expected, options) => {
    await using consumer = await backlog(keys, options)
    await expect.poll(() => consumer.running().toSorted((one, other) => other - one)).toEqual(expected)
  })

  it('go to a type that begins to wait, one by one, until it has its share', async () => {
    await using consumer = await backlog({ slow: 40, late: 0 })
    await expect.poll(consumer.running).toEqual([10, 0])
    await consumer.add({ late: 40 })
    // The consumer lets one event of another type run beside slow ones, which shows that it has read the new keys.
    await expect.poll(consumer.running).toEqual([10, 1])
    for (const expected of [
      [9, 1],
      [8, 2],
      [7, 3],
      [6, 4],
      [5, 5],
    ]) {
      consumer.endOne('slow')
      await expect.poll(consumer.running).toEqual(expected)
    }
    for (const type of ['slow', 'late']) {
      consumer.endOne(type)
      await expect.poll(consumer.running).toEqual([5, 5])
    }
  })
})
