import type { PlayedCall } from './play.ts'
import type { Exclusion } from './rule.ts'

/** These versions send a late statement into the next transaction on its connection, and do not show that its transaction has ended. */
export const sendsLate = (library: string): boolean => /postgres\.js 3|Kysely 0\.28\.10/.test(library)

const meetsSavepoint = ({ savepointBounds }: PlayedCall): boolean => savepointBounds.includes('library')

const slowCheck: Exclusion = {
  reason:
    "A savepoint of the library begins or ends while an asynchronous schema delays a call, or the calls behind it. PostgreSQL shows a transaction's savepoints only after a write, so we cannot learn in which of them the call was made.",
  excuses: ['lostSilently', 'revived', 'missed', 'denied', 'reordered'],
  applies: (call, { calls }) =>
    meetsSavepoint(call) &&
    calls
      .slice(0, calls.indexOf(call) + 1)
      .some((each) => each.event === 'asynchronous schema' && meetsSavepoint(each)),
}

const overtakingEnd: Exclusion = {
  reason:
    "The library's own transaction ends during a call. Its COMMIT or ROLLBACK overtakes the statements that are still queued, which then run in the next transaction on the connection, as the application's own statements do.",
  excuses: ['leaked', 'missed', 'failedNext'],
  applies: (call, { program }) => call.outlastsTransaction && program.transaction.openedBy === 'library',
}

const prisma: Exclusion = {
  reason:
    "Prisma's own transaction ends during a call, or one of its nested transactions begins or ends. Prisma hides its connection and may reorder statements, so a call has to wait for each answer, and the application can overtake it.",
  excuses: ['missed', 'lostSilently', 'revived', 'denied', 'failedNeedlessly'],
  applies: (call, { program }) =>
    meetsSavepoint(call) || (call.outlastsTransaction && program.transaction.openedBy === 'library'),
}

export function exclusionsOf(library: string): Exclusion[] {
  return [slowCheck, ...(sendsLate(library) ? [overtakingEnd] : []), ...(library.startsWith('Prisma') ? [prisma] : [])]
}
