import type pg from 'pg'
import { fill } from '../fill.ts'

/** What shares the relay with the healthy topic. The name of a topic tells the relay's publisher how to answer. */
export interface Neighbour {
  readonly name: string
  readonly preload?: (client: pg.Client) => Promise<void>
  /** Where its `n`-th new event goes. */
  readonly next?: (n: number) => { readonly topic: string; readonly key: string }
}

export const fullSize = 1_000_000
const slowDestinations = 100
const slowTopicSql = `'slow-' || n % ${slowDestinations}`

/** `size` is the number of keys of the larger dead topic. All other backlogs shrink with it. */
export function neighboursOf(size: number): Neighbour[] {
  const scaled = (count: number): number => Math.ceil((count * size) / fullSize)
  // The limit that is reached first keeps a relay below the others, so events and bytes each need their own backlog.
  return [
    dead(scaled(300_000)),
    dead(size),
    slowSmall(scaled(400_000)),
    slowLarge(scaled(40_000)),
    paused(scaled(5000)),
  ]
}

function dead(keys: number): Neighbour {
  return {
    name: `dead ${keys} keys`,
    preload: (client) => fill(client, { rows: keys, key: "'key-' || n", columns: { topic: "'dead'" } }),
    next: (n) => ({ topic: 'dead', key: `new-${n}` }),
  }
}

const nextSlow: NonNullable<Neighbour['next']> = (n) => ({ topic: `slow-${n % slowDestinations}`, key: `new-${n}` })

function slowSmall(rows: number): Neighbour {
  return {
    name: 'slow small events',
    preload: (client) => fill(client, { rows, key: "'key-' || n", columns: { topic: slowTopicSql } }),
    next: nextSlow,
  }
}

function slowLarge(rows: number): Neighbour {
  return {
    name: 'slow large events',
    async preload(client) {
      // PostgreSQL compresses the payload once, here, and copies it to each event.
      await client.query("create temporary table sample as select convert_to(repeat('x', 100000), 'UTF8') payload")
      const columns = { topic: slowTopicSql, payload: '(select payload from sample)' }
      await fill(client, { rows, key: "'key-' || n % 2000", columns })
    },
    next: nextSlow,
  }
}

function paused(keys: number): Neighbour {
  return {
    name: `paused ${keys} keys`,
    async preload(client) {
      await fill(client, { rows: keys * 10, key: `'key-' || n % ${keys}`, columns: { topic: "'paused'" } })
      // The rows that one call of `pause` for each key writes.
      await client.query(`insert into outbox.holds (lane, lane_topic, lane_key, reason, held_by)
        select distinct lane, topic, key, 'unpaid', 'billing' from outbox.events`)
    },
    next: (n) => ({ topic: 'paused', key: `key-${n % keys}` }),
  }
}
