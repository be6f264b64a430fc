import { execFile } from 'node:child_process'
import { chownSync, readdirSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type pg from 'pg'
import { clusterIn, type PostgresServer, startCluster, withClient } from './postgres.ts'
import { createServerFolder, type ServerUser } from './server-folder.ts'

export interface StandbyOptions {
  /** The port on which it reaches its primary: that of a proxy which can hold the WAL back. Default: the primary's own. */
  via?: number
  /** More server settings, as in postgresql.conf. */
  settings?: Record<string, string>
}

export interface StandbyServer extends PostgresServer {
  /** Promotes it to a primary with the data received so far. Resolves when it accepts writes. */
  promote(): Promise<void>
}

/** Starts a private PostgreSQL that follows another one of this process, from a copy of its files in backup mode. It answers queries. */
export async function startStandby(primary: PostgresServer, options: StandbyOptions = {}): Promise<StandbyServer> {
  const { via = primary.port, settings = {} } = options
  const source = `host=127.0.0.1 port=${via} user=postgres`
  const server = await startCluster(
    { major: primary.major, settings: { primary_conninfo: source, ...settings } },
    async (cluster, { user }) => {
      const label = await backup(primary, () => copyCluster(clusterIn(primary.folder), cluster))
      await writeFile(join(cluster, 'backup_label'), label)
      await writeFile(join(cluster, 'standby.signal'), '')
      if (user !== undefined) giveTo(cluster, user)
    },
  )
  return Object.assign(server, {
    promote: () =>
      withClient(server.url(), async (client) => {
        const { rows } = await client.query<{ done: boolean }>('SELECT pg_promote(true, 60) AS done')
        if (rows[0]?.done !== true) throw new Error(`The standby was not promoted. Its last lines:\n${server.log()}`)
      }),
  })
}

export interface BaseBackup extends AsyncDisposable {
  /** Starts a new server from the backup, on another port. */
  restore(): Promise<PostgresServer>
}

/**
 * Takes a base backup of a running server with PostgreSQL's low-level API, because the packages from npm have neither `pg_dump` nor
 * `pg_basebackup`.
 */
export async function takeBaseBackup(server: PostgresServer): Promise<BaseBackup> {
  const folder = createServerFolder('backup')
  const [original, saved] = [clusterIn(server.folder), clusterIn(folder.path)]
  await writeFile(join(saved, 'backup_label'), await backup(server, () => copyCluster(original, saved)))
  await copyLiveFolder(join(original, 'pg_wal'), saved)
  return {
    restore: () =>
      startCluster({ major: server.major }, async (cluster, { user }) => {
        await copyFolder(saved, cluster)
        if (user !== undefined) giveTo(cluster, user)
      }),
    [Symbol.asyncDispose]() {
      folder.remove()
      return Promise.resolve()
    },
  }
}

/** Runs `copy` between start and stop of a backup, both in one session, and returns the content of `backup_label`. */
async function backup(primary: PostgresServer, copy: () => Promise<void>): Promise<string> {
  const old = primary.major < 15
  return withClient(primary.url(), async (client: pg.Client) => {
    await client.query(
      old ? "SELECT pg_start_backup('standby', true, false)" : "SELECT pg_backup_start('standby', true)",
    )
    await copy()
    const { rows } = await client.query<{ labelfile: string }>(
      old ? 'SELECT labelfile FROM pg_stop_backup(false, false)' : 'SELECT labelfile FROM pg_backup_stop(false)',
    )
    const [row] = rows
    if (row === undefined) throw new Error('The backup ended without a label.')
    return row.labelfile
  })
}

/** Uses `cp`, which is a hundred times faster than Node's copy. */
const copyFolder = (from: string, to: string): Promise<unknown> =>
  promisify(execFile)('cp', ['-R', from, to], { env: { ...process.env, LC_ALL: 'C' } })

/**
 * A running server deletes files at any time, such as its caches after an automatic ANALYZE. A backup does not need a file that has
 * vanished during the copy. `cp` reports such a file and still copies all others.
 */
async function copyLiveFolder(from: string, to: string): Promise<void> {
  try {
    await copyFolder(from, to)
  } catch (error) {
    const complaints = ((error as { stderr?: string }).stderr ?? '').trim().split('\n')
    const hasVanished = (line: string): boolean => line.includes(from) && line.endsWith('No such file or directory')
    if (!complaints.every(hasVanished)) throw error
  }
}

/** Leaves out the WAL, which is complete only after the backup has ended. */
async function copyCluster(from: string, to: string): Promise<void> {
  await copyLiveFolder(from, to)
  const leftOut = ['postmaster.pid', 'postmaster.opts', 'pg_wal', 'pg_replslot', 'pg_stat_tmp']
  await Promise.all(leftOut.map((name) => rm(join(to, name), { recursive: true, force: true })))
  const emptied = ['pg_wal/archive_status', 'pg_replslot', 'pg_stat_tmp']
  await Promise.all(emptied.map((name) => mkdir(join(to, name), { recursive: true })))
}

function giveTo(path: string, user: ServerUser): void {
  chownSync(path, user.uid, user.gid)
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    const inside = join(path, entry.name)
    if (entry.isDirectory()) giveTo(inside, user)
    else chownSync(inside, user.uid, user.gid)
  }
}
