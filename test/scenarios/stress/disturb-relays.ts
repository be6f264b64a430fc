/* eslint-disable @typescript-eslint/no-deprecated -- released relays know only the old names of their options */
import { setTimeout as delay } from 'node:timers/promises'
import type { createOutbox, fromPg, Publisher, RelayOptions } from '@inorder/core'
import { createRandom, type Random } from '@inorder/harness'
import pg from 'pg'
import { findOvertakings, type Placed } from '../../chaos/causal-order.ts'

/** The part of `@inorder/core` that makes relays, of any version. */
export interface Core {
  readonly createOutbox: typeof createOutbox
  readonly fromPg: typeof fromPg
}

export interface Disturbance {
  /** An empty outbox. */
  readonly url: string
  readonly seed: number
  readonly ms: number
  /** Whose relays share the slots. */
  readonly cores: readonly Core[]
  /** Whether relays die and lose connections. Without that, no event may be delivered twice. */
  readonly crashes: boolean
}

export interface Disturbed {
  readonly events: number
  readonly failed: number
  readonly lost: readonly string[]
  readonly outOfOrder: readonly string[]
  /** Events that were delivered but never committed. */
  readonly phantoms: readonly string[]
  readonly duplicates: readonly string[]
  readonly faults: Readonly<Record<string, number>>
}

interface Member {
  readonly name: string
  stop(): Promise<void>
  /** Cuts it off from the broker and the database. */
  die(): Promise<void>
}

const keys = 40
const relayOptions: Partial<RelayOptions> = {
  leaseMs: 2000,
  // The default is half a lease, in which a busy machine may open no connection.
  statementTimeoutMs: 10_000,
  // Nothing may depend on the sweep.
  sweepIntervalMs: 3_600_000,
  backoffBaseMs: 20,
  backoffCapMs: 100,
  breakerMinMs: 10,
  breakerMaxMs: 50,
  maxAttempts: 2,
}

