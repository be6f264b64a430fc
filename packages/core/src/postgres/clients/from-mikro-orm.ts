import { inspect } from 'node:util'
import { OutboxError } from '../../contract/errors.ts'
import type { SqlClient } from '../../contract/sql-client.ts'
import type { ReusedSession } from '../connection/open-transactions.ts'
import type { KyselyTransaction } from './from-kysely.ts'
import { guardKysely, kyselyQuery } from './guard-kysely.ts'
import { guardedSession, refuseSwallowed } from './guarded-session.ts'
import {
  connectKnex,
  isKnexEnding,
  knexDriver,
  knexSession,
  type KnexTransaction,
  knexSessions,
  refuseSwallowedKnex,
} from './knex-session.ts'
import { beginner, libraryTransaction } from './library-transaction.ts'
import { saysConnectionLost } from './lost-connection.ts'
import { connectPg, isPgPool, type PgPool, reclaimEnded } from './pg-pool.ts'
import { type Calls, notATransaction, notInTransaction } from './refusals.ts'
import { refuseIfOver, type Scope } from './scope.ts'

/** The part of an entity manager of MikroORM for PostgreSQL that is used. Version 7 lacks `getKnex`. */
export interface MikroOrmEntityManager {
  isInTransaction(): boolean
  getTransactionContext(): unknown
  getKnex(): { readonly client: unknown }
  transactional(...given: never[]): unknown
}

type AnyVersion = Omit<MikroOrmEntityManager, 'getKnex'>

/** What the types above leave out, because its form differs between the versions. */
interface Internals {
  getKnex?(): { readonly client: unknown }
  fork?(): unknown
  flush(): Promise<void>
  setTransactionContext(context: object): void
  getConnection(): { getNativeClient?(): Promise<unknown> }
  readonly config: {
    get(name: 'pool' | 'driverOptions'): { readonly max?: number } | undefined
    get(name: 'schemaGenerator'): { readonly ignoreSchema?: readonly string[] } | undefined
    get(name: 'schema'): string | undefined
  }
}

/** The transaction context of version 7: a controlled transaction of Kysely. That of version 6 is a transaction of Knex. */
interface Controlled extends KyselyTransaction {
  readonly isCommitted: boolean
  readonly isRolledBack: boolean
  /** MikroORM sets these two on a savepoint. It names the next one by the index. */
  readonly savepointName?: string
  readonly index?: number
  savepoint(name: string): { execute(): Promise<Controlled> }
}

const calls: Calls = {
  handle: 'the entity manager of a MikroORM transaction',
  open: 'em.transactional((em) => ...)',
  db: 'em',
}

/** The default of pg. */
const defaultPoolMax = 10

/**
 * Uses MikroORM 6 or 7 for PostgreSQL: `orm.em`, or any fork of it. The sessions of migrate, wake-ups and relays come from
 * its pool: a relay keeps up to four, and one more must stay free for other queries, so give it `pool: { max }` with
 * five to spare (its default is 10).
 *
 * List the outbox and every inbox in `schemaGenerator.ignoreSchema`, or `migrate` refuses to create them.
 */
export function fromMikroOrm<E extends Omit<MikroOrmEntityManager, 'getKnex'>>(
  em: E,
): SqlClient<Omit<MikroOrmEntityManager, 'getKnex'>, E, E> {
  const own = internalsOf(em)
  /** Version 7 shows its pool only asynchronously, so this is the pool of the latest connection. */
  let usedPool: PgPool | undefined
  return {
    name: 'mikro-orm',
    db: em,
    get maxSessions() {
      if (own.getKnex !== undefined) return knexSessions(own.getKnex())
      return own.config.get('driverOptions')?.max ?? own.config.get('pool')?.max ?? defaultPoolMax
    },
    session,
    saysConnectionLost,
    wouldDrop: (schema) => wouldDrop(own, schema),
    // A transaction shares the entities of its parent, also those that a failed handler has changed.
    isolate: (db) => (internalsOf(db).fork?.() ?? db) as E,
    async transaction(db, work) {
      const pool = own.getKnex === undefined ? await poolOf(db).catch(() => undefined) : undefined
      if (pool !== undefined) reclaimEnded(pool)
      // A flush in a savepoint also writes the earlier changes. MikroORM would take them for saved after its rollback.
      if (transactionOf(db) !== undefined) await internalsOf(db).flush()
      return libraryTransaction(beginner(db, 'transactional'), { calls, work, guard, check, driver })
    },
    async connect() {
      if (own.getKnex !== undefined) return connectKnex(own.getKnex())
      usedPool = await poolOf(em)
      return connectPg(usedPool)
    },
    isEnding: () => (own.getKnex === undefined ? usedPool?.ending === true : isKnexEnding(own.getKnex())),
  }
}

