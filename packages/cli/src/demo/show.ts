import { setTimeout as delay } from 'node:timers/promises'
import { createOutbox, fromPg } from '@inorder/core'
import { orAbort } from '@inorder/core/adapter'
import { urlProblem } from '@inorder/core/internal/kit'
import { readMigrationStatus } from '@inorder/core/internal/tools'
import { type Delivery, type MemoryBroker, memoryBroker } from '@inorder/relay-memory'
import pg from 'pg'
import { serveDashboard } from '../commands/dashboard.ts'
import { CliError, exitCodes } from '../io.ts'
import { readEffects } from './bookkeeping.ts'
import { brokerReader } from './broker-reader.ts'
import { createConsumers } from './consumers.ts'
import {
  countUnpublished,
  dropSql,
  existingSchemas,
  inboxSchema,
  outboxSchema,
  readEventStates,
} from './demo-database.ts'
import type { Evidence } from './promises.ts'
import { createRelays } from './relays.ts'
import type { Screen } from './screen.ts'
import { createShop, openShop, readLedger } from './shop.ts'

export interface Show {
  readonly evidence: Evidence
  /** Seconds from the start of the process until the first event reached the broker. */
  readonly firstEventSeconds: number
}

/** How long to wait for all events after the shop has closed. */
const quietMs = 30_000

export interface ShowOptions {
  readonly databaseUrl: string
  readonly seconds: number
  readonly screen: Screen
  readonly interrupted: AbortSignal
}

