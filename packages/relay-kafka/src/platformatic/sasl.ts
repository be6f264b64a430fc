import { notify } from '@inorder/core/adapter'
import { credentialsError, warnOnce } from '@inorder/core/internal/kit'
// Our declarations are CommonJS, the client is an ES module.
import type { SASLOptions } from '@platformatic/kafka' with { 'resolution-mode': 'import' }
import { copyOf } from '../login.ts'

type Done<Result> = (error: Error | null, result?: Result) => void

/** The client reads and calls these settings from events of its socket, where an error would end the process. */
export function guardedSasl(given: SASLOptions): SASLOptions {
  const sasl = copyOf(given)
  const { authenticate, authBytesValidator } = sasl
  for (const name of ['username', 'password', 'token'] as const) sasl[name] = provider(given, name, asText)
  sasl.oauthBearerExtensions = provider(
    given,
    'oauthBearerExtensions',
    (value) => Object(value) as Record<string, string>,
  )
  if (authenticate)
    sasl.authenticate = (mechanism, connection, send, _username, _password, _token, callback) => {
      const { done, guard } = answering('authenticate', callback)
      // The function continues in the callback that it gives to `send`.
      const guardedSend: typeof send = Object.assign(
        (...[to, bytes, next]: Parameters<typeof send>) =>
          send(to, bytes, (error, answer) => guard(() => next?.(error, answer))),
        send,
      )
      guard(() => authenticate(mechanism, connection, guardedSend, given.username, given.password, given.token, done))
    }
  if (authBytesValidator)
    sasl.authBytesValidator = (bytes, callback) => {
      const { done, guard } = answering('authBytesValidator', callback)
      guard(() => authBytesValidator(bytes, done))
    }
  return sasl
}

/** Reads the setting at each login, because a getter may return a new token. */
function provider<Value>(sasl: SASLOptions, name: keyof SASLOptions, check: (value: unknown) => Value) {
  return async (): Promise<Value> => {
    try {
      const value: unknown = sasl[name]
      return check(typeof value === 'function' ? await value.call(sasl) : value)
    } catch (error) {
      throw credentialsError(`config.sasl.${name}`, error)
    }
  }
}

function asText(value: unknown): string {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return value.toString()
  throw new TypeError(`it must give text, got ${typeof value}`)
}

/** Calls the client back once: with the function's answer, or with what it throws. A later error is a warning. */
function answering<Result>(name: string, callback: Done<Result>) {
  const path = `config.sasl.${name}`
  let hasAnswered = false
  const answer: Done<Result> = (error, result) => {
    if (hasAnswered) return
    hasAnswered = true
    callback(error, result)
  }
  const fail = (cause: unknown): void => (hasAnswered ? warnOnce(path)(cause) : answer(credentialsError(path, cause)))
  const done: Done<Result> = (error, result) => {
    // The client's errors are answers of the broker, or a broken connection.
    if (error && !String((error as { code?: unknown }).code).startsWith('PLT_KFK_')) fail(error)
    else if (!error && !result && name === 'authenticate') fail('it called back without the answer of the broker')
    else answer(error, result)
  }
  return { done, guard: (call: () => unknown): void => notify(call, fail) }
}
