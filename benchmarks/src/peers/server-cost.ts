import { readFile } from 'node:fs/promises'
import type pg from 'pg'

/** What a phase cost the server. */
export interface ServerCost {
  /** NaN where it can't be measured. */
  readonly cpuSeconds: number
  readonly walBytes: number
}

/** Starts to measure. The returned function reads the cost since then. */
export async function openServerCost(pid: number, client: pg.Client): Promise<() => Promise<ServerCost>> {
  const { rows } = await client.query<{ lsn: string }>('select pg_current_wal_lsn() lsn')
  const cpuBefore = await serverCpuSeconds(pid)
  return async () => {
    const cpuSeconds = (await serverCpuSeconds(pid)) - cpuBefore
    const wal = await client.query<{ bytes: string }>('select pg_wal_lsn_diff(pg_current_wal_lsn(), $1)::text bytes', [
      rows[0]?.lsn,
    ])
    return { cpuSeconds, walBytes: Number(wal.rows[0]?.bytes) }
  }
}

const ticksPerSecond = 100

/** CPU seconds of a server and its processes, including those that ended. Linux only; NaN elsewhere. */
export async function serverCpuSeconds(pid: number): Promise<number> {
  try {
    const readChildren = async (): Promise<string> =>
      (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8')).trim()
    const listed = await readChildren()
    const children = listed.split(' ')
    const running = await Promise.all([pid, ...children].map((each) => processCpuSeconds(Number(each)).catch(() => 0)))
    const all = running.reduce((sum, each) => sum + each, (await ticksOf(pid)).endedChildren / ticksPerSecond)
    // A process that ended during the reading was counted twice, or not at all.
    return (await readChildren()) === listed ? all : await serverCpuSeconds(pid)
  } catch {
    return Number.NaN
  }
}

/**
 * CPU seconds of one running process. Prefers the scheduler's nanoseconds: at ten events a second, many server processes use
 * less than one tick. Rejects on other systems than Linux.
 */
export function processCpuSeconds(pid: number): Promise<number> {
  return readFile(`/proc/${pid}/schedstat`, 'utf8').then(
    (text) => Number.parseInt(text, 10) / 1e9,
    async () => (await ticksOf(pid)).own / ticksPerSecond,
  )
}

/** CPU seconds of all threads of a running process. The scheduler's figure above covers only the main thread. NaN except on Linux. */
export function allThreadsCpuSeconds(pid: number): Promise<number> {
  return ticksOf(pid).then(
    ({ own }) => own / ticksPerSecond,
    () => Number.NaN,
  )
}

async function ticksOf(pid: number): Promise<{ own: number; endedChildren: number }> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8')
  // After the name in brackets: utime, stime, cutime and cstime are the 12th to the 15th.
  const fields = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .map(Number)
  const [user = 0, system = 0, childUser = 0, childSystem = 0] = fields.slice(11, 15)
  return { own: user + system, endedChildren: childUser + childSystem }
}
