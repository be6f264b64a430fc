import { describe, expect, it } from 'vitest'
import { vocabularyOf } from '../../../src/postgres/schema/vocabulary.ts'
import { readDiagnoseOptions } from '../../../src/operate/doctor/diagnose-options.ts'
import { worstOf } from '../../../src/operate/doctor/finding.ts'
import { judgeHorizon, judgeIdle, judgePrepared, judgeSlots } from '../../../src/operate/doctor/judge-horizon.ts'
import { judgePlans } from '../../../src/operate/doctor/judge-plans.ts'
import { judgeVersions } from '../../../src/operate/doctor/judge-relays.ts'
import { judgeClock, judgePooler } from '../../../src/operate/doctor/judge-server.ts'
import { judgeVacuum } from '../../../src/operate/doctor/judge-vacuum.ts'
import { judgeSteps, judgeVersion } from '../../../src/operate/doctor/judge-version.ts'
import type { HorizonHolder } from '../../../src/operate/doctor/vacuum.sql.ts'
import type { RelayFacts } from '../../../src/operate/inspect/list-relays.sql.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'

const terms = vocabularyOf({ schema: 'outbox' })
const names = namesOf('outbox')
const { limits } = readDiagnoseOptions({ client: { connect: () => Promise.reject(new Error('not asked')) } })

const holder = (changes: Partial<HorizonHolder>): HorizonHolder => ({
  kind: 'session',
  holder: '7',
  who: 'jane psql',
  openMs: 60_000,
  transactions: 0,
  state: 'active',
  writes: false,
  ...changes,
})

const judge = (given: Partial<HorizonHolder>): Record<string, number> => {
  const holders = { holders: [holder(given)], hidden: 0, role: 'jane' }
  return {
    horizon: judgeHorizon(holders, limits).length,
    idle: judgeIdle(holders, limits).length,
    prepared: judgePrepared(holders, limits).length,
  }
}

describe('the oldest snapshot that vacuum must keep', () => {
  it.each([
    ['a transaction of less than a minute', { openMs: 59_999 }, { horizon: 0, idle: 0, prepared: 0 }],
    ['a transaction of a minute', {}, { horizon: 1, idle: 0, prepared: 0 }],
    ['a short one with 100,000 since', { openMs: 1, transactions: 100_000 }, { horizon: 1, idle: 0, prepared: 0 }],
    ['an idle reader', { state: 'idle in transaction' }, { horizon: 1, idle: 0, prepared: 0 }],
    ['an idle writer', { state: 'idle in transaction', writes: true }, { horizon: 0, idle: 1, prepared: 0 }],
    [
      'an idle writer after an error',
      { state: 'idle in transaction (aborted)', writes: true },
      { horizon: 0, idle: 1, prepared: 0 },
    ],
    ['a prepared transaction', { kind: 'prepared', state: null, writes: true }, { horizon: 0, idle: 0, prepared: 1 }],
    [
      'a replication slot, whose age is known in transactions only',
      { kind: 'slot', openMs: null },
      { horizon: 0, idle: 0, prepared: 0 },
    ],
  ] as const)('%s is reported once, by the check that it belongs to', (_, given, wanted) => {
    expect(judge(given)).toEqual(wanted)
  })

  it('is never released by rolling back a transaction that Citus has prepared', () => {
    const holders = [holder({ kind: 'prepared', holder: 'citus_0_71_12_3' })]
    expect(judgePrepared({ holders, hidden: 0, role: 'jane' }, limits)).toMatchObject([
      { fix: { kind: 'advice', lines: [expect.stringContaining('recover_prepared_transactions()')] } },
    ])
  })

  it('is released on the server that holds it: a session here, a query on its standby', () => {
    const of = (given: Partial<HorizonHolder>): unknown =>
      judgeHorizon({ holders: [holder(given)], hidden: 0, role: 'jane' }, limits)[0]?.fix
    const lines = ['select pg_terminate_backend(7)']
    expect(of({ state: 'idle in transaction' })).toEqual({ kind: 'sql', lines })
    expect(of({})).toMatchObject({
      kind: 'sql',
      lines,
      caution: expect.stringContaining('This session is active') as string,
    })
    expect(of({ kind: 'standby' })).toMatchObject({ kind: 'advice' })
    expect(of({ kind: 'slot', holder: 'a', state: 'inactive', transactions: 200_000 })).toMatchObject({
      kind: 'sql',
      lines: [`select pg_drop_replication_slot('a')`],
    })
  })
})

it('a replication slot with a reader may keep a gigabyte of WAL, and one without a reader none', () => {
  const slot = { name: 'a', kind: 'logical', retainedBytes: 1024 ** 3 }
  expect(judgeSlots([{ ...slot, active: true }], limits)).toEqual([])
  expect(judgeSlots([{ ...slot, active: true, retainedBytes: slot.retainedBytes + 1 }], limits)).toMatchObject([
    { severity: 'warning', fix: { kind: 'advice' } },
  ])
  expect(judgeSlots([{ ...slot, active: false }], limits)).toMatchObject([
    { severity: 'warning', fix: { kind: 'sql', caution: expect.stringContaining('never returns') as string } },
  ])
  expect(judgeSlots([{ ...slot, active: false, retainedBytes: 0 }], limits)).toMatchObject([{ severity: 'info' }])
})

