import type { Evidence, Verdict } from './promises.ts'
import type { Screen } from './screen.ts'

/** Prints the totals and, for every promise, whether it was kept. */
export function printTable(screen: Screen, { deliveries, departures }: Evidence, verdict: Verdict): void {
  const { promises, duplicates, unexplained, effects } = verdict
  const zero = (count: number): string => (count === 0 ? screen.good('0') : screen.bad(String(count)))
  const width = Math.max(...promises.map(({ promise }) => promise.length))
  screen.line('')
  screen.line(`written        ${verdict.written}`)
  screen.line(`published      ${verdict.published}  ${screen.faint(`in ${deliveries.length} deliveries`)}`)
  screen.line(`lost           ${zero(verdict.lost)}`)
  screen.line(`out of order   ${zero(verdict.outOfOrder)}`)
  screen.line(`duplicates     ${duplicates}  ${screen.faint('unexplained')} ${zero(unexplained)}`)
  for (const { relay } of duplicates > unexplained ? departures : [])
    screen.line(
      screen.faint(`               ${duplicates - unexplained} because ${relay} was killed with them in flight`),
    )
  const faults = [
    `lost ${zero(effects.lost)}`,
    `doubled ${zero(effects.doubled)}`,
    `out of order ${zero(effects.outOfOrder)}`,
  ]
  screen.line(`effects        ${effects.applied}  ${faults.join(', ')}`)
  screen.line('')
  for (const { id, promise, held, evidence } of promises) {
    const word = held ? screen.good('kept  ') : screen.bad('BROKEN')
    screen.line(`${screen.strong(id)}  ${promise.padEnd(width)}  ${word}  ${screen.faint(evidence)}`)
  }
}
