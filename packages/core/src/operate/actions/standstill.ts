import { OutboxError } from '../../contract/errors.ts'
import type { Row, SqlSession } from '../../contract/sql-client.ts'
import { sleep } from '../../kit/waits.ts'
import { actionPauseReason, pausingAction } from '../../postgres/schema/action-pause.sql.ts'
import {
  backfillPauseReason,
  runningBackfillStatement,
  waitingPauseHolder,
} from '../../postgres/schema/backfill-marks.sql.ts'
import { readArray } from '../../postgres/schema/read-array.ts'
import { usualLimits } from '../../relay/limits.ts'
import { type OperatorParts, withSession } from '../session.ts'
import { overtakenRows } from './collect-events.sql.ts'
import {
  keysOfEventsStatement,
  pauseTopicsStatement,
  resumeTopicsStatement,
  runningHandlerStatement,
  topicPausesStatement,
} from './standstill.sql.ts'

/** How often an action looks whether the running handlers have ended, in ms. */
const lookMs = 50

/**
 * Keeps the handlers of an inbox from overtaking the events that a replay or a requeue makes pending. It pauses their topics, so that
 * a check of the order stays true until the last event has changed.
 */
export class Standstill {
  readonly #parts: OperatorParts
  readonly #verb: string
  readonly #reason: string
  readonly #idsOfKeys = new Map<string, string[]>()
  /** The topics in which a later event could overtake. Nothing overtakes a held event, or an event without a key. */
  readonly #topics = new Set<string>()
  #hasPaused = false

  constructor(parts: OperatorParts, verb: string, action: string, filter: string) {
    this.#parts = parts
    this.#verb = verb
    this.#reason = actionPauseReason(verb, action, filter)
  }

  /** Reads the keys of the events, and refuses an action whose topic another action has. It changes nothing. */
  async prepare(session: SqlSession, events: BigInt64Array, askedTopic: string | null): Promise<void> {
    const all = new Set(askedTopic === null ? [] : [askedTopic])
    for (let from = 0; from < events.length; from += overtakenRows) {
      const ids = Array.from(events.subarray(from, from + overtakenRows), String)
      for (const row of (await session.run(keysOfEventsStatement(this.#parts.names, ids))).rows) {
        const [lane, topic, own, canBeOvertaken] = row as [string, string, string, string]
        this.#idsOfKeys.set(lane, [...(this.#idsOfKeys.get(lane) ?? []), ...readArray(own)])
        all.add(topic)
        if (canBeOvertaken === 't') this.#topics.add(topic)
      }
    }
    await this.#readPauses(session, [...(this.#verb === 'replay' ? all : this.#topics)])
  }

  /** Pauses the topics, and resolves when no handler of the keys can commit any more, or when the signal aborts. */
  async begin(session: SqlSession, signal: AbortSignal, onWait: () => void): Promise<void> {
    const { names, actor, statementTimeoutMs } = this.#parts
    if (this.#topics.size === 0) return
    this.#hasPaused = true
    await session.run(pauseTopicsStatement(names, [...this.#topics].sort(), this.#reason, actor))
    const pauses = await this.#readPauses(session, [...this.#topics])
    const copyMs = pauses[0]?.[4] === 't' ? usualLimits.copyMs : 0
    if (copyMs > 0) onWait()
    // A replica may begin to handle a row for this long after it has read that row, even if it has not learned of the pause.
    await sleep(Math.max(0, ...pauses.map(([, , , ageMs]) => copyMs - Number(ageMs))), signal)
    const [lanes, deadline] = [[...this.#idsOfKeys.keys()], performance.now() + statementTimeoutMs]
    for (let from = 0; from < lanes.length && !signal.aborted;) {
      const id = (await session.run(runningHandlerStatement(names, lanes.slice(from, from + overtakenRows))))
        .rows[0]?.[0]
      if (id === undefined) from += overtakenRows
      else if (performance.now() < deadline) await sleep(lookMs, signal)
      else
        throw new OutboxError(
          'STATEMENT_TIMEOUT',
          `The handler of the event #${String(id)} has not ended within ${String(statementTimeoutMs)} ms, and could overtake the ${this.#verb}. Nothing was changed. Try again later, or raise statementTimeoutMs.`,
        )
    }
  }

  /**
   * Divides the events so that each key is in one batch. An interruption would otherwise leave a key with only its older events pending,
   * and their effects would stay. Only a key that is too large for one statement is divided.
   */
  *batches(events: BigInt64Array, size: number): Generator<string[]> {
    const wanted = new Set(Array.from(events, String))
    let batch: string[] = []
    for (const ofKey of this.#idsOfKeys.values()) {
      const ids = ofKey.filter((id) => wanted.has(id))
      if (batch.length > 0 && batch.length + ids.length > size) yield batch.splice(0)
      batch = batch.concat(ids)
      while (batch.length > overtakenRows) yield batch.splice(0, overtakenRows)
    }
    if (batch.length > 0) yield batch
  }

  /** Stops an action whose topic someone has resumed meanwhile. */
  async requirePause(session: SqlSession): Promise<void> {
    if (!this.#hasPaused) return
    const { rows } = await session.run(topicPausesStatement(this.#parts.names, [...this.#topics]))
    const resumed = [...this.#topics].find((topic) => !rows.some(([paused]) => paused === topic))
    if (resumed !== undefined)
      throw new OutboxError(
        'OPTIONS_INVALID',
        `Someone has resumed the topic ${resumed}, so new events could overtake the rest of the ${this.#verb}, which has stopped. The audit log lists what it has changed. Run it again for the other keys.`,
      )
  }

  /** Ends only the pauses that this action has begun. It has its own connection, because the action may have lost its connection. */
  async end(): Promise<void> {
    if (!this.#hasPaused) return
    const statement = resumeTopicsStatement(this.#parts.names, this.#reason)
    await withSession(this.#parts, (session) => session.run(statement), 'The topics stay paused until you resume them.')
    this.#parts.wake()
  }

  async #readPauses(session: SqlSession, topics: readonly string[]): Promise<readonly Row[]> {
    const { names } = this.#parts
    if (topics.length === 0) return []
    const { rows } = await session.run(topicPausesStatement(names, topics))
    for (const [topic, reason, heldBy] of rows as readonly (readonly [string, string | null, string | null])[]) {
      if (reason === this.#reason) continue
      if (reason === backfillPauseReason && heldBy === waitingPauseHolder)
        refuse(`The consumer waits for a backfill of the topic ${topic}.`, 'Run that backfill first.')
      // A backfill that has found an operator's pause has no pause of its own.
      const isBackfill = reason === backfillPauseReason || (await session.run(runningBackfillStatement(names))).rows[0]
      refuseBusyTopic(topic, isBackfill ? 'backfill' : pausingAction(reason)?.verb)
    }
    return rows
  }
}

/** Refuses an action while the action with this verb has its topic. */
export function refuseBusyTopic(topic: string, verb: string | undefined): void {
  if (verb !== undefined)
    refuse(
      `A ${verb} has paused the topic ${topic}.`,
      `Wait for its end. If it was killed, \`status\` says how to end its pause.`,
    )
}

function refuse(why: string, next: string): never {
  throw new OutboxError('OPTIONS_INVALID', `${why} Nothing was changed. ${next}`)
}
