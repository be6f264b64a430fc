import { commandFor } from '../../kit/printed-command.ts'
import type { PurgeScope, Rule, Wish } from '../../postgres/retention/retention.ts'
import type { Vocabulary } from '../../postgres/schema/vocabulary.ts'
import type { OldestEvents } from './oldest-events.sql.ts'
import type { Names } from '../../postgres/schema/names.ts'
import { forgetWishesSql } from '../../postgres/retention/retentions.sql.ts'
import type { InboxUse } from './diagnose-options.ts'
import { advice, cautiousSql, command, type Fix, type Found } from './finding.ts'

/** How far the oldest published event of a scope is past its retention, in ms. */
export interface Overdue {
  readonly scope: PurgeScope
  readonly overdueMs: number
}

/** Whether published events are deleted after their retention. `givenMs` is the retention that the caller named. */
export function judgeOverdue(
  { scope: { retainMs, topics, isExcept }, overdueMs }: Overdue,
  rules: readonly Rule[],
  givenMs: number | undefined,
  terms: Vocabulary,
): Found {
  const { published, relay } = terms
  const ofScope = rules.filter(({ topic }) => (topic !== null && topics.includes(topic)) !== isExcept)
  const groups = [...new Set(ofScope.flatMap(({ wish }) => wish?.group ?? []))]
  const isAssumed = givenMs === undefined && groups.length === 0
  const of = topics.length === 0 ? '' : ` ${isExcept ? 'outside' : 'of'} ${topics.join(', ')}`
  const asked = groups.length === 0 ? '' : ` (${relay} group ${groups.join(', ')})`
  const oldestMs = retainMs + overdueMs
  return {
    severity: 'warning',
    what: `The oldest ${published} event${of} is ${days(oldestMs)} days old, but the retention is ${days(retainMs)} days${isAssumed ? ' (the default, because no relay group has stored one)' : asked}. Events are not purged, or more slowly than new ones arrive.`,
    evidence: { oldestMs: Math.round(oldestMs), retainPublishedMs: retainMs, groups },
    // Not rounded: a smaller number would delete events that should be kept.
    fix: command(
      commandFor(terms, 'purge', { 'retain-days': givenMs === undefined ? undefined : givenMs / 86_400_000 }),
    ),
  }
}

/** Groups whose events stay longer than they asked, once for each pair of groups. */
export function judgeOverridden(names: Names, rules: readonly Rule[], wishes: readonly Wish[]): Found[] {
  const inUse = wishes.filter(({ origin }) => origin !== 'stored')
  const found = new Map<string, Found>()
  for (const { topic, wish: longer, overridden } of rules) {
    if (longer === undefined) continue
    const publishes = ({ group }: Wish): boolean =>
      inUse.some((wish) => wish.group === group && (wish.topic === null || wish.topic === topic))
    for (const shorter of overridden.filter((wish) => wish.isExplicit || publishes(wish))) {
      const left = [longer, shorter].find((wish) => !publishes(wish))
      found.set(JSON.stringify([shorter.group, longer.group]), {
        severity: left === longer ? 'warning' : 'info',
        what: `The relay group ${shorter.group} keeps ${topic ?? 'all topics'} ${duration(shorter)}, but the group ${longer.group} keeps them ${duration(longer)}. The longer retention applies.`,
        evidence: { topic, group: shorter.group, retainPublishedMs: shorter.retainMs, overriddenBy: longer.group },
        ...(left === undefined ? {} : { fix: forget(names, left, inUse) }),
      })
    }
  }
  return [...found.values()]
}

/** A group that still runs forgets only the topic that it dropped. */
function forget(names: Names, { group, topic }: Wish, inUse: readonly Wish[]): Fix {
  return inUse.some((wish) => wish.group === group)
    ? cautiousSql(
        `Check that the group ${group} no longer needs the events of topics that it dropped.`,
        forgetWishesSql(names, group, topic),
      )
    : cautiousSql(
        `Check that the group ${group} is retired: its retention then protects no event.`,
        forgetWishesSql(names, group),
      )
}

function duration({ retainMs }: Wish): string {
  if (retainMs === Infinity) return 'forever'
  return retainMs < 86_400_000 ? `for ${retainMs / 1000} s` : `for ${days(retainMs)} days`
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

function days(ms: number): number {
  return Math.round((ms / 86_400_000) * 10) / 10
}
