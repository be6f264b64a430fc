import type { Publisher } from '../../contract/publisher.ts'
import type { RelaySignal } from '../../contract/signals.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { noop, sleep, within } from '../../kit/waits.ts'
import { sqlState } from '../../postgres/connection/sql-state.ts'
import type { Names } from '../../postgres/schema/names.ts'
import type { Standby } from '../publish/publisher-link.ts'
import {
  allowBrokerEverywhereSql,
  allowBrokerSql,
  knownBrokersStatement,
  readKnownBrokers,
  storeBrokerStatement,
} from './brokers.sql.ts'
import { type Broker, judgeBroker, replacedBy } from './judge-broker.ts'

export interface SameBrokerOptions {
  readonly session: SqlSession
  readonly names: Names
  readonly group: string
  readonly publisher: Pick<Publisher, 'identity'>
  /** Whether `relayMany` runs this relay. */
  readonly isListed: boolean
  readonly leaseMs: number
  readonly publishTimeoutMs: number
  readonly relay: () => string
  readonly emit: (signal: RelaySignal) => void
  readonly stopped: AbortSignal
}

/**
 * Keeps a relay from publishing the events of its group to another broker, as from a laptop that has the address of production's database.
 * Once a relay is admitted, it is never judged again, and stores its broker in every lease.
 */
export class SameBroker {
  /** Whether the other relays can rely on this relay to store its broker. It is undefined until the relay is admitted. */
  isStoring: boolean | undefined
  readonly #options: SameBrokerOptions
  #isAdmitted = false
  #hosts: string | undefined
  /** The id that its broker had when the relay began to stand by, and when the group's broker was last seen before that. */
  #doubt: { readonly id: string; readonly seenAtMs: number } | undefined

  constructor(options: SameBrokerOptions) {
    this.#options = options
  }

  /** Runs after each `connect`, and resolves with undefined if the relay may publish. */
  async admit(): Promise<Standby | undefined> {
    const { names, publisher, emit } = this.#options
    if (this.#isAdmitted || publisher.identity === undefined) return undefined
    const standby = await this.#compare().catch((error: unknown) => {
      // A relay can publish without this table, so a missing grant must not stop production.
      if (sqlState(error) !== '42501') throw error
      const fix = `Grant its role select, insert, update and delete on ${names.table('brokers')}.`
      emit({ kind: 'notice', what: 'This relay cannot check that it has the broker of its group.', fix })
      return undefined
    })
    this.#isAdmitted = standby === undefined
    return standby
  }

  async #compare(): Promise<Standby | undefined> {
    const { session, names, group, relay } = this.#options
    const known = readKnownBrokers((await session.run(knownBrokersStatement(names, group, relay()))).rows)
    const hosts = (this.#hosts ??= await this.#askHosts())
    // An id that a broker once gave and now withholds stays, so that a failed request admits no relay.
    const own = { hosts, id: (await this.#askId(known)) ?? this.#doubt?.id ?? '' }
    if (this.#doubt?.id !== own.id) this.#doubt = undefined
    const verdict = judgeBroker(own, known, this.#doubt?.seenAtMs)
    const [latest] = known
    if (latest !== undefined && (verdict === 'other' || verdict === 'doubtful')) {
      // The verdict `other` must outlast a restart of the database, after which the group's broker would no longer count.
      if (verdict === 'other') this.#doubt = { id: own.id, seenAtMs: -Infinity }
      this.#doubt ??= { id: own.id, seenAtMs: latest.seenAtMs }
      return this.#standby(own, latest, verdict)
    }
    const replaced = replacedBy(own, known).map((each) => each.hosts)
    await session.run(storeBrokerStatement(names, group, relay(), own, replaced))
    void this.#keepStoring(own)
    return undefined
  }

  async #askHosts(): Promise<string> {
    const { publisher, publishTimeoutMs } = this.#options
    const answer = await within(
      Promise.try(() => publisher.identity?.hosts()),
      publishTimeoutMs,
    )
    if (answer === undefined)
      throw new Error(`The publisher did not name its hosts within ${String(publishTimeoutMs)} ms`)
    return [...new Set(answer.value)].sort().join().toLowerCase()
  }

  async #askId(known: readonly Broker[]): Promise<string | undefined> {
    const { publisher, publishTimeoutMs } = this.#options
    const ids = [...new Set(known.map(({ id }) => id))].filter((id) => id !== '')
    const asked = Promise.try(() => publisher.identity?.id?.(ids))
    return (await within(asked, publishTimeoutMs).catch(() => undefined))?.value
  }

  /** Follows a broker that is flushed, and a database that restarts. A broker that is down has no id, and is not stored meanwhile. */
  async #keepStoring(first: Broker): Promise<void> {
    const { session, names, group, relay, leaseMs, stopped } = this.#options
    let own = first
    const store = async (): Promise<void> => {
      const id = (await this.#askId([own])) ?? ''
      this.isStoring = id !== '' || own.id === ''
      if (!this.isStoring) return
      // A row without an id would admit every broker with these hosts.
      const replaced = own.id === '' && id !== '' ? [own.hosts] : []
      own = { ...own, id }
      await session.run(storeBrokerStatement(names, group, relay(), own, replaced))
    }
    this.isStoring = true
    // The heartbeats report a database that fails, and the next lease tries again.
    while (await sleep(leaseMs, stopped)) await store().catch(noop)
  }

  #standby(own: Broker, usual: Broker, verdict: 'other' | 'doubtful'): Standby {
    const { names, group, isListed } = this.#options
    const ofGroup = `The relay group '${group}' publishes to the broker at ${usual.hosts}`
    const what =
      verdict === 'other'
        ? `${ofGroup}, but this relay has another broker at ${own.hosts}. It publishes nothing, because the consumers would miss its events.`
        : `${ofGroup}, and this relay's broker at ${own.hosts} has another id. If that is the same broker after a flush, this relay begins within a lease.`
    const sql = isListed ? allowBrokerEverywhereSql(group, own) : allowBrokerSql(names, group, own)
    const where = isListed ? ' in each database of its outboxes' : ''
    const fix = `If this relay was given the wrong database, stop it. If its broker is the right one, as after a move, stop the relays of the other broker, and then allow this one${where} with \`${sql}\``
    return { what, fix, needsPerson: verdict === 'other' }
  }
}
