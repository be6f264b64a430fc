import { randomUUID } from 'node:crypto'
import type pg from 'pg'
import { createOutbox, fromPg } from '../../../src/index.ts'
import { type Destination, destinations } from './broker.ts'
import type { Database } from './database.ts'
import type { Model, ModelEvent } from './model.ts'

/** A topic goes to the destination of its name. Each key of `mixed` goes to all of them. */
export type Topic = Destination | 'mixed'

/** The events of one INSERT. */
export interface Insert {
  readonly topic: Topic
  readonly events: number
  /** The events are dealt to this number of keys; with 0 they have none. */
  readonly keys: number
  readonly bytes: number
}

/** Writers by number, each with at most one open transaction. */
export interface Writers extends AsyncDisposable {
  insert(writer: number, insert: Insert): Promise<void>
  end(writer: number, how: 'commit' | 'rollback'): Promise<void>
  endAll(how: 'commit' | 'rollback'): Promise<void>
}

interface Transaction {
  readonly client: pg.PoolClient
  readonly events: ModelEvent[]
}

export function createWriters(model: Model, database: Database): Writers {
  const open = new Map<number, Transaction>()
  const outbox = createOutbox({ client: fromPg(database.as('postgres')) })

  async function begin(writer: number): Promise<Transaction> {
    const transaction = { client: await database.as('postgres').connect(), events: [] }
    open.set(writer, transaction)
    await transaction.client.query('begin')
    return transaction
  }

  function inputOf({ topic, keys, bytes }: Insert, index: number) {
    const number = model.events.size + index + 1
    const key = keys === 0 ? null : `k${index % keys}`
    const name = `${topic}/${key ?? ''}#${number}`
    // The square root spreads the types without a period that the number of keys could share.
    const type = topic === 'mixed' ? (destinations[Math.floor(Math.sqrt(number) * 1000) % 3] ?? 'a') : topic
    return { eventId: randomUUID(), topic, key, type, headers: { name }, payload: Buffer.from(name.padEnd(bytes, '.')) }
  }

  async function end(writer: number, how: 'commit' | 'rollback'): Promise<void> {
    const transaction = open.get(writer)
    if (transaction === undefined) return
    open.delete(writer)
    for (const event of transaction.events) event.state = how === 'commit' ? 'committed' : 'rolled back'
    await transaction.client.query(how).finally(() => transaction.client.release())
  }

  async function endAll(how: 'commit' | 'rollback'): Promise<void> {
    await Promise.all([...open.keys()].map((writer) => end(writer, how)))
  }

  return {
    end,
    endAll,
    async insert(writer, insert) {
      const { client, events } = open.get(writer) ?? (await begin(writer))
      const inputs = Array.from({ length: insert.events }, (_, index) => inputOf(insert, index))
      const committed = [...model.events.values()].filter(({ state }) => state === 'committed')
      await outbox.enqueue(client, inputs)
      const { rows } = await client.query<{ lane: string }>(
        'select lane from outbox.events where event_id = any($1) order by array_position($1, event_id)',
        [inputs.map(({ eventId }) => eventId)],
      )
      for (const [index, { eventId, topic, key, payload, headers }] of inputs.entries()) {
        const lane = rows[index]?.lane ?? ''
        const event: ModelEvent = {
          name: headers.name,
          eventId,
          topic,
          key,
          lane,
          payload,
          before: [...committed, ...events].filter((each) => each.lane === lane),
          state: 'open',
          stateAt: -1,
          erasedAt: undefined,
          mayBeSkipped: false,
          wasRescheduled: false,
          hasArrived: false,
          attempts: 0,
          acknowledged: new Set(),
        }
        events.push(event)
        model.events.set(eventId, event)
      }
    },
    [Symbol.asyncDispose]: () => endAll('rollback'),
  }
}
