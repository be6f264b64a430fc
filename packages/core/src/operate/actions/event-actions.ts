import {
  discardStatement,
  eraseInInboxStatement,
  eraseStatement,
  requeueStatement,
  rescheduleStatement,
} from './event-actions.sql.ts'
import { clockStatement, readClock } from '../reading.sql.ts'
import { flagOption, type OptionRule } from '../../kit/option-table.ts'
import {
  dateRule,
  type DiscardFilter,
  discardRules,
  type EraseFilter,
  eraseRules,
  readFilter,
  type ReplayFilter,
  replayRules,
  type RequeueFilter,
  requeueRules,
  type RescheduleFilter,
  rescheduleRules,
} from '../filter.ts'
import { runVerb } from './run-action.ts'
import { type OperatorParts, withSession } from '../session.ts'
import { type RequeueOptions, type VerbOptions, verbProblems, type VerbReport } from './action-options.ts'

export interface RescheduleOptions extends VerbOptions {
  /** When the events should be published: a `Date`, or `'now'`. A date in the past has the same effect as `'now'`. */
  readonly at: Date | 'now'
}

export interface ReplayReport extends VerbReport {
  /** Where the replay ended. Pass it as `publishedTo` to continue without repeating what was replayed before. */
  readonly publishedTo: Date
}

export function requeue(parts: OperatorParts, filter: RequeueFilter, options: RequeueOptions): Promise<VerbReport> {
  const read = readFilter('requeue', filter, requeueRules, verbProblems(options, { onlyInOrder: flagOption() }))
  const { onlyInOrder = false } = options
  return runVerb(
    parts,
    { name: 'requeue', filter: read, effect: 'makes pending', statement: requeueStatement(parts.names), onlyInOrder },
    options,
  )
}

export async function replay(parts: OperatorParts, filter: ReplayFilter, options: VerbOptions): Promise<ReplayReport> {
  readFilter('replay', filter, replayRules, verbProblems(options))
  const publishedTo =
    filter.publishedTo ??
    (await withSession(parts, async (session) => readClock((await session.run(clockStatement)).rows)))
  const read = readFilter('replay', { ...filter, publishedTo }, replayRules)
  const report = await runVerb(
    parts,
    { name: 'replay', filter: read, effect: 'makes pending', statement: requeueStatement(parts.names) },
    options,
  )
  return { ...report, publishedTo }
}

export function discard(parts: OperatorParts, filter: DiscardFilter, options: VerbOptions): Promise<VerbReport> {
  const problems = verbProblems(options)
  if (!namesStates(filter))
    problems.push({
      path: 'filter.status',
      message: 'is required without ids or eventIds, because discarded events cannot be restored',
    })
  const read = readFilter('discard', filter, discardRules, problems)
  return runVerb(
    parts,
    { name: 'discard', filter: read, effect: 'deletes', statement: discardStatement(parts.names) },
    options,
  )
}

export function erase(parts: OperatorParts, filter: EraseFilter, options: VerbOptions): Promise<VerbReport> {
  const read = readFilter('erase', filter, eraseRules, verbProblems(options))
  return runVerb(
    parts,
    {
      name: 'erase',
      filter: read,
      effect: 'empties',
      statement: eraseStatement(parts.names),
      inboxStatement: eraseInInboxStatement(parts.names),
    },
    options,
  )
}

/** An empty filter has its own error. */
function namesStates(filter: DiscardFilter): boolean {
  const fields: readonly [string, unknown][] = Object.entries({ ...filter })
  const given = new Set(fields.filter(([, value]) => value !== undefined).map(([name]) => name))
  return given.size === 0 || given.has('ids') || given.has('eventIds') || given.has('status')
}

const atRule: OptionRule = {
  check: (value) =>
    value === 'now' || dateRule.check(value) === undefined ? undefined : `${dateRule.check(value) ?? ''}, or 'now'`,
  required: true,
  example: "'now'",
}

export function reschedule(
  parts: OperatorParts,
  filter: RescheduleFilter,
  options: RescheduleOptions,
): Promise<VerbReport> {
  const read = readFilter('reschedule', filter, rescheduleRules, verbProblems(options, { at: atRule }))
  const at = options.at === 'now' ? null : options.at.toISOString()
  const criteria = { ...read.criteria, only: at === null ? ['waiting' as const] : [] }
  const statement = rescheduleStatement(parts.names)
  return runVerb(
    parts,
    {
      name: 'reschedule',
      filter: { ...read, criteria },
      effect: at === null ? 'makes pending' : 'delays',
      statement: (parameters) => statement(parameters, at),
    },
    options,
  )
}
