import { refusedEndSql } from '../storage/guarded-statement.ts'
import { type Calls, notInTransaction } from './refusals.ts'

/** Not a WeakMap, because the outbox that gets a handle may come from another copy of this package. */
const realClient: unique symbol = Symbol.for('inorder.real-client') as never

/** Comments, texts and quoted names. */
const notCode = /--.*|\/\*[^]*?\*\/|\be'(?:\\[^]|[^'\\])*'|'[^']*'|"[^"]*"|(\$(?:[a-z_]\w*)?\$)[^]*?\1/gi
const ending = /(?:^|;)\s*(commit|end|abort|rollback(?!(?:\s+work|\s+transaction)?\s+to\b))\b/i

/** The keyword with which a query would end its transaction. Functions that take a client of pg often have their own COMMIT. */
function endOf(query: unknown): string | undefined {
  const text: unknown = typeof query === 'string' ? query : (query as { text?: unknown } | null)?.text
  if (typeof text !== 'string' || !/commit|end|abort|rollback/i.test(text)) return undefined
  return ending.exec(text.replace(notCode, ' '))?.[1]?.toUpperCase()
}

/**
 * A client of pg for a handler. Its queries reject after the end of its transaction: they would commit alone, or run in a foreign
 * one. A statement that would end the transaction fails it instead.
 */
export function revocablePg<Client extends object>(client: Client, isOver: () => boolean, calls: Calls): Client {
  function query(config: unknown, ...rest: unknown[]): unknown {
    if (isOver()) return Promise.reject(notInTransaction(calls))
    const real = client as { query(...given: unknown[]): unknown }
    const end = endOf(config)
    if (end === undefined) return real.query(config, ...rest)
    const refused = real.query(refusedEndSql(end), ...rest.filter((each) => typeof each === 'function'))
    // A ROLLBACK is usually in a catch block, where our error would replace the one that explains the failure.
    return end === 'ROLLBACK' && refused instanceof Promise ? refused.catch(() => ({ rows: [] })) : refused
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
