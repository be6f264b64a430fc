import type { Row } from '../../contract/sql-client.ts'
import { within } from '../../kit/waits.ts'
import { asPgDriver, type PgDriver } from './pg-driver.ts'
import { giveBack, mayKeepClient, type PgPool, type PgPoolClient, takeClient } from './pg-pool.ts'
import { knownStatus, type PgResult, queryPg } from './pg-statement.ts'
import { swallowedFailure } from './refusals.ts'
import { hasForeignWrapper } from './watch-driver.ts'

/**
 * After this time, a connection goes back to its pool with its next COMMIT, in ms. A pooler such as PgBouncer can lend the server's
 * session to another client only then. A handler that takes longer would gain little from a saved round trip anyway.
 */
const longestChainMs = 250

/** How long the ROLLBACK of an unused transaction may take before its connection is closed, in ms. */
const discardMs = 1000

/**
 * A transaction on a client of a pg pool, which saves round trips by sending several statements in one message. An *opening* is the
 * text of a BEGIN and one more statement. It is sent alone, or after the COMMIT of the previous transaction on the connection.
 *
 * The object owns its client until it ends. Then it gives the client back to the pool, or to the transaction that follows.
 */
export class PgTransaction {
  readonly client: PgPoolClient
  /** The answer to the opening. It is undefined if only BEGIN was sent, because the client is not as expected. */
  rows: readonly Row[] | undefined
  readonly #pool: PgPool
  readonly #takenAt: number
  #hasEnded = false

  private constructor(pool: PgPool, client: PgPoolClient, takenAt: number) {
    this.#pool = pool
    this.client = client
    this.#takenAt = takenAt
  }

  static async begin(pool: PgPool, opening: string, signal: AbortSignal): Promise<PgTransaction> {
    const transaction = new PgTransaction(pool, await takeClient(pool), performance.now())
    try {
      // After the signal, the opening could take a lock that the caller's retry needs.
      if (signal.aborted || transaction.#driver === undefined) await transaction.#send('begin')
      else transaction.rows = lastRows(await transaction.#send(opening))
      return transaction
    } catch (error) {
      await transaction.discard()
      throw error
    }
  }

  /** Whether `commitAndBegin` may be called now. A failed transaction may not, because the server would run the opening anyway. */
  get mayChain(): boolean {
    const isSound = this.#driver !== undefined && knownStatus(this.client) === 'T'
    return isSound && mayKeepClient(this.#pool) && performance.now() < this.#takenAt + longestChainMs
  }

  /** Resolves only if the server has committed. After a rejection, the caller must call `rollBack`. */
  async commit(): Promise<void> {
    const [answer] = await this.#send('commit')
    if (answer?.command === 'ROLLBACK') throw swallowedFailure()
    this.#end('sound')
  }

  /**
   * Commits like `commit`, and resolves with the next transaction, or with undefined if only its opening has failed. The server
   * skips the rest of a message after an error, so nothing begins after a failed COMMIT.
   */
  async commitAndBegin(opening: string): Promise<PgTransaction | undefined> {
    // After an error, pg drops the answers to the earlier statements of a message. So we read the first answer from the protocol.
    const connection = this.#driver?.connection
    const first: { text?: string } = {}
    const onAnswer = ({ text }: { readonly text: string }): void => void (first.text = text)
    connection?.once('commandComplete', onAnswer)
    try {
      const answers = await this.#send(`commit; ${opening}`)
      if (answers[0]?.command !== 'COMMIT') throw swallowedFailure()
      const next = new PgTransaction(this.#pool, this.client, this.#takenAt)
      next.rows = lastRows(answers)
      this.#hasEnded = true
      return next
    } catch (error) {
      if (first.text !== 'COMMIT') throw error
      await this.discard()
      return undefined
    } finally {
      connection?.off('commandComplete', onAnswer)
    }
  }

  /** It does nothing if the transaction has ended, and never rejects. */
  async rollBack(): Promise<void> {
    if (this.#hasEnded) return
    await this.#send('rollback').then(
      () => this.#end('sound'),
      () => this.#end('broken'),
    )
  }

  /** Rolls back a transaction in which no code of the application has run, so that no long statement can be in the way. */
  async discard(): Promise<void> {
    await within(this.rollBack(), discardMs)
    this.#end('broken')
  }

  /** A wrapper of `query` may watch for BEGIN and COMMIT, so it gets them as separate statements. */
  get #driver(): PgDriver | undefined {
    return hasForeignWrapper(this.client) ? undefined : asPgDriver(this.client)
  }

  async #send(text: string): Promise<PgResult[]> {
    const answer = await queryPg(this.client, { text, values: [] })
    return Array.isArray(answer) ? (answer as PgResult[]) : [answer]
  }

  #end(state: 'sound' | 'broken'): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    giveBack(this.client, state)
  }
}

const lastRows = (answers: readonly PgResult[]): Row[] => (answers.at(-1)?.rows ?? []) as Row[]
