import { redact } from '../contract/redact.ts'

/** Drizzle ends its message with the parameters of the statement, which may be a payload or personal data. */
export const parametersStart = '\nparams: '

/** The message of an error, without passwords and payloads. It never throws. */
export function reasonOf(error: unknown): string {
  try {
    return redact(messageOf(error))
  } catch {
    return 'a value that has no text'
  }
}

/** Node wraps the errors of a host's addresses in one that has no message itself. */
function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  // Prisma prints the arguments of the call between its first line and its reason.
  if (error.name === 'PrismaClientValidationError') return error.message.trim().replace(/\n.*\n/s, ' ')
  if (error.message !== '' || !(error instanceof AggregateError)) return error.message.split(parametersStart, 1).join()
  return error.errors.map(messageOf).join('; ')
}

/** A getter may create a new cause each time it is read. */
const mostCauses = 32

/** An error and its causes, the outermost first, each once. */
export function withCauses(error: unknown): unknown[] {
  const chain = new Set<unknown>()
  let current = error
  while (current !== undefined && current !== null && !chain.has(current) && chain.size < mostCauses) {
    chain.add(current)
    current = causeOf(current)
  }
  return [...chain]
}

/** Sequelize calls the cause `original`, and TypeORM `driverError`. A foreign error may throw when it is read. */
function causeOf(error: unknown): unknown {
  try {
    if (!(error instanceof Error)) return undefined
    const { cause, original, driverError } = error as Error & { original?: unknown; driverError?: unknown }
    return cause ?? [original, driverError].find((inner) => inner instanceof Error)
  } catch {
    return undefined
  }
}

/** Drizzle, Sequelize and TypeORM attach the values of a statement to its error. The error keeps its class and its code. */
export function removeParameters(error: unknown): void {
  for (const each of withCauses(error)) {
    if (!(each instanceof Error)) continue
    for (const name of ['params', 'parameters']) Reflect.deleteProperty(each, name)
    const { message, stack = '' } = each
    const [start = ''] = message.split(parametersStart, 1)
    if (start !== message) Object.assign(each, { message: start, stack: stack.replace(message, () => start) })
  }
}
