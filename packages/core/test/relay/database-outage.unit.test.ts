import { expect, it } from 'vitest'
import type { RelaySignal } from '../../src/index.ts'
import { DatabaseOutage } from '../../src/relay/database-outage.ts'

const causes: Readonly<Record<string, unknown>> = { lost: new Error('ECONNREFUSED'), denied: { code: '42501' } }

/** A step is a use with `lost`, `denied` or `ok`, or it is `handler` with the kind of a failure. */
function signalOf(step: string): RelaySignal {
  const [use, what = ''] = step.split(' ')
  if (use === 'handler') return { kind: 'published', failure: { kind: what } } as RelaySignal
  return { kind: 'database', use, ok: what === 'ok', cause: causes[what] } as RelaySignal
}

it.each([
  ['an outage lasts while any use still fails', 'find lost, settle lost, find ok', 'find lost'],
  [
    'each outage has one beginning and one end',
    'find lost, settle lost, find ok, settle ok, settle lost',
    'find lost, find ok, settle lost',
  ],
  [
    'a purge or a load does not prolong an outage',
    'find lost, purge lost, load lost, find ok, purge ok',
    'find lost, find ok',
  ],
  ['a failing purge hides no outage', 'purge lost, find lost, purge ok', 'purge lost, find lost, purge ok'],
  [
    'an outage hides no error of a statement',
    'find lost, settle denied, settle ok',
    'find lost, settle denied, settle ok',
  ],
  [
    'an outage hides only the transient failures of handlers',
    'find lost, handler transient, handler rejected, find ok, handler transient',
    'find lost, handler rejected, find ok, handler transient',
  ],
])('in the log, %s', (_, steps, logged) => {
  const outage = new DatabaseOutage()
  expect(steps.split(', ').flatMap((step) => outage.reduce(signalOf(step)) ?? [])).toEqual(
    logged.split(', ').map(signalOf),
  )
})
