import type { RelaySignal } from '../contract/signals.ts'
import { sqlFault } from '../postgres/connection/sql-state.ts'

type DatabaseSignal = Extract<RelaySignal, { kind: 'database' }>
type DatabaseUse = DatabaseSignal['use']

/** A relay can keep working while these uses fail, and may never try a load again. So they neither begin nor prolong an outage. */
const sideUses: ReadonlySet<DatabaseUse> = new Set(['purge', 'load'])

/**
 * When a relay loses its database, each of its uses signals that, and every running handler fails too. This class reduces those
 * signals to one beginning and one end for the log. An error of a statement, such as a missing permission, is not part of an outage.
 */
export class DatabaseOutage {
  /** The use that began the current outage. */
  #first: DatabaseUse | undefined
  /** The uses that lost their connection in an outage, and have not worked since. */
  readonly #failing = new Set<DatabaseUse>()

  /** Returns the signal to log, or undefined if the lines of the outage already cover it. */
  reduce(signal: RelaySignal): RelaySignal | undefined {
    if (signal.kind === 'database') return signal.ok ? this.#recovered(signal) : this.#failed(signal)
    const isSymptom = this.#first !== undefined && signal.kind === 'published' && signal.failure?.kind === 'transient'
    return isSymptom ? undefined : signal
  }

  #failed(signal: DatabaseSignal): DatabaseSignal | undefined {
    const isFirst = this.#first === undefined
    if (sqlFault(signal.cause) !== 'connection' || (isFirst && sideUses.has(signal.use))) return signal
    this.#failing.add(signal.use)
    this.#first ??= signal.use
    return isFirst ? signal : undefined
  }

  #recovered(signal: DatabaseSignal): DatabaseSignal | undefined {
    if (!this.#failing.delete(signal.use)) return signal
    const use = this.#first
    if (use === undefined || [...this.#failing].some((each) => !sideUses.has(each))) return undefined
    this.#first = undefined
    // The end has the field `use` of the beginning, so that a program can pair the two lines.
    return { ...signal, use }
  }
}
