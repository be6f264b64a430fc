import type { RelayFacts } from '@inorder/core'
import type { Verdict, VerdictProblem, Vocabulary } from '@inorder/core/watch'
import { age, short, time } from './output.ts'

/** The verdict for a terminal: each problem, the first `explained` ones with their beginning, their error and what to do. */
export function verdictLines(
  { level, headline, problems }: Verdict,
  atMs: number,
  { command }: Vocabulary,
  explained: number = Infinity,
): string[] {
  if (problems.length === 0) return [labelled(level, headline)]
  return problems.flatMap((problem, index) => {
    const { severity, sentence, sinceMs, error, report, action } = problem
    if (index >= explained) return labelled(severity, sentence)
    return [
      labelled(severity, sentence),
      ...(sinceMs === null ? [] : [labelled('  since', `${time(sinceMs)}, ${age(atMs - sinceMs)} ago`)]),
      ...(error === null ? [] : [labelled('  error', short(error, 300))]),
      ...(report === undefined ? [] : [labelled('  adapter', short(report, 500))]),
      labelled('  to do', action),
      labelled('  see', command(`inorder ${commandFor(problem)}`)),
    ]
  })
}

const labelled = (label: string, text: string): string => `${label.padEnd(9)} ${text}`

function commandFor({ cause, event }: VerdictProblem): string {
  if (cause === 'failed') return 'failed groups'
  if (cause === 'paused') return 'blocked'
  if (cause === 'skipped') return 'events --skipped'
  return event === null ? 'relays' : `why ${event}`
}

/** What a relay says of its broker: the state of its publisher, or in a consumer that of its receiver. */
export function brokerState({ state }: RelayFacts): string | undefined {
  return state.receiver?.status ?? state.publisher
}
