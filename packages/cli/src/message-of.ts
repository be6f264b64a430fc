import { reasonOf } from '@inorder/core/adapter'

/** The text of an error, in one line without the password of an address or the parameters that Drizzle appends. */
export function messageOf(error: unknown): string {
  const { code, name } = Object(error) as { code?: string; name?: string }
  return (reasonOf(error) || (code ?? name ?? '')).replaceAll(/\s*\n\s*/g, ' ')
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