/** Runs the shop for `seconds`, breaks the broker, a relay and a consumer in that time, and cleans up. */
export async function runShow({ databaseUrl, seconds, screen, interrupted }: ShowOptions): Promise<Show> {
  const say: Screen['say'] = (what, text) => {
    screen.say(what, text)
  }
  const pause = (ms: number): Promise<void> => delay(ms, undefined, { signal: interrupted })
  const problem = urlProblem(databaseUrl, ['postgres', 'postgresql', 'socket'])
  if (problem !== undefined) throw new CliError(`The database address in --url ${problem}.`, exitCodes.usage)
  const db = new pg.Pool({
    connectionString: databaseUrl,
    max: 8,
    application_name: 'shop',
    connectionTimeoutMillis: 10_000,
    query_timeout: quietMs,
  })
  db.on('error', () => undefined)
  await using _pool = atEnd(() => db.end())
  // Core explains a wrong address or a silent database, and the pool does not.
  await readMigrationStatus({ client: fromPg(db), schema: outboxSchema })
  await refuseExisting(db)
  interrupted.throwIfAborted()
  await using _schemas = atEnd(async () => {
    await db.query(dropSql)
  })
  await using outbox = createOutbox({ client: fromPg(db), schema: outboxSchema })
  say('demo', `creates the schemas ${outboxSchema} and ${inboxSchema}, and drops them at the end`)
  await outbox.migrate()
  await openShop(db)
  await using dashboard = await serveDashboard(
    { client: fromPg(db), schema: outboxSchema, options: { actor: 'demo' }, io: { env: {} } },
    { port: 0 },
  )
  say('demo', `the dashboard is at ${dashboard.url}`)
  interrupted.throwIfAborted()

  const committedAt = new Map<string, number>()
  /** The first delivery of each event. */
  const seen = new Map<string, Delivery>()
  let uncommitted: string | undefined
  let firstEventSeconds = 0
  let down = false
  const broker = memoryBroker({
    onDelivery(delivery) {
      const { eventId, publisher } = delivery
      if (seen.size === 0) firstEventSeconds = performance.now() / 1000
      if (!seen.has(eventId)) seen.set(eventId, delivery)
      else say('again', `${nameOf(delivery)} by ${publisher}: a duplicate, which the inbox drops by its event id`)
    },
  })
  function onApplied(eventId: string, replica: string): void {
    const delivery = seen.get(eventId)
    const ms = performance.now() - (committedAt.get(eventId) ?? performance.now())
    const way = `by ${delivery?.publisher ?? 'a relay'} and ${replica}, ${ms < 1 ? '1' : ms.toFixed(0)} ms after its commit`
    say('applied', screen.faint(`${nameOf(delivery)} ${way}`))
    if (eventId === uncommitted)
      say('healed', `the write of consumer-B was rolled back, and ${replica} applied the event`)
  }
  const timing = { leaseMs: seconds < 10 ? 1000 : 2000, backoffMs: 400 }
  await using relays = createRelays({ db, databaseUrl, broker, screen, ...timing })
  const starting = [relays.start('relay-A'), relays.start('relay-B')]
  await using consumers = createConsumers({ databaseUrl, broker, screen, onApplied, ...timing })
  await consumers.startFirst()
  await orAbort(Promise.race([...starting, relays.failed]), interrupted)

  const shop = createShop({
    db,
    outbox,
    everyMs: 220,
    onCommitted({ eventIds, text }) {
      for (const eventId of eventIds) committedAt.set(eventId, performance.now())
      if (down) say('committed', `${text}, its events wait for the broker`)
    },
    onRolledBack: (text) => say('rolled back', `payment declined: ${text}, no event exists`),
  })
  const closing = new AbortController()
  const open = AbortSignal.any([closing.signal, interrupted])
  say('demo', 'the shop opens, two tills write')
  const tills = Promise.all([shop.write('till-1', open), shop.write('till-2', open)])
  await using _tills = atEnd(async () => {
    closing.abort()
    await tills
  })
  const script = play()
  // A till, a relay or a consumer that fails ends the demo immediately.
  await Promise.race([script, tills.then(() => script), relays.failed, consumers.failed])

  async function play(): Promise<Pick<Evidence, 'late' | 'outage' | 'poison'>> {
    const total = seconds * 1000
    const opened = performance.now()
    const at = (share: number): Promise<void> => pause(Math.max(0, opened + share * total - performance.now()))
    const joined = consumers.startSecond(interrupted)
    joined.catch(() => undefined)
    await at(0.05)
    const late = await delayCommit()
    await at(0.2)
    const outage = await breakBroker(Math.min(2000, total * 0.2))
    await orAbort(Promise.all([...starting, joined]), interrupted)
    await at(0.45)
    await killRelay()
    await at(0.62)
    await killConsumer()
    await at(0.8)
    const poison = await poisonKey()
    await at(1)
    return { late, outage, poison }
  }

  async function delayCommit(): Promise<Evidence['late']> {
    say('fault', 'a till writes an order and delays its commit')
    const from = broker.count
    const eventId = await shop.commitLate(() => until(broker, () => broker.count >= from + 3, interrupted))
    const others = broker.count - from
    await until(broker, () => seen.has(eventId), interrupted)
    say('healed', `it committed after ${others} later events were published, and was published too`)
    return { others, arrived: seen.has(eventId) }
  }

  async function breakBroker(ms: number): Promise<Evidence['outage']> {
    say('fault', `the broker is unavailable for ${(ms / 1000).toFixed(1)} s`)
    down = true
    const began = performance.now()
    const fault = broker.unavailable()
    await pause(ms)
    // On a slow machine no till may have committed yet.
    await untilTrue(async () => (await countUnpublished(db)) > 0)
    const waited = await countUnpublished(db)
    fault.end()
    down = false
    const lasted = performance.now() - began
    say('healed', `the broker is back, ${waited} events waited`)
    await until(broker, () => [...committedAt.keys()].every((eventId) => seen.has(eventId)), interrupted)
    const states = await readEventStates(db)
    const attempts = states.reduce((sum, state) => sum + state.attempts, 0)
    const failed = states.filter(({ status }) => status === 'failed' || status === 'held').length
    say('healed', `all of them are published, attempts counted: ${attempts}`)
    return { ms: lasted, waited, attempts, failed }
  }

  /** @throws if that takes longer than `quietMs`. */
  async function untilTrue(isTrue: () => boolean | Promise<boolean>): Promise<void> {
    const signal = patiently(interrupted)
    while (!(await isTrue())) await orAbort(pause(20), signal)
  }

  async function killRelay(): Promise<void> {
    say('fault', 'relay-B is killed after the broker stored its next events, before their outcomes are in the database')
    const events = await orAbort(relays.kill('relay-B'), interrupted)
    say('fault', `relay-B died with ${events} in flight; other relays take over its slots within ${timing.leaseMs} ms`)
    await orAbort(relays.start('relay-C'), interrupted)
  }

  async function killConsumer(): Promise<void> {
    say('fault', 'consumer-B is killed after its handler wrote the next row, before the commit')
    uncommitted = await consumers.killSecond(patiently(interrupted))
    const { key, type } = seen.get(uncommitted) ?? {}
    say('fault', `consumer-B died in ${key ?? ''} ${type ?? ''}; consumer-A takes over within ${timing.leaseMs} ms`)
  }

  async function poisonKey(): Promise<Evidence['poison']> {
    let poisoned: { key: string; eventId: string; at: number } | undefined
    const fault = broker.reject(
      ({ topic, key, eventId }) => {
        if (topic !== 'stock' || key === null) return false
        if (poisoned === undefined) {
          // The killed relay may have delivered it already.
          if (seen.has(eventId)) return false
          poisoned = { key, eventId, at: performance.now() }
          say('fault', `the broker rejects ${key} for a while; its later events wait behind it`)
        }
        return poisoned.eventId === eventId
      },
      { retryAfterMs: 250 },
    )
    const from = broker.count
    const isOvertaken = (): boolean =>
      broker.deliveries.slice(from).some(({ key, at }) => key !== poisoned?.key && at > (poisoned?.at ?? Infinity))
    await untilTrue(() => fault.hits >= 2 && isOvertaken())
    fault.end()
    await until(broker, () => poisoned !== undefined && seen.has(poisoned.eventId), interrupted)
    const { key = '', eventId = '', at = 0 } = poisoned ?? {}
    const since = broker.deliveries.slice(from).filter((delivery) => delivery.at > at)
    const own = since.find((delivery: Delivery) => delivery.eventId === eventId)
    const others = since.filter((delivery) => delivery.key !== key && delivery.at < (own?.at ?? 0)).length
    say('healed', `${key} is published, ${others} events of other keys did not wait for it`)
    return { key, ms: (own?.at ?? at) - at, rejections: fault.hits, others }
  }

  const { late, outage, poison } = await script
  closing.abort()
  await tills
  say('demo', 'the shop closes, the remaining events take effect')
  const deadline = performance.now() + quietMs
  while ((await countUnpublished(db)) > 0 && performance.now() < deadline) await pause(20)
  await orAbort(relays.stop(), interrupted)
  await consumers.drain(patiently(interrupted))
  interrupted.throwIfAborted()
  const verified = await outbox.operator({ actor: 'demo' }).verify(brokerReader(broker))
  return {
    firstEventSeconds,
    evidence: {
      ledger: await readLedger(db),
      rolledBack: shop.rolledBack,
      deliveries: broker.deliveries,
      states: await readEventStates(db),
      effects: await readEffects(db),
      verified,
      departures: relays.departures,
      late,
      outage,
      poison,
    },
  }
}

/** An existing schema may contain user data, or belong to a running demo. */
async function refuseExisting(db: pg.Pool): Promise<void> {
  const existing = await existingSchemas(db)
  if (existing.length > 0)
    throw new CliError(
      `This database already has ${existing.join(', ')}. Another demo is running, or one was killed. In that case run: ${dropSql}`,
      exitCodes.finding,
    )
}

function atEnd(end: () => Promise<void>): AsyncDisposable {
  return { [Symbol.asyncDispose]: end }
}

/** Resolves when the broker's deliveries match the predicate. */
function until(broker: MemoryBroker, predicate: () => boolean, signal: AbortSignal): Promise<void> {
  return broker.until(predicate, { signal: patiently(signal) })
}

function patiently(signal: AbortSignal): AbortSignal {
  return AbortSignal.any([signal, AbortSignal.timeout(quietMs)])
}

function nameOf(delivery: Delivery | undefined): string {
  return `${(delivery?.key ?? '').padEnd(9)} ${(delivery?.type ?? '').padEnd(15)}`
}
