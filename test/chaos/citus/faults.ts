import { setTimeout as delay } from 'node:timers/promises'
import type { CitusCluster, CitusNode, Random } from '@inorder/harness'
import type { Gate } from './gate.ts'
import { countRows } from './tables.ts'

const longOutageMs = 8000
/** How long prepared transactions stay unrecovered after a crash. With Citus's defaults, it can be a minute. */
const unrecoveredMs = 3000

interface Targets {
  readonly citus: CitusCluster
  readonly gates: { readonly writers: Gate; readonly handlers: Gate }
  readonly random: Random
  /** Resolves when this many more transactions have reached a gate. */
  readonly arrivals: (gate: Gate, count: number) => Promise<void>
}

export type FaultName = keyof ReturnType<typeof createFaults>['inject']

/** Each fault resolves when all nodes run again. `counts` shows what the faults have hit. */
export function createFaults({ citus, gates, random, arrivals }: Targets) {
  const { coordinator, workers } = citus
  const counts = { crashes: 0, interruptedCommits: 0, leftPrepared: 0 }

  async function crash(node: CitusNode, meanwhile: () => Promise<unknown>): Promise<void> {
    await node.kill()
    counts.crashes++
    await meanwhile()
    await node.restart()
  }

  async function crashAtRandom(node: CitusNode): Promise<void> {
    await delay(random.below(500))
    await crash(node, () => delay(random.below(500)))
  }

  /** A slow node waits for a standby that does not exist. It has written its commit or prepare, but does not answer. */
  async function stallCommits(slow: readonly CitusNode[]): Promise<void> {
    try {
      gates.handlers.close()
      // The keys of the waiting handlers get further events, whose handlers could later read a stale effect.
      await Promise.all([arrivals(gates.handlers, 4), arrivals(gates.writers, 30)])
      gates.writers.close()
      await arrivals(gates.writers, 1)
      await configure(slow, 'synchronous_standby_names', 'absent')
      // PostgreSQL applies the setting in the background, and does not show when it has.
      await delay(150)
    } finally {
      gates.handlers.open()
      gates.writers.open()
    }
    await delay(300)
    counts.interruptedCommits += await countRows(slow, `pg_stat_activity where wait_event = 'SyncRep'`)
  }

  async function crashInCommits(slow: readonly CitusNode[], victim: CitusNode): Promise<void> {
    await configure([coordinator], 'citus.recover_2pc_interval', '-1')
    await stallCommits(slow)
    const survivors = slow.filter((node) => node !== victim)
    await crash(victim, () => configure(survivors, 'synchronous_standby_names', ''))
    await configure([victim], 'synchronous_standby_names', '')
    counts.leftPrepared += await countRows(workers, `pg_prepared_xacts where prepared < now() - interval '300 ms'`)
    await delay(unrecoveredMs)
    await recoverQuickly(coordinator)
  }

  async function moveShard(): Promise<void> {
    const shards = await coordinator.query<{ shardid: string; nodeport: number }>(
      `select shardid, nodeport from pg_dist_shard join pg_dist_shard_placement using (shardid)
       where logicalrelid = 'orders'::regclass order by shardid`,
    )
    const { shardid, nodeport } = random.pick(shards)
    const to = workers.find(({ port }) => port !== nodeport)?.port
    await coordinator.query(`select citus_move_shard_placement($1, '127.0.0.1', $2, '127.0.0.1', $3)`, [
      shardid,
      nodeport,
      to,
    ])
  }

  const inject = {
    'coordinator crashed': () => crashAtRandom(coordinator),
    'worker crashed': () => crashAtRandom(random.pick(workers)),
    'coordinator crashed while workers commit': () => crashInCommits(workers, coordinator),
    'coordinator crashed in its commit': () => crashInCommits([coordinator], coordinator),
    'worker crashed in its commit': () => crashInCommits(workers, random.pick(workers)),
    'worker crashed while the coordinator commits': () => crashInCommits([coordinator], random.pick(workers)),
    async 'long outage of a worker'() {
      // Writers cannot change the rows of an absent worker, so their events must be waiting before it crashes.
      gates.handlers.close()
      await arrivals(gates.writers, 30)
      await crash(random.pick(workers), () => {
        gates.handlers.open()
        return delay(longOutageMs)
      })
    },
    'shard moved': moveShard,
  }
  return { inject, counts }
}

/** Lets Citus finish the prepared transactions that a crash has left within a second, to keep the campaign short. */
export function recoverQuickly(coordinator: CitusNode): Promise<void> {
  return configure([coordinator], 'citus.recover_2pc_interval', '1s')
}

async function configure(nodes: readonly CitusNode[], setting: string, value: string): Promise<void> {
  for (const node of nodes) {
    await node.query(`alter system set ${setting} = '${value}'`)
    await node.query('select pg_reload_conf()')
  }
}