const internalsOf = (em: AnyVersion): Internals => em as unknown as Internals

/** The schema generator drops every table that has no entity, in all schemas that it is not told to ignore. */
function wouldDrop({ config }: Internals, schema: string): string | undefined {
  const ignored = config.get('schemaGenerator')?.ignoreSchema ?? []
  if (ignored.includes(schema)) return undefined
  const danger = `The next schema update or generated migration of MikroORM would drop Inorder's tables in the schema "${schema}", with their events.`
  if (schema === (config.get('schema') ?? 'public'))
    return `${danger} Choose another schema with the option schema, because MikroORM keeps your entities in this one.`
  const list = [...ignored, schema].map((name) => inspect(name)).join(', ')
  return `${danger} Add this line to the configuration of MikroORM:\nschemaGenerator: { ignoreSchema: [${list}] }`
}

async function poolOf(em: AnyVersion): Promise<PgPool> {
  const pool = await internalsOf(em).getConnection().getNativeClient?.()
  if (isPgPool(pool)) return pool
  throw new OutboxError(
    'OPTIONS_INVALID',
    'The entity manager of MikroORM shows no pool of pg. Use the newest @mikro-orm/postgresql 7, and let it create the pool.',
  )
}

/** The transaction context, unless it has ended. */
function transactionOf(em: AnyVersion): KnexTransaction | Controlled | undefined {
  const trx = em.isInTransaction()
    ? (em.getTransactionContext() as KnexTransaction | Controlled | undefined)
    : undefined
  return trx !== undefined && !isKnex(trx) && (trx.isCommitted || trx.isRolledBack) ? undefined : trx
}

const isKnex = (trx: object): trx is KnexTransaction => 'isCompleted' in trx

function session(tx: AnyVersion): ReusedSession {
  if (typeof (tx as Partial<AnyVersion> | null | undefined)?.isInTransaction !== 'function')
    throw notATransaction(calls, 'something that is not an entity manager')
  const trx = transactionOf(tx)
  if (trx === undefined) throw notInTransaction(calls)
  const inTransaction = isKnex(trx) ? knexSession(trx, calls) : guardedSession(kyselyQuery(trx), calls)
  return { ...inTransaction, currentTransaction: () => trx }
}

async function check(em: AnyVersion): Promise<void> {
  const trx = transactionOf(em)
  if (trx !== undefined) await (isKnex(trx) ? refuseSwallowedKnex(trx) : refuseSwallowed(kyselyQuery(trx)))
}

function driver(em: AnyVersion): unknown {
  const trx = transactionOf(em)
  return trx !== undefined && isKnex(trx) ? knexDriver(trx) : undefined
}

/** Knex guards itself. MikroORM flushes after the work, so the handle ends only with its COMMIT or ROLLBACK. */
function guard<E extends AnyVersion>(em: E, scope: Scope): E {
  const trx = transactionOf(em)
  const own = { ...scope, isOver: () => false }
  if (trx !== undefined && !isKnex(trx))
    internalsOf(em).setTransactionContext(guardControlled(trx, trx.savepointName, own))
  return em
}

/**
 * Kysely still sends statements while its ROLLBACK is in flight, and a savepoint notices neither its own end nor that of its
 * transaction. MikroORM ends `trx`, and the application may end the handle, so both share these methods.
 */
function guardControlled(trx: Controlled, savepointName: string | undefined, outer: Scope): Controlled {
  let hasEnded = false
  const onError = savepointName === undefined ? outer.onError : undefined
  const scope = { ...outer, onError, isOver: () => hasEnded || outer.isOver() }
  const handle = guardKysely(trx, scope)
  for (const method of ['commit', 'rollback', 'releaseSavepoint', 'rollbackToSavepoint']) {
    const end = (Reflect.get(trx, method) as (name?: string) => unknown).bind(trx)
    function guarded(name?: string): unknown {
      refuseIfOver(outer)
      hasEnded ||= name === undefined || name === savepointName
      return end(name)
    }
    for (const each of [trx, handle]) Object.assign(each, { [method]: guarded })
  }
  handle.savepoint = (name) => {
    refuseIfOver(scope)
    return { execute: async () => guardControlled(await trx.savepoint(name).execute(), name, scope) }
  }
  return Object.defineProperties(handle, {
    isCommitted: { get: () => trx.isCommitted },
    isRolledBack: { get: () => trx.isRolledBack },
    ...(trx.index !== undefined && { index: { value: trx.index } }),
    ...(savepointName !== undefined && { savepointName: { value: savepointName } }),
  })
}
