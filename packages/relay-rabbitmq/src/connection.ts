import { orAbort } from '@inorder/core'
import { type ChannelModel, connect, credentials, type Options } from 'amqplib'

export interface ConnectionSettings {
  readonly urls: readonly (string | Options.Connect)[]
  readonly socket: Readonly<Record<string, unknown>>
  /** Name of the connection in the server's list. */
  readonly name: string
  /** Time limit for all servers together. */
  readonly connectTimeoutMs: number
}

/** Seconds. At the server's default of 60 a dead connection is noticed after three minutes. */
const heartbeatSeconds = 10

/** The user of a connection. */
export interface Login {
  /** The current password of the options; undefined while the server already has it. */
  renewed(): string | undefined
}

/**
 * The result of `use` on a connection to the first usable server of the list. Each server has an equal share of the
 * time, so one that does not answer leaves time for the next. A connection that `use` rejects is discarded.
 *
 * @throws an error that names each server and its problem, or the reason of the first signal that aborts.
 */
export async function atFirstServer<T>(
  settings: ConnectionSettings,
  signals: readonly AbortSignal[],
  use: (model: ChannelModel, signals: readonly AbortSignal[], login: Login) => Promise<T>,
): Promise<T> {
  const shareMs = Math.ceil(settings.connectTimeoutMs / settings.urls.length)
  const problems: string[] = []
  let cause: unknown
  for (const url of settings.urls) {
    const late = AbortSignal.timeout(shareMs)
    const all = [...signals, late]
    const login = loginTo(url)
    try {
      const model = await connectTo(url, settings, all)
      try {
        return await use(model, all, login)
      } catch (error) {
        discard(model)
        throw error
      }
    } catch (error) {
      for (const signal of signals) signal.throwIfAborted()
      cause = error
      problems.push(`${addressOf(url)}: ${error === late.reason ? `not usable within ${shareMs} ms` : textOf(error)}`)
    }
  }
  throw new Error(`No connection to RabbitMQ at ${problems.join('; ')}`, { cause })
}

function loginTo(url: string | Options.Connect): Login {
  const passwordNow = (): string | undefined => (typeof url === 'string' ? undefined : url.password)
  let sent = passwordNow()
  return {
    renewed() {
      const password = passwordNow()
      if (password === sent) return undefined
      sent = password
      return password
    },
  }
}

async function connectTo(
  url: string | Options.Connect,
  settings: ConnectionSettings,
  signals: readonly AbortSignal[],
): Promise<ChannelModel> {
  try {
    return await withSignals(connect(withHeartbeat(url), socketOptions(url, settings)), signals, discard)
  } catch (error) {
    for (const signal of signals) signal.throwIfAborted()
    const what = /CERT|UNABLE_TO_VERIFY/.test(String((error as { code?: unknown }).code))
      ? 'The certificate is not trusted: give its authority in socket.ca'
      : 'Check the option url (address, virtual host, user, password, amqp or amqps) and TLS in the option socket'
    throw new Error(`${textOf(error)}. ${what}`, { cause: error })
  }
}

/** The address without user and password, for messages. */
export function addressOf(url: string | Options.Connect): string {
  if (typeof url !== 'string') {
    const { protocol = 'amqp', hostname = 'localhost', port, vhost = '/' } = url
    const place = port === undefined ? hostname : `${hostname}:${port}`
    return `${protocol}://${place}/${vhost === '/' ? '' : encodeURIComponent(vhost)}`
  }
  const { protocol, host, pathname } = new URL(url)
  return `${protocol}//${host}${pathname}`
}

/** Closes the socket immediately. With an error, because amqplib does not notice one that was closed without. */
export function discard(model: ChannelModel, reason: Error = new Error('The connection is no longer needed')): void {
  model.on('error', noop)
  const { stream } = model.connection as { stream?: { destroy(error: Error): void } }
  stream?.destroy(reason)
}

/** The result of `work`, or the reason of the first signal that aborts. A later result is discarded. */
export async function withSignals<T>(
  work: Promise<T>,
  signals: readonly AbortSignal[],
  throwAway: (value: T) => void = noop,
): Promise<T> {
  try {
    return await orAbort(work, ...signals)
  } catch (error) {
    work.then(throwAway, noop)
    throw error
  }
}

export function heartbeatOf(url: string | Options.Connect): number {
  const given = typeof url === 'string' ? new URL(url).searchParams.get('heartbeat') : url.heartbeat
  return given === null || given === undefined ? heartbeatSeconds : Number(given)
}

function withHeartbeat(url: string | Options.Connect): string | Options.Connect {
  if (typeof url !== 'string') return { heartbeat: heartbeatSeconds, ...url }
  const parsed = new URL(url)
  parsed.searchParams.set('heartbeat', String(heartbeatOf(url)))
  return parsed.href
}

/** Without `noDelay` a message of more than 2 KB waits 44 ms for the acknowledgement of the one before. */
function socketOptions(
  url: string | Options.Connect,
  { socket, name, connectTimeoutMs }: ConnectionSettings,
): Record<string, unknown> {
  const clientProperties = { connection_name: name }
  const options = { keepAlive: true, timeout: connectTimeoutMs, ...loginIn(url), ...socket }
  return { ...options, noDelay: true, clientProperties }
}

/** amqplib decodes escapes in a URL byte by byte, which changes a password that is not ASCII. */
function loginIn(url: string | Options.Connect): { readonly credentials?: unknown } {
  if (typeof url !== 'string') return {}
  const { username, password } = new URL(url)
  return username === '' && password === '' ? {} : { credentials: credentials.plain(plain(username), plain(password)) }
}

function plain(escaped: string): string {
  try {
    return decodeURIComponent(escaped)
  } catch {
    return escaped
  }
}

/** An address with several IP addresses fails with an error for each, and no message of its own. */
function textOf(error: unknown): string {
  if (error instanceof AggregateError) return error.errors.map(textOf).join(', ')
  return error instanceof Error ? error.message : String(error)
}

export function noop(): void {}
