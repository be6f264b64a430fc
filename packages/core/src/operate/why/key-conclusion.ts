import { isFromQuery } from '../../postgres/schema/rows.sql.ts'
import { commandFor } from '../../kit/printed-command.ts'
import { plural } from '../../kit/wording.ts'
import type { PathStop } from './find-stop.ts'
import type { KeyPath, PathPlace } from './key-path.ts'

// The command line and the dashboard both show the path of a key. These pure functions decide what it means, so that the two agree.

interface KeyLimit {
  readonly sentence: string
  /** A command that shows what the search has left out. */
  readonly command: string
}

/** Says what the search for a key could not check at one place. */
export function keyLimitsAt(place: PathPlace, key: string): KeyLimit[] {
  const { more, unnamedDiscards, shortRetention } = place
  return [
    more && {
      sentence: 'only the latest 1,000 events were checked.',
      command: commandFor(place, 'events', { key, status: 'failed' }),
    },
    unnamedDiscards > 0 && {
      sentence: `operators have discarded ${plural(unnamedDiscards, 'event')} without naming a key, perhaps of this one.`,
      command: commandFor(place, 'audit'),
    },
    shortRetention !== undefined && {
      sentence: 'published events are soon deleted, so more events of this key may wait at the broker.',
      command: commandFor(place, 'status'),
    },
  ].filter((limit) => limit !== false)
}

interface KeyConclusion {
  /** Whether the search has seen every event of the key that the given places have. */
  readonly isWhole: boolean
  /** It is present if the latest event is in none of the given outboxes. */
  readonly reservation?: string
  /** Continues a sentence whose subject is the events, as in "were handled by billing." */
  readonly outcome: string
  /** Whether a consumer was searched, or else only outboxes. */
  readonly isHandled: boolean
}

/** Concludes what has become of a key that is stuck nowhere. `names` has the name of each place. */
export function concludeKey({ key, places, events, warnings }: KeyPath, names: readonly string[]): KeyConclusion {
  const hasRows = (index: number): boolean => events.some(({ rows }) => typeof rows[index] === 'object')
  // A key is usually in only one of a consumer's inboxes.
  const inboxes = names.filter(
    (_, at) => places[at]?.isInbox === true && (places[at].label === undefined || hasRows(at)),
  )
  const notMeant = places.flatMap(({ notMeant: count }, at) =>
    count === undefined
      ? []
      : `${plural(count, 'event')} that ${names[at] ?? ''} does not want or that came before its start`,
  )
  const except = notMeant.length === 0 ? '' : `, except for ${notMeant.join(', and ')}`
  const backfills = places.flatMap(({ backfilled }, at) =>
    backfilled === undefined ? [] : ` In ${names[at] ?? ''}, a backfill stands for ${String(backfilled)} of them.`,
  )
  const fromQuery = events.filter(isFromQuery).length
  const made = fromQuery === 0 ? '' : ` A backfill made ${plural(fromQuery, 'event')} from the producer's rows.`
  const erased = events.filter(({ isErased }) => isErased).length
  const content = erased === 0 ? '' : ` An operator erased the content of ${erased}, perhaps before that.`
  const inOutboxes =
    events.findLast((event) => !isFromQuery(event))?.rows.filter((_, at) => places[at]?.isInbox === false) ?? []
  const isSplit = warnings !== undefined && places.some(({ label }) => label !== undefined)
  return {
    isWhole: !isSplit && places.every((place) => keyLimitsAt(place, key).length === 0),
    ...(inOutboxes.length > 0 &&
      inOutboxes.every((row) => row === 'absent') && {
        reservation:
          'Its latest event was purged, or came from another outbox. So more events may be waiting, in the broker or in that outbox.',
      }),
    outcome: `were ${inboxes.length > 0 ? `handled by ${inboxes.join(' and ')}${except}` : 'published'}.${made}${backfills.join('')}${content}`,
    isHandled: inboxes.length > 0,
  }
}

export function severityOfStop({ state }: PathStop): 'critical' | 'warning' {
  return ['held', 'failed', 'no-relay', 'unavailable'].includes(state) ? 'critical' : 'warning'
}

/** A sentence of `why` ends with the event's error, if it has one. `label` is the words that introduce that error. */
export function splitLastError(sentence: string): { what: string; label?: string; error?: string } {
  const [, what, label = '', error = ''] = /^(.*?) (Last error(?: of #\d+)?:) (.*)$/s.exec(sentence) ?? []
  return what === undefined ? { what: sentence } : { what, label, error }
}
