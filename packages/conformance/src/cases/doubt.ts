import type { OutboxEvent } from '@inorder/core'
import type { CaseDefinition } from '../case.ts'
import { equal, expect, idsOf, type CaseFixture, why, within } from '../case-fixture.ts'

/** Long enough for a request to reach a local broker, short enough to keep the suite quick. */
const inFlightMs = 200

/** Promises when it is unknown whether the broker stored an event. */
export const doubtCases: readonly CaseDefinition[] = [
  {
    // If a publisher fails this case, a retry has another id, and consumers cannot drop the duplicate.
    // Documented for HTTP: A retry cannot look like a new event.
    name: 'a retry after a lost acknowledgement keeps order and identity',
    needs: ['loseAcknowledgements'],
    async play(fixture) {
      const { publisher, publish, publishUntilAcknowledged, during, readLater } = fixture
      const [before, doubtful, after] = [
        fixture.run(1),
        fixture.run(Math.min(3, publisher.capabilities.maxRun)),
        fixture.run(1),
      ]
      await publishUntilAcknowledged(before)
      const result = await during('loseAcknowledgements', () => publish(doubtful, AbortSignal.timeout(inFlightMs)))
      expect(
        result.acknowledged === doubtful.length || result.failure?.kind === 'unknown',
        'an unknown outcome',
        why(result),
      )
      await publishUntilAcknowledged(doubtful.slice(result.acknowledged))
      await publishUntilAcknowledged(after)

      const events = [...before, ...doubtful, ...after]
      const delivered = idsOf(await readLater(events))
      equal([...new Set(delivered)], idsOf(events), 'First deliveries')
      const repeatable = publisher.capabilities.dedupe.by === 'broker' ? [] : idsOf(doubtful.slice(result.acknowledged))
      const repeated = delivered.filter((eventId, index) => delivered.indexOf(eventId) !== index)
      const unexplained = repeated.filter((eventId) => !repeatable.includes(eventId))
      equal(unexplained, [], 'Duplicates of events whose outcome was known')
    },
  },
  {
    // If a publisher fails this case, events are sent after the relay has given the key away.
    name: 'a publish call with an aborted signal sends nothing',
    needs: [],
    async play({ run, publish, publishAll, readLater }) {
      const [never, next] = [run(1), run(1)]
      const result = await publish(never, AbortSignal.abort(new Error('Aborted before it was called')))
      equal(result.acknowledged, 0, 'Acknowledged events of a publish whose signal has aborted')
      await publishAll(next)
      equal(idsOf(await readLater([...never, ...next])), idsOf(next), 'Delivered events')
    },
  },
  {
    // If a publisher fails this case, a silent broker hangs the relay, or loses events.
    name: 'a publish call settles soon after its signal aborts, and acknowledges only what the broker did',
    needs: ['stall'],
    async play({ event, publish, during, patienceMs }) {
      await during('stall', async () => {
        const result = await within(
          publish([event()], AbortSignal.timeout(inFlightMs)),
          patienceMs,
          'an aborted publish to settle',
        )
        equal(result.acknowledged, 0, 'Acknowledged events of a broker that does not answer')
        const kind = result.failure?.kind
        expect(kind === 'unknown' || kind === 'unavailable', 'the outcome unknown or unavailable', why(result))
      })
    },
  },
  {
    // If a publisher fails this case, the process must be restarted after every outage.
    name: 'publishing recovers automatically when the broker answers again',
    needs: ['stall'],
    async play(fixture) {
      const events = await giveUpAndGoOn(fixture)
      const delivered = new Set(idsOf(await fixture.readLater(events)))
      equal([...delivered], idsOf(events), 'First deliveries')
    },
  },
  {
    // If a publisher fails this case, the client sends an old event when the broker is back.
    // Documented for RabbitMQ: A replaced connection cannot write late.
    name: 'a publish call that timed out does not arrive after its successors',
    needs: ['stall'],
    exempts: ({ fence }) => (fence === 'none' ? 'its fence is none' : undefined),
    async play(fixture) {
      const events = await giveUpAndGoOn(fixture)
      const delivered = idsOf(await fixture.readLater(events))
      const lastFirst = delivered.lastIndexOf(events[0]?.eventId ?? '')
      const firstSecond = delivered.indexOf(events[1]?.eventId ?? '')
      expect(lastFirst !== -1 && firstSecond !== -1, 'both events delivered', delivered)
      expect(lastFirst < firstSecond, 'every copy of the first event before the second', delivered)
    },
  },
]

/**
 * Lets a publish call time out while the broker does not answer. Publishes the event again when it does, and another
 * one behind it.
 */
async function giveUpAndGoOn(fixture: CaseFixture): Promise<OutboxEvent[]> {
  const { run, publish, publishUntilAcknowledged, during, patienceMs } = fixture
  const [first, second] = [run(1), run(1)]
  await during('stall', async (restore) => {
    await within(publish(first, AbortSignal.timeout(inFlightMs)), patienceMs, 'an aborted publish to settle')
    await restore()
    await publishUntilAcknowledged(first)
    await publishUntilAcknowledged(second)
  })
  return [...first, ...second]
}
