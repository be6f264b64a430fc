import { handlerNames } from '../contract/handler-set.ts'
import { receiverFault, stallOf } from '../contract/receiver-fault.ts'
import { capital, type Vocabulary } from '../contract/vocabulary.ts'
import type { CountedEvents } from '../storage/operate/count-events.ts'
import type { RelayFacts } from '../storage/operate/list-relays.ts'
import type { Names } from '../storage/names.ts'
import { type OrderingDefault, restoreOrderingDefaultSql } from '../storage/diagnose/describe-schema.ts'
import type { OrderingState } from '../storage/operate/set-ordering.ts'
import { advice, type Found, sql } from './finding.ts'

function aliveOf(relays: readonly RelayFacts[]): RelayFacts[] {
  return relays.filter(({ live }) => live)
}

/** Whether any relay publishes. */
export function judgeAlive(
  relays: readonly RelayFacts[],
  { rows, oldestMs }: CountedEvents,
  terms: Vocabulary,
): Found[] {
  if (aliveOf(relays).length > 0) return []
  const waiting = rows.filter(({ state }) => state === 'ready').reduce((sum, { count }) => sum + count, 0)
  const last = relays.map(({ leaseUntilMs }) => leaseUntilMs).sort((a, b) => b - a)[0]
  return [
    {
      // Events for an inbox wait at the broker, where the doctor cannot count them.
      severity: waiting > 0 || terms.isInbox ? 'error' : 'warning',
      what: `No ${terms.relay} is alive${waiting > 0 ? `, and ${waiting} ${waiting === 1 ? 'event is' : 'events are'} waiting to be ${terms.published}` : ''}.`,
      evidence: {
        waiting,
        oldestMs: oldestMs === null ? null : Math.round(oldestMs),
        lastLease: last === undefined ? null : new Date(last).toISOString(),
      },
      fix: advice(terms.startRelayCommand),
    },
  ]
}

export function judgeVersions(relays: readonly RelayFacts[], terms: Vocabulary): Found[] {
  const versions = [...new Set(aliveOf(relays).map(({ version }) => version))].sort()
  if (versions.length < 2) return []
  return [
    {
      severity: 'warning',
      what: `Live ${terms.relay}s have different versions: ${versions.join(', ')}. That is normal only during a deployment.`,
      evidence: {
        versions,
        relays: aliveOf(relays).map(({ relay, version }) => `${relay} ${version}`),
      },
      fix: advice(`Update all ${terms.relay}s to the same version.`),
    },
  ]
}

/** Relays of a group take over each other's lanes, so they need the same settings. */
export function judgeSettings(relays: readonly RelayFacts[], terms: Vocabulary): Found[] {
  const groups = new Map<string, RelayFacts[]>()
  for (const relay of aliveOf(relays)) groups.set(relay.group, [...(groups.get(relay.group) ?? []), relay])
  return [...groups].flatMap(([group, members]) => {
    const said = members.filter(({ state }) => state.maxAttempts !== undefined)
    const values = [...new Set(said.map(({ state }) => String(state.maxAttempts ?? 'Infinity')))].sort()
    if (values.length < 2) return []
    return [
      {
        severity: 'warning' as const,
        what: `${capital(terms.relay)}s of the group ${group} have different values of maxAttempts: ${values.join(', ')}.`,
        evidence: { group, maxAttempts: values, relays: said.map(({ relay }) => relay) },
        fix: advice(`Give all ${terms.relay}s of a group the same options.`),
      },
    ]
  })
}

/** An event that several replicas can handle goes to one of them, so no event shows that two consumers share a name. */
export function judgeHandlers(relays: readonly RelayFacts[]): Found[] {
  const sets = aliveOf(relays).flatMap(({ state }) => state.handlers ?? [])
  const lists = new Set(
    sets.map((set) => [...handlerNames(set).sort(), ...(set.otherwise ? ['otherwise'] : [])].join(', ')),
  )
  if (lists.size < 2) return []
  return [
    {
      severity: 'warning',
      what: 'Live replicas have different handlers. That is normal only during a deployment.',
      evidence: { handlers: [...lists] },
      fix: advice('Finish the deployment. If these are two consumers, give each its own name.'),
    },
  ]
}

