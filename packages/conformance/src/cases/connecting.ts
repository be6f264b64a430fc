import assert from 'node:assert/strict'
import type { Publisher } from '@inorder/core'
import type { CaseDefinition } from '../case.ts'
import { equal, expect, idsOf, within } from '../case-fixture.ts'

/** Short enough to keep the suite quick, long enough for a connection to a local broker. */
const shortMs = 200

/** Calls of a publisher before, during and after a connection. */
export const connectingCases: readonly CaseDefinition[] = [
  {
    // If a publisher fails this case, a second connection opens and is never closed.
    name: 'connecting a connected publisher changes nothing',
    needs: [],
    async play({ publisher, run, publishAll, read, close, patienceMs }) {
      const events = run(2)
      await publishAll(events.slice(0, 1))
      equal(await outcomeOf(publisher, AbortSignal.timeout(patienceMs)), 'connected', 'Outcome of a second connect')
      await publishAll(events.slice(1))
      equal(idsOf(await read(events)), idsOf(events), 'Delivered events')
      await close()
    },
  },
  {
    // If a publisher fails this case, the connection closes when an old timeout fires.
    name: 'aborting the signal of connect after it resolved has no effect',
    needs: [],
    async play({ subject, run, publishUntilAcknowledged, read, patienceMs, event }) {
      const fresh = subject.createPublisher()
      const connecting = new AbortController()
      try {
        equal(await outcomeOf(fresh, connecting.signal), 'connected', 'Outcome of connect')
        connecting.abort(new Error('The caller no longer waits for connect'))
        const events = run(1)
        const result = await fresh.publish(events, AbortSignal.timeout(patienceMs))
        equal(result.acknowledged, 1, 'Acknowledged events after the signal of an earlier connect aborted')
        equal(idsOf(await read(events)), idsOf(events), 'Delivered events')
        await publishUntilAcknowledged([event()])
      } finally {
        await fresh.close()
      }
    },
  },
  {
    // If a publisher fails this case, a broker that is down at the start is never connected.
    name: 'connect settles when its signal aborts, and can be retried',
    needs: ['stall'],
    async play({ subject, run, read, during, patienceMs }) {
      const fresh = subject.createPublisher()
      try {
        const early = outcomeOf(fresh, AbortSignal.abort(new Error('Aborted before it was called')))
        await within(early, patienceMs, 'connect with an aborted signal to settle')
        await during('stall', () =>
          within(outcomeOf(fresh, AbortSignal.timeout(shortMs)), patienceMs, 'an aborted connect to settle'),
        )
        equal(await outcomeOf(fresh, AbortSignal.timeout(patienceMs)), 'connected', 'Outcome of the next connect')
        const events = run(1)
        const result = await fresh.publish(events, AbortSignal.timeout(patienceMs))
        equal(result.acknowledged, 1, 'Acknowledged events after an aborted connect')
        equal(idsOf(await read(events)), idsOf(events), 'Delivered events')
      } finally {
        await fresh.close()
      }
    },
  },
  {
    // If a publisher fails this case, a check before the start throws, or passes.
    name: 'check answers without a connection, and is not ok',
    needs: [],
    async play({ subject, publisher, close }) {
      const fresh = subject.createPublisher()
      await mustSayNo('before connect', fresh)
      await fresh.close()
      await close()
      await mustSayNo('after close', publisher)
    },
  },
]

function outcomeOf(publisher: Publisher, signal: AbortSignal): Promise<string> {
  return publisher.connect(signal).then(
    () => 'connected',
    (error: unknown) => `rejected: ${String(error)}`,
  )
}

async function mustSayNo(when: string, publisher: Publisher): Promise<void> {
  const { ok, findings } = await publisher
    .check()
    .catch((error: unknown) => assert.fail(`Expected check ${when} to answer, saw it reject with ${String(error)}`))
  expect(!ok && findings.length > 0, `check ${when} not to be ok, with a finding`, { ok, findings })
}
