import { describe, expect, it } from 'vitest'
import type { Arrival, DestinationReader } from '../../../src/index.ts'
import { insertEvents, outboxFixture, type OutboxFixture, published } from '../../support/outbox-fixture.ts'

/** What a destination would have that got everything published, in the order of ids. */
async function destinationOf({ pool }: OutboxFixture): Promise<Arrival[]> {
  const { rows } = await pool.query<{
    id: string
    event_id: string
    topic: string
    key: string | null
    requeues: number
  }>(`select id::text, event_id, topic, key, requeues from outbox.events where status = 'published' order by events.id`)
  return rows.map(({ id, event_id: eventId, ...event }) => ({
    destination: event.topic,
    position: id,
    event: {
      ...event,
      eventId,
      id,
      type: null,
      attempt: 1,
      createdAt: new Date(),
      contentType: 'application/json',
      headers: {},
      payload: null,
    },
  }))
}

function readerOf(
  arrivals: readonly Arrival[],
  duringRead: () => Promise<unknown> = async () => undefined,
): DestinationReader {
  return {
    name: 'list',
    empties: false,
    async *read() {
      await duringRead()
      yield* arrivals
    },
  }
}

const clean = { ok: true, gaps: 0, outOfOrder: 0, undecided: 0, duplicates: 0, unlisted: 0, problems: [] }

describe('verify', () => {
  it('accepts a complete destination next to pending events, and changes nothing', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 25_000, { ...published, key: `'key-' || n % 100` })
    await insertEvents(fixture.pool, 10, {})
    const before = await fixture.contents()
    const progress: unknown[] = []
    const report = await fixture.operator.verify(readerOf(await destinationOf(fixture)), {
      onProgress: (each) => progress.push(each),
    })
    expect(report).toMatchObject({ ...clean, events: 25_000, copies: 25_000, keys: 100, keysInOrder: 100 })
    expect(progress.slice(0, 3)).toEqual([
      { phase: 'destination', read: 10_000 },
      { phase: 'destination', read: 20_000 },
      { phase: 'outbox', read: 25_000 },
    ])
    expect(await fixture.contents()).toEqual(before)
  })

  it('continues behind rows with the same time, and behind rows of one statement', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 25_000, { ...published, published_at: `now() - n / 3 * interval '1 s'` })
    const arrivals = await destinationOf(fixture)
    expect(await fixture.operator.verify(readerOf(arrivals))).toMatchObject(clean)
    const report = await fixture.operator.verify(readerOf(arrivals.slice(1)), { maxProblems: 1 })
    expect(report).toMatchObject({ ok: false, gaps: 1, problems: [{ key: 'k' }] })
  })

  it('names missing, swapped and duplicated events by their key', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 9, { ...published, key: `'key-' || n % 3` })
    const [a1, b1, c1, a2, b2, c2, a3, b3, c3] = (await destinationOf(fixture)) as [
      Arrival,
      Arrival,
      Arrival,
      Arrival,
      Arrival,
      Arrival,
      Arrival,
      Arrival,
      Arrival,
    ]
    const idOf = (one: Arrival): string => ('event' in one ? one.event.eventId : '')
    const report = await fixture.operator.verify(readerOf([a2, a1, a3, b1, b3, c1, c2, c1, c3]))
    expect(report).toMatchObject({
      ok: false,
      events: 8,
      copies: 9,
      keysInOrder: 1,
      gaps: 1,
      outOfOrder: 1,
      duplicates: 1,
    })
    expect(report.problems).toHaveLength(3)
    expect(report.problems).toEqual(
      expect.arrayContaining([
        {
          topic: 'orders',
          key: 'key-1',
          gaps: [],
          outOfOrder: [{ eventId: idOf(a1), behind: idOf(a2) }],
          duplicates: 0,
        },
        { topic: 'orders', key: 'key-2', gaps: [idOf(b2)], outOfOrder: [], duplicates: 0 },
        { topic: 'orders', key: 'key-0', gaps: [], outOfOrder: [], duplicates: 1 },
      ]),
    )
  })

  it('includes events published while it read, before its window, or in another topic', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 5, published)
    await insertEvents(fixture.pool, 5, { ...published, published_at: `now() - interval '8 days'` })
    await insertEvents(fixture.pool, 5, { ...published, topic: `'audit'` })
    const arrivals = await destinationOf(fixture)
    const duringRead = (): Promise<unknown> =>
      insertEvents(fixture.pool, 5, { ...published, published_at: 'clock_timestamp()' })
    const report = await fixture.operator.verify(readerOf(arrivals.slice(0, 5), duringRead), {
      publishedFrom: new Date(Date.now() - 24 * 3600 * 1000),
      topics: ['orders'],
    })
    expect(report).toMatchObject({ ...clean, events: 5 })
    expect(await fixture.operator.verify(readerOf(arrivals.slice(0, 5)))).toMatchObject({ ok: false, gaps: 15 })
  })

  it('reports the order of concurrent writers as unknown, unless writes are serialized', async () => {
    await using fixture = await outboxFixture()
    await insertEvents(fixture.pool, 1, published)
    await insertEvents(fixture.pool, 1, published)
    const swapped = (await destinationOf(fixture)).toReversed()
    expect(await fixture.operator.verify(readerOf(swapped))).toMatchObject({ ok: true, undecided: 1, outOfOrder: 0 })
    await fixture.pool.query('update outbox.settings set serialize_writes = true')
    expect(await fixture.operator.verify(readerOf(swapped))).toMatchObject({ ok: false, undecided: 0, outOfOrder: 1 })
  })

  it('ends with the error of the reader or the reason of its signal, and refuses wrong options', async () => {
    await using fixture = await outboxFixture()
    const broken = readerOf([], () => Promise.reject(new Error('no such topic')))
    await expect(fixture.operator.verify(broken)).rejects.toThrow('no such topic')
    await insertEvents(fixture.pool, 1, published)
    const arrivals = await destinationOf(fixture)
    const interrupt = new AbortController()
    const interrupted = readerOf(arrivals, async () => {
      interrupt.abort(new Error('enough'))
    })
    await expect(fixture.operator.verify(interrupted, { signal: interrupt.signal })).rejects.toThrow('enough')
    await expect(fixture.operator.verify(broken, { maxProblems: -1, since: 1 } as never)).rejects.toMatchObject({
      code: 'OPTIONS_INVALID',
      problems: [{ path: 'maxProblems' }, { path: 'since' }],
    })
  })
})
