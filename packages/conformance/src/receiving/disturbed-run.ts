import { idsOf } from '../case-fixture.ts'
import type { ReceiverFixture } from './receiver-fixture.ts'
import type { HoldEnd, StoreCall } from './recording-inbox.ts'

/** What three replicas did with batches that waited, and with connections that ended. */
export interface DisturbedRun {
  /** The ids of each key's events, in the order in which they were published. */
  readonly keys: readonly (readonly string[])[]
  readonly calls: readonly StoreCall[]
  readonly stored: ReadonlyMap<string, number>
  readonly lastFailure: string | undefined
}

/** Behind a waiting batch come 250 events, more than a receiver usually fetches ahead. Some brokers reorder only then. */
const keyCount = 5
const eventsAhead = 5
const eventsBehind = 50

export async function disturbedRun(fixture: ReceiverFixture): Promise<DisturbedRun> {
  const { subject, inbox, run, send, holding, quiet, happens } = fixture
  const keys = Array.from({ length: keyCount }, (): string[] => [])

  async function sendToEachKey(length: number): Promise<void> {
    const sent = keys.map((ids, index) => {
      const events = run(length, { key: `key-${String(index)}` })
      ids.push(...idsOf(events))
      return send(events)
    })
    await Promise.all(sent)
  }

  async function disturb(end: HoldEnd, during?: () => unknown): Promise<void> {
    const hold = await holding(() => sendToEachKey(eventsAhead))
    await sendToEachKey(eventsBehind)
    await during?.()
    await quiet()
    hold.end(end)
  }

  for (let replica = 0; replica < 3; replica++) fixture.startReplica()
  await disturb('commit')
  await disturb('abort')
  await disturb('commit-and-abort')
  if (subject.cutConnections !== undefined) await disturb('commit', () => subject.cutConnections?.())
  await happens(() => keys.flat().every((id) => inbox.stored.has(id)))
  return { keys, calls: inbox.calls, stored: inbox.stored, lastFailure: fixture.failures.at(-1) }
}

/** Events that reached `store` ahead of the event before them. One that never arrived is a loss, and not counted here. */
export function gapsOf({ keys, calls, stored }: DisturbedRun): string[] {
  const places = new Map(keys.flatMap((ids, key) => ids.map((id, index) => [id, { key, index }] as const)))
  return calls.flatMap(({ messages, storedBefore }) =>
    messages.flatMap(({ id }, inBatch) => {
      const { key = 0, index = 0 } = places.get(id) ?? {}
      const before = keys[key]?.[index - 1]
      if (before === undefined || (stored.get(before) ?? -1) < storedBefore) return []
      if (messages.slice(0, inBatch).some((earlier) => earlier.id === before)) return []
      return [`event ${String(index + 1)} of key-${String(key)} before event ${String(index)} was stored`]
    }),
  )
}

export function lossesOf({ keys, stored }: DisturbedRun): string[] {
  return keys.flatMap((ids, key) =>
    ids.flatMap((id, index) => (stored.has(id) ? [] : [`event ${String(index + 1)} of key-${String(key)}`])),
  )
}
