import { unreadableTopic } from '../contract/vocabulary.ts'
import { type CountedEvents, tooOldMs } from '../storage/operate/count-events.ts'
import type { OldestEvents } from '../storage/diagnose/oldest-events.ts'
import type { BlockedKeys } from '../storage/operate/stopped-lanes.ts'
import type { KeptRows } from '../storage/operate/verdict-facts.ts'
import type { InboxUse } from './diagnose-options.ts'
import { advice, command, type Found } from './finding.ts'

export function judgeDamage(kinds: readonly KeptRows[]): Found[] {
  return kinds
    .filter(({ isDamage }) => isDamage)
    .map(({ count, latest }) => ({
      severity: 'warning',
      what: `The broker may have lost or reordered events. ${latest.lastError ?? ''}`,
      evidence: { reports: count, latest: latest.id },
      fix: command(`inorder why ${latest.id}`),
    }))
}

export function judgeUnreadable({ rows, more }: CountedEvents, kinds: readonly KeptRows[]): Found[] {
  const kept = rows.filter(({ topic, state }) => topic === unreadableTopic && (state === 'held' || state === 'failed'))
  const reports = kinds.find(({ isDamage }) => isDamage)?.count ?? 0
  const messages = kept.reduce((sum, { count }) => sum + count, 0) - reports
  const first = reports === 0 ? kept[0]?.example : kinds.find(({ isDamage }) => !isDamage)?.latest.id
  if (first === undefined) return []
  return [
    {
      severity: 'warning',
      what: `${more.failed ? 'At least ' : ''}${messages} ${messages === 1 ? 'message' : 'messages'} could not be read. No key waits for ${messages === 1 ? 'it' : 'them'}.`,
      evidence: { messages, first },
      fix: command(`inorder why ${first}`),
    },
  ]
}

export function judgeFailed({ rows, more }: CountedEvents): Found[] {
  const failed = rows.filter(({ topic, state, count }) => state === 'failed' && count > 0 && topic !== unreadableTopic)
  const events = failed.reduce((sum, { count }) => sum + count, 0)
  if (events === 0) return []
  return [
    {
      severity: 'warning',
      what: `${more.failed ? 'At least ' : ''}${events} ${events === 1 ? 'event failed, and its key continued without it' : 'events failed, and their keys continued without them'}.`,
      evidence: { events, topics: failed.map(({ topic, count }) => `${topic}: ${count}`) },
      fix: command('inorder failed groups'),
    },
  ]
}

/** Keys that are blocked until an operator acts, and paused topics and keys. */
export function judgeStopped({ keys, pauses, uncounted }: BlockedKeys): Found[] {
  const held = keys.filter(({ blockedBy }) => blockedBy.status === 'held')
  const found: Found[] = []
  if (held.length > 0) {
    const behind = held.reduce((sum, key) => sum + key.behind, 0)
    found.push({
      severity: 'warning',
      what: `${held.length} ${held.length === 1 ? 'key is blocked by a held event' : 'keys are blocked by held events'}, with ${behind} ${behind === 1 ? 'event' : 'events'} waiting behind.`,
      evidence: { lanes: held.length, behind, first: held[0]?.blockedBy.id ?? null },
      fix: command('inorder blocked', `inorder why ${held[0]?.blockedBy.id ?? ''}`),
    })
  }
  const [first] = uncounted
  if (first !== undefined) {
    const { id, topic, tries, forMs, cause } = first
    found.push({
      severity: 'warning',
      what: `${uncounted.length} ${uncounted.length === 1 ? 'event blocks its key and is' : 'events block their keys and are'} retried without counting attempts. #${id} of ${topic} was tried ${tries === 1 ? 'once' : `${tries} times`} in ${Math.round(forMs / 1000)} s: ${cause}`,
      evidence: { events: uncounted.length, first: id, topic, tries, forMs, cause },
      fix: command(`inorder why ${id}`),
    })
  }
  if (pauses.length > 0) {
    found.push({
      severity: 'info',
      what: `Operators paused ${pauses.length} ${pauses.length === 1 ? 'topic or key' : 'topics and keys'}.`,
      evidence: {
        holds: pauses
          .slice(0, 20)
          .map(({ topic, laneTopic, laneKey }) => topic ?? `${laneTopic ?? ''}/${laneKey ?? ''}`),
      },
      fix: command('inorder blocked'),
    })
  }
  return found
}

/** What `status` calls critical after the same time. It knows the cause. */
export function judgeTooOld({ rows }: CountedEvents, state: 'ready' | 'retrying'): Found[] {
  const all = rows.filter((row) => row.state === state).toSorted((a, b) => (b.ageMs ?? 0) - (a.ageMs ?? 0))
  const ageMs = Math.round(all[0]?.ageMs ?? 0)
  if (all[0] === undefined || ageMs <= tooOldMs) return []
  const events = all.reduce((sum, { count }) => sum + count, 0)
  const { topic, example } = all[0]
  return [
    {
      severity: 'warning',
      what: `${events} ${events === 1 ? 'event is' : 'events are'} ${state}, and one of ${topic} has waited over a minute.`,
      evidence: { events, topic, oldestAgeMs: ageMs, first: example },
      fix: command('inorder status', `inorder why ${example}`),
    },
  ]
}

/** A consumer must remember an id for as long as its event can be delivered again. */
export function judgeInbox({ consumer, retentionMs }: InboxUse, oldest: OldestEvents): Found[] {
  const again = [
    { how: 'replay', ageMs: oldest.publishedMs },
    { how: 'requeue', ageMs: oldest.failedMs },
    { how: 'retry', ageMs: oldest.retryingMs },
  ].filter(({ ageMs }) => (ageMs ?? 0) > retentionMs)
  const ageMs = Math.max(...again.map((way) => way.ageMs ?? 0))
  if (again.length === 0) return []
  const ways = again.map(({ how }) => how)
  return [
    {
      severity: ways.includes('retry') ? 'error' : 'warning',
      what: `The consumer ${consumer} forgets event ids after ${days(retentionMs)} days. An event that is ${days(ageMs)} days old can arrive again (${ways.join(', ')}) and would be handled twice.`,
      evidence: { consumer, retentionMs, ways, oldestMs: Math.round(ageMs) },
      fix: advice(
        `Pass inbox.purge a retentionMs above ${Math.ceil(ageMs)}, or lower retainPublishedMs to keep published events for a shorter time.`,
      ),
    },
  ]
}

export function days(ms: number): number {
  return Math.round((ms / 86_400_000) * 10) / 10
}
