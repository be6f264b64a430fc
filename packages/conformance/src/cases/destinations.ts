import type { CaseDefinition } from '../case.ts'
import { equal, expect, idsOf, why } from '../case-fixture.ts'

/** Promises between destinations, and about one that is unavailable alone. */
export const destinationCases: readonly CaseDefinition[] = [
  {
    // If a publisher fails this case, total ordering sends everything to the topic of the first event.
    name: 'a batch over several topics arrives complete, each topic in order',
    needs: [],
    exempts: ({ maxRun }) => (maxRun < 6 ? `maxRun is ${String(maxRun)}` : undefined),
    async play({ topic, anotherTopic, run, publishAll, read }) {
      const other = await anotherTopic()
      const events = run(6).map((event, index) => ({ ...event, topic: index % 2 === 0 ? topic : other }))
      await publishAll(events)
      const delivered = await read(events)
      for (const each of [topic, other]) {
        const sent = events.filter((event) => event.topic === each)
        equal(idsOf(delivered.filter((event) => event.topic === each)), idsOf(sent), `Delivered events of ${each}`)
      }
    },
  },
  {
    // If a publisher fails this case, one missing queue stops the whole broker, or is never retried.
    name: 'an unavailable destination does not affect others, and recovers',
    needs: ['withholdTopic'],
    async play(fixture) {
      const { topic, run, publish, publishUntilAcknowledged, readLater, during } = fixture
      const withheld = `${topic}-withheld`
      const waiting = run(2, { topic: withheld, key: 'waiting' })
      await during(
        'withholdTopic',
        async (restore) => {
          const good = ['good-1', 'good-2'].map((key) => run(1, { key }))
          const [refused, ...others] = await Promise.all([publish(waiting), ...good.map((events) => publish(events))])
          equal(refused.acknowledged, 0, 'Acknowledged events of an unavailable destination')
          equal(refused.failure?.kind, 'unavailable', `Kind of the failure (${why(refused)})`)
          equal(
            refused.failure?.destination,
            fixture.publisher.destination(waiting[0] ?? fixture.event()),
            'Destination that the failure names, so that others continue',
          )
          for (const other of others)
            equal(other.acknowledged, 1, `Acknowledged events of another destination (${why(other)})`)
          await restore()
          await publishUntilAcknowledged(waiting)
        },
        withheld,
      )
      equal(idsOf(await readLater(waiting)), idsOf(waiting), 'Delivered events, none of them before')
    },
  },
  {
    // If a publisher fails this case, a declared capability does not hold.
    name: 'with total order, runs of different keys arrive in one order',
    needs: [],
    exempts: ({ order }) => (order === 'total' ? undefined : 'its order is that of each key'),
    async play({ run, publishAll, read }) {
      const events = Array.from({ length: 10 }, (_, number) => run(1, { key: `key-${String(number)}` }))
      for (const part of events) await publishAll(part)
      equal(idsOf(await read(events.flat())), idsOf(events.flat()), 'Delivered events')
    },
  },
  {
    // If a publisher fails this case, the relay relies on a deduplication window that does not exist.
    name: 'a broker with deduplication drops duplicates',
    needs: [],
    exempts: ({ dedupe }) => (dedupe.by === 'broker' ? undefined : 'the broker drops none'),
    async play({ run, publishAll, read }) {
      const [event] = run(1)
      expect(event !== undefined, 'an event', event)
      await publishAll([event])
      await publishAll([{ ...event, attempt: 2 }])
      equal(idsOf(await read([event])), [event.eventId], 'Delivered events')
    },
  },
]
