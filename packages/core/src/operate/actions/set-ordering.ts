import { randomUUID } from 'node:crypto'
import { sleep } from '../../kit/waits.ts'
import { OutboxError } from '../../contract/errors.ts'
import type { Ordering } from '../../contract/event.ts'
import {
  choiceOption,
  fillDefaults,
  flagOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  type TableOf,
} from '../../kit/option-table.ts'
import { sqlFault } from '../../postgres/connection/sql-state.ts'
import {
  type OrderingState,
  orderingStateStatement,
  readOrderingState,
  setOrderingStatements,
} from './set-ordering.sql.ts'
import { readVocabulary } from '../schemas.ts'
import { type OperatorParts, type OperatorSession, withSession } from '../session.ts'

export interface SetOrderingOptions {
  /**
   * If true, the mode is changed even though events are still waiting to be published. These events keep their old mode, so
   * newer events can overtake them. Default: `false`.
   */
  readonly force?: boolean
  /** If true, the call only reports what it would change, and writes nothing. Default: `false`. */
  readonly dryRun?: boolean
  /**
   * How long the call keeps trying to lock the table of events while other transactions use it, in milliseconds. Each try
   * blocks your application's writes for at most 100 ms. Default: 10 seconds.
   */
  readonly waitMs?: number
  /** Aborting this signal stops the wait for the lock, and leaves the mode unchanged. */
  readonly signal?: AbortSignal
}

export interface OrderingReport {
  /** UUID of its entry in the audit log. */
  readonly action: string
  readonly dryRun: boolean
  readonly from: Ordering
  readonly to: Ordering
  readonly changed: boolean
  /** Whether no event was pending or scheduled. */
  readonly drained: boolean
}

export const setOrderingTable: TableOf<SetOrderingOptions> = {
  force: { ...flagOption(), default: false },
  dryRun: { ...flagOption(), default: false },
  waitMs: { ...numberOption({ min: 0, max: 3_600_000, integer: false }), default: 10_000 },
  signal: objectOption('aborted', 'addEventListener'),
}
const orderingRule = choiceOption('key', 'total', 'none')

/** How long writers queue behind an attempt, and how long they may write in between, in ms. */
const lockTimeoutMs = 100
const letPassMs = 200

/** Changes the mode of the outbox for future events. */
export async function setOrdering(
  parts: OperatorParts,
  to: Ordering,
  options: SetOrderingOptions,
): Promise<OrderingReport> {
  const wrong = orderingRule.check(to)
  refuseProblems('setOrdering', [
    ...(wrong === undefined ? [] : [{ path: 'ordering', message: wrong }]),
    ...optionProblems(options, setOrderingTable),
  ])
  const { force, dryRun, waitMs } = fillDefaults(options, setOrderingTable)
  const signal = options.signal ?? new AbortController().signal
  const action = randomUUID()
  const report = ({ ordering, drained }: OrderingState, changed: boolean): OrderingReport => ({
    action,
    dryRun,
    from: ordering,
    to,
    changed,
    drained,
  })

  async function change(session: OperatorSession): Promise<OrderingReport> {
    const audit = { action, actor: parts.actor, verb: 'setOrdering', filter: JSON.stringify({ ordering: to, force }) }
    const statements = setOrderingStatements(parts.names, to, lockTimeoutMs, audit)
    return session.transaction(async (tx) => {
      for (const statement of statements.lock) await tx.run(statement)
      const state = readOrderingState((await tx.run(orderingStateStatement(parts.names))).rows)
      if (!force) requireDrained(state)
      requireOneGroup(state, to)
      for (const statement of statements.change) await tx.run(statement)
      return report(state, true)
    })
  }

  return withSession(parts, async (session) => {
    const state = readOrderingState((await session.run(orderingStateStatement(parts.names))).rows)
    if (to !== 'key' && (await readVocabulary(session, parts.names)).isInbox) throw onlyByKey(to)
    if (dryRun || state.ordering === to) return report(state, state.ordering !== to)
    const until = performance.now() + waitMs
    for (;;) {
      try {
        return await change(session)
      } catch (error) {
        const fault = sqlFault(error)
        if (error instanceof OutboxError || (fault !== 'locked' && fault !== 'conflict')) throw error
        const late = performance.now() >= until
        if (late || !(await sleep(letPassMs, signal))) throw busy(error)
      }
    }
  })
}

function onlyByKey(to: Ordering): OutboxError {
  return new OutboxError(
    'OPTIONS_INVALID',
    `The ordering of an inbox must be key, got ${to}. A consumer keeps the order of each key, and receives no order across keys. Set the ordering in the outbox of the producer.`,
  )
}

function busy(cause: unknown): OutboxError {
  return new OutboxError(
    'TABLE_BUSY',
    'The ordering was not changed: other transactions used the event table the whole time. Look for a long-running one (pg_stat_activity, state "idle in transaction") and call again.',
    { cause },
  )
}

function requireDrained({ ordering, drained, hasPausedKeys }: OrderingState): void {
  if (ordering === 'key' && hasPausedKeys)
    throw new OutboxError(
      'NOT_DRAINED',
      'The ordering was not changed: keys are paused, and their new events would be published. Resume them or pause their topics instead, or pass { force: true }.',
    )
  if (drained) return
  throw new OutboxError(
    'NOT_DRAINED',
    'The ordering was not changed: pending or scheduled events would have no order relative to events written after the change. Let the outbox drain first, or pass { force: true }.',
  )
}

/** With total ordering everything is one lane, and one group must publish all of it. */
function requireOneGroup({ groups }: OrderingState, to: Ordering): void {
  if (to !== 'total' || groups.length === 0) return
  const [only] = groups
  if (groups.length === 1 && only?.topics === null) return
  throw new OutboxError(
    'TOPICS_OVERLAP',
    `The ordering was not changed: total order needs one relay group with all topics, but there ${groups.length === 1 ? 'is' : 'are'} ${groups.map(({ group, topics }) => `'${group}' with ${topics === null ? 'all topics' : topics.join(', ')}`).join('; ')}. Stop those relays first.`,
  )
}
