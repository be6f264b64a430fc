import { readFileSync } from 'node:fs'
import { refusedEndSql } from '../storage/guarded-statement.ts'
import { endOf } from './ending-statement.ts'
import { type Calls, notInTransaction, refuseRelease } from './refusals.ts'

/** Not a WeakMap, because the outbox that gets a handle may come from another copy of this package. */
const realClient: unique symbol = Symbol.for('inorder.real-client') as never

/**
 * Sends a statement of a handler, or the SQL that `send` gets in its place. After the end of its transaction it rejects: it would
 * commit alone, or run in a foreign one. A statement that would end the transaction fails it instead. Functions that take a
 * client often have their own COMMIT.
 */
export function sendGuarded(sql: unknown, isOver: boolean, calls: Calls, send: (instead?: string) => unknown): unknown {
  if (isOver) return Promise.reject(notInTransaction(calls))
  const end = endOf(sql)
  if (end === undefined) return send()
  const refused = send(refusedEndSql(end))
  // A ROLLBACK is usually in a catch block, where our error would replace the one that explains the failure.
  return end === 'ROLLBACK' && refused instanceof Promise ? refused.catch(() => ({ rows: [] })) : refused
}

/** A client of pg for a handler. */
export function revocablePg<Client extends object>(client: Client, isOver: () => boolean, calls: Calls): Client {
  const real = client as { query(...given: unknown[]): unknown }
  const query = (config: { readonly text?: unknown } | null, ...rest: unknown[]): unknown =>
    sendGuarded(config?.text ?? config, isOver(), calls, (instead) =>
      instead === undefined
        ? real.query(config, ...rest)
        : real.query(instead, ...rest.filter((each) => typeof each === 'function')),
    )
  return new Proxy(client, {
    get(target, name) {
      if (name === 'release' || name === 'end') return refuseRelease
      if (name !== realClient) return name === 'query' ? query : Reflect.get(target, name)
      if (isOver()) throw notInTransaction(calls)
      return target
    },
  })
}

/** The client behind a handle, which knows its prepared statements. @throws OutboxError NOT_IN_TRANSACTION after its end. */
export function behindHandle<Client extends object>(tx: Client): Client {
  return (tx as { readonly [realClient]?: Client })[realClient] ?? tx
}

/**
 * A transaction of postgres.js whose statements throw after its end. They would commit alone, run in a
 * foreign transaction, or end the process if the connection is closed.
 */
export function expiringPostgresJs<Tx extends object>(tx: Tx, isOver: () => boolean, calls: Calls): Tx {
  return new Proxy(tx, {
    apply(target, self, given) {
      if (isOver()) throw notInTransaction(calls)
      return Reflect.apply(target as () => unknown, self, given) as unknown
    },
    get(target, name) {
      if ((name === 'unsafe' || name === 'file' || name === 'savepoint') && isOver()) throw notInTransaction(calls)
      return Reflect.get(target, name)
    },
  })
}

type Call = (...given: unknown[]) => unknown

/** A query of postgres.js. It calls its `handler` when it is awaited, and never if it is a part of another query. */
interface LazyQuery {
  readonly strings: readonly string[]
  readonly args: readonly unknown[]
  handler: (query: LazyQuery) => void
  readonly resolve: Call
  readonly reject: Call
}

const isQuery = (value: unknown): value is LazyQuery => value instanceof Promise && 'handler' in value

/** With the text of its fragments. */
function textOf({ strings, args }: LazyQuery): string {
  return strings.map((text, at) => `${text} ${isQuery(args[at]) ? textOf(args[at]) : ''}`).join(' ')
}

/** A transaction of postgres.js for a handler. After a COMMIT or ROLLBACK its connection would be back in the pool at once. */
export function revocablePostgresJs<Tx extends object>(tx: Tx, isOver: () => boolean, calls: Calls): Tx {
  const real = tx as Call & Record<'unsafe' | 'savepoint', Call>
  function guarded(query: unknown): unknown {
    if (!isQuery(query)) return query
    const { handler } = query
    query.handler = Object.assign(() => {
      const answer = sendGuarded(textOf(query), isOver(), calls, (instead) =>
        instead === undefined ? handler(query) : real.unsafe(instead),
      )
      if (answer instanceof Promise) answer.then(query.resolve, query.reject)
    }, handler)
    return query
  }
  const guardedWork = (work: unknown): unknown =>
    typeof work === 'function' ? (inner: object) => (work as Call)(revocablePostgresJs(inner, isOver, calls)) : work
  return new Proxy(tx, {
    apply: (_, __, given: unknown[]) => guarded(real(...given)),
    get(target, name) {
      if (name === 'unsafe') return (...given: unknown[]) => guarded(real.unsafe(...given))
      // postgres.js would read the file after the guard.
      if (name === 'file')
        return (path: string, ...rest: unknown[]) => guarded(real.unsafe(readFileSync(path, 'utf8'), ...rest))
      if (name !== 'savepoint') return Reflect.get(target, name)
      if (isOver()) throw notInTransaction(calls)
      return (...given: unknown[]) => real.savepoint(...given.map(guardedWork))
    },
  })
}
