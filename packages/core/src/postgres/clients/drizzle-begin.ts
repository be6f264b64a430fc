import { type Begin, beginner } from './library-transaction.ts'
import { isPgPool, type PgPool, tolerateBreaks } from './pg-pool.ts'

/** The internals of a Drizzle database or transaction that are used. */
export interface Parts {
  readonly session?: { readonly client?: object }
  readonly _?: object
  /** The builders of relational queries, by table. */
  readonly query?: Record<string, object>
}

export const changed = (original: object, members: object): object =>
  Object.assign(Object.create(original) as object, members)

/**
 * Drizzle never releases a client of pg whose BEGIN failed. So it takes the client from a pool that remembers it. Drizzle also does
 * not listen for the errors of that client, so a broken connection would end the process.
 */
export function beginOn<Tx>(given: object): Begin<Tx> {
  // The result of `withReplicas` passes its transactions on.
  const db: Parts = (given as { readonly $primary?: object }).$primary ?? given
  const { session } = db
  const pool = session?.client
  if (session === undefined || !isPgPool(pool)) return beginner(given, 'transaction')
  return async (work) => {
    const held: { release?: (destroy: true) => void } = {}
    async function connect(): Promise<object> {
      const client = await (pool as PgPool).connect()
      held.release = client.release.bind(client)
      return client
    }
    const lending = changed(db, { session: changed(session, { client: changed(pool, { connect }) }) })
    const stopTolerating = tolerateBreaks(pool)
    try {
      return await beginner<Tx>(
        lending,
        'transaction',
      )((tx) => {
        delete held.release
        return work(tx)
      })
    } finally {
      try {
        held.release?.(true)
      } catch {
        // This version of Drizzle has released it.
      }
      stopTolerating()
    }
  }
}
