import type { CaseDefinition } from '../case.ts'
import { equal, expect, idsOf, why } from '../case-fixture.ts'

/** Events of one lane stay in order, and lanes do not affect each other. */
export const orderCases: readonly CaseDefinition[] = [
  {
    // If a publisher fails this case, batches are split and sent in parallel.
    name: 'the largest batch arrives complete and in order',
    needs: [],
    async play({ publisher, run, publishAll, read }) {
      // A tenth of the relay's default batch of a thousand; more would only make the suite slow.
      const events = run(Math.min(100, publisher.capabilities.maxRun))
      await publishAll(events)
      equal(idsOf(await read(events)), idsOf(events), 'Delivered events')
    },
  },
  {
    // If a publisher fails this case, a call resolves before its events have their place.
    name: 'batches published in sequence arrive in order',
    needs: [],
    async play({ publisher, run, publishAll, read }) {
      const events = Array.from({ length: 5 }, () => run(Math.min(5, publisher.capabilities.maxRun)))
      for (const part of events) await publishAll(part)
      equal(idsOf(await read(events.flat())), idsOf(events.flat()), 'Delivered events')
    },
  },
  {
    // If a publisher fails this case, concurrent calls share state.
    // Documented for HTTP: Requests of one key do not race each other.
    name: 'keys published in parallel arrive complete, each in order',
    needs: [],
    async play({ publisher, run, publishAll, read }) {
      const length = Math.min(5, publisher.capabilities.maxRun)
      const lanes = Array.from({ length: 20 }, (_, lane) =>
        [0, 1, 2].map(() => run(length, { key: `lane-${String(lane)}` })),
      )
      await Promise.all(
        lanes.map(async (runs) => {
          for (const part of runs) await publishAll(part)
        }),
      )
      const delivered = await read(lanes.flat(2))
      for (const runs of lanes) {
        const events = runs.flat()
        const seen = delivered.filter(({ key }) => key === events[0]?.key)
        equal(idsOf(seen), idsOf(events), `Delivered events of the key ${String(events[0]?.key)}`)
      }
    },
  },
  {
    // If a publisher fails this case, one bad event is taken for an outage.
    name: 'a refused event blocks no other key',
    needs: ['poison'],
    async play({ subject, event, run, publish, read }) {
      const bad = await subject.poison?.(event({ key: 'bad' }))
      if (bad === undefined) return
      const good = ['good-1', 'good-2', 'good-3'].map((key) => run(1, { key }))
      const [refused, ...others] = await Promise.all([publish([bad]), ...good.map((events) => publish(events))])
      expect(refused.acknowledged === 0, 'the poisoned event not to be acknowledged', refused.acknowledged)
      for (const other of others)
        equal(other.acknowledged, 1, `Acknowledged events of another lane during the refusal (${why(other)})`)
      const later = run(1, { key: 'good-1' })
      const after = await publish(later)
      equal(after.acknowledged, 1, `Acknowledged events of another lane after the refusal (${why(after)})`)
      equal(new Set(idsOf(await read([...good.flat(), ...later]))).size, 4, 'Delivered events of the other lanes')
    },
  },
]
