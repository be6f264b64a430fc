import type { Vocabulary } from '../../postgres/schema/vocabulary.ts'
import { type PublishedTable, replicaIdentitySql, strengthenSql, unpublishSql, type WeakSetting } from './server.sql.ts'
import {
  advanceSequenceSql,
  grantSequenceSql,
  type IdSequence,
  renumberEventsSql,
  restoreSequenceSql,
  type SequencePlace,
} from '../../relay/start/id-sequence.sql.ts'
import type { Names, TableName } from '../../postgres/schema/names.ts'
import { advice, asPrinted, cautiousSql, type Found, sql } from './finding.ts'

/** All sessions together must take ids in ascending order. */
export function judgeSequence(names: Names, sequence: IdSequence | undefined): Found[] {
  if (sequence === undefined) {
    const what = 'The id column of the event table has no sequence of its own.'
    return [
      {
        severity: 'error',
        what,
        evidence: { sequence: null },
        fix: asPrinted,
      },
    ]
  }
  const { name, cache, increment, cycles } = sequence
  const wrong = [
    ...(cache === 1
      ? []
      : [`its cache is ${cache}, so a session can use an id after other sessions have used higher ones`]),
    ...(increment === 1 ? [] : [`it increments by ${increment}`]),
    ...(cycles ? ['it starts again when it reaches its end'] : []),
  ]
  if (wrong.length === 0) return []
  return [
    {
      severity: 'error',
      what: `The sequence ${name} does not number events in order: ${wrong.join('; ')}.`,
      evidence: { sequence: name, cache, increment, cycles },
      fix: sql(restoreSequenceSql(names)),
    },
  ]
}

/** PostgreSQL does not replicate sequences to a logical replica, so the first rows after a switch get old numbers. */
export function judgePlace(names: Names, table: TableName, place: SequencePlace): Found[] {
  const { sequence, behind, largestId, role } = place
  if (behind === false) return []
  if (behind === null) {
    return [
      {
        severity: 'info',
        what: `The role ${role} has no right to read the sequence ${sequence}, so the doctor could not compare it with the table ${table}.`,
        evidence: { sequence, role },
        fix: sql(grantSequenceSql(place)),
      },
    ]
  }
  const effect =
    table === 'events'
      ? 'new events overtake pending ones, and writers will fail with a duplicate key'
      : 'operator actions will fail with a duplicate key'
  return [
    {
      severity: 'error',
      what: `The sequence ${sequence} is behind the table ${table}, whose largest id is ${largestId}: ${effect}.`,
      evidence: { sequence, largestId },
      fix: sql(table === 'events' ? renumberEventsSql(names, place) : advanceSequenceSql(names, table)),
    },
  ]
}

/** @param refusal the server's error for a change of the table. */
export function judgePublished(names: Names, published: PublishedTable, refusal: string): Found {
  const { table, identified, namedBy } = published
  return {
    severity: 'error',
    what: `PostgreSQL refuses changes to the table ${table} because of a publication: ${refusal}.`,
    evidence: { table, publications: namedBy },
    fix: identified
      ? cautiousSql('Subscribers will no longer receive changes to this table.', ...unpublishSql(names, published))
      : sql(replicaIdentitySql(names, published)),
  }
}

/** Relays publish committed events. With these settings a crash can undo the commit, but not the message. */
export function judgeDurability(settings: readonly WeakSetting[], { published }: Vocabulary): Found[] {
  return settings.map((setting) => {
    const { name, role, source } = setting
    const lines = strengthenSql(setting)
    return {
      severity: 'warning',
      what: `${name} is off${role === null ? '' : ` for the role ${role}`}: a server crash can lose transactions whose events are already ${published}.`,
      evidence: { setting: name, role, source },
      fix: lines === undefined ? advice(`Start the server without ${name}=off.`) : sql(...lines),
    }
  })
}

export interface ClockReading {
  /** This machine's time before and after the question, and the database's in between, in ms. */
  readonly beforeMs: number
  readonly databaseMs: number
  readonly afterMs: number
}

/** The difference of two clocks, minus what the latency of the database can explain. */
export function judgeClock({ beforeMs, databaseMs, afterMs }: ClockReading, mostMs: number): Found[] {
  const ahead = Math.max(beforeMs - databaseMs, 0)
  const behind = Math.max(databaseMs - afterMs, 0)
  const skewMs = Math.round(Math.max(ahead, behind))
  if (skewMs <= mostMs) return []
  return [
    {
      severity: 'warning',
      what: `This machine's clock is ${skewMs} ms ${ahead > 0 ? 'ahead of' : 'behind'} the database's. Inorder uses the database's clock, so times that this machine sets (availableAt, filters) are off by the difference.`,
      evidence: { skewMs, direction: ahead > 0 ? 'ahead' : 'behind' },
      fix: advice('Synchronize both clocks with the same time servers (NTP).'),
    },
  ]
}

/** Two simultaneous connections with the same server process, or one with two, go through a pooler. */
export function judgePooler(first: string, other: string, again: string, { relay }: Vocabulary): Found[] {
  if (first === again && first !== other) return []
  return [
    {
      severity: 'info',
      what: `Connections go through a pooler in transaction mode. Everything works, but ${relay}s cannot listen for wake-ups, so they poll.`,
      evidence: { first, other, again },
      fix: advice(`Connect ${relay}s directly if latency matters.`),
    },
  ]
}
