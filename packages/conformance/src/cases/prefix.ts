import type { OutboxEvent } from '@inorder/core'
import type { CaseDefinition } from '../case.ts'
import { equal, expect, idsOf, type CaseFixture, why } from '../case-fixture.ts'
import { mustBeWellFormed } from './description.ts'

const runLength = 5
export const largestChecked: number = 64 * 1024 * 1024

/** No event behind a failed one is delivered by the same call. */
export const prefixCases: readonly CaseDefinition[] = [
  ...(
    [
      ['at the start', 0],
      ['in the middle', 2],
      ['at the end', runLength - 1],
    ] as const
  ).map(
    ([where, index]): CaseDefinition => ({
      // If a publisher fails these cases, it skips the head of a key, lets later events overtake it, or acknowledges the whole batch.
      name: `a refused event ${where} of a batch stops it there`,
      needs: ['poison'],
      exempts: ({ maxRun }) => (maxRun < runLength ? `maxRun is ${String(maxRun)}` : undefined),
      async play(fixture) {
        const events = fixture.run(runLength)
        const target = events[index]
        const bad = target === undefined ? undefined : await fixture.subject.poison?.(target)
        if (bad === undefined) return
        equal(bad.eventId, target?.eventId, 'Event id of the poisoned event')
        await mustStopAt(fixture, events.with(index, bad), index)
      },
    }),
  ),
  {
    // If a publisher fails this case, total ordering is grouped by topic and loses its order.
    name: 'a refused event stops its batch at every destination',
    needs: ['poison'],
    exempts: ({ maxRun }) => (maxRun < runLength ? `maxRun is ${String(maxRun)}` : undefined),
    async play(fixture) {
      const other = `${fixture.topic}-other`
      await fixture.subject.createTopic?.(other)
      const events = fixture
        .run(runLength)
        .map((event, index) => (index % 2 === 0 ? event : { ...event, topic: other }))
      const target = events[2]
      const bad = target === undefined ? undefined : await fixture.subject.poison?.(target)
      if (bad !== undefined) await mustStopAt(fixture, events.with(2, bad), 2)
    },
  },
  {
    // If a publisher fails this case, the wrong breaker opens.
    name: 'a failure names the destination of the refused event',
    needs: ['poison'],
    async play({ subject, publisher, event, publish }) {
      const bad = await subject.poison?.(event())
      if (bad === undefined) return
      const { failure } = await publish([bad])
      expect(failure !== undefined, 'a failure for the refused event', failure)
      const { destination, retryAfterMs = 0 } = failure
      if (destination !== undefined) equal(destination, publisher.destination(bad), 'Destination of the failure')
      expect(Number.isFinite(retryAfterMs) && retryAfterMs >= 0, 'retryAfterMs from 0, or none', retryAfterMs)
    },
  },
  {
    // If a publisher fails this case, an event that is too large blocks its key forever.
    name: 'an event above maxEventBytes fails permanently, and stops its batch there',
    needs: [],
    exempts: ({ maxEventBytes, maxRun }) => {
      if (maxRun < 3) return `maxRun is ${String(maxRun)}`
      return maxEventBytes > largestChecked ? `maxEventBytes is ${String(maxEventBytes)}, too much to try` : undefined
    },
    async play(fixture) {
      const { publisher } = fixture
      const events = fixture.run(3)
      const large = fixture.event({ payload: Buffer.alloc(publisher.capabilities.maxEventBytes + 1) })
      if (publisher.validate !== undefined) {
        expect(
          publisher.validate(large) !== undefined,
          'validate to refuse an event above maxEventBytes',
          'no rejection',
        )
        equal(publisher.validate(fixture.event()), undefined, 'Rejection of an ordinary event')
      }
      const kind = await mustStopAt(fixture, events.with(1, large), 1)
      equal(kind, 'permanent', 'Kind of the failure')
    },
  },
]

async function mustStopAt(fixture: CaseFixture, events: readonly OutboxEvent[], index: number): Promise<string> {
  const result = await fixture.publish(events)
  equal(
    result.acknowledged,
    index,
    `Acknowledged events of a run whose event ${String(index)} is refused (${why(result)})`,
  )
  mustBeWellFormed(result, events.length)
  const { failure } = result
  expect(failure !== undefined, 'a failure for the refused event', result)
  expect(failure.kind !== 'unknown', 'an answer about the refused event', why(result))
  const delivered = new Set(idsOf(await fixture.readLater(events)))
  const seen = events.map(({ eventId }) => delivered.has(eventId))
  equal(
    seen,
    events.map((_, position) => position < index),
    'Which events of the run were delivered',
  )
  return failure.kind
}
