import { refusedEndSql } from '../storage/consumer/claim-for-handler.ts'
import { type Calls, notInTransaction } from './refusals.ts'

/** Not a WeakMap, because the outbox that gets a handle may come from another copy of this package. */
const realClient: unique symbol = Symbol.for('inorder.real-client') as never

/** Functions that take a client of pg often have their own BEGIN and COMMIT. */
const ending = /^\s*(commit|end|abort|rollback(?!(\s+(work|transaction))?\s+to\b))\b/i

/**
 * A client of pg for a handler. Its queries reject after the end of its transaction: they would commit alone, or run in a foreign
 * one. A statement that would end the transaction fails it instead.
 */
export function revocablePg<Client extends object>(client: Client, isOver: () => boolean, calls: Calls): Client {
  function query(config: unknown, ...rest: unknown[]): unknown {
    if (isOver()) return Promise.reject(notInTransaction(calls))
    const text: unknown = typeof config === 'string' ? config : (config as { text?: unknown } | undefined)?.text
    const end = typeof text === 'string' ? ending.exec(text)?.[1] : undefined
    return (client as { query(...given: unknown[]): unknown }).query(end ? refusedEndSql(end) : config, ...rest)
  }
  return new Proxy(client, {
    get(target, name) {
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
export function revocablePostgresJs<Tx extends object>(tx: Tx, isOver: () => boolean, calls: Calls): Tx {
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
