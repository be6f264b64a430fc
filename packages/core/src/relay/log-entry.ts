import { outageText } from '../postgres/connection/connection-errors.ts'
import { slotCount } from '../postgres/schema/lane.ts'
import { isAskedWait } from '../contract/publisher.ts'
import type { RelaySignal, SignalEvent } from '../contract/signals.ts'
import { isEvent } from '../postgres/schema/rows.sql.ts'
import { activities, type Vocabulary } from '../postgres/schema/vocabulary.ts'
import { reasonOf, withCauses } from '../kit/reason-of.ts'
import { plural } from '../kit/wording.ts'

/** One line of a log. */
export interface LogEntry {
  readonly level: 'info' | 'warn' | 'error'
  readonly message: string
  /** The same for programs; ids are text. */
  readonly fields: Readonly<Record<string, string | number | boolean | null>>
  /** Of the entries of a series, only the first of each minute is worth a line. */
  readonly series?: string
}

/**
 * The log line of a signal; undefined for polls and successful calls, which happen all the time. `textOf` turns a cause into
 * text.
 */
export function logEntryOf(
  signal: RelaySignal,
  terms: Vocabulary,
  textOf: (cause: unknown) => string,
): LogEntry | undefined {
  const { relay, published } = terms
  const entry = (level: LogEntry['level'], message: string, fields: LogEntry['fields'] = {}): LogEntry => ({
    level,
    message,
    fields: { signal: signal.kind, ...fields },
  })
  switch (signal.kind) {
    case 'started':
    case 'stopped':
      return entry('info', `the ${relay} ${signal.relay} has ${signal.kind}`, { relay: signal.relay })
    case 'slots': {
      const { owned, gained, lost } = signal
      return entry('info', `owns ${owned} of ${slotCount} slots`, { owned, gained, lost })
    }
    case 'isolation': {
      const { slots } = signal
      if (slots === 0)
        return entry('info', `${relay}s no longer crash: events are ${published} in batches again`, { slots })
      const what = `${relay}s crashed repeatedly while they owned ${plural(slots, 'slot')}`
      return entry('warn', `${what}: their events are ${published} one at a time`, { slots })
    }
    case 'lease-lost':
      return entry(
        'warn',
        `the lease expired before it was renewed, so other ${relay}s may have taken over. This ${relay} gets a new lease by itself`,
      )
    case 'purged': {
      const { events } = signal
      if (events === 0) return undefined
      return entry('info', `deleted ${plural(events, `${published} event`)} past the retention`, { events })
    }
    case 'failed': {
      const { event, held } = signal
      const { key, attempts } = event
      // A message that could not be read has failed before it reached any handler.
      const handler = terms.isInbox && isEvent(event) ? signal.destination : undefined
      const cause = textOf(signal.cause)
      const ended = held ? (key === null ? 'and is held' : 'and blocks its key') : 'and its key continues'
      const what = isEvent(event)
        ? `${eventLabel(event)} failed after ${plural(attempts, 'attempt')} ${ended}`
        : "a problem with the broker's messages needs an operator"
      return entry('error', `${what}: ${cause}`, {
        ...fieldsOf(event, handler),
        attempt: attempts,
        attempts,
        held,
        cause,
      })
    }
    case 'breaker': {
      if (signal.aside === true) return asideEntry(signal, terms, textOf)
      const { destination, open, unused } = signal
      const name = destination === '*' ? terms.broker : destination
      if (!open) {
        // In an inbox the wait for a handler also ends when its last replica has stopped.
        const message =
          unused === true || terms.isInbox ? `no event waits for ${name} any more` : `${name} is available again`
        return entry('info', message, { destination, open })
      }
      const cause = textOf(signal.cause)
      if (signal.standsBy === true)
        return entry('warn', `this relay stands by. ${cause}`, { destination, open, standsBy: true })
      const message =
        terms.isInbox && destination !== '*'
          ? `events wait in the inbox, and so do the later events of their keys: ${briefly(signal.cause, textOf)}`
          : `${name} is unavailable: ${briefly(signal.cause, textOf)}. Its events wait in the ${terms.outbox} until it is back`
      return entry('warn', message, { destination, open, cause })
    }
    case 'database': {
      const { use, ok } = signal
      if (ok) return entry('info', `the database works again, so the ${relay} can ${activities[use]}`, { use, ok })
      const cause = textOf(signal.cause)
      const what = outageText(signal.cause) ?? `the database fails: ${withoutFullStop(cause)}`
      const message = `${what}. The ${relay} keeps trying to ${activities[use]}`
      return entry('warn', message, { use, ok, cause })
    }
    case 'notice':
      return entry('warn', `${signal.what} ${signal.fix}`, { what: signal.what, fix: signal.fix })
    case 'fault': {
      const cause = textOf(signal.cause)
      return entry('error', `${signal.what}: ${cause}`, { what: signal.what, cause })
    }
    case 'published': {
      const { destination, events, acknowledged, failure } = signal
      const event = events[acknowledged]
      // An outage has its own line.
      if (failure === undefined || failure.kind === 'unavailable' || event === undefined) return undefined
      const [cause, attempt] = [textOf(failure.cause), event.attempts + 1]
      const when =
        failure.kind === 'transient' || isAskedWait(failure) ? 'without spending an attempt' : `in attempt ${attempt}`
      const what = terms.isInbox
        ? `the handler ${destination} failed on ${eventLabel(event)} ${when}`
        : `an attempt to publish ${eventLabel(event)} to ${destination} failed`
      const fields = { destination, ...fieldsOf(event, terms.isInbox ? destination : undefined), attempt, cause }
      return { ...entry('warn', `${what}: ${cause}`, fields), series: destination }
    }
    case 'found':
    case 'idle':
    case 'settled':
      return undefined
  }
}

function asideEntry(
  { kind, destination, open, unused, cause }: RelaySignal & { kind: 'breaker' },
  { relay }: Vocabulary,
  textOf: (cause: unknown) => string,
): LogEntry {
  const fields = { signal: kind, destination, open, aside: true }
  const back = unused === true ? 'has its share of the keys again, but has had no event to try' : 'works again'
  if (!open) return { level: 'info', message: `this ${relay} ${back}`, fields }
  const message = `this ${relay} keeps failing, so it has stepped aside, and hands each key to the other ${relay}s once nothing of it is in flight. It tries again by itself. Its last error was: ${briefly(cause, textOf)}`
  return { level: 'warn', message, fields: { ...fields, cause: textOf(cause) } }
}

function fieldsOf({ id, eventId, topic, key, traceId }: SignalEvent, handler: string | undefined): LogEntry['fields'] {
  return {
    id,
    eventId,
    topic,
    key,
    ...(handler !== undefined && { handler }),
    ...(traceId !== undefined && { traceId }),
  }
}

/** An adapter often quotes the cause in its own message, and then the chain of causes would only repeat it. */
function briefly(cause: unknown, textOf: (cause: unknown) => string): string {
  const [outer = '', ...inner] = withCauses(cause).map(reasonOf)
  return withoutFullStop(
    inner.length > 0 && inner.every((each) => outer.includes(each)) ? textOf(outer) : textOf(cause),
  )
}

const withoutFullStop = (text: string): string => text.replace(/\.$/, '')

/** Names an event in a line of the log, such as `event 7 (orders/order-42)`. */
export const eventLabel = ({ id, topic, key }: Pick<SignalEvent, 'id' | 'topic' | 'key'>): string =>
  `event ${id} (${topic}/${key ?? 'no key'})`
