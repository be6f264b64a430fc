import { plural } from '../../kit/wording.ts'
import { bringStandbyBack } from '../health/causes/slow-database.ts'
import { dropSlotSql, grantStatisticsSql, rollbackPreparedSql, terminateSql } from './repair-schema.sql.ts'
import type { HorizonHolder, HorizonHolders, ReplicationSlot } from './vacuum.sql.ts'
import type { DiagnoseLimits } from './diagnose-options.ts'
import { advice, cautiousSql, type Fix, type Found, sql } from './finding.ts'

type FullLimits = Required<DiagnoseLimits>

/** Old transactions, standbys and slots that hold back vacuum. Those that the next two checks report are left out. */
export function judgeHorizon({ holders, hidden, role }: HorizonHolders, limits: FullLimits): Found[] {
  const old = holders.filter((holder) => isOld(holder, limits) && holder.kind !== 'prepared' && !isIdleWriter(holder))
  const unseen: Found[] =
    hidden === 0
      ? []
      : [
          {
            severity: 'info',
            what: `This role cannot see the details of ${plural(hidden, 'session')} of other roles, so the doctor may miss an old transaction.`,
            evidence: { hidden, role },
            fix: sql(grantStatisticsSql(role)),
          },
        ]
  return [...old.map((holder) => holds(holder, fixOf(holder))), ...unseen]
}

/** Transactions that wrote something and are idle: their writes are invisible, and may hold locks. */
export function judgeIdle({ holders }: HorizonHolders, limits: FullLimits, isInbox = false): Found[] {
  const caution = 'Not if it is a handler of the consumer: that ends at handlerTimeoutMs, and its key waits until then.'
  return holders
    .filter((holder) => isIdleWriter(holder) && isOld(holder, limits))
    .map((holder) => holds(holder, isInbox ? cautiousSql(caution, terminateSql(holder.holder)) : fixOf(holder)))
}

export function judgePrepared({ holders }: HorizonHolders, limits: FullLimits): Found[] {
  return holders
    .filter((holder) => holder.kind === 'prepared' && isOld(holder, limits))
    .map((holder) => holds(holder, endPrepared(holder.holder)))
}

function endPrepared(gid: string): Fix {
  if (gid.startsWith('citus_'))
    return advice(
      'Citus may have committed the rest of this transaction, so do not roll it back. Run select recover_prepared_transactions() as a superuser on each node.',
    )
  return cautiousSql(
    'Ask its transaction coordinator first. If the coordinator decided to commit, run COMMIT PREPARED instead.',
    rollbackPreparedSql(gid),
  )
}

/** Slots that keep WAL: those without a reader, and those whose reader is far behind. */
export function judgeSlots(slots: readonly ReplicationSlot[], { walBytes }: FullLimits): Found[] {
  return slots
    .filter(({ active, retainedBytes }) => !active || retainedBytes > walBytes)
    .map(({ name, kind, active, retainedBytes }): Found => {
      const size = `${Math.round(retainedBytes / 1024 ** 2)} MiB`
      return {
        severity: !active && retainedBytes < smallBytes ? 'info' : 'warning',
        what: active
          ? `The ${kind} slot ${name} is ${size} behind: the server keeps that much WAL for it.`
          : `The ${kind} slot ${name} has no reader. The server keeps ${size} of WAL for it, and more until the disk is full.`,
        evidence: { slot: name, kind, active, retainedBytes },
        fix: active
          ? advice('Find out why its reader is slow. max_slot_wal_keep_size limits how much WAL the slot keeps.')
          : dropSlot(name),
      }
    })
}

/** A reader that restarts leaves up to this much. */
const smallBytes = 16 * 1024 ** 2

function dropSlot(name: string): Fix {
  return cautiousSql(
    'Only if its reader never returns: a standby or connector that comes back will have lost its position.',
    dropSlotSql(name),
  )
}

function endSession(pid: string, state: string | null): Fix {
  if (state?.startsWith('idle') === true) return sql(terminateSql(pid))
  return cautiousSql(
    'This session is active: check what it is running first. A dump has to start again, and an index that is built concurrently stays invalid.',
    terminateSql(pid),
  )
}

function isIdleWriter({ state, writes }: HorizonHolder): boolean {
  return writes && state?.startsWith('idle in transaction') === true
}

function isOld({ openMs, transactions }: HorizonHolder, limits: FullLimits): boolean {
  return (openMs ?? 0) >= limits.transactionMs || transactions >= limits.transactions
}

const kinds: Readonly<Record<HorizonHolder['kind'], string>> = {
  session: 'The session',
  standby: 'The standby of process',
  prepared: 'The prepared transaction',
  slot: 'The slot',
}

function holds({ kind, holder, who, openMs, transactions, state, writes }: HorizonHolder, fix: Found['fix']): Found {
  const since = openMs === null ? '' : `${Math.round(openMs / 1000)} s and `
  const idle = state === null ? '' : `, ${state}`
  return {
    severity: 'warning',
    what: `${kinds[kind]} ${holder} (${who}${idle}) has kept vacuum from removing dead rows for ${since}${transactions} transactions. Statements get slower.`,
    evidence: {
      kind,
      holder,
      who,
      openMs: openMs === null ? null : Math.round(openMs),
      transactions,
      state,
      writes,
    },
    ...(fix === undefined ? {} : { fix }),
  }
}

function fixOf({ kind, holder, state, waitsForStandby }: HorizonHolder): Found['fix'] {
  if (waitsForStandby === true) return advice(`Its commit waits for a synchronous standby. ${bringStandbyBack}`)
  if (kind === 'session') return endSession(holder, state)
  if (kind === 'slot' && state === 'inactive') return dropSlot(holder)
  return advice(
    'End the long query on the standby, or set hot_standby_feedback = off there. The standby then cancels queries that need old rows.',
  )
}
