import { receiverFault, stallOf } from '../../contract/receiver-fault.ts'
import { afterDamage } from '../why-phrases.ts'
import { groupsOf, type VerdictFacts } from './facts.ts'
import { type Judged, severityOf } from './problem.ts'

/** What keeps messages from reaching the inbox of a consumer. */
export function stoppedReceivers(facts: VerdictFacts): Judged[] {
  return [...notReceiving(facts), ...stalled(facts), ...damaged(facts), ...full(facts)]
}

/** One problem for each status. A replica that still receives can do the work of the others. */
function notReceiving({ nowMs, relays }: VerdictFacts): Judged[] {
  const faults = relays
    .flatMap(({ state: { receiver, atMs = nowMs } }) => {
      const fault = receiver && receiverFault(receiver)
      return receiver === undefined || fault === undefined
        ? []
        : { ...receiver, ...fault, sinceMs: atMs - receiver.forMs }
    })
    .toSorted((a, b) => a.sinceMs - b.sinceMs)
  const isStopped = faults.length === relays.length
  return faults.flatMap((fault): Judged[] => {
    const same = faults.filter(({ status }) => status === fault.status)
    if (same[0] !== fault) return []
    const who = same.length === relays.length ? 'The consumer' : `${same.length} of ${relays.length} replicas`
    return [
      {
        cause: 'not-receiving',
        severity: isStopped || fault.status === 'refused' ? 'critical' : severityOf(fault.forMs),
        sentence: `${who} ${fault.what}.`,
        sinceMs: fault.sinceMs,
        error: fault.cause,
        action: fault.fix,
        stoppedGroups: isStopped ? groupsOf(relays) : [],
      },
    ]
  })
}

function stalled({ nowMs, relays }: VerdictFacts): Judged[] {
  const stall = stallOf(relays)
  if (stall === undefined) return []
  const { what, fix, forMs } = stall
  return [
    {
      cause: 'stalled',
      severity: severityOf(forMs),
      sentence: `The consumer ${what}.`,
      sinceMs: nowMs - forMs,
      action: fix,
    },
  ]
}

function damaged({ damage, terms }: VerdictFacts): Judged[] {
  if (damage === undefined) return []
  const { count, latest } = damage
  return [
    {
      cause: 'damage',
      severity: 'critical',
      sentence: `The broker may have lost or reordered events.${count === 1 ? '' : ` This is the latest of ${count} reports.`}`,
      sinceMs: latest.createdAtMs,
      error: latest.lastError,
      action: afterDamage(latest.id, terms),
      event: latest.id,
    },
  ]
}

function full({ relays }: VerdictFacts): Judged[] {
  if (!relays.some(({ state }) => state.receiver?.status === 'full')) return []
  return [
    {
      cause: 'full',
      severity: 'warning',
      sentence: 'The inbox has maxBacklog unhandled events, so new messages wait at the broker.',
      action:
        'Wait: the consumer receives more as its handlers catch up. If they do not, add a replica or raise concurrency before the broker drops old messages.',
    },
  ]
}