it('a clock is only wrong by more than the latency of the database', () => {
  expect(judgeClock({ beforeMs: 0, databaseMs: 4000, afterMs: 5000 }, 1000)).toEqual([])
  expect(judgeClock({ beforeMs: 0, databaseMs: 6000, afterMs: 5000 }, 1000)).toEqual([])
  expect(judgeClock({ beforeMs: 0, databaseMs: 6001, afterMs: 5000 }, 1000)).toMatchObject([
    { evidence: { skewMs: 1001, direction: 'behind' } },
  ])
  expect(judgeClock({ beforeMs: 2000, databaseMs: 0, afterMs: 2000 }, 1000)).toMatchObject([
    { evidence: { skewMs: 2000, direction: 'ahead' } },
  ])
})

it('a pooler shows as one server process behind two connections, or two behind one', () => {
  expect(judgePooler('1', '2', '1', terms)).toEqual([])
  expect(judgePooler('1', '1', '1', terms)).toHaveLength(1)
  expect(judgePooler('1', '1', '2', terms)).toHaveLength(1)
  expect(judgePooler('1', '2', '3', terms)).toHaveLength(1)
})

it('a schema version is missing, behind, current or ahead, and behind is reported first', () => {
  const known = ['1', '2']
  expect(judgeSteps(known, undefined).state).toBe('missing')
  expect(judgeSteps(known, ['1']).state).toBe('behind')
  expect(judgeSteps(known, ['1', '2']).state).toBe('current')
  expect(judgeSteps(known, ['1', '2', '3']).state).toBe('ahead')
  expect(judgeSteps(known, ['1', '3'])).toMatchObject({ state: 'behind', missing: ['2'], unknown: ['3'] })
  expect(judgeVersion(terms, judgeSteps(known, known), undefined)).toMatchObject([
    { severity: 'error', evidence: { settings: 0 } },
  ])
})

it('a server without vacuum is reported once, however many tables it has', () => {
  const table = {
    table: 'events',
    deadRows: 0,
    rows: 0,
    scaleFactor: 0,
    vacuumedMs: null,
    options: ['vacuum_truncate=off'],
    autovacuum: false,
  }
  expect(judgeVacuum(names, [table, { ...table, table: 'slots' }], 1)).toMatchObject([
    {
      severity: 'warning',
      fix: { kind: 'sql', lines: expect.arrayContaining(['select pg_reload_conf()']) as string[] },
    },
  ])
})

describe('a statement that reads the whole table', () => {
  const plans = [
    { statement: 'find', plan: { sequential: ['events'], indexes: [] } },
    { statement: 'due', plan: { sequential: ['slots'], indexes: ['waiting'] } },
  ]

  it('is fixed with pages and statistics when no setting is the cause', () => {
    expect(judgePlans(names, plans, [])).toMatchObject([
      {
        evidence: { statements: ['find'] },
        fix: {
          kind: 'sql',
          lines: [expect.stringContaining('id_above_zero') as string, 'vacuum (analyze) "outbox".events'],
        },
      },
    ])
  })

  it('is fixed by resetting the setting where it was changed', () => {
    const setting = { name: 'enable_indexscan', value: 'off', database: 'shop', role: 'relay' }
    const fix = (source: string): unknown => judgePlans(names, plans, [{ ...setting, source }])[0]?.fix
    expect(fix('database')).toEqual({ kind: 'sql', lines: ['alter database "shop" reset enable_indexscan'] })
    expect(fix('user')).toEqual({ kind: 'sql', lines: ['alter role "relay" reset enable_indexscan'] })
    expect(fix('database user')).toEqual({
      kind: 'sql',
      lines: ['alter role "relay" in database "shop" reset enable_indexscan'],
    })
    expect(fix('configuration file')).toMatchObject({ kind: 'advice' })
  })
})

it('the worst finding is the overall result', () => {
  expect(worstOf([])).toBe('ok')
  expect(worstOf([{ severity: 'warning' }, { severity: 'info' }])).toBe('warning')
  expect(worstOf([{ severity: 'warning' }, { severity: 'error' }, { severity: 'ok' }])).toBe('error')
})

it('lists the versions of live relays from the oldest to the newest', () => {
  const relays = ['0.10.0', '1.0.0', '0.9.0'].map((version) => ({ relay: version, version, live: true }) as RelayFacts)
  expect(judgeVersions(relays, terms)[0]?.evidence).toMatchObject({ versions: ['0.9.0', '0.10.0', '1.0.0'] })
})
