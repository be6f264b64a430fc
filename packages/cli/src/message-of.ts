import { redact } from '@inorder/core/redact'

/** The text of an error, in one line without the password of an address or the parameters that Drizzle appends. */
export function messageOf(error: unknown): string {
  return redact(textOf(error).replace(/\nparams: .*/s, '')).replaceAll(/\s*\n\s*/g, ' ')
}

/** The same with the innermost cause, unless the message quotes it. */
export function messageWithCause(error: unknown): string {
  let innermost = error
  // Causes may refer to each other.
  for (let depth = 0; depth < 32 && innermost instanceof Error && innermost.cause instanceof Error; depth++)
    innermost = innermost.cause
  const [message, cause] = [messageOf(error), messageOf(innermost)]
  return message.includes(cause) ? message : `${message} (${cause})`
}

/** Node wraps the errors of several addresses in one that has no text itself. */
function textOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  if (error.message !== '') return error.message
  const inner = error instanceof AggregateError ? error.errors.map(textOf).join('; ') : ''
  return inner === '' ? ((error as { code?: string }).code ?? error.name) : inner
}
