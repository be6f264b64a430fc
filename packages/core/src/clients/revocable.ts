import { type Calls, notInTransaction } from './refusals.ts'

/** Not a WeakMap, because the outbox that gets a handle may come from another copy of this package. */
const realClient: unique symbol = Symbol.for('inorder.real-client') as never

/** A client of pg whose queries reject after the end of its transaction. They would commit alone, or run in a foreign one. */
export function revocablePg<Client extends object>(client: Client, isOver: () => boolean, calls: Calls): Client {
  const query = (...given: unknown[]): unknown =>
    isOver()
      ? Promise.reject(notInTransaction(calls))
      : (client as { query(...given: unknown[]): unknown }).query(...given)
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
