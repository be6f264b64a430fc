import { slotCount, slotOf } from '../../../src/postgres/schema/lane.ts'
import type { RelayGroup } from './relay-group.ts'
import type { Surroundings } from './watched-relay.ts'

/**
 * Heads that nothing keeps from being published. $1: stuck destinations. $2: lanes with a call that hangs.
 * $3: slots with such a call of a relay that stops.
 */
const publishableSql = `select event_id from (
  select distinct on (lane) * from outbox.events where status in ('pending', 'held') order by lane, id) head
where status = 'pending' and coalesce(available_at < now() + interval '10 minutes', true)
  and type <> all($1) and lane <> all($2) and (lane >> 56) + 128 <> all($3::int[])
  and not exists (select from outbox.holds where holds.topic = head.topic or holds.lane = head.lane)
order by id`

/** Longer than the pauses of a relay that no option shortens. A quick machine polls often during one of them. */
const longestPauseMs = 3000

/**
 * Waits until the relays have published every event that they can, while stuck destinations stay stuck. Throws if that
 * takes more polls than reading each event, and finding the forgotten keys of each slot, explains.
 */
export async function catchUp({ model, database, network, broker }: Surroundings, relays: RelayGroup): Promise<void> {
  network.stall([])
  const allowed = 2 * slotCount + 4 * model.events.size
  const before = relays.members.map((member) => member.quietPolls())
  const began = performance.now()
  for (let round = 0; ; round++) {
    const polls = Math.min(...relays.members.map((member, index) => member.quietPolls() - (before[index] ?? 0)))
    const isLate = polls > allowed && performance.now() > began + longestPauseMs
    const hanging = broker.hanging().map(({ lane }) => lane)
    const kept = broker.hanging().flatMap(({ caller, lane = '0' }) => (caller.isStopping ? [slotOf(lane)] : []))
    const heads = await database.query<{ event_id: string }>(publishableSql, [broker.stuck(), hanging, kept])
    model.throwIfFailed()
    if (heads.length === 0) return
    // After two crashes a slot publishes one event at a time, so there a hanging call does block other keys.
    if (hanging.length > 0 && (await database.query('select from outbox.slots where crashes > 1')).length > 0) return
    if (isLate) {
      const names = heads.slice(0, 5).map(({ event_id }) => model.events.get(event_id)?.name)
      throw new Error(`${names.join(', ')} still pending after ${polls} polls; stuck: [${broker.stuck().join()}]`)
    }
    if (round % 5 === 1) await relays.heartbeat()
    await relays.polls(4)
  }
}
