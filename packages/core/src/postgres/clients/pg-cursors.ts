import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { OpenCursor } from '../connection/handle.ts'
import { noop } from '../../kit/waits.ts'

export type Callback = (error: unknown) => void

/** The first argument of `query`. With `submit` it is a cursor, a stream or a COPY, which speaks to the server itself. */
export interface PgRequest
  extends Partial<
    Pick<
      Duplex,
      | 'destroy'
      | 'resume'
      | 'destroyed'
      | 'readableEnded'
      | 'writableEnded'
      | 'readableFlowing'
      | 'readableLength'
      | 'writableLength'
    >
  > {
  readonly text?: unknown
  readonly callback?: unknown
  readonly submit?: unknown
  on?(event: 'error', listener: () => void): unknown
  readonly _readableState?: { readonly pipes: readonly PgRequest[] }
  handleError?(error: unknown): void
  /** Of pg-copy-streams: null after its end. */
  readonly connection?: unknown
  /** Of pg-query-stream. */
  readonly cursor?: PgRequest
  /** Of pg-cursor. */
  readonly state?: string
  /** pg-cursor keeps the callback of a running read here. During its first read, `state` can already be 'idle'. */
  readonly _cb?: unknown
  close?(callback: () => void): void
}

/** Newer versions of pg have the names with an underscore, and warn when the older names are read. */
interface PgInternals {
  readonly activeQuery?: PgRequest | null
  readonly _activeQuery?: PgRequest | null
  readonly queryQueue?: readonly PgRequest[]
  readonly _queryQueue?: readonly PgRequest[]
  readonly connection?: { readonly stream?: Partial<Socket> }
}

/** Finds the cursors on the client itself, because some libraries send them past our handle. */
export function pgCursors(client: object): OpenCursor {
  return {
    position() {
      const { active } = requestsOf(client)
      if (!active || !waitsForApplication(active)) return undefined
      const socket = (client as PgInternals).connection?.stream
      return [socket?.bytesRead, socket?.bytesWritten, active.readableLength].join()
    },
    close(error) {
      for (const request of openCursors(client)) abandon(request, error)
    },
  }
}

/** Returns the cursors, streams and COPY statements that are running or queued on a client. */
export function openCursors(client: object): PgRequest[] {
  const { active, queued } = requestsOf(client)
  return [active ?? {}, ...queued].filter((request) => 'close' in request || 'destroy' in request)
}

function requestsOf(client: PgInternals): { active: PgRequest | null | undefined; queued: readonly PgRequest[] } {
  return client._queryQueue === undefined
    ? { active: client.activeQuery, queued: client.queryQueue ?? [] }
    : { active: client._activeQuery, queued: client._queryQueue }
}

function waitsForApplication(request: PgRequest): boolean {
  const { cursor = request, readableFlowing, readableLength = 0, writableEnded, writableLength } = request
  if (cursor.close !== undefined) return cursor.state === 'idle' && typeof cursor._cb !== 'function'
  const isCopyFrom = writableEnded !== undefined
  return isCopyFrom ? !writableEnded && writableLength === 0 : readableFlowing === null || readableLength > 0
}

/** Frees the connection from a request that is still open. Its reader or writer gets the error. */
export function abandon(request: PgRequest, error: Error): void {
  const { cursor = request, connection, destroyed, readableEnded, writableEnded } = request
  if ([destroyed, readableEnded, writableEnded].includes(true) || ['done', 'error'].includes(cursor.state ?? '')) return
  // Knex passes the error on to the stream that it pipes the rows into. Without a listener, the error would end the process.
  for (const each of [request, ...(request._readableState?.pipes ?? [])]) each.on?.('error', noop)
  if (cursor.close === undefined) {
    // COPY TO cannot be stopped, only read to its end.
    if (request.resume !== undefined) request.resume()
    else if (connection !== null) request.destroy?.(error)
    return
  }
  // If it is still queued, pg skips it.
  Object.assign(request, { submit: () => error })
  if (request.destroy !== undefined) return void request.destroy(error)
  cursor.close(noop)
  Object.assign(cursor, { read: (_: number, callback?: Callback) => failWith(error, callback) })
}

export function failWith(error: Error, callback: Callback | undefined): Promise<never> | undefined {
  if (callback === undefined) return Promise.reject(error)
  process.nextTick(callback, error)
  return undefined
}
