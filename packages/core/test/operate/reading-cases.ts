import type { Statement } from '../../src/index.ts'
import { countUnreadableStatement } from '../../src/operate/actions/collect-events.sql.ts'
import type { EventCriteria } from '../../src/operate/filter.sql.ts'
import { lookedAtForBacklog, vitalsStatement } from '../../src/operate/inspect/backlog.sql.ts'
import { countEventsStatement } from '../../src/operate/inspect/count-events.sql.ts'
import { countHistoryStatement, countRecentStatement, recentRows } from '../../src/operate/inspect/count-history.sql.ts'
import {
  discardedStatement,
  eventFactsStatement,
  eventFailuresStatement,
  lineFactsStatement,
  maxBefore,
} from '../../src/operate/inspect/event-facts.sql.ts'
import {
  failedPageStatement,
  failedRowsStatement,
  groupDetailsStatement,
  progressStatement,
} from '../../src/operate/inspect/failure-groups.sql.ts'
import { listAuditStatement } from '../../src/operate/inspect/list-audit.sql.ts'
import { listArrivedStatement, listEndedStatement } from '../../src/operate/inspect/list-changes.sql.ts'
import {
  findEventsStatement,
  sampledRows,
  scannedRows,
  scanEventsStatement,
} from '../../src/operate/inspect/list-events.sql.ts'
import { stoppedLanesStatement } from '../../src/operate/inspect/stopped-lanes.sql.ts'
import { milestonesStatement, sightTopicsStatement } from '../../src/operate/inspect/verdict-facts.sql.ts'
import { sentByIdStatement } from '../../src/operate/verify/deliveries.sql.ts'
import { namesOf } from '../../src/postgres/schema/names.ts'
import { type Expectation, pages } from '../plans/gate.ts'

const names = namesOf('outbox')
const looked = 10_000
const listed = 50

/** What the statements are about: events that failed, and lanes. */
export interface Examples {
  readonly failed: readonly string[]
  readonly eventIds: readonly string[]
  readonly lanes: readonly string[]
}

interface ReadingCase {
  readonly statement: (examples: Examples) => Statement
  readonly expected: Expectation
}

const one = (of: readonly string[], otherwise: string): string => of[0] ?? otherwise
const noUuid = '00000000-0000-0000-0000-000000000000'

