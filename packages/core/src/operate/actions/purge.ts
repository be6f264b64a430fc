import { randomUUID } from 'node:crypto'
import { sleep } from '../../kit/waits.ts'
import {
  fillDefaults,
  flagOption,
  functionOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  type TableOf,
} from '../../kit/option-table.ts'
import {
  decideRules,
  explicitWishesOf,
  type RelayRetention,
  retentionOptions,
  type Rule,
  type PurgeScope,
  scopesOf,
} from '../../postgres/retention/retention.ts'
import { listener } from '../../kit/user-functions.ts'
import {
  countPurgeableStatement,
  maxPurge,
  type Purged,
  purgeStatement,
  readPurge,
} from '../../postgres/retention/purge.sql.ts'
import { knownRetentions } from '../inspect/known-retentions.ts'
import { recordStatement } from './audit.sql.ts'
import { type OperatorParts, withSession } from '../session.ts'

export interface PurgeOptions {
  /**
   * Deletes the events that were published more than this many milliseconds ago. If the relays of a topic have a longer
   * `retainPublishedMs`, their value applies, unless you set `force`. Default: the retention that the relays have stored, or
   * else 7 days.
   */
  readonly retainPublishedMs?: number
  /**
   * If true, the `retainPublishedMs` of this call applies even where relays are set to keep events longer. Default: `false`.
   */
  readonly force?: boolean
  /**
   * The `group`, `topics` and `retainPublishedMs` of your relay. Pass them if the relay may never have run, because the
   * database learns a relay's retention only when the relay starts. Default: none.
   */
  readonly relay?: RelayRetention
  /** The most rows that one call deletes, up to 1,000,000. Lower it to keep each call short. Default: 1,000,000. */
  readonly maxRows?: number
  /** How many rows are deleted in one transaction, up to 10,000. Default: 1,000. */
  readonly batchSize?: number
  /** If true, the call only counts the rows that it would delete, up to `maxRows`. Default: `false`. */
  readonly dryRun?: boolean
  /** Called after each transaction with the number of deleted rows. If the function throws, the purge stops. */
  readonly onProgress?: (deleted: number) => void
  /** Aborting this signal stops the purge after its current transaction. Call `purge` again to delete the remaining rows. */
  readonly signal?: AbortSignal
}

export interface PurgeReport {
  /** UUID of its entry in the audit log. */
  readonly action: string
  readonly dryRun: boolean
  /** False when `maxRows` were deleted or `signal` aborted first: there may be more. */
  readonly finished: boolean
  readonly deleted: number
  /** The retention that the purge used for each topic. */
  readonly retentions: readonly PurgeRetention[]
}

/** The retention of a topic in a purge, and where it comes from. */
export interface PurgeRetention {
  /** Null stands for all topics that the list does not name. */
  readonly topic: string | null
  /** Null when its events stay forever. */
  readonly retainPublishedMs: number | null
  /** `group`: a relay group asked for it. `given`: the caller did. `default`: neither did. */
  readonly source: 'group' | 'given' | 'default'
  /** The relay group whose retention applies, or null. */
  readonly group: string | null
}

const mostRows = 1_000_000
/** Wait before the next attempt while another purge runs, in ms. */
const turnMs = 20

export const purgeTable: TableOf<PurgeOptions, 'retainPublishedMs' | 'force'> = {
  retainPublishedMs: numberOption({ min: 0, integer: false }),
  force: flagOption(),
  relay: retentionOptions(),
  maxRows: { ...numberOption({ min: 1, max: mostRows }), default: mostRows },
  batchSize: { ...numberOption({ min: 1, max: maxPurge }), default: 1000 },
  dryRun: { ...flagOption(), default: false },
  onProgress: functionOption(),
  signal: objectOption('aborted', 'addEventListener'),
}

/**
 * Deletes published events past their retention, oldest first, in transactions of one batch each. It ignores the cursors
 * of relays, so it also finds events that were imported or changed by hand.
 */
export async function purge(parts: OperatorParts, options: PurgeOptions): Promise<PurgeReport> {
  const problems = optionProblems(options, purgeTable)
  if (problems.length === 0 && options.force === true && options.retainPublishedMs === undefined)
    problems.push({ path: 'force', message: 'needs retainPublishedMs, the retention to force' })
  refuseProblems('purge', problems)
  const { names, actor } = parts
  const { retainPublishedMs, force, maxRows, batchSize, dryRun } = fillDefaults(options, purgeTable)
  const signal = options.signal ?? new AbortController().signal
  const onProgress = listener('onProgress', options.onProgress)
  const action = randomUUID()
  return withSession(parts, async (session) => {
    const { wishes } = await knownRetentions(session, names)
    const rules = decideRules([...wishes, ...explicitWishesOf(options.relay)], options)
    const retentions = rules.map((rule) => describe(rule, options))
    const scopes = scopesOf(rules)
    const common = rules.every(({ retainMs }) => retainMs === scopes[0]?.retainMs) ? scopes[0]?.retainMs : undefined
    const filter = JSON.stringify({ retainPublishedMs: retainPublishedMs ?? common, force, retentions })
    let total = 0

    async function step(scope: PurgeScope, after: string | undefined): Promise<Purged> {
      if (dryRun)
        return readPurge((await session.run(countPurgeableStatement(names)(scope, maxRows - total, after))).rows)
      const limit = Math.min(batchSize, maxRows - total)
      return session.transaction(async (tx) => {
        const purged = readPurge((await tx.run(purgeStatement(names)(scope, limit, after))).rows)
        if (purged.deleted > 0)
          await tx.run(recordStatement(names, { action, actor, verb: 'purge', filter }, purged.deleted))
        return purged
      })
    }

    /** Resolves with whether the scope is finished. */
    async function scan(scope: PurgeScope): Promise<boolean> {
      let after: string | undefined
      while (total < maxRows && !signal.aborted) {
        const { mine, deleted, reached, finished } = await step(scope, after)
        if (!mine) {
          await sleep(turnMs, signal)
          continue
        }
        total += deleted
        after = reached
        if (deleted > 0 && !dryRun) onProgress(total)
        if (finished) return true
      }
      return false
    }

    let finished = true
    for (const scope of scopes) finished &&= await scan(scope)
    return { action, dryRun, finished, deleted: total, retentions }
  })
}

function describe({ topic, retainMs, wish }: Rule, { retainPublishedMs }: PurgeOptions): PurgeRetention {
  const unasked = retainPublishedMs === undefined ? 'default' : 'given'
  return {
    topic,
    retainPublishedMs: retainMs === Infinity ? null : retainMs,
    source: wish?.isExplicit === true ? 'group' : unasked,
    group: wish?.group ?? null,
  }
}
