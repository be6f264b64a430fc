import { setTimeout } from 'node:timers/promises'
import { createBroker, destinations } from './broker.ts'
import { catchUp } from './catch-up.ts'
import type { Database } from './database.ts'
import type { Model } from './model.ts'
import { createNetwork } from './network.ts'
import { act, discardErased, operatorOf, pauseTarget } from './operator-actions.ts'
import { createRandom, type Random } from './random.ts'
import { createRelayGroup, type RelayGroup } from './relay-group.ts'
import { scriptOf } from './script.ts'
import { setupOf } from './setup.ts'
import type { Step } from './step.ts'
import { storedRows } from './stored-rows.ts'
import type { Surroundings } from './watched-relay.ts'
import { createWriters, type Writers } from './writers.ts'

interface Playback extends Surroundings {
  readonly relays: RelayGroup
  readonly writers: Writers
  readonly random: Random
}

/** Plays the script of a seed. Rejects with the first broken promise. */
export async function play(seed: number, database: Database, model: Model): Promise<void> {
  const setup = setupOf(seed)
  const steps = scriptOf(seed, setup)
  model.story.push(JSON.stringify(setup))
  await database.reset()
  if (steps.some((step) => step.do === 'lag')) await database.addStandby()
  const surroundings = { setup, model, database, network: createNetwork(), broker: createBroker(model, setup) }
  await using writers = createWriters(model, database)
  await using relays = createRelayGroup(surroundings)
  const playback = { ...surroundings, writers, relays, random: createRandom(seed, 'operator') }
  await relays.start()
  for (const step of steps) {
    model.story.push(JSON.stringify(step))
    await perform(playback, step)
    model.throwIfFailed()
  }
  await finish(playback)
  await checkRows(playback)
  model.throwIfFailed()
}

async function perform(playback: Playback, step: Step): Promise<void> {
  const { model, database, network, broker, relays, writers } = playback
  switch (step.do) {
    case 'write':
      await writers.insert(0, step)
      return writers.end(0, 'commit')
    case 'insert':
      return writers.insert(step.writer, step)
    case 'commit':
    case 'rollback':
      return writers.end(step.writer, step.do)
    case 'commit all':
      return writers.endAll('commit')
    case 'operate':
      return act(playback, step)
    case 'make':
      broker.set(step.destination, step.condition)
      return
    case 'refuse':
      broker.answers = Array.from({ length: step.after + step.events }, (_, at) =>
        at < step.after ? undefined : step.refusal,
      )
      return
    case 'outage':
      broker.isDown = true
      return
    case 'link':
      broker.callMs = step.callMs
      return
    case 'keep a snapshot':
      return database.keepSnapshot()
    case 'stop':
      return relays.replace(step.relay, 'stop')
    case 'begin to stop':
      return relays.replace(step.relay, 'beginToStop')
    case 'kill':
      model.count('kill')
      return relays.replace(step.relay, 'kill')
    case 'expire':
      return relays.expire(step.relay)
    case 'cut':
      return relays.cut(step.session)
    case 'stall':
      network.stall([step.at])
      return setTimeout(step.ms)
    case 'stall polls':
      network.stall([step.at])
      return network.rest()
    case 'lag':
      return database.lag()
    case 'fail over':
      return failOver(playback)
    case 'wait':
      return relays.polls(step.polls)
    case 'catch up':
      broker.isDown = false
      return catchUp(playback, relays)
  }
}

async function failOver({ model, database, network, writers }: Playback): Promise<void> {
  model.count('fail over')
  model.isDisturbed = true
  await writers.endAll('rollback')
  network.stall(['before connect'])
  await database.failOver()
  const lost = { state: 'lost in a failover', stateAt: model.tick(), mayBeSkipped: true }
  const rows = await storedRows(database)
  for (const event of model.events.values())
    if (event.state === 'committed' && !rows.has(event.eventId)) Object.assign(event, lost)
}

/** Ends every fault. The operator acts last, because an action may make a relay read events that it had lost. */
async function finish(playback: Playback): Promise<void> {
  const { model, database, broker, relays, writers } = playback
  model.story.push('every fault ends')
  await writers.endAll('commit')
  broker.isDown = false
  broker.answers = []
  for (const destination of destinations) broker.set(destination, 'healthy')
  await catchUp(playback, relays)
  await relays.allStopped()

  model.story.push('the operator unblocks every event')
  const operator = operatorOf(database)
  for (const paused of model.pauses.keys()) {
    model.pauses.delete(paused)
    await operator.resume(pauseTarget(paused))
  }
  for (const event of model.events.values()) if (event.state === 'scheduled') event.state = 'committed'
  // An action skips locked rows, and a relay may store an earlier failure after it.
  for (let round = 0; round < 10; round++) {
    if ((await database.query(`select from outbox.events where status <> 'published'`)).length === 0) return
    await operator.reschedule({ status: ['pending', 'scheduled'] }, { at: 'now' })
    await discardErased(playback)
    await operator.requeue({ status: ['failed', 'held'] }, { onlyInOrder: false })
    await relays.polls(2)
    await catchUp(playback, relays)
  }
}

async function checkRows({ model, database }: Playback): Promise<void> {
  const rows = await storedRows(database)
  for (const { name, eventId, state, acknowledged, attempts } of model.events.values()) {
    const row = rows.get(eventId)
    if (state === 'committed' && acknowledged.size === 0) model.fail(`${name} was never acknowledged`)
    if (row === undefined) continue
    if (state !== 'committed' || row.status !== 'published') model.fail(`${name} was ${state}, and is ${row.status}`)
    if (!acknowledged.has(row.requeues)) model.fail(`${name} was not acknowledged after its last requeue`)
    if (row.attempts > attempts) model.fail(`${name} has ${row.attempts} attempts after ${attempts} failures`)
  }
}
