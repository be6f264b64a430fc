import { readFileSync } from 'node:fs'
import { resultOf } from '../connection/handle.ts'
import { noop } from '../../kit/waits.ts'
import { guardCopy, guardCursor } from './postgres-js-cursors.ts'
import { notInTransaction } from './refusals.ts'
import { type Call, type Guard, handleOf, inScope, refuseIfOver, type Scope, sendGuarded } from './scope.ts'

/** A query of postgres.js. It calls its `handler` when it is awaited, and never if it is a part of another query. */
interface LazyQuery {
  strings: readonly string[]
  readonly args: readonly unknown[]
  /** The queries of a batch. */
  readonly parts?: readonly LazyQuery[]
  /** This is true for a COPY, which resolves with its stream. */
  readonly streaming?: boolean
  cursor?: Call
  handler: (query: LazyQuery) => void
  resolve(result: unknown): void
  reject(error: unknown): void
}

const isQuery = (value: unknown): value is LazyQuery => value instanceof Promise && 'handler' in value

/** With the text of its fragments. */
function textOf({ strings, args, parts }: LazyQuery): string {
  if (parts !== undefined) return parts.map(textOf).join('\n;')
  return strings.map((text, at) => `${text} ${isQuery(args[at]) ? textOf(args[at]) : ''}`).join(' ')
}

/**
 * Version 3 reports the error of a socket before its close, which follows in the same turn of the event loop. A statement in between,
 * such as the ROLLBACK, stays in the queue of that connection, and the pool can never use it again.
 */
function rejectAfterClose(query: LazyQuery, { onError }: Scope): void {
  const reject = query.reject.bind(query)
  query.reject = (error) => {
    onError?.(error)
    if (error instanceof Error && 'syscall' in error) setImmediate(() => setImmediate(reject, error))
    else reject(error)
  }
}

/**
 * A transaction of postgres.js that sends nothing after the end of its scope. In version 3 a late statement would commit alone, run
 * in a foreign transaction, or end the process if the connection is closed.
 */
export const guardPostgresJs: Guard = (tx, scope) => guard(tx, scope, 'transaction')

function guard<Tx extends object>(tx: Tx, scope: Scope, level: 'transaction' | 'savepoint'): Tx {
  const real = tx as Call & Record<string, Call>
  const call = (name: string, ...given: unknown[]): unknown => real[name]?.(...given)

  /** `path` is that of a file with the text. postgres.js would read it after the guard. */
  function guarded(query: unknown, path?: string): unknown {
    if (!isQuery(query)) {
      // Drizzle also has drivers that only resemble postgres.js.
      if (query instanceof Promise) refuseIfOver(scope)
      return query
    }
    guardCursor(query, scope)
    const { handler } = query
    async function send(sent: LazyQuery): Promise<void> {
      if (path !== undefined) sent.strings = [readFileSync(path, 'utf8')]
      rejectAfterClose(sent, scope)
      scope.onQuery?.(sent)
      if (sent.streaming === true) guardCopy(sent, scope).catch(noop)
      const answer = sendGuarded(scope.user === 'handler' && textOf(sent), scope, (instead) =>
        instead === undefined ? handler(sent) : call('unsafe', instead),
      )
      if (answer instanceof Promise) sent.resolve(await answer)
    }
    query.handler = Object.assign(
      (sent: LazyQuery) => void send(sent).catch((error: unknown) => sent.reject(error)),
      handler,
    )
    return query
  }

  function savepoint(name: string, given: readonly unknown[]): unknown {
    refuseIfOver(scope)
    const work = given.at(-1)
    if (typeof work !== 'function') return call(name, ...given)
    return new Promise((resolve, reject) => {
      const run = (inner: object): Promise<unknown> =>
        inScope(scope, (own) => resultOf((work as Call)(guard(inner, own, 'savepoint')))).finally(() => {
          // postgres.js must not learn of this end: it would send ROLLBACK TO into a foreign transaction.
          if (scope.isOver()) return new Promise(() => reject(notInTransaction(scope.calls)))
          return undefined
        })
      ;(call(name, ...given.slice(0, -1), run) as Promise<unknown>).then(resolve, reject)
    })
  }

  /** For the methods that stand for a statement. */
  const like =
    (name: string, sql: string): Call =>
    (...given) =>
      sendGuarded(sql, scope, (instead) =>
        // The caller need not await these, so the refusal starts itself.
        instead === undefined
          ? call(name, ...given)
          : (call('unsafe', instead) as Promise<unknown>).catch(() => undefined),
      )

  const members: Record<string, Call> = {
    unsafe: (...given) => guarded(call('unsafe', ...given)),
    batch: (...given) => guarded(call('batch', ...given)),
    file: (path, ...rest) => guarded(call('unsafe', '', ...rest), path as string),
    savepoint: (...given) => savepoint('savepoint', given),
    begin: (...given) => savepoint('begin', given),
    notify: like('notify', 'notify'),
    rollback: like('rollback', level === 'savepoint' ? 'rollback to' : 'rollback'),
    prepare: like('prepare', 'prepare transaction'),
  }
  return handleOf(tx, scope, Object.fromEntries(Object.entries(members).filter(([name]) => name in tx)), {
    apply: (_, __, given: unknown[]) => guarded(real(...given)),
  })
}
