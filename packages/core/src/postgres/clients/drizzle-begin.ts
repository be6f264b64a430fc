import type { OpenOnPool } from './adopted-transaction.ts'
import { type Begin, beginner } from './library-transaction.ts'
import { isPgPool, type PgPool, tolerateBreaks } from './pg-pool.ts'
import type { Call } from './scope.ts'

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

/** These databases did something other than a plain BEGIN before their work, so they begin their transactions themselves. */
const unusual = new WeakSet<object>()

/**
 * Runs Drizzle's own `transaction`, so that its logger and its errors stay the same, but lets `open` send BEGIN, COMMIT and ROLLBACK.
 * If the application has replaced that method, for example to add settings, Drizzle sends everything itself.
 */
export function beginWith<Tx extends object>(db: Parts, open: OpenOnPool): Begin<Tx> {
  const { session: real = {} } = db
  const pool = real.client
  const isReplaced = [db, real].some((each) => Object.hasOwn(each, 'transaction'))
  if (!isPgPool(pool) || isReplaced || unusual.has(db)) return beginOn(db)

  return async (work) => {
    const session: { client?: object } = changed(real, { client: { query } })
    const state: { opened?: Awaited<ReturnType<OpenOnPool>>; hasWorked?: true } = {}

    function refuse(): never {
      unusual.add(db)
      throw new Error('This Drizzle database has its own way to begin a transaction, so the transaction starts again')
    }

    /** Gets what Drizzle sends before and after the work. */
    async function query(...given: unknown[]): Promise<unknown> {
      const { text } = given[0] as { readonly text?: string }
      const { opened } = state
      if (opened === undefined) return text === 'begin' || text === 'rollback' ? { rows: [] } : refuse()
      if (text !== 'commit' && text !== 'rollback') return (opened.client as { query: Call }).query(...given)
      await (text === 'commit' ? opened.commit() : opened.rollBack())
      delete state.opened
      return { rows: [] }
    }

    const begin = beginner<Tx>(changed(db, { session }), 'transaction')
    try {
      return await begin(async (tx) => {
        if ((tx as Parts).session !== session) refuse()
        state.hasWorked = true
        state.opened = await open(pool)
        session.client = state.opened.client
        return work(tx).finally(() => (session.client = { query }))
      })
    } catch (error) {
      if (state.hasWorked) throw error
      unusual.add(db)
      return await beginOn<Tx>(db)(work)
    } finally {
      await state.opened?.rollBack()
    }
  }
}
