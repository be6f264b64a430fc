import { orAbort } from '../../kit/waits.ts'
import { guardRows } from './guard-rows.ts'
import type { TextQuery } from './guarded-session.ts'
import { type Guard, refuseIfOver, type Scope, sendGuarded } from './scope.ts'

interface Compiled {
  readonly sql: string
}

interface KyselyConnection {
  executeQuery(query: Compiled, ...rest: unknown[]): Promise<unknown>
  streamQuery(...given: unknown[]): AsyncGenerator
}

interface Provider {
  provideConnection(use: (connection: KyselyConnection) => Promise<unknown>, ...rest: unknown[]): Promise<unknown>
}

interface Executor extends Provider {
  withConnectionProvider(provider: Provider): Executor
  executeQuery(...given: unknown[]): unknown
}

interface Transaction {
  getExecutor?(): Executor
  withoutPlugins(): Transaction
}

/**
 * A transaction of Kysely on a guarded connection. Not a plugin: that sees neither compiled statements nor nested fragments, and it
 * decides before a statement has waited for its turn.
 */
export const guardKysely: Guard = (tx, scope) => {
  const executor = (tx as Transaction).getExecutor?.()
  if (executor === undefined) return tx
  const failed = scope.failed?.()
  const guarded = executor.withConnectionProvider({
    provideConnection(use, ...rest) {
      // A handler's statement that was started in time may still run: the consumer's check before the commit waits behind it.
      const isInTime = scope.user === 'handler' && !scope.isOver()
      const turn = isInTime ? { ...scope, isOver: () => failed?.aborted === true } : scope
      function lend(connection: KyselyConnection): Promise<unknown> {
        const used = use(guardConnection(connection, turn))
        // A stream or `startTransaction` keeps the connection until its caller ends it, which a failed caller never does.
        return failed === undefined || failed.aborted ? used : orAbort(used, failed)
      }
      return executor.provideConnection(lend, ...rest)
    },
  })
  // Kysely would refuse it first, with an error that has no code.
  const execute = guarded.executeQuery.bind(guarded)
  guarded.executeQuery = (...given) => sendGuarded(undefined, scope, () => execute(...given))
  // A transaction takes another executor only from a method of its own one, so a copy lends its method.
  const copy = (tx as Transaction).withoutPlugins()
  Object.assign(copy.getExecutor?.() ?? {}, { withoutPlugins: () => guarded })
  return copy.withoutPlugins() as typeof tx
}

function guardConnection(connection: KyselyConnection, scope: Scope): KyselyConnection {
  const own = {
    executeQuery: (query: Compiled, ...rest: unknown[]) =>
      sendGuarded(query.sql, scope, (instead) =>
        connection
          .executeQuery(instead === undefined ? query : compiled(instead, []), ...rest)
          .catch((error: unknown) => {
            scope.onError?.(error)
            throw error
          }),
      ),
    async *streamQuery(...given: unknown[]) {
      refuseIfOver(scope)
      yield* guardRows(connection.streamQuery(...given), scope)
    },
  }
  return new Proxy(connection, {
    get(target, name): unknown {
      const value: unknown = Reflect.get(Object.hasOwn(own, name) ? own : target, name)
      // A connection has private fields.
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}

/** Loggers read the node. */
function compiled(sql: string, parameters: readonly unknown[]): Compiled {
  const query = { kind: 'RawNode', sqlFragments: [sql], parameters: [] }
  return { sql, parameters, query, queryId: { queryId: 'inorder' } } as Compiled
}

/** Without plugins, because they rename columns. */
export function kyselyQuery(trx: {
  withoutPlugins(): { executeQuery(query: never): Promise<{ readonly rows: readonly unknown[] }> }
}): TextQuery {
  return async (sql, values) => {
    const { rows } = await trx.withoutPlugins().executeQuery(compiled(sql, values) as never)
    return rows.map((row) => Object.values(row as object)[0] as unknown)
  }
}
