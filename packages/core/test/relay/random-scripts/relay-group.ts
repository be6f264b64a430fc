import { until } from '@inorder/harness'
import { names } from './database.ts'
import { startRelay, type Surroundings, type WatchedRelay } from './watched-relay.ts'

/** The relays of a script. A number selects one of them, modulo their count. */
export interface RelayGroup extends AsyncDisposable {
  readonly members: readonly WatchedRelay[]
  start(): Promise<void>
  replace(relay: number, how: 'stop' | 'beginToStop' | 'kill'): Promise<void>
  /** Resolves when the relays that began to stop have done so. */
  allStopped(): Promise<unknown>
  /** Ends the lease of a relay that continues to run. */
  expire(relay: number): Promise<void>
  /** The server ends one session of a relay. */
  cut(session: number): Promise<void>
  /** Does what time does with shorter leases: those of dead relays expire, and the others send a heartbeat. */
  heartbeat(): Promise<void>
  /** Resolves when each relay has processed `count` more polls. Ends the stalls that prevent it. */
  polls(count: number): Promise<void>
}

/** Only ends the wait for a relay that no longer polls. */
const longestWaitMs = 120_000

const expireSql = `update outbox.relays set expires_at = clock_timestamp() - interval '2 hours' where expires_at > now()`

export function createRelayGroup(surroundings: Surroundings): RelayGroup {
  const { setup, model, database, network } = surroundings
  const members: WatchedRelay[] = []
  const stopping: WatchedRelay[] = []
  let started = 0
  const startOne = (): Promise<WatchedRelay> => startRelay(`relay ${++started}`, surroundings)

  async function heartbeat(): Promise<void> {
    const alive = members.map((member) => member.health().relay)
    if (model.isDisturbed && !alive.includes(undefined)) await database.query(`${expireSql} and id <> all($1)`, [alive])
    await database.query(`select pg_notify($1, '')`, [names.slotsChannel])
  }

  async function polls(count: number): Promise<void> {
    if (setup.connections === 1) network.stall([])
    else network.letPollsPass()
    const enough = members.map((member) => member.polls() + count)
    await until(
      () => {
        if (members.some((member, index) => member.polls() < (enough[index] ?? 0)))
          throw new Error('a relay no longer polls')
      },
      { timeoutMs: longestWaitMs, everyMs: 1 },
    )
  }

  return {
    members,
    heartbeat,
    polls,
    async start() {
      while (members.length < setup.relays) members.push(await startOne())
      await polls(1)
      await heartbeat()
    },
    async replace(relay, how) {
      if (how !== 'kill') network.stall([])
      const [member] = members.splice(relay % members.length, 1)
      await member?.[how]()
      if (how === 'beginToStop' && member !== undefined) stopping.push(member)
      await heartbeat()
      members.push(await startOne())
    },
    allStopped: () => Promise.all(stopping.splice(0).map((member) => member.stop())),
    async expire(relay) {
      model.isDisturbed = true
      await database.query(`${expireSql} and id = $1`, [members[relay % members.length]?.health().relay])
      await heartbeat()
    },
    async cut(session) {
      model.isDisturbed = true
      await database.query(
        `select pg_terminate_backend((array_agg(pid order by pid))[1 + $1 % nullif(count(*), 0)])
         from pg_stat_activity where usename = 'relay'`,
        [session],
      )
    },
    async [Symbol.asyncDispose]() {
      // A second stop does not shorten the first, which waits for a database that is no longer there.
      for (const member of stopping) void member.kill()
      await Promise.all(members.map((member) => member.kill()))
    },
  }
}
