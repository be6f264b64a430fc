import type { SqlSession } from '../../../contract/sql-client.ts'
import { noop, sleep } from '../../../kit/waits.ts'
import { withReading } from '../../reading.ts'
import type { Backfill } from '../backfill-parts.ts'
import { interruptible } from '../interruptible.ts'
import { refuse } from '../refuse.ts'
import { allowSilenceStatement } from '../transaction.sql.ts'
import { beforeReadStatement, readAllStatement, releaseLocksStatement, uncoveredStatement } from './snapshots.sql.ts'

/** Runs `work` on a snapshot of the database of one outbox, or refuses a snapshot that could lack rows. */
export type OnSnapshot = <T>(part: Backfill, work: (snapshot: SqlSession) => Promise<T>) => Promise<T>

/** Each call takes a new snapshot, which must begin before `latestAt`, a time of `performance.now()`. */
export const onNewSnapshots =
  (latestAt: number = Infinity): OnSnapshot =>
  (part, work) =>
    inSnapshot(part, latestAt, (snapshot) => readChecked(snapshot, work))

/** Takes the snapshots of all outboxes now, and holds them until `work` ends. Outboxes with the same client share one, and so one connection. */
export function withHeldSnapshots<T>(
  parts: readonly Backfill[],
  latestAt: number,
  work: (onSnapshot: OnSnapshot) => Promise<T>,
  held: ReadonlyMap<unknown, SqlSession> = new Map(),
): Promise<T> {
  const next = parts.find(({ outbox }) => !held.has(outbox.client))
  if (next === undefined) return work(({ outbox }, read) => readChecked(held.get(outbox.client) as SqlSession, read))
  return inSnapshot(next, latestAt, (snapshot) => {
    const ended = new AbortController()
    keepOpen(snapshot, next.outbox.statementTimeoutMs, ended.signal).catch(noop)
    const more = new Map([...held, [next.outbox.client, snapshot]])
    return withHeldSnapshots(parts, latestAt, work, more).finally(() => ended.abort())
  })
}

/** The server ends a snapshot whose client has been silent for too long. If that happens anyway, the next read fails. */
async function keepOpen(snapshot: SqlSession, silenceMs: number, ended: AbortSignal): Promise<void> {
  for (await sleep(silenceMs / 2, ended); !ended.aborted; await sleep(silenceMs / 2, ended))
    await snapshot.run(allowSilenceStatement(silenceMs))
}

function inSnapshot<T>(
  { outbox, signal }: Backfill,
  latestAt: number,
  work: (snapshot: SqlSession) => Promise<T>,
): Promise<T> {
  return withReading(outbox, outbox, (session) =>
    interruptible(outbox, session, signal, async (snapshot) => {
      if (performance.now() > latestAt)
        refuse('The backfill has waited for longer than the outbox keeps its events.', 'Run it again.')
      await snapshot.run(allowSilenceStatement(outbox.statementTimeoutMs))
      if ((await snapshot.run(readAllStatement)).rows[0]?.[0] === 't')
        refuse('The database of the outbox is a standby, which can be older than the inbox.', 'Name its primary.')
      return work(snapshot)
    }),
  )
}

async function readChecked<T>(snapshot: SqlSession, read: (snapshot: SqlSession) => Promise<T>): Promise<T> {
  await snapshot.run(beforeReadStatement)
  const result = await read(snapshot)
  // This comes last, because a function in the query may lock its tables only when it is called.
  const [table, kind] = (await snapshot.run(uncoveredStatement)).rows[0] ?? []
  if (kind === 'm' || kind === 'f')
    refuse(
      `The query reads the ${kind === 'm' ? 'materialized view' : 'foreign table'} ${String(table)}, which can lack changes whose events the backfill replaces.`,
      'Read only the tables that change in the same transaction as the outbox.',
    )
  if (table !== undefined)
    refuse(
      `The table ${String(table)} was rewritten during the backfill, which may have missed its rows.`,
      'Run it again.',
    )
  await snapshot.run(releaseLocksStatement)
  return result
}
