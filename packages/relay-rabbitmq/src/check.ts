import type { Finding } from '@inorder/core'
import { orAbort } from '@inorder/core/adapter'
import { reasonOf } from '@inorder/core/internal/kit'
import { heartbeatOf } from './client-options.ts'
import { addressOf } from './connection.ts'
import type { Settings } from './options.ts'
import type { Session } from './session.ts'

export interface Used {
  readonly exchange: string
  readonly routingKey: string
}

/** Since 4.0 a message may have 16 MiB, before that 128 MiB. */
const sinceVersion4 = 16 * 1024 * 1024
/** A dead connection is noticed after two to three heartbeats. */
const longestHeartbeatSeconds = 60

export function notConnected(problem: unknown): Finding {
  const what = `Not connected: ${String(problem)}`
  return { severity: 'error', what, fix: 'Start RabbitMQ, or correct the option url' }
}

/**
 * Reports unsafe states of the server, of used destinations, or of the options. A publisher cannot see the type of a
 * queue or the policies of the server.
 */
export async function inspect(session: Session, settings: Settings, used: readonly Used[]): Promise<Finding[]> {
  return [...(await findInServer(session, settings, used)), ...findInOptions(session, settings)]
}

async function findInServer(session: Session, settings: Settings, used: readonly Used[]): Promise<Finding[]> {
  // The server does not read a blocked connection, so it would not answer.
  if (session.blocked !== undefined)
    return [error(`RabbitMQ accepts no messages: ${session.blocked}`, 'Free memory or disk space on the server')]
  const findings: Finding[] = []
  const late = AbortSignal.timeout(settings.connectTimeoutMs)
  session.forget()
  const exchanges = new Set([...settings.exchanges, ...used.map(({ exchange }) => exchange)])
  const queues = new Set(used.filter(({ exchange }) => exchange === '').map(({ routingKey }) => routingKey))
  // The default exchange always exists, so its lookup proves nothing.
  if (queues.size === 0 && [...exchanges].every((name) => name === '')) findings.push(nothingChecked(exchanges))
  const looks = [
    ...[...exchanges].map((name) => ({
      look: () => session.checkExchange(name),
      what: `Cannot publish to the exchange ${name}`,
      fix: 'Declare the exchange, or correct the option exchange',
    })),
    ...[...queues].map((name) => ({
      look: () => session.checkQueue(name),
      what: `Cannot publish to the queue ${name}`,
      fix: 'Declare the queue: the default exchange uses the routing key as its name',
    })),
  ]
  for (const { look, what, fix } of looks) {
    try {
      await orAbort(look(), late)
    } catch (cause) {
      if (late.aborted)
        return [
          error(
            `RabbitMQ did not answer within ${settings.connectTimeoutMs} ms`,
            'Check the load and the log of the server',
          ),
        ]
      // No colon follows a name, because the doctor would take the next word for a secret if the name contains "token".
      findings.push(error(`${what}. ${reasonOf(cause)}`, fix))
    }
  }
  for (const [where, { message }] of session.denials)
    findings.push(
      error(`This user may not publish to ${where}. ${message}`, 'Grant the user the write permission on the exchange'),
    )
  return findings
}

function nothingChecked(exchanges: ReadonlySet<string>): Finding {
  const fix = exchanges.has('')
    ? 'The publisher uses the default exchange. If your queues are bound to another exchange, name it in the option exchange, or in INORDER_BROKER_EXCHANGE'
    : "List your exchanges in the publisher's option exchanges, or in INORDER_BROKER_EXCHANGES"
  return {
    severity: 'warning',
    what: 'No exchange or queue was checked',
    fix: `${fix} if variables configure the relay`,
  }
}

function findInOptions(session: Session, settings: Settings): Finding[] {
  const findings: Finding[] = []
  const add = (what: string, fix: string): void => void findings.push({ severity: 'warning', what, fix })
  if (!settings.alwaysMandatory) {
    const what =
      'mandatory is false, or a function: RabbitMQ can acknowledge and drop a message that no queue is bound for'
    add(what, 'Leave mandatory true if every event must arrive')
  }
  if (settings.fence === 'none') {
    const what = 'fence is none: messages in a frozen connection can arrive after later events of their key'
    add(what, "Allow this user to declare a queue, and use fence 'same-relay'")
  }
  if (settings.maxRunInFlight > 1) {
    const what = `maxRunInFlight is ${settings.maxRunInFlight}: a queue that refuses one message and accepts the next breaks the order of a key`
    add(what, 'Leave maxRunInFlight at 1 if queues can be full')
  }
  for (const url of settings.urls) {
    const heartbeat = heartbeatOf(url)
    if (heartbeat === 0 || heartbeat > longestHeartbeatSeconds) {
      const what = `The heartbeat of ${addressOf(url)} is ${heartbeat} s: the publisher notices a dead connection late, or never`
      add(what, 'Remove heartbeat from the option url, or set it to 5 to 20 seconds')
    }
    if (addressOf(url).startsWith('amqps:') && settings.socket.rejectUnauthorized === false)
      add(`The certificate of ${addressOf(url)} is not verified`, 'Set ca in the option socket instead')
  }
  const major = Number(session.version?.split('.')[0] ?? Number.NaN)
  if (major >= 4 && settings.maxEventBytes > sinceVersion4) {
    const fix = 'Lower maxEventBytes, or raise max_message_size on the server'
    add(`maxEventBytes is ${settings.maxEventBytes}, above the 16 MiB that RabbitMQ 4 accepts by default`, fix)
  }
  return findings
}

function error(what: string, fix: string): Finding {
  return { severity: 'error', what, fix }
}
