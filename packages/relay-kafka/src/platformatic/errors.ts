import { KafkaError } from '../failure.ts'

/** The fields used of an error of the client. Its errors are trees: of several connections, and of causes. */
interface ClientError {
  readonly name?: string
  readonly message?: string
  readonly code?: unknown
  /** The name of an answer of Kafka, and its number. */
  readonly apiId?: string
  readonly apiCode?: number
  readonly serverErrorMessage?: string | null
  readonly canRetry?: boolean
  readonly errors?: readonly unknown[]
  readonly cause?: unknown
}

/** The same error in the terms of Kafka and Node. The innermost part of the client's error has the reason. */
export function inKafkaTerms(error: unknown): unknown {
  if (error instanceof KafkaError) return error
  const parts = partsOf(error)
  // First, because the error of the user's function may have the code of a broken connection.
  const named = parts.find(({ name }) => name === 'CredentialsError')
  if (named !== undefined) return named
  if (parts.some(({ message }) => message === 'Broker requires TLS.'))
    return new KafkaError('Broker requires TLS', { code: 'EPROTO', retriable: true, cause: error })
  const broken = parts.findLast(({ code }) => typeof code === 'string' && !code.startsWith('PLT_KFK_'))
  if (broken !== undefined)
    return new KafkaError(String(broken.message), { code: String(broken.code), retriable: true, cause: error })
  const answer = parts.findLast(({ apiId }) => apiId !== undefined)
  if (answer !== undefined) {
    const { apiId: type, apiCode: code, serverErrorMessage, message, canRetry: retriable = false } = answer
    // If a connection closes during the login, only the innermost part says so.
    const closed = parts.findLast((part) => part.message?.startsWith('Connection closed'))
    return new KafkaError((closed?.message ?? serverErrorMessage ?? String(message)).replace(/\.$/, ''), {
      type,
      code,
      retriable,
      cause: error,
    })
  }
  for (const { message = '', code } of parts) {
    // The client replaces this answer by its own words.
    if (message.startsWith('Unknown topic'))
      return new KafkaError(message, { type: 'UNKNOWN_TOPIC_OR_PARTITION', code: 3, retriable: true, cause: error })
    if (code === 'PLT_KFK_UNSUPPORTED_COMPRESSION')
      return new KafkaError(message, { type: 'UNSUPPORTED_COMPRESSION_TYPE', code: 76, retriable: false, cause: error })
    if (message.startsWith('Connection closed'))
      return new KafkaError(message, { code: 'ECONNRESET', retriable: true, cause: error })
    if (message === 'Request timed out')
      return new KafkaError(message, { code: 'ETIMEDOUT', retriable: true, cause: error })
  }
  return error
}

export function rethrow(error: unknown): never {
  throw inKafkaTerms(error)
}

/** Whether another attempt may succeed after an error in the terms of Kafka. */
export function isRetriable(error: unknown): boolean {
  return error instanceof KafkaError && error.retriable
}

/** The error and all that it contains, from the outside in. */
function partsOf(error: unknown): ClientError[] {
  if (typeof error !== 'object' || error === null) return []
  const { errors = [], cause } = error as ClientError
  return [error, ...errors.flatMap(partsOf), ...partsOf(cause)]
}
