import type { Mutant } from '../mutant.ts'

const test = 'keep their promises in any order of steps'
const reusedRowId = 'gives each event its own payload if row %i has another event when the payloads are loaded'
/** `audit` is the call that writes the audit of one statement, and `next` is the SQL after it, if several statements have that call. */
const uncounted = (audit: string, next = '') => ({
  text: `${audit}}${next}`,
  becomes: `${audit}.replace('holds_version + 1', 'holds_version')}${next}`,
})

/** Mutants that show only at a limit, or when a row changes under a relay. The model test finds most of them. */
export const limitsAndChanges: readonly Mutant[] = [
  {
    name: 'cut-step-counts-as-read',
    promise: 'P3',
    breaks: 'A transaction that commits while a relay reads the pages of another is read only in part.',
    text: 'return lastOfPage?.row.id ??',
    becomes: `if (lastOfPage && position.length > 1) return laterId(lastOfPage.row.id, idBefore(position[0].below))
        return lastOfPage?.row.id ??`,
    test,
  },
  {
    name: 'payload-of-the-same-row-id',
    promise: 'P7',
    breaks: 'After a failover an event gets the payload of the event that has its row id now.',
    text: 'loaded.get(eventId)',
    becomes: 'loaded.get(eventId) ?? loaded.values().next().value',
    test: reusedRowId,
  },
  {
    name: 'payload-ahead-of-another-event',
    promise: 'P7',
    breaks:
      'After a failover a lost event gets another payload from the statement that should have loaded its own ahead.',
    text: 'payloads?.get(row.eventId)',
    becomes: 'payloads?.get(row.eventId) ?? payloads?.values().next().value',
    test: reusedRowId,
  },
  {
    name: 'erase-notifies-no-relay',
    promise: 'operator',
    breaks: 'A relay publishes the content of erased events from its memory.',
    ...uncounted('auditSql(names, eraseDetail)', '\n'),
    test,
  },
  {
    name: 'discard-notifies-no-relay',
    promise: 'operator',
    breaks: 'A relay publishes discarded events from its memory.',
    ...uncounted('auditSql(names, discardDetail)'),
    test,
  },
  {
    name: 'no-check-between-calls',
    promise: 'operator',
    breaks: 'A key that has begun to publish continues with more calls after a pause.',
    text: 'scheduler.keys.isCurrent(readAt, since)',
    becomes: 'true',
    test,
  },
  {
    name: 'replaced-key-keeps-its-turn',
    promise: 'copies',
    breaks: 'After an operator action a key that waits for its destination is in memory twice, and both publish.',
    text: 'changedAt = now',
    becomes: `changedAt = now
      for (const { parked } of places.lines.values())
        for (const { lane, slot } of parked) become(add(lane, slot, 0), idle, toRead)`,
    test,
  },
  {
    name: 'stuck-keys-shrink-the-page',
    promise: 'P4',
    breaks: 'While the keys of a dead destination fill memory, a poll reads one event.',
    text: 'await this.#poll(asked,',
    becomes: 'await this.#poll(scheduler.keys.places.stuck < this.#options.limits.keys / 2 ? asked : 1,',
    test,
  },
  {
    name: 'bytes-without-shares',
    promise: 'P4',
    breaks: 'A slow destination takes all bytes in flight, and the others wait for it.',
    text: 'const mostBytes = Math.min(limits.batchBytes * batchesOfAKey, share)',
    becomes: `const mostBytes = Math.min(limits.batchBytes * batchesOfAKey, maxInFlightBytes - sent.bytes)
      if (queue[0]?.size > mostBytes && queue[0].size <= large) return []`,
    test,
  },
  {
    name: 'hanging-writes-cost-attempts',
    promise: 'P5',
    breaks: 'Events fail while a destination answers reads and every write hangs.',
    text: ' && isAlone)',
    becomes: ')',
    test: 'costs no attempt when %s',
  },
  {
    name: 'timeout-fails-the-whole-batch',
    promise: 'P2',
    breaks: 'An event spends its attempts for a later event of its batch that always times out.',
    text: 'const allowed = isAlone ?',
    becomes: 'const allowed = false ?',
    test: 'does not fail the events before it in its batch',
  },
  {
    name: 'failed-load-fails-all-its-calls',
    promise: 'P4',
    breaks: 'One payload that cannot be read keeps all keys waiting that share its statement.',
    text: "shared === 'retry alone' ? await load(rows) : shared",
    becomes: "shared === 'retry alone' ? undefined : shared",
    test: 'delays only its own key when it %s',
  },
]
