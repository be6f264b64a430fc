import { plural } from '../../../kit/wording.ts'
import type { PauseFacts } from '../../inspect/event-facts.sql.ts'
import type { VerdictFacts } from '../facts.ts'
import { time } from '../phrases.ts'
import type { Judged } from '../problem.ts'
import type { WhyAnswer } from '../why-answer.ts'

export function paused({ blocked: { pauses } }: VerdictFacts): Judged | undefined {
  const [first] = pauses
  if (first === undefined) return undefined
  const { topic, laneKey, heldBy, reason, heldAtMs } = first
  const what = topic === null ? (laneKey === null ? 'a key' : `the key ${laneKey}`) : `the topic ${topic}`
  const holds = pauses.slice(0, 20).map((each) => each.topic ?? `${each.laneTopic ?? ''}/${each.laneKey ?? ''}`)
  return {
    cause: 'paused',
    severity: 'warning',
    sentence:
      pauses.length === 1
        ? `${heldBy ?? 'An operator'} paused ${what}${reason === null ? '' : `: ${reason}`}.`
        : `Operators paused ${String(pauses.length)} topics or keys.`,
    sinceMs: heldAtMs,
    action: 'Resume when the reason no longer applies.',
    check: 'stopped-lanes',
    entries: [
      {
        severity: 'info',
        what: `Operators paused ${plural(pauses.length, 'topic or key', 'topics and keys')}.`,
        evidence: { holds },
        commands: ['inorder blocked'],
      },
    ],
  }
}

export function whyPaused({ topic, reason, heldBy, heldAtMs }: PauseFacts): WhyAnswer {
  return {
    state: 'paused',
    sentence: `${heldBy ?? 'An operator'} paused its ${topic === null ? 'key' : 'topic'} at ${time(heldAtMs)}${reason === null ? '' : `: ${reason}`}.`,
    action: `Resume the ${topic === null ? 'key' : 'topic'} when the reason no longer applies.`,
  }
}
