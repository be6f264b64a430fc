/** Separates an error from its cause in a stored text. The outermost comes first. */
export const causeSeparator = ' < '

// The patterns of this file mean the same in JavaScript and in PostgreSQL, which groups failures by them.

/**
 * How the text of an error begins: a name such as `TypeError` or `QueueDoesNotExist`, perhaps a code, and a colon. pg
 * calls its errors `error`. The separator in "amount < 0" is not followed by this.
 */
export const errorStart: string = String.raw`(?:error|[A-Z][A-Z0-9.]*[a-z][\w.]*)(?: \[[\w.:/-]+\])?: `

/** Causes that do not say what failed. The error around them names the address, topic or exchange. */
const vague = [
  `${errorStart}$`,
  '(?:Abort|Timeout)Error[ :]',
  'Kafka(?:Error|JSProtocolError|JSNumberOfRetriesExceeded)[ :]',
  String.raw`\w+ \[PLT_KFK_`,
  // amqplib
  'Error: (?:Operation failed|Channel closed by server): ',
].join('|')

/** Matches a separator before a cause that says what failed. */
export const beforeCause: string = `${causeSeparator}(?=${errorStart})(?!${vague})`

/**
 * The end of a stored error, which says what went wrong at the bottom. A cause that does not say what failed, such as
 * a timeout, keeps the error around it.
 */
export function innermostCause(text: string): string {
  return text.split(new RegExp(beforeCause)).at(-1) ?? text
}

/** A database library wraps the server's error in the statement that failed, as Drizzle, Knex, MikroORM and Prisma do. */
const statement = /^(?:(?:select|insert|update|delete|with) |Invalid `|\w+: Failed query: )/i

/**
 * The two ends of a stored error, which decide about its group, and which every list shows. `outermost` is what the handler or the adapter
 * has said. It is absent if nothing wraps the innermost cause, or only a statement.
 */
export function errorSummary(text: string): { readonly outermost?: string; readonly innermost: string } {
  const innermost = innermostCause(text)
  const [outermost = ''] = text.split(causeSeparator, 1)
  return innermost === text || statement.test(outermost) ? { innermost } : { outermost, innermost }
}

/** Joins the two ends of a stored error into one text. `shorten` gets each end alone, so that a long one cannot push out the other. */
export function summaryText(text: string, shorten: (end: string) => string = (end) => end): string {
  const { outermost, innermost } = errorSummary(text)
  return (outermost === undefined ? '' : shorten(outermost) + causeSeparator) + shorten(innermost)
}
