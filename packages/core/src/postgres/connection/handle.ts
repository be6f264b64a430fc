/**
 * The property of a guarded handle that has the library's own object. Not a WeakMap, because the outbox that gets a handle may come
 * from another copy of this package.
 */
export const realHandle: unique symbol = Symbol.for('inorder.real-client') as never

/** The property of a guarded handle that has its `Watched`. */
export const watchedHandle: unique symbol = Symbol.for('inorder.watched-handle') as never

export interface Watched {
  /** Called before each statement of the handle. */
  onStatement?: (() => void) | undefined
  /** The consumer sets this for the transaction of a handler, whose cursors it closes after `handlerTimeoutMs`. */
  hasDeadline?: true
  /** The consumer sets this when a handler has failed or timed out. Code of that handler may still be running. */
  hasFailedHandler?: true
  cursors?: Set<OpenCursor> | undefined
}

/** A cursor, a stream or a COPY. As long as it is open, neither COMMIT nor ROLLBACK reaches the server. */
export interface OpenCursor {
  /**
   * Returns a value while the cursor waits for the application, and a different value after the cursor has moved on. Returns
   * undefined while the cursor waits for the server.
   */
  position(): string | number | undefined
  /** The transaction waits for this promise if its library lets other statements pass the cursor, and holds back only the COMMIT. */
  readonly ended?: Promise<void> | undefined
  /** Frees the connection for a ROLLBACK, unless the guard of the handle does that itself. It never rejects. */
  close?(error: Error): unknown
}

export function cursorsOf(watched: Watched | undefined): OpenCursor[] {
  return [...(watched?.cursors ?? [])]
}

export function addCursor(watched: Watched, cursor: OpenCursor): void {
  watched.cursors ??= new Set()
  watched.cursors.add(cursor)
}

export function watchedOf(tx: unknown): Watched | undefined {
  return (tx as { readonly [watchedHandle]?: Watched } | undefined)?.[watchedHandle]
}

/** The library's own object behind a handle, or `tx` itself. @throws OutboxError NOT_IN_TRANSACTION after the end of the handle. */
export function behindHandle<Tx>(tx: Tx): Tx {
  return (tx as { readonly [realHandle]?: Tx } | null | undefined)?.[realHandle] ?? tx
}

/** @throws OutboxError NOT_IN_TRANSACTION if `tx` is a handle that has ended. */
export function refuseEnded(tx: unknown): void {
  behindHandle(tx)
}

const isThenable = (value: unknown): boolean => typeof (value as { then?: unknown } | null)?.then === 'function'

/** A query that runs only when it is awaited. That of postgres.js is a promise with a `handler`. */
const isLazy = (value: unknown): boolean => isThenable(value) && (!(value instanceof Promise) || 'handler' in value)

/**
 * Awaits what the work of a transaction returned, including an array of queries: they would never run, and the transaction would
 * commit without them. An async function that returns plain promises keeps them, because they may wait for the commit.
 */
export async function resultOf<T>(returned: T | PromiseLike<T>): Promise<T> {
  const result = await returned
  const hasQueries = Array.isArray(result) && result.some(result === returned ? isThenable : isLazy)
  return hasQueries ? Promise.all(result) : result
}

/** A query builder of Kysely or TypeORM. It does not run when it is awaited. */
export function isBuilder(value: unknown): boolean {
  const { execute, compile, getQuery } = (value ?? {}) as Record<string, unknown>
  return typeof execute === 'function' && (typeof compile === 'function' || typeof getQuery === 'function')
}
