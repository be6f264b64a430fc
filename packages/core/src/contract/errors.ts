import { redact } from './redact.ts'

/** Every reason for an error of this library, as a closed list. Match on the code, never on message text. */
export type OutboxErrorCode =
  | 'OPTIONS_INVALID'
  | 'FILTER_EMPTY'
  | 'EVENT_INVALID'
  | 'EVENT_ID_CONFLICT'
  | 'EVENT_CRASHED'
  | 'NOT_IN_TRANSACTION'
  | 'NOT_A_TRANSACTION'
  | 'SCHEMA_MISSING'
  | 'SCHEMA_BEHIND'
  | 'SCHEMA_CHANGED'
  | 'SCHEMA_TAKEN'
  | 'SCHEMA_DENIED'
  | 'SCHEMA_HIDDEN'
  | 'SCHEMA_REMOTE'
  | 'TOPICS_OVERLAP'
  | 'QUEUE_UNSAFE'
  | 'NOT_DRAINED'
  | 'TABLE_BUSY'
  | 'DATABASE_UNREACHABLE'
  | 'RELAY_STATE'
  | 'STATEMENT_TIMEOUT'

/** One problem of an option or an event: its path and its description. */
export interface Problem {
  /** The option's name, or the JSON pointer to the field of an event. */
  readonly path: string
  readonly message: string
  /** Position of the event in the list that was enqueued. */
  readonly index?: number
}

/** One step of a JSON pointer. */
export function pointerStep(name: string): string {
  return name.replaceAll('~', '~0').replaceAll('/', '~1')
}

/**
 * Every error of this library. The message says what happened, to which event or option, and what to do; `problems`
 * lists the parts when there are several. Neither has the password of an address.
 */
export class OutboxError extends Error {
  override readonly name: string = 'OutboxError'
  readonly code: OutboxErrorCode
  readonly problems: readonly Problem[]

  constructor(
    code: OutboxErrorCode,
    message: string,
    details: { cause?: unknown; problems?: readonly Problem[] } = {},
  ) {
    super(redact(message), 'cause' in details ? { cause: details.cause } : undefined)
    this.code = code
    this.problems = (details.problems ?? []).map((each) => ({
      ...each,
      path: redact(each.path),
      message: redact(each.message),
    }))
  }

  /**
   * A process may load this package twice, as an ES module and as CommonJS: the errors of one are instances for the
   * other.
   */
  static override [Symbol.hasInstance](value: unknown): value is OutboxError {
    if (super[Symbol.hasInstance](value)) return true
    // Only this class has the method itself, and a subclass does not. Naming the class here would make bundlers rename it.
    return (
      Object.hasOwn(this, Symbol.hasInstance) &&
      (value as { name?: unknown } | null | undefined)?.name === 'OutboxError'
    )
  }
}
