import { randomUUID } from 'node:crypto'
import { OutboxError } from '../../contract/errors.ts'
import { noop } from '../../kit/waits.ts'
import { quoteLiteral } from '../schema/names.ts'
import { sqlState } from './sql-state.ts'

const refusal = quoteLiteral(
  'Nothing was committed, because a call of enqueue had not ended. Await it before you commit',
)

/** The SQLSTATE of a cursor that does not exist. */
const missingState = '34000'

/**
 * Stands in for a statement that cannot be sent at the place of its call. Until the guard is lifted, a COMMIT fails and rolls back,
 * because the server runs the query of a cursor WITH HOLD at COMMIT, and this query fails.
 *
 * The cursor vanishes with the rollback of its transaction or savepoint. `confirm` and `lift` then fail, and that error undoes a late
 * statement that was sent just before them. The statements have no parameters, and take no locks.
 */
export class CommitGuard {
  readonly #name = `inorder_${randomUUID().replaceAll('-', '')}`
  readonly #send: (text: string) => Promise<unknown>
  /** It never rejects, because the next statement meets the cause too, and explains it. */
  readonly raised: Promise<unknown>

  constructor(send: (text: string) => Promise<unknown>) {
    this.#send = send
    this.raised = send(`declare ${this.#name} no scroll cursor with hold for select concat(${refusal})::int`).catch(
      noop,
    )
  }

  /** Fails the transaction if the guard has vanished. `lift` reports that later, so this promise never rejects. */
  confirm(): Promise<unknown> {
    return this.#send(`move 0 in ${this.#name}`).catch(noop)
  }

  /** @throws OutboxError NOT_IN_TRANSACTION if the guard has vanished. */
  async lift(): Promise<void> {
    await this.#send(`close ${this.#name}`).catch((cause: unknown) => {
      const state = sqlState(cause)
      throw state === undefined || state === missingState || state === '25P02' ? overtaken(cause) : cause
    })
  }
}

/** @returns NOT_IN_TRANSACTION, for a call whose statements the application has overtaken. */
export function overtaken(cause?: unknown): OutboxError {
  return new OutboxError(
    'NOT_IN_TRANSACTION',
    'The transaction has ended, or a savepoint has begun or ended, while this call was still writing its events. Nothing of that transaction can commit. Await each call before you begin or end a savepoint, and before you commit.',
    cause === undefined ? {} : { cause },
  )
}
