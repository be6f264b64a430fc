import { type PostgresServer, startProxy, startStandby, until } from '@inorder/harness'
import type pg from 'pg'
import { serverSettings } from './fixture.ts'

/** A synchronous standby. After its disposal, the primary commits without a standby again. */
export interface LaggingStandby extends AsyncDisposable {
  /** From now on, the WAL takes this long to reach the standby, and each commit waits for that. Reads stay quick. */
  lag(ms: number): void
  /** Commits a transaction on the primary, and returns how long that took, in ms. */
  timeCommit(): Promise<number>
}

/** Resolves when commits wait for the standby, which does not lag yet. `db` has sessions with the primary. */
export async function startLaggingStandby(primary: PostgresServer, db: pg.Pool): Promise<LaggingStandby> {
  async function waitForStandbys(names: '*' | ''): Promise<void> {
    await db.query(`alter system set synchronous_standby_names = '${names}'`)
    await db.query('select pg_reload_conf()')
  }

  async function checkSynchronous(): Promise<void> {
    const { rowCount } = await db.query(
      `select from pg_stat_replication where sync_state = 'sync' and state = 'streaming'`,
    )
    if (rowCount === 0) throw new Error('The standby has not become synchronous.')
  }

  const open = new AsyncDisposableStack()
  try {
    const wal = open.use(await startProxy(primary.port))
    open.use(await startStandby(primary, { via: wal.port, settings: serverSettings }))
    open.defer(() => waitForStandbys(''))
    await waitForStandbys('*')
    await until(checkSynchronous, { timeoutMs: 60_000 })
    return {
      lag(ms) {
        wal.replyLatencyMs = ms
      },
      async timeCommit() {
        const began = performance.now()
        // A commit waits for the standby only if its transaction has written to the WAL.
        await db.query(`select pg_logical_emit_message(true, 'chaos', '')`)
        return Math.round(performance.now() - began)
      },
      [Symbol.asyncDispose]: () => open.disposeAsync(),
    }
  } catch (error) {
    await open.disposeAsync()
    throw error
  }
}
