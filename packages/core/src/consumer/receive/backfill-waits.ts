import type { SqlSession } from '../../contract/sql-client.ts'
import { errorText } from '../../kit/error-text.ts'
import { sleep } from '../../kit/waits.ts'
import { isSilence } from '../../postgres/connection/connection.ts'
import { retryPauseMs } from '../../postgres/connection/pace.ts'
import { sqlState } from '../../postgres/connection/sql-state.ts'
import { runningBackfillStatement } from '../../postgres/schema/backfill-marks.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { joinedLate } from '../../postgres/schema/vocabulary.ts'
import type { ConsumerSettings } from '../consumer-options.ts'
import type { Notices } from '../observer.ts'
import { type ChosenStart, chooseStartStatement, waitingTopicsStatement } from './backfill-waits.sql.ts'
import { offeredAtOf } from './read-message.ts'

export interface BackfillWaitsOptions {
  readonly session: SqlSession
  readonly names: Names
  readonly settings: ConsumerSettings
  readonly notices: Notices
}

/** Producers choose the topics, so at most this many are remembered. */
const mostTopics = 1000

/** Reports and ends the two waits of a consumer for a backfill: the pause after it has joined late, and the lock of a running backfill. */
export class BackfillWaits {
  readonly #options: BackfillWaitsOptions
  readonly #seenTopics = new Set<string>()
  #isBackfillRunning = false

  constructor(options: BackfillWaitsOptions) {
    this.#options = options
  }

  /** Whether the consumer needs no backfill, because it has the option `startAt` or a broker without a past. */
  get hasChosenStart(): boolean {
    const { startAt, receivers } = this.#options.settings
    return startAt !== undefined || receivers.every(({ isEphemeral }) => isEphemeral === true)
  }

  /** Tells the inbox where the consumer begins, which must happen before its first message. It tries until it succeeds or is stopped. */
  async chooseStart(
    relay: () => string | undefined,
    startAt: (() => Promise<Date>) | undefined,
    stopped: AbortSignal,
  ): Promise<void> {
    const { session, names, settings, notices } = this.#options
    const withHistory = settings.receivers.filter(({ hasHistory }) => hasHistory === true)
    const sources = withHistory.flatMap((each) => each.sources ?? []).map(({ name }) => name)
    for (let faults = 0; !stopped.aborted;) {
      try {
        const at = withHistory.length > 0 ? await startAt?.() : undefined
        const start: ChosenStart = at ? { at: at.toISOString(), dropsBefore: offeredAtOf(at, settings) ?? '' } : {}
        const { affected } = await session.run(chooseStartStatement(names, relay() ?? '', start, sources))
        if (affected > 0 && (await this.#waitingTopics()).length === 0) return
        // Heartbeats and other replicas get their turn between two calls.
        await sleep(retryPauseMs(0), stopped)
      } catch (error) {
        if (faults === 0)
          notices.alert(
            `The consumer ${settings.name} cannot store its start in the inbox, so it does not receive yet: ${errorText(error)}`,
            'It keeps trying. If a backfill is running, wait for its end.',
          )
        await sleep(retryPauseMs(faults++), stopped)
      }
    }
  }

  /** Logs the topics that wait. It never rejects, because the relay logs a database that fails, and `status` has the same report. */
  async report(): Promise<void> {
    const { settings, notices } = this.#options
    for (const topic of await this.#waitingTopics().catch(() => [])) {
      const { sentence, action } = joinedLate(topic, settings.name)
      notices.inform(sentence, action)
    }
  }

  /** Runs a write of these topics. Only the first event of a topic can begin its wait. */
  async around<T>(topics: readonly string[], write: () => Promise<T>): Promise<T> {
    // Each further try would leave one more session waiting for the lock.
    if (this.#isBackfillRunning) await this.#requireNoBackfill()
    const result = await write().catch(async (error: unknown) => {
      // A wait for the lock of a backfill ends with our deadline, or with the role's lock_timeout or statement_timeout.
      if (isSilence(error) || /^(55P03|57014)$/.test(sqlState(error) ?? '')) await this.#requireNoBackfill()
      throw error
    })
    if (this.hasChosenStart || topics.every((topic) => this.#seenTopics.has(topic))) return result
    if (this.#seenTopics.size >= mostTopics) this.#seenTopics.clear()
    for (const topic of topics) this.#seenTopics.add(topic)
    await this.report()
    return result
  }

  async #requireNoBackfill(): Promise<void> {
    const { session, names } = this.#options
    const answer = await session.run(runningBackfillStatement(names)).catch(() => undefined)
    this.#isBackfillRunning = (answer?.rows.length ?? 0) > 0
    if (this.#isBackfillRunning)
      throw new Error('A backfill is copying events into the inbox, so new messages wait at the broker until it ends')
  }

  async #waitingTopics(): Promise<string[]> {
    const { session, names } = this.#options
    return (await session.run(waitingTopicsStatement(names))).rows.map(([topic]) => topic as string)
  }
}
