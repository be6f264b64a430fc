import type { ReceivedMessage } from '../../contract/receiver.ts'
import type { SqlSession } from '../../contract/sql-client.ts'
import { readsNothing } from '../../postgres/schema/vocabulary.ts'
import { noop } from '../../kit/waits.ts'
import { readCount } from './store-events.sql.ts'
import {
  countOnlyUnreadableStatement,
  deleteUnreadableStatement,
  newUnreadableStatement,
  readUnreadableLook,
  readUnreadableRows,
  type UnreadableLook,
  type UnreadableRow,
  unreadableRowsStatement,
} from './unreadable-rows.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { heapProblem, inBatches } from './message-size.ts'

/** More than a few strays, in an inbox that has never had an event. */
export const mostUnreadable = 100

/** Stores the readable ones. Resolves with the problem of each message, which is undefined if the inbox has its event now. */
type Store = (messages: readonly ReceivedMessage[]) => Promise<readonly (string | undefined)[]>

/** The messages that an inbox holds because it could not read them. */
export class UnreadableMessages {
  readonly #session: SqlSession
  readonly #names: Names
  readonly #notice: (what: string, fix: string) => void
  readonly #isAlwaysDecoded: (message: ReceivedMessage) => boolean
  #hadEvent = false
  #lastLook: UnreadableLook | undefined
  #reading: Promise<void> = Promise.resolve()

  constructor(
    session: SqlSession,
    names: Names,
    notice: (what: string, fix: string) => void,
    isAlwaysDecoded: (message: ReceivedMessage) => boolean,
  ) {
    this.#session = session
    this.#names = names
    this.#notice = notice
    this.#isAlwaysDecoded = isAlwaysDecoded
  }

  /** @throws Error if the consumer would only empty its queue with more of them. */
  async requireRoom(problem: string): Promise<void> {
    if (this.#hadEvent) return
    const count = readCount((await this.#session.run(countOnlyUnreadableStatement(this.#names, mostUnreadable))).rows)
    this.#hadEvent = count < 0
    if (count >= mostUnreadable)
      throw new Error(
        `${readsNothing}, so the others stay at the broker. Check the receiver and the option decode. The next one: ${problem}`,
      )
  }

  /**
   * Replaces those that `store` can read by their events. It tries each once. Call it before every batch: in a rolling deployment,
   * an old replica may just have held an earlier message of the same key.
   */
  readAgain(store: Store): Promise<void> {
    this.#reading = this.#reading.catch(noop).then(async () => {
      const { rows } = await this.#session.run(newUnreadableStatement(this.#names, this.#lastLook))
      const look = readUnreadableLook(rows)
      for (const batch of inBatches(look.found, mostUnreadable, ({ bytes }) => bytes)) {
        const ids = batch.map(({ id }) => id)
        // A large message is alone in its batch.
        const tooLarge = heapProblem('A held message', batch[0]?.bytes ?? 0)
        if (tooLarge === undefined) await this.#replace(ids, store)
        else this.#notice(`${tooLarge}.`, 'Start the consumer with a larger heap, or discard the message.')
      }
      this.#lastLook = look
    })
    return this.#reading
  }

  /** After a crash between the two steps, the events are duplicates. */
  async #replace(ids: readonly string[], store: Store): Promise<void> {
    const all = readUnreadableRows((await this.#session.run(unreadableRowsStatement(this.#names, ids))).rows)
    // A message with a known id may only repeat that event. Under an id from `decode`, it would take effect a second time.
    const rows = all.filter((row) => !row.hasKnownId || this.#isAlwaysDecoded(messageOf(row)))
    const problems = await store(rows.map(messageOf))
    const other = problems.find((problem, index) => problem !== undefined && problem !== rows[index]?.problem)
    if (other !== undefined)
      this.#notice(`A held message is still unreadable: ${other}.`, 'Correct decode, or discard the message.')
    const read = rows.filter((_, index) => problems[index] === undefined).map(({ id }) => id)
    if (read.length === 0) return
    await this.#session.run(deleteUnreadableStatement(this.#names, read))
    this.#notice(
      'The consumer can now read messages that it had held, and handles them.',
      'If it could read later messages of their keys before, those took effect first.',
    )
  }
}

function messageOf({ json, problem }: UnreadableRow): ReceivedMessage {
  return {
    raw: JSON.parse(json),
    decode() {
      throw new Error(problem)
    },
  }
}
