/** The environment of one run of the command line. */
export interface Io {
  /** Results. */
  readonly stdout: Stream
  /** Progress, questions and errors. */
  readonly stderr: Stream
  readonly env: Readonly<Record<string, string | undefined>>
  readonly cwd: string
  /** Whether a person can answer questions. */
  readonly interactive: boolean
  /** Aborts on an interrupt: a running change ends after its batch. */
  readonly signal: AbortSignal
  /** Aborts when stdout takes nothing any more, for example because its reader has left. */
  readonly unread?: AbortSignal
  /** Says that the command has no results. The process then neither waits for its output nor fails because of it. */
  readonly treatOutputAsLog?: () => void
}

/** Returns the signal that ends a command which would print forever. All other commands outlive their reader. */
export function endOfWatching({ signal, unread }: Io): AbortSignal {
  return unread === undefined ? signal : AbortSignal.any([signal, unread])
}

export interface Stream {
  write(text: string | Uint8Array): unknown
  readonly isTTY?: boolean
}

/** The exit codes. 130 is the shell's code for an interrupted program. */
export const exitCodes = { fine: 0, finding: 1, usage: 2, unreachable: 3, interrupted: 130 } as const

/** Ends the run with a message of one line. */
export class CliError extends Error {
  override readonly name = 'CliError'
  readonly code: number

  constructor(message: string, code: number) {
    super(message)
    this.code = code
  }
}
