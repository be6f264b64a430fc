import { firstLane, lastLane, slotCount } from '../../contract/lane.ts'
import type { Statement } from '../../contract/sql-client.ts'
import { beginSlotsStatement } from '../relay/begin-slots.ts'
import { dueStatement } from '../relay/due.ts'
import { sweepStatement } from '../relay/sweep.ts'
import { loadPayloadsStatement } from '../relay/load-payloads.ts'
import type { Names } from '../names.ts'
import { pollStatement } from '../relay/poll.ts'
import { purgeStatement } from '../purge.ts'
import { readKeysStatement } from '../relay/read-keys.ts'
import { settleStatement } from '../relay/settle.ts'

/** Statements that a relay runs all the time, by name, with typical values. They are for EXPLAIN only. */
export function hotStatements(names: Names): Readonly<Record<string, Statement>> {
  const ids = Array.from({ length: 10 }, (_, number) => String(number + 1))
  const slots = Array.from({ length: slotCount }, (_, slot) => slot)
  return {
    find: pollStatement(names)({
      groups: [{ slots, unreadFrom: '1', late: [{ first: '0', below: '1', seen: '3:3:' }] }],
      topics: null,
      page: 1000,
      ahead: 10,
      newFrom: '3',
    }),
    begin: beginSlotsStatement(names)(slots, null, 1000),
    keys: readKeysStatement(names)(ids, 100, null),
    sweep: sweepStatement(names)(firstLane(0), lastLane(slotCount - 1), 500),
    due: dueStatement(names)(),
    load: loadPayloadsStatement(names)(ids),
    settle: settleStatement(names)({
      group: 'default',
      owner: 'doctor',
      slots: [{ slot: 0, epoch: '0' }],
      entries: ids.map((id) => ({ id, eventId: '00000000-0000-4000-8000-000000000000', attempts: 0, requeues: 0 })),
    }),
    purge: purgeStatement(names)({ retainMs: 0, isExcept: true, topics: [] }, 1000),
  }
}
