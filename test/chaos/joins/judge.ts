import { isOfConsumer, kinds, type Step, wasThere } from './plan.ts'

/** A wait that an inbox has stored. */
export interface Wait {
  readonly consumer: string
  readonly topic: string
  /** It is undefined if no outbox has the origin of the wait. */
  readonly producer: string | undefined
  /** The reason for which the consumer handles the origin now. It is null if the consumer still waits. */
  readonly endedBy: string | null
}

/** A tool has advised a backfill. It names no origin. */
export interface Advice {
  readonly consumer: string
  readonly topic: string
  readonly by: 'status' | 'its log'
}

export interface JoinsEvidence {
  /** The steps that were taken, in their order. */
  readonly steps: readonly Step[]
  readonly faults: Readonly<Record<string, number>>
  readonly wrongRows: readonly string[]
  /** The events that a handler got twice, or before an earlier event of their key. */
  readonly surprises: readonly string[]
  readonly waits: readonly Wait[]
  readonly advised: readonly Advice[]
}

const neededFaults = ['relay killed', 'consumer killed', 'backfill killed']

/** Lists the findings of each kind. A run has kept its promises if all lists are empty. */
export function judgeJoins({ steps, faults, wrongRows, surprises, waits, advised }: JoinsEvidence) {
  const isLate = ({ consumer, topic, producer }: Omit<Wait, 'endedBy'>): boolean =>
    producer !== undefined && !wasThere(steps, consumer, topic, producer)
  const isLateForSome = ({ consumer, topic }: Advice): boolean =>
    steps.some(
      (step) => step.topic === topic && !isOfConsumer(step) && isLate({ consumer, topic, producer: step.name }),
    )
  const describe = ({ consumer, topic, producer = 'an unknown origin' }: Wait): string =>
    `${consumer} for ${topic} from ${producer}`
  const needlessAdvice = advised
    .filter((advice) => !isLateForSome(advice))
    .map(({ consumer, topic, by }) => `${consumer} for ${topic}, says ${by}`)
  return {
    'rows that differ': wrongRows,
    'repeated or too early': surprises,
    'needless waits': [...waits.filter((wait) => !isLate(wait)).map(describe), ...new Set(needlessAdvice)],
    'endless waits': waits.filter(({ endedBy }) => endedBy === null).map(describe),
    'not tried': [
      ...new Set(kinds).difference(new Set(steps.map(({ kind }) => kind))),
      ...neededFaults.filter((fault) => (faults[fault] ?? 0) === 0),
      ...(waits.some(({ endedBy }) => endedBy === 'backfill') ? [] : ['a wait that a printed command ends']),
    ],
  }
}
