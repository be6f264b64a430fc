import { expect, it } from 'vitest'
import { TroubleAlarm } from '../../../src/relay/lease/trouble-alarm.ts'

const leaseMs = 10_000
const brokerDown = { kind: 'failure', failure: { kind: 'unavailable', cause: 'no broker' } } as const

/** Does this once a second, each time before a heartbeat that shows a busy, healthy relay. */
function after(seconds: number, each: (alarm: TroubleAlarm, now: number) => void): TroubleAlarm {
  const alarm = new TroubleAlarm({ leaseMs, emit: () => undefined })
  for (let now = 0; now <= 1000 * seconds; now += 1000) {
    each(alarm, now)
    alarm.note({ kind: 'heartbeat', hasOthers: true, isOtherWell: true }, now)
  }
  return alarm
}

it('a poll that succeeds does not count as a successful publish', () => {
  const alarm = after(11, (each, now) => {
    each.note(brokerDown, now)
    each.databaseFailed('find', 'reset', now)
    each.databaseWorked('find', now)
  })
  expect([alarm.phase, alarm.breaker?.cause, alarm.database, alarm.idleMs(0)]).toEqual([
    'aside',
    'no broker',
    undefined,
    null,
  ])
})

it('a successful publish does not end the failure of a session', () => {
  const alarm = after(11, (each, now) => {
    each.note({ kind: 'success' }, now)
    each.databaseFailed('settle', 'too many connections', now)
  })
  expect([alarm.phase, alarm.database]).toEqual([
    'aside',
    { need: 'settle', sinceMs: 0, cause: 'too many connections' },
  ])
})

it('a brief failure of a session does not continue an old failure of publishing', () => {
  const alarm = after(3600, (each, now) => {
    if (now === 0) each.note(brokerDown, now)
    if (now === 3_600_000) each.databaseFailed('find', 'reset', now)
  })
  expect(alarm.phase).toBe('failing')
})
