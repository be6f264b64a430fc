import { setTimeout } from 'node:timers/promises'
import { publishMany } from '../../../src/entries/adapter.ts'
import {
  fromPg,
  type Publisher,
  type PublishMany,
  type Relay,
  type RelayHealth,
  type RelaySignal,
  type RowSet,
  type SqlConnection,
  type Statement,
} from '../../../src/index.ts'
import { sqlState } from '../../../src/postgres/connection/sql-state.ts'
import { type Limits, usualLimits } from '../../../src/relay/limits.ts'
import { readManyOptions } from '../../../src/relay/many/many-options.ts'
import { serveMany } from '../../../src/relay/many/relay-many.ts'
import { readRelayOptions } from '../../../src/relay/relay-options.ts'
import { createRelay } from '../../../src/relay/relay.ts'
import { aroundStatements, purposeOf } from '../../support/around-statements.ts'
import { testPublisher } from '../../support/test-publisher.ts'
import type { Broker } from './broker.ts'
import type { Caller } from './check-call.ts'
import { checkPolls } from './check-polls.ts'
import { type Database, names } from './database.ts'
import type { Counted, Model } from './model.ts'
import type { Network } from './network.ts'
import { neverMs, type Setup } from './setup.ts'

export interface Surroundings {
  readonly setup: Setup
  readonly model: Model
  readonly database: Database
  readonly network: Network
  readonly broker: Broker
}

/** A whole relay, whose polls and connections the model sees. */
export interface WatchedRelay {
  /** Polls that it has processed, and searches of `relayMany` while it has no relay. */
  polls(): number
  /** Those of them at whose end no relay waited for the database. A slow server does not add to them. */
  quietPolls(): number
  health(): RelayHealth
  stop(): Promise<void>
  /** Stops without ending its calls, and does not wait for them. */
  beginToStop(): void
  /** From now on nothing of it reaches the database or the broker, as after SIGKILL. */
  kill(): Promise<void>
}

/** Classes of SQLSTATE that no step explains: a wrong value, a constraint, a deadlock, wrong SQL or a missing right. */
const wrongStatement = /^(22|23|40|42)/

export async function startRelay(name: string, surroundings: Surroundings): Promise<WatchedRelay> {
  const { setup, model, database, network, broker } = surroundings
  const caller: Caller = { name, polledAt: 0 }
  const connections = new Set<SqlConnection>()
  const stopping = new AbortController()
  const checks = checkPolls(setup, network, (wrong) => model.fail(`${name} ${wrong}`))
  let isKilled = false
  let pollSentAt = 0
  let polls = 0
  let quietPolls = 0

  async function open(): Promise<SqlConnection> {
    const connection = await fromPg(database.as('relay')).connect()
    connections.add(connection)
    void connection.ended.then(() => connections.delete(connection))
    if (connections.size === setup.connections) model.count('connections')
    if (connections.size > setup.connections) model.fail(`${name} has ${connections.size} connections`)
    if (isKilled) await connection.close()
    return connection
  }

  const connect = (): Promise<SqlConnection> =>
    isKilled ? Promise.reject(new Error('killed')) : network.send('connect', open)

  async function run(statement: Statement, send: () => Promise<RowSet>): Promise<RowSet> {
    const purpose = purposeOf(statement)
    if (purpose === 'find') {
      pollSentAt = model.tick()
      checks.sent(statement, relay.health())
    }
    if (purpose === 'load') model.count('inlineBytes')
    try {
      const answer = await network.send(purpose, send)
      if (purpose === 'find') checks.answered(answer)
      if (purpose === 'recent' && answer.rows.length > 0) model.count('recent key')
      if (purpose === 'work' && relay.health().state === 'stopped') countPoll('idle outbox')
      return answer
    } catch (error) {
      if (wrongStatement.test(sqlState(error) ?? '')) model.fail(`${purpose} of ${name} failed: ${String(error)}`)
      throw error
    }
  }

  function onSignal(signal: RelaySignal): void {
    if (isKilled) return
    if (signal.kind === 'fault') model.fail(`${name} reports that ${signal.what}: ${String(signal.cause)}`)
    if (signal.kind === 'database' && !signal.ok && !model.isDisturbed && sqlState(signal.cause) !== '55P03')
      model.fail(`${name} reports an error of ${signal.use}: ${String(signal.cause)}`)
    if (signal.kind !== 'found') return
    caller.polledAt = pollSentAt
    checks.processed(relay.health())
    if (setup.isMany && relay.health().slots < 16) model.count('sparse relay')
    countPoll(signal.truncated ? 'pollLimit' : undefined)
  }

  function countPoll(reached: Counted | undefined): void {
    polls += 1
    if (network.unanswered === 0) quietPolls += 1
    if (reached !== undefined) model.count(reached)
  }

  const publish: Publisher['publish'] = (events, signal) => broker.publish(caller, events, signal)
  const many: PublishMany = {
    replaces: publish,
    publish(...given) {
      model.count('manyBatches')
      publishMany(publish).publish(...given)
    },
  }
  const publisher = testPublisher(publish, {
    publish,
    destination: ({ type }) => type ?? '',
    ...(setup.takesManyBatches && { many }),
  })
  const client = aroundStatements({ maxSessions: setup.connections, connect }, run)
  const options = { ...setup.options, publisher, onSignal }
  const limits: Limits = { ...usualLimits, ...setup.limits, onReached: (limit) => model.count(limit) }
  const single = createRelay({ client, names, settings: readRelayOptions(options), limits })
  const relay = setup.isMany ? oneOfMany() : single

  /** Its relay stops and starts many times in a script. */
  function oneOfMany(): Pick<Relay, 'start' | 'stop' | 'health'> {
    const outboxes = [{ client: { ...fromPg(database.as('relay')), pool: client, isEnding: () => false, ...client } }]
    const many = serveMany(readManyOptions({ ...options, outboxes, idleMs: 20 }), limits)
    return { ...many, health: () => many.health().relays[names.schema] ?? { ...single.health(), state: 'stopped' } }
  }

  /** Only `drain` works with one connection, so that relay runs like a cron job. */
  async function keepDraining(): Promise<void> {
    while (!stopping.signal.aborted) {
      await single.drain().catch((error: unknown) => {
        if (!model.isDisturbed) model.fail(`drain of ${name} failed: ${String(error)}`)
      })
      await setTimeout(setup.options.pollMaxMs)
    }
  }

  const draining = setup.connections === 1 ? keepDraining() : undefined
  if (draining === undefined) await relay.start()

  async function stop(graceMs: number): Promise<void> {
    stopping.abort()
    broker.disconnect(caller)
    await relay.stop({ graceMs })
    await draining
  }

  return {
    polls: () => polls,
    quietPolls: () => quietPolls,
    health: () => relay.health(),
    stop: () => stop(neverMs),
    beginToStop() {
      if (broker.hanging().some((call) => call.caller === caller)) model.count('slow stop')
      caller.isStopping = true
      stopping.abort()
      void relay.stop({ graceMs: neverMs })
    },
    async kill() {
      isKilled = true
      model.isDisturbed = true
      for (const connection of connections) void connection.close()
      network.stall([])
      await stop(0)
    },
  }
}