/** Reading statements, and what they may read with 20,000 events in each state. */
export function readingCases(all: EventCriteria): Readonly<Record<string, ReadingCase>> {
  return {
    'an event by its id': {
      statement: ({ failed }) => eventFactsStatement(names, { id: one(failed, '1') }),
      expected: { indexes: { e: 'events_pkey' }, buffers: pages({ scans: 1, rows: 1 }) },
    },
    'an event by its event id': {
      statement: ({ eventIds }) => eventFactsStatement(names, { eventId: one(eventIds, noUuid) }),
      expected: { indexes: { e: 'events_event_id_key' }, buffers: pages({ scans: 1, rows: 1 }) },
    },
    'the failures of an event': {
      statement: ({ failed }) => eventFailuresStatement(names, one(failed, '1')),
      expected: { indexes: {}, buffers: pages({ scans: 1, rows: 20 }) },
    },
    'who discarded an event': {
      statement: ({ failed }) => discardedStatement(names, { id: one(failed, '1') }),
      expected: { indexes: {}, buffers: pages({ scans: 1, rows: 1 }) },
    },
    'the neighbours of an event': {
      statement: ({ lanes }) => lineFactsStatement(names)({ lane: one(lanes, '1'), id: '9000000000', topic: 'orders' }),
      expected: { indexes: { e: 'lane', asked: 'events_pkey' }, buffers: pages({ scans: 1, rows: maxBefore }) },
    },
    'blocked lanes': {
      statement: () => stoppedLanesStatement(names)(null, listed),
      expected: {
        indexes: { held: 'held', retrying: 'retried', head: 'events_pkey', behind: 'lane' },
        buffers: pages({ scans: 2 + 2 * listed, rows: 2 * listed + 2 * listed }),
      },
    },
    'blocked lanes of a topic': {
      statement: () => stoppedLanesStatement(names)('orders', listed),
      expected: {
        indexes: { held: 'held', retrying: 'retried', head: 'events_pkey', behind: 'lane' },
        buffers: pages({ scans: 2 + 2 * listed, rows: 2 * looked + 2 * listed }),
      },
    },
    'causes of blocked keys, live relays and who holds back vacuum': {
      statement: () => vitalsStatement(names),
      expected: {
        indexes: { held: 'held', retrying: 'retried', reported: 'events_pkey', paused: 'lane' },
        buffers: pages({ scans: 2 + 100, rows: 2 * lookedAtForBacklog + 100 }),
      },
    },
    'the counts for the metrics': {
      statement: () => countEventsStatement(names)(lookedAtForBacklog),
      expected: {
        indexes: { unpublished: 'lane', waiting: 'waiting', held: 'held', ended: 'failed', oldest: 'arrival' },
        buffers: pages({ scans: 5, rows: 3 * lookedAtForBacklog + 1001 }),
      },
    },
    'failures by cause': {
      statement: () => failedRowsStatement(names)(null, looked),
      expected: {
        indexes: { held: 'held', ended: 'failed' },
        buffers: pages({ scans: 100, rows: looked + 100 }),
      },
    },
    'the latest errors of the groups': {
      statement: ({ failed }) => groupDetailsStatement(names, null, failed.slice(0, 100)),
      expected: { indexes: { e: 'events_pkey' }, buffers: pages({ scans: 200, rows: 200 }) },
    },
    'members of a group': {
      statement: () => failedPageStatement(names)(null, 4_000_000_000_000, null),
      expected: { indexes: { e: 'failed' }, buffers: pages({ scans: 1, rows: looked }) },
    },
    'the progress of requeued events': {
      statement: ({ failed }) => progressStatement(names)(failed, 0),
      expected: { indexes: { e: 'events_pkey' }, buffers: pages({ scans: 1000, rows: 1000 }) },
    },
    'a range of events': {
      statement: () => scanEventsStatement(names)(all, null, listed),
      // The filter has an outcome, so each of the 50,000 rows of the range looks up its last failure.
      expected: { indexes: { e: 'events_pkey', events: 'events_pkey' }, buffers: pages({ scans: 5 * looked }) },
    },
    'events by what a person knows of them': {
      statement: ({ eventIds }) => findEventsStatement(names)(one(eventIds, noUuid), listed),
      expected: {
        indexes: {
          newest: 'events_pkey',
          held: 'held',
          ended: 'failed',
          retrying: 'retried',
          unpublished: 'lane',
          named: 'events_event_id_key',
          waiting: 'lane',
          e: 'events_pkey',
        },
        buffers: pages({ scans: 5 + 100 + listed, rows: 3 * scannedRows + sampledRows + listed }),
      },
    },
    'events pending since a snapshot': {
      statement: () => listArrivedStatement(names)({ snapshot: '1:1:', at: null }, { topic: 'orders', key: null }),
      expected: {
        indexes: { newest: 'events_pkey', arrived: 'arrival', e: 'events_pkey' },
        buffers: pages({ scans: looked, rows: 2 * looked }),
      },
    },
    'events published since a time': {
      statement: () => listEndedStatement(names, 'published')('2000-01-01', { topic: 'orders', key: null }),
      expected: { indexes: { e: 'published' }, buffers: pages({ scans: 1, rows: 2 * looked }) },
    },
    'events failed since a time': {
      statement: () => listEndedStatement(names, 'failed')('2000-01-01', { topic: 'orders', key: null }),
      expected: { indexes: { e: 'failed' }, buffers: pages({ scans: 1, rows: 2 * looked }) },
    },
    'recent changes': {
      statement: () => countRecentStatement(names)(10_000),
      expected: {
        indexes: { enqueued: 'events_pkey', published: 'published', ended: 'failed' },
        buffers: pages({ scans: 3, rows: 3 * recentRows }),
      },
    },
    'the last published and the first failed event': {
      statement: () => milestonesStatement(names),
      expected: { indexes: { published: 'published', ended: 'failed' }, buffers: pages({ scans: 2, rows: 2 }) },
    },
    'the events of a key whose order is checked': {
      statement: ({ failed }) => sentByIdStatement(names, failed),
      expected: { indexes: { e: 'events_pkey' }, buffers: pages({ scans: 1000, rows: 1000 }) },
    },
    'topics at both ends of a backlog': {
      statement: () => sightTopicsStatement(names, looked),
      // Its rows are neighbours, so a page has many of them.
      expected: { indexes: { oldest: 'arrival', newest: 'arrival' }, buffers: pages({ scans: 2, rows: looked / 5 }) },
    },
    'published events over time': {
      statement: () => countHistoryStatement(names, 0, 4_000_000_000_000),
      expected: { indexes: { e: 'published' }, buffers: pages({ scans: 1, rows: looked }) },
    },
    'a page of the audit': {
      statement: () => listAuditStatement(names)(null, listed),
      expected: { indexes: {}, buffers: pages({ scans: 1, rows: listed }) },
    },
  }
}

const inbox = { isInbox: true }

/** Statements for an inbox, and how many rows of a flood each may read. */
export const floodCases: Readonly<Record<string, readonly [Statement, rows: number]>> = {
  counts: [countEventsStatement(names, inbox)(100), 100],
  vitals: [vitalsStatement(names, inbox), lookedAtForBacklog * 2],
  'blocked keys': [stoppedLanesStatement(names, inbox)(null, listed), listed],
  milestones: [milestonesStatement(names, inbox), 1],
  'failures by cause': [failedRowsStatement(names, inbox)(null, 100), 100],
  search: [findEventsStatement(names, inbox)('none', listed), 2 * scannedRows],
  'unreadable messages': [countUnreadableStatement(names), looked],
}
