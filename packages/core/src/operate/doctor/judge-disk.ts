import { span } from '../../kit/wording.ts'
import type { Rule } from '../../postgres/retention/retention.ts'
import type { Vocabulary } from '../../postgres/schema/vocabulary.ts'
import { shortRetentionOf } from '../inspect/short-retention.ts'
import type { DiskFacts } from './disk.sql.ts'
import { type DiskEstimate, estimateDisk } from './estimate-disk.ts'
import { advice, type Fix, type Found } from './finding.ts'

const leastObservedMs = 3_600_000

/** Growth is worth a note from 10 GB on. For events that are kept forever, the growth of a year counts. */
const notableBytes = 10e9

/** PostgreSQL does not tell how much disk space is free, so growth is at most a note. A check that passes still shows its figures. */
export function judgeDisk(facts: DiskFacts, rules: readonly Rule[], terms: Vocabulary): Found {
  const { tableBytes, observedMs } = facts
  const present = `The events of the ${terms.outbox} take ${size(tableBytes)} now.`
  if (observedMs < leastObservedMs) {
    const short = shortRetentionOf(rules, terms)
    const staysSmall = short?.isOfEveryTopic === true && short.retainPublishedMs <= leastObservedMs
    const what = `${present} ${staysSmall ? short.sentence : `An estimate of their growth needs an hour of ${terms.published} events.`}`
    return { severity: 'ok', what, evidence: { tableBytes, observedMs } }
  }
  const estimate = estimateDisk(facts, rules)
  const { eventsPerDay, bytesPerEvent, neededBytes, foreverBytesPerDay, burstEvents } = estimate
  const evidence = { tableBytes, observedMs, eventsPerDay, bytesPerEvent, neededBytes, foreverBytesPerDay, burstEvents }
  const what = [present, ...describe(estimate, observedMs)].join(' ')
  // A table that has reached its size must not get a note because the rate varies a little.
  const growthBytes = neededBytes > tableBytes * 1.25 ? neededBytes - tableBytes : 0
  if (growthBytes + foreverBytesPerDay * 365 < notableBytes) return { severity: 'ok', what, evidence }
  const unknown = 'The doctor cannot see how much disk space is free.'
  return { severity: 'info', what: `${what} ${unknown}`, evidence, fix: cures(estimate, growthBytes, terms) }
}

function describe(estimate: DiskEstimate, observedMs: number): string[] {
  const { eventsPerDay, bytesPerEvent, neededBytes, foreverBytesPerDay, retentionsMs, burstEvents } = estimate
  const retentions = retentionsMs.filter(Number.isFinite).map(span).join(' or ')
  return [
    eventsPerDay === 0
      ? `There was no steady flow of events in the last ${span(observedMs)}.`
      : `At the rate of the last ${span(observedMs)}, a day adds about ${rounded(eventsPerDay)} events × ${rounded(bytesPerEvent)} bytes = ${size(eventsPerDay * bytesPerEvent)}.`,
    neededBytes > 0 && `With a retention of ${retentions}, they will need about ${size(neededBytes)}.`,
    foreverBytesPerDay > 0 && `Events that are kept forever add ${size(foreverBytesPerDay)} every day.`,
    burstEvents > eventsPerDay / 10 &&
      `Bursts of about ${rounded(burstEvents)} events were left out, so plan more if they recur.`,
  ].filter((sentence) => sentence !== false)
}

function cures(estimate: DiskEstimate, growthBytes: number, { isInbox }: Vocabulary): Fix {
  const { eventsPerDay, bytesPerEvent, foreverBytesPerDay } = estimate
  const room = [
    growthBytes > 0 && `${size(growthBytes)} more`,
    foreverBytesPerDay > 0 && `${size(foreverBytesPerDay * 30)} more every month`,
  ].filter((part) => part !== false)
  const price = isInbox
    ? 'Keep events for longer than the outbox and the broker do, or a duplicate can take effect again.'
    : 'Keep events for as long as you may need them to repair a consumer after a restore.'
  return advice(
    `Check that the disk has room for ${room.join(' and ')}, in addition to WAL and backups.`,
    `Or lower retainPublishedMs on all ${isInbox ? 'replicas' : 'relays'}. Each day less saves up to ${size(eventsPerDay * bytesPerEvent)}. ${price}`,
  )
}

function rounded(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 3 })
}

function size(bytes: number): string {
  return bytes < 1e9 ? `${rounded(bytes / 1e6)} MB` : `${rounded(bytes / 1e9)} GB`
}
