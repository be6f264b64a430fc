import { setTimeout as delay } from 'node:timers/promises'
import { deadlyHeader } from '../faulty-publisher.ts'
import type { Preset } from '../preset.ts'
import type { Fixture } from '../fixture.ts'
import { lasting } from '../tempo.ts'
import { writeMarked } from '../write-marked.ts'

/** How long it may take: five crashes, each followed by a lease until another relay takes over, on a slow machine. */
const timeoutMs = 180_000

/** An event ends every process that publishes it. It must fail, and no other event with it. */
export const crashEvent: Preset = {
  name: 'crash-event',
  about: 'events that end the relay which publishes them, while a supervisor restarts relays',
  // A held event would block its hot key, and the judge expects every other event of that key at the broker.
  fixture: { supervised: true, onExhausted: 'skip' },
  async injectFaults(fixture, until) {
    let number = 0
    do await survive(fixture, ++number)
    while (await lasting(2000, until))
  },
  check: ({ states, transactions }) =>
    transactions
      .flatMap(({ events }) => events.filter(({ deadly }) => deadly))
      .flatMap(({ eventId }) => states.filter((state) => state.eventId === eventId))
      .filter(({ error }) => error?.includes('EVENT_CRASHED') !== true)
      .map(({ eventId, status, error }) => `${eventId} ended as ${status} with the cause ${error ?? 'none'}`),
}

async function survive(fixture: Fixture, number: number): Promise<void> {
  const { faults, say, db, unexpected } = fixture
  const end = faults.begin('deadly event')
  const eventId = await writeMarked(fixture, `deadly/${number}`, deadlyHeader)
  say(`${eventId} ends every relay that publishes it`)
  const deadline = performance.now() + timeoutMs
  for (;;) {
    const { rows } = await db.query<{ status: string }>('select status from outbox.events where event_id = $1', [
      eventId,
    ])
    if (rows[0]?.status === 'failed') break
    if (performance.now() > deadline) {
      unexpected.push(`${eventId} still ends relays after ${timeoutMs} ms`)
      break
    }
    await delay(50)
  }
  end()
}
