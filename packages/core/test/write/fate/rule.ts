import type { Played, PlayedCall } from './play.ts'
import type { Block } from './programs.ts'

const breaches = {
  leaked: 'The event has committed although its transaction has not.',
  inPart: 'Only a part of the events of one call has committed.',
  revived: 'The event has outlived the rollback of its savepoint, although the plain inserts have not.',
  denied: 'The call has rejected although its event has committed.',
  lostSilently: 'The call has resolved and its transaction has committed, but the event is lost.',
  missed: 'The transaction has committed with the plain inserts, but without the event.',
  reordered: 'The events do not have the order of the calls.',
  failedNeedlessly: 'The transaction has failed although nothing stood in its way.',
  failedNext: 'The next request on the connection has failed.',
}

type Breach = keyof typeof breaches

/** A case in which we cannot keep the rule. docs/manual/6-your-database-library.md names each of these cases too. */
export interface Exclusion {
  readonly reason: string
  readonly excuses: readonly Breach[]
  readonly applies: (call: PlayedCall, played: Played) => boolean
}

function breachOf(call: PlayedCall, { hasCommitted }: Played): Breach | undefined {
  const { answer, isStored, inserts, isUndone } = call
  if (!hasCommitted) return isStored ? 'leaked' : undefined
  if (call.isStoredInPart) return 'inPart'
  if (isStored && isUndone && !inserts.some((each) => each.isStored)) return 'revived'
  if (isStored) return answer === 'rejected' ? 'denied' : undefined
  if (call.event === 'invalid') return answer === 'resolved' ? 'lostSilently' : undefined
  if (isUndone) return undefined
  // If the two inserts have different fates, the library has drawn its line between them, and the call may be on either side.
  if (answer === 'rejected') return inserts.every((each) => each.isStored) ? 'missed' : undefined
  // A hook can delay a statement into a later savepoint, whose rollback then takes the application's own insert away too.
  const isLostToo = inserts.some((each) => !each.isStored && each.answer === 'resolved')
  return isLostToo ? undefined : 'lostSilently'
}

const hasError = ({ steps }: Block): boolean =>
  steps.some((step) =>
    step.kind === 'block' ? hasError(step) : step.kind === 'statement' && step.outcome !== 'succeeds',
  )

/** The rule lets a transaction fail as a whole, so without this demand an `enqueue` that always fails would keep it. */
function mustCommit({ program: { transaction, hasHook }, calls }: Played): boolean {
  if (transaction.end === 'throws' || hasError(transaction)) return false
  const overlapping = calls.filter((call) => call.outlastsTransaction || call.savepointBounds.length > 0)
  if (overlapping.length === 0) return true
  const isSentAtOnce = ({ event, isDelayed, inserts }: PlayedCall): boolean =>
    (event === 'plain' || event === 'typed') &&
    !(hasHook && isDelayed) &&
    inserts.every(({ answer }) => answer === 'resolved')
  // A savepoint of `outbox.transaction` fails its transaction if its rollback undoes an insert from outside.
  return calls.every(isSentAtOnce) && !overlapping.some(({ savepointBounds }) => savepointBounds.includes('outbox'))
}

/** Lists how a program has broken the rule, apart from the excluded cases. */
export function breachesIn(played: Played, exclusions: readonly Exclusion[]): string[] {
  const { calls, order, hasCommitted, nextHasCommitted } = played
  const found: string[] = []
  function report(breach: Breach, suspects: readonly PlayedCall[], where: string): void {
    const isExcused = ({ excuses, applies }: Exclusion): boolean =>
      excuses.includes(breach) && suspects.some((call) => applies(call, played))
    if (!exclusions.some(isExcused)) found.push(`${where}${breaches[breach]}`)
  }
  for (const [number, call] of calls.entries()) {
    const breach = breachOf(call, played)
    if (breach !== undefined) report(breach, [call], `Call ${number}: `)
  }
  if (order.some((number, index) => number < (order[index - 1] ?? 0))) report('reordered', calls, '')
  const refused = calls.some(({ event, answer }) => event !== 'invalid' && answer === 'rejected')
  const overlaps = calls.some((call) => call.outlastsTransaction || call.savepointBounds.length > 0)
  if (mustCommit(played) && (!hasCommitted || (refused && !overlaps))) report('failedNeedlessly', calls, '')
  if (!nextHasCommitted) report('failedNext', calls, '')
  return found
}
