import type { Failure, Finding } from '@inorder/core'
import type { Wait } from './options.ts'

/**
 * What an error reply of Redis means for the event at which a batch stopped. The code is the first word of the reply.
 * `scope` is the source: the whole script was refused, or the entry that the script tried to append.
 */
export function failureOf(error: Error, stream: string, scope: 'script' | 'entry'): Failure {
  const code = replyCode(error.message)
  if (serverCodes.has(code)) return { kind: 'unavailable', cause: error }
  if (code === 'MOVED' || code === 'ASK') return { kind: 'unavailable', destination: stream, cause: elsewhere(error) }
  if (code !== 'ERR') return { kind: 'unavailable', destination: stream, cause: error }
  if (scope === 'script') return { kind: 'unavailable', destination: stream, cause: error }
  if (tooLarge.test(error.message)) return { kind: 'permanent', destination: stream, cause: error }
  if (streamIsUnusable.test(error.message)) return { kind: 'unavailable', destination: stream, cause: error }
  return { kind: 'rejected', destination: stream, cause: error }
}

function elsewhere(cause: Error): Error {
  const why = 'another node of a cluster has the stream, so set connection: { cluster: [{ host, port }] }'
  return new Error(`${cause.message}: ${why}`, { cause })
}

/** The code of an error reply: OOM, READONLY, WRONGTYPE, or ERR for every reply without its own code. */
export function replyCode(message: string): string {
  // Inside a script, Redis 6 puts the position before the code, as in `@user_script: 32: -OOM`.
  return /^(?:.*@user_script: ?\d+: (?=-))?-?([A-Z]+)(?: |$)/.exec(message)?.[1] ?? 'ERR'
}

/**
 * Replies about the server or its state, whatever the event: memory is full, it is a replica, it loads its data, it
 * lost its primary or its replicas, the cluster is down, a script runs for too long, the disk failed, the credentials
 * are wrong. Nothing was appended. Every other code is about one stream: WRONGTYPE, NOPERM, MOVED, TRYAGAIN.
 */
const serverCodes: ReadonlySet<string> = new Set([
  'OOM',
  'READONLY',
  'LOADING',
  'MASTERDOWN',
  'NOREPLICAS',
  'CLUSTERDOWN',
  'BUSY',
  'MISCONF',
  'NOAUTH',
  'WRONGPASS',
  'UNKILLABLE',
])

// Redis gives these no separate code; only their text distinguishes them. If the text changes, the outcome becomes
// `rejected`, which is visible and never drops an event.
const tooLarge = /too large|maximum allowed size/i
const streamIsUnusable = /exhausted the last possible ID|can't (?:run|access)|No permissions/i

/** The settings that `check` reads. A value is undefined when the user may not read it. */
export interface ServerSettings {
  readonly role: string | undefined
  readonly replicas: number | undefined
  readonly maxmemory: string | undefined
  readonly policy: string | undefined
  readonly appendonly: string | undefined
  readonly appendfsync: string | undefined
  readonly minReplicas: string | undefined
  readonly maxBulkBytes: string | undefined
  readonly clusterEnabled: boolean | undefined
}

/** Options of the publisher that can be unsafe. */
export interface UsedOptions {
  readonly trims: boolean
  readonly fence: 'same-relay' | 'none'
  readonly wait: Wait | undefined
  readonly maxEventBytes: number
  /** Whether it connects to all nodes of a cluster. */
  readonly cluster: boolean
}

/** Reports unsafe settings of the server, and those that do not fit the publisher's options. */
export function findingsOf(server: ServerSettings, used: UsedOptions): Finding[] {
  const findings: Finding[] = []
  const error = (what: string, fix: string): void => void findings.push({ severity: 'error', what, fix })
  const warning = (what: string, fix: string): void => void findings.push({ severity: 'warning', what, fix })

  if (server.role === 'slave') error('The server is a replica and refuses every write', 'Connect to the primary')
  if (server.policy?.startsWith('allkeys-') === true) {
    const what = `maxmemory-policy is ${server.policy}: Redis may delete whole unread streams`
    if (server.maxmemory === '0')
      warning(`${what} as soon as maxmemory is set`, 'CONFIG SET maxmemory-policy noeviction')
    else error(what, 'CONFIG SET maxmemory-policy noeviction')
  }
  if (server.appendonly === 'no') {
    warning('appendonly is no: acknowledged events are lost when Redis stops', 'CONFIG SET appendonly yes')
  } else if (server.appendfsync !== undefined && server.appendfsync !== 'always') {
    warning(
      `appendfsync is ${server.appendfsync}: a power loss can lose the last second or more of acknowledged events`,
      'CONFIG SET appendfsync always, or accept the loss',
    )
  }
  const wanted = used.wait?.option === 'waitReplicas' ? used.wait.count : (used.wait?.replicas ?? 0)
  const option = used.wait?.option ?? 'waitReplicas'
  if (server.replicas !== undefined && server.replicas < wanted) {
    error(
      `${option} needs ${String(wanted)} replicas, but ${String(server.replicas)} are connected`,
      `Connect more replicas, or lower the option ${option}`,
    )
  }
  if (server.minReplicas !== undefined && Number(server.minReplicas) < wanted) {
    warning(
      'Redis reports a missing replica only after the append, so each retry appends the event again',
      `CONFIG SET min-replicas-to-write ${String(wanted)}`,
    )
  }
  if (server.clusterEnabled === true && !used.cluster) {
    error(
      'The server is a node of a cluster, and refuses streams of other nodes (MOVED)',
      'Set connection: { cluster: [{ host, port }] }',
    )
  }
  if (server.maxBulkBytes !== undefined && Number(server.maxBulkBytes) < used.maxEventBytes) {
    error(
      `proto-max-bulk-len is ${server.maxBulkBytes}, below maxEventBytes: a larger event would close the connection`,
      'Lower the option maxEventBytes, or raise proto-max-bulk-len',
    )
  }
  if (used.trims) warning('trim removes unread entries', 'Keep more entries than the slowest consumer is ever behind')
  if (used.fence === 'none') {
    warning(
      'fence is none: a publish that timed out can arrive after later events of its key',
      "Allow CLIENT KILL and use fence 'same-relay'",
    )
  }
  if (Object.values(server).includes(undefined)) {
    warning('Some settings could not be read', 'Allow CONFIG|GET and INFO for this user, or check the settings by hand')
  }
  return findings
}