/** Writes events while relays come, go, die and are refused, and compares what was committed with what was delivered. */
export async function disturbRelays({ url, seed, ms, cores, crashes }: Disturbance): Promise<Disturbed> {
  const random = createRandom(seed)
  const db = new pg.Pool({ connectionString: url, max: 12 })
  db.on('error', () => undefined)
  const committed: Placed[] = []
  const delivered: string[] = []
  const faults: Record<string, number> = {}
  let born = 0
  const now = (): number => performance.now()

  async function start(): Promise<Member> {
    const name = `relay-${String((born += 1))}`
    const core = cores[born % cores.length] ?? random.pick(cores)
    const pool = new pg.Pool({ connectionString: url, max: 8, application_name: name })
    pool.on('error', () => undefined)
    const client = core.fromPg(pool)
    let dead = false
    const outbox = core.createOutbox({
      client: {
        ...client,
        async connect() {
          const connection = await client.connect()
          if (!dead) return connection
          await connection.close()
          throw new Error('dead')
        },
      },
    })
    const publisher = brokerOf(random, delivered, () => dead)
    const relay = outbox.relay({ publisher, ...relayOptions, findLimit: random.pick([5, 50, 1000]) })
    await relay.start()
    return {
      name,
      async stop() {
        await outbox.close()
        await pool.end()
      },
      async die() {
        dead = true
        await cut(name, 100)
      },
    }
  }

  /** Ends server sessions of a relay. */
  async function cut(name: string, sessions: number): Promise<void> {
    await db.query(
      `select pg_terminate_backend(pid) from (select pid from pg_stat_activity
       where datname = current_database() and application_name = $1 order by random() limit $2) s`,
      [name, sessions],
    )
  }

  let writing = true
  async function write(slow: boolean): Promise<void> {
    const client = await db.connect()
    while (writing) {
      const tx = String(random.next())
      const mine: Omit<Placed, 'committedAt'>[] = []
      await client.query('begin')
      const statements = slow ? 4 : 1 + random.below(3)
      for (let n = 0; n < statements; n++) {
        const sentAt = now()
        const { rows } = await client.query<{ id: string; key: string }>(
          `insert into outbox.events (topic, key, payload)
           select 'orders', ($1 + n * 7) % ${String(keys)}, 'x' from generate_series(1, $2::int) n returning event_id id, key`,
          [random.below(keys), slow ? 60 : 1 + random.below(3)],
        )
        mine.push(...rows.map(({ id, key }) => ({ eventId: id, lane: key, tx, sentAt })))
        await delay(slow ? random.below(400) : random.below(20))
      }
      const isKept = !random.chance(0.1)
      await client.query(isKept ? 'commit' : 'rollback')
      const committedAt = now()
      if (isKept) committed.push(...mine.map((event) => ({ ...event, committedAt })))
    }
    client.release()
  }

  const members = [await start(), await start(), await start()]
  const dead: Member[] = []
  const writers = [write(true), write(false), write(false)]
  const until = now() + ms
  while (now() < until) {
    await delay(random.below(200))
    const member = random.pick(members)
    const fault = random.pick(crashes ? ['killed', 'cut', 'cut', 'replaced'] : ['replaced', 'slots moved'])
    faults[fault] = (faults[fault] ?? 0) + 1
    if (fault === 'cut') await cut(member.name, 1 + random.below(3))
    else if (fault === 'slots moved')
      await db.query('update outbox.slots set epoch = epoch + 1 where slot % 5 = $1', [random.below(5)])
    else {
      members.splice(members.indexOf(member), 1)
      if (fault === 'replaced') await member.stop()
      else {
        await member.die()
        dead.push(member)
      }
      members.push(await start())
    }
  }
  writing = false
  await Promise.all(writers)

  const isLeft = "select 1 from outbox.events where status = 'pending' limit 1"
  const patience = now() + 30_000
  while (((await db.query(isLeft)).rowCount ?? 0) > 0 && now() < patience) await delay(50)
  await Promise.all([...members, ...dead].map((member) => member.stop()))
  const { rows } = await db.query<{ id: string }>("select event_id id from outbox.events where status = 'failed'")
  await db.end()

  const failed = new Set(rows.map(({ id }) => id))
  const firstAt = new Map<string, number>()
  for (const [index, id] of delivered.entries()) if (!firstAt.has(id)) firstAt.set(id, index)
  const known = new Set(committed.map(({ eventId }) => eventId))
  const placed = committed.filter(({ eventId }) => firstAt.has(eventId) && !failed.has(eventId))
  return {
    events: committed.length,
    failed: failed.size,
    lost: committed
      .filter(({ eventId }) => !firstAt.has(eventId) && !failed.has(eventId))
      .map(({ eventId }) => eventId),
    outOfOrder: findOvertakings(placed, (id) => firstAt.get(id) ?? Infinity).map(
      ({ early, late }) => `${early.eventId} before ${late.eventId} (key ${early.lane})`,
    ),
    phantoms: [...firstAt.keys()].filter((id) => !known.has(id)),
    duplicates: delivered.filter((id, index) => firstAt.get(id) !== index),
    faults,
  }
}

/** A broker that answers after some milliseconds and refuses some events. */
function brokerOf(random: Random, delivered: string[], isDead: () => boolean): Publisher {
  return {
    name: 'broker',
    capabilities: {
      maxEventBytes: 1_000_000,
      maxRun: 1000,
      order: 'key',
      dedupe: { by: 'none', windowMs: 0 },
      fence: 'same-relay',
      tombstones: true,
      headers: true,
      confirms: 'memory',
    },
    connect: () => Promise.resolve(),
    destination: ({ topic }) => topic,
    check: () => Promise.resolve({ ok: true, findings: [] }),
    close: () => Promise.resolve(),
    async publish(run) {
      await delay(random.below(5))
      for (const [acknowledged, { eventId }] of run.entries()) {
        const cause = new Error('refused')
        if (isDead()) return { acknowledged, failure: { kind: 'unavailable', cause } }
        if (random.chance(0.08)) return { acknowledged, failure: { kind: 'rejected', cause } }
        if (random.chance(0.003)) return { acknowledged, failure: { kind: 'unavailable', cause } }
        delivered.push(eventId)
      }
      await delay(random.below(5))
      return { acknowledged: run.length }
    },
  }
}
