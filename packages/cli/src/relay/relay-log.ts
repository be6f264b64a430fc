import type { RelaySignal } from '@inorder/core'
import { messageWithCause } from '../message-of.ts'
import { plural, printable } from '../output.ts'
import type { Stream } from '../io.ts'

/** One line of the log. */
export interface LogEntry {
  readonly level: 'info' | 'warn' | 'error'
  readonly message: string
  /** The same for programs; ids are text. */
  readonly fields: Readonly<Record<string, string | number | boolean | null>>
  /** Of the entries of a series, only the first of each minute is written. */
  readonly series?: string
}

export interface RelayLog {
  write(entry: LogEntry): void
}

/** The log line of a signal; undefined for polls and successful publishes, which happen all the time. */
export function entryOf(signal: RelaySignal): LogEntry | undefined {
  switch (signal.kind) {
    case 'started':
      return entry('info', `the relay ${signal.relay} has started`, { signal: signal.kind, relay: signal.relay })
    case 'stopped':
      return entry('info', `the relay ${signal.relay} has stopped`, { signal: signal.kind, relay: signal.relay })
    case 'slots': {
      const { kind, owned, gained, lost } = signal
      return entry('info', `owns ${owned} of 256 slots`, { signal: kind, owned, gained, lost })
    }
    case 'isolation': {
      const { kind, slots } = signal
      const message =
        slots === 0
          ? 'relays no longer crash: events are published in batches again'
          : `relays crashed repeatedly while they owned ${plural(slots, 'slot')}: their events are published one at a time`
      return entry(slots === 0 ? 'info' : 'warn', message, { signal: kind, slots })
    }
    case 'lease-lost':
      return entry('warn', 'the lease expired before it was renewed: other relays may own its slots', {
        signal: signal.kind,
      })
    case 'purged':
      return signal.events === 0
        ? undefined
        : entry('info', `deleted ${plural(signal.events, 'published event')} past the retention`, {
            signal: signal.kind,
            events: signal.events,
          })
    case 'failed': {
      const { event, held, cause } = signal
      const { id, eventId, topic, key, attempts } = event
      const ended = held ? 'and blocks its key' : 'and its key continues'
      const message = `event ${id} (${topic}/${key ?? 'no key'}) failed after ${plural(attempts, 'attempt')} ${ended}: ${messageWithCause(cause)}`
      const fields = { signal: signal.kind, id, eventId, topic, key, attempts, held, cause: messageWithCause(cause) }
      return entry('error', message, fields)
    }
    case 'breaker': {
      const { destination, open, cause, unused } = signal
      const name = destination === '*' ? 'the broker' : destination
      if (unused === true)
        return entry('info', `no event waits for ${name} any more`, { signal: signal.kind, destination, open })
      return open
        ? entry('warn', `${name} is unavailable: ${messageWithCause(cause)}. Its events wait, which costs no attempt`, {
            signal: signal.kind,
            destination,
            open,
            cause: messageWithCause(cause),
          })
        : entry('info', `${name} is available again`, { signal: signal.kind, destination, open })
    }
    case 'database': {
      const { use, ok, cause } = signal
      return ok
        ? entry('info', `the database works again (${use})`, { signal: signal.kind, use, ok })
        : entry(
            'warn',
            `the database fails (${use}): ${messageWithCause(cause).replace(/\.$/, '')}. The relay retries`,
            {
              signal: signal.kind,
              use,
              ok,
              cause: messageWithCause(cause),
            },
          )
    }
    case 'notice':
      return entry('warn', `${signal.what} ${signal.fix}`, { signal: signal.kind, what: signal.what, fix: signal.fix })
    case 'fault':
      return entry('error', `${signal.what}: ${messageWithCause(signal.cause)}`, {
        signal: signal.kind,
        what: signal.what,
        cause: messageWithCause(signal.cause),
      })
    case 'published':
      return failedAttempt(signal)
    case 'found':
    case 'idle':
    case 'settled':
      return undefined
  }
}

/** An outage has its own line. */
function failedAttempt(signal: RelaySignal & { kind: 'published' }): LogEntry | undefined {
  const { destination, events, acknowledged, failure } = signal
  const event = events[acknowledged]
  if (failure === undefined || failure.kind === 'unavailable' || event === undefined) return undefined
  const { id, topic, key } = event
  const cause = messageWithCause(failure.cause)
  const message = `an attempt to publish event ${id} (${topic}/${key ?? 'no key'}) to ${destination} failed: ${cause}`
  return { ...entry('warn', message, { signal: signal.kind, destination, id, topic, key, cause }), series: destination }
}

export function entry(level: LogEntry['level'], message: string, fields: LogEntry['fields'] = {}): LogEntry {
  return { level, message, fields }
}

const seriesMs = 60_000

/** Writes entries with their time: as a line of text, or with `json` as an object. */
export function createRelayLog(stream: Stream, json: boolean): RelayLog {
  const written = new Set<string>()
  let writtenAt = -Infinity
  return {
    write({ level, message, fields, series }) {
      if (series !== undefined) {
        if (performance.now() > writtenAt + seriesMs) written.clear()
        if (written.has(series)) return
        if (written.size === 0) writtenAt = performance.now()
        written.add(series)
      }
      const at = new Date().toISOString()
      stream.write(
        json
          ? `${JSON.stringify({ at, level, message, ...fields })}\n`
          : `${at} ${level.padEnd(5)} ${printable(message)}\n`,
      )
    },
  }
}