/** What relays reported about their brokers in the last heartbeat. */
export function judgeBrokers(relays: readonly RelayFacts[], terms: Vocabulary): Found[] {
  return aliveOf(relays).flatMap(({ relay, state }): Found[] => {
    const found: Found[] = judgeReceiver(relay, state)
    const { publisher = 'ready', publisherCause = null, unavailable = [], notices = [] } = state
    // The first heartbeat of a replica is sent before its handlers are ready.
    if (publisher !== 'ready' && (publisherCause !== null || !terms.isInbox)) {
      const why = publisherCause === null ? '' : `: ${publisherCause}`
      found.push({
        severity: 'warning',
        what: terms.isInbox
          ? `The replica ${relay} ${terms.noConnection}${why}.`
          : `The publisher of ${relay} is ${publisher}${why}.`,
        evidence: { relay, publisher, cause: publisherCause },
        fix: advice(`${terms.fixBroker}. The outage costs no attempts.`),
      })
    }
    for (const { destination, forMs, cause } of unavailable) {
      found.push({
        severity: 'warning',
        what: `${destination === '*' ? capital(terms.broker) : destination} has been unavailable to ${relay} for ${Math.round(forMs / 1000)} s: ${cause}`,
        evidence: { relay, destination, forMs, cause },
        fix: advice(
          `${destination === '*' ? terms.fixBroker : terms.fixDestination}. The outage costs no attempts, and the ${terms.relay} continues automatically.`,
        ),
      })
    }
    for (const { severity, what, fix } of notices)
      found.push({
        severity,
        what: `${relay} reports: ${what.replace(/\.$/, '')}.`,
        evidence: { relay, notice: what },
        fix: advice(fix),
      })
    return found
  })
}

function judgeReceiver(relay: string, { receiver }: RelayFacts['state']): Found[] {
  const fault = receiver && receiverFault(receiver)
  if (receiver === undefined || fault === undefined) return []
  const { status, forMs, cause } = receiver
  return [
    {
      severity: status === 'connecting' ? 'warning' : 'error',
      what: `The replica ${relay} ${fault.what}${cause === null ? '.' : `: ${cause}`}`,
      evidence: { relay, receiver: status, forMs, cause },
      fix: advice(fault.fix),
    },
  ]
}

export function judgeStall(relays: readonly RelayFacts[]): Found[] {
  const stall = stallOf(aliveOf(relays))
  if (stall === undefined) return []
  const { what, fix, ...evidence } = stall
  return [{ severity: 'warning', what: `The consumer ${what}.`, evidence, fix: advice(fix) }]
}

/** Topics with pending events that no relay publishes, while other relays work. */
export function judgeTopics(relays: readonly RelayFacts[], { rows }: CountedEvents): Found[] {
  const alive = aliveOf(relays)
  if (alive.length === 0) return []
  const served = new Set(alive.flatMap(({ topics }) => topics ?? []))
  if (alive.some(({ topics }) => topics === null)) return []
  const topics = new Map<string, number>()
  for (const { topic, state, count } of rows)
    if (state !== 'failed' && !served.has(topic)) topics.set(topic, (topics.get(topic) ?? 0) + count)
  return [...topics].map(([topic, events]) => ({
    severity: 'error' as const,
    what: `No live relay serves the topic ${topic}, which has ${events} waiting ${events === 1 ? 'event' : 'events'}.`,
    evidence: { topic, events },
    fix: advice(`Start a relay whose topics include ${JSON.stringify(topic)}, or one for all topics.`),
  }))
}

/** Whether every writer gets the mode of the outbox, and total ordering has one publisher. */
export function judgeOrdering(
  names: Names,
  { column, settings }: OrderingDefault,
  { groups }: Pick<OrderingState, 'groups'>,
): Found[] {
  const found: Found[] = []
  if (column !== settings) {
    found.push({
      severity: 'error',
      what: `The ordering of the outbox is ${settings}, but a plain INSERT gets ${column ?? 'none'}. Events written that way have no order relative to the others.`,
      evidence: { settings, column },
      fix: sql(restoreOrderingDefaultSql(names, settings)),
    })
  }
  const split = groups.length > 1 || (groups[0]?.topics ?? null) !== null
  if (settings === 'total' && groups.length > 0 && split) {
    const parts = groups.map(({ group, topics }) => `${group}: ${topics?.join(', ') ?? 'all topics'}`)
    found.push({
      severity: 'error',
      what: 'Total order needs one relay group with all topics, but the live relays are set up differently.',
      evidence: { groups: parts },
      fix: advice('Stop all relay groups but one, and start its relays without the option topics.'),
    })
  }
  return found
}
