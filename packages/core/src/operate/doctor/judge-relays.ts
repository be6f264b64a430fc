import { handlerNames } from '../../contract/handler-set.ts'
import { capital, type Vocabulary } from '../../postgres/schema/vocabulary.ts'
import { type OrderingDefault, restoreOrderingDefaultSql } from './describe-schema.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { RelayFacts } from '../inspect/list-relays.sql.ts'
import type { OrderingState } from '../actions/set-ordering.sql.ts'
import { advice, type Found, sql } from './finding.ts'

function aliveOf(relays: readonly RelayFacts[]): RelayFacts[] {
  return relays.filter(({ live }) => live)
}

export function judgeVersions(relays: readonly RelayFacts[], terms: Vocabulary): Found[] {
  const versions = [...new Set(aliveOf(relays).map(({ version }) => version))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  )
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
  const groups = Map.groupBy(aliveOf(relays), ({ group }) => group)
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
    sets.map((set) => [...handlerNames(set).sort(), ...(set.otherwise === true ? ['otherwise'] : [])].join(', ')),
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

/** What adapters have noticed in the last day, in their own words. */
export function noticesOf(relays: readonly RelayFacts[]): Found[] {
  return aliveOf(relays).flatMap(({ relay, state: { notices = [] } }) =>
    notices.map(({ severity, what, fix }) => ({
      severity,
      what: `${relay} reports: ${what.replace(/\.$/, '')}.`,
      evidence: { relay, notice: what },
      fix: advice(fix),
    })),
  )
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
