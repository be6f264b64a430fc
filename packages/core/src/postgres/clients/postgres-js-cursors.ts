import type { Readable, Writable } from 'node:stream'
import { finished } from 'node:stream/promises'
import { addCursor, type OpenCursor } from '../connection/handle.ts'
import { noop, within } from '../../kit/waits.ts'
import { guardRows } from './guard-rows.ts'
import type { Call, Scope } from './scope.ts'

/** Only the last batch of a cursor has the name of its command. */
interface CursorRows {
  readonly command?: unknown
}

/** Without a callback, `cursor` returns an iterable that blocks the end of the transaction until it has been read. */
export function guardCursor(query: { cursor?: Call }, scope: Scope): void {
  const { cursor } = query
  if (cursor === undefined) return
  query.cursor = (...given) => {
    const batches = cursor.apply(query, given)
    if (batches === query) return query
    const isLast = ({ command }: CursorRows): boolean => typeof command === 'string'
    // Every iterator of one query reads from the same cursor.
    const guarded = guardRows(batches as AsyncIterable<CursorRows>, scope, isLast)
    return { [Symbol.asyncIterator]: () => guarded }
  }
}

const longestCopyEndMs = 30_000

/** During a COPY, postgres.js refuses or holds back every statement, including its own ROLLBACK. */
export async function guardCopy(query: unknown, { watched }: Scope): Promise<void> {
  const stream = (await query) as Readable | Writable
  const ended = finished(stream).catch(noop)
  const cursor: OpenCursor = {
    position: 'resume' in stream ? positionOf(stream) : () => undefined,
    close(error) {
      // COPY TO cannot be stopped, only read to its end. Version 3 may then leave its socket paused until the next `_read`.
      if ('resume' in stream) stream.once('end', () => stream._read(0)).resume()
      else stream.destroy(error)
      return within(ended, longestCopyEndMs)
    },
  }
  addCursor(watched, cursor)
  await ended
  watched.cursors?.delete(cursor)
}

/** Counts the calls of `read`, because a listener for `data` would start the stream. */
function positionOf(stream: Readable): OpenCursor['position'] {
  const read = stream.read.bind(stream)
  let reads = 0
  stream.read = (size): unknown => {
    reads += 1
    return read(size)
  }
  return () => (stream.readableLength > 0 ? reads : undefined)
}
