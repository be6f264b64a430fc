import { getHeapStatistics } from 'node:v8'
import { mostBytes } from '../../kit/adapter/raw-message.ts'

const mebibyte = 1024 * 1024

/** The largest message that a relay publishes: the largest payload, and room for its headers. */
export const mostPublishedBytes: number = mostBytes + mebibyte

/** This much is decoded whatever the runtime says about its heap. */
const alwaysDecodedBytes = 16 * mebibyte

/** A message is on the heap several times while it is decoded: as text, as parsed JSON, and as the result. */
const heapPerByte = 8

/**
 * Says why this many bytes must not be turned into text, or returns undefined if they may be. A process that runs out of heap
 * cannot hold the message, so it would get the same message at every start.
 */
export function heapProblem(subject: string, bytes: number): string | undefined {
  if (bytes <= alwaysDecodedBytes) return undefined
  const limit = Math.max(alwaysDecodedBytes, Math.floor(getHeapStatistics().heap_size_limit / heapPerByte))
  if (bytes <= limit) return undefined
  return `${subject} is too large: it has ${bytes} bytes, and the heap of this process (--max-old-space-size) is enough to decode ${limit}`
}

/** Says why the inbox cannot store a payload of this size, or returns undefined if it can. */
export function payloadProblem(bytes: number): string | undefined {
  if (bytes <= mostBytes) return undefined
  return `Its payload is too large: it has ${bytes} bytes, and the limit is ${mostBytes} (64 MiB)`
}

/** Each header costs hundreds of bytes of heap while it is read, however short it is. */
const mostHeaders = 20_000

/** Says why a message or an event has too many headers, or returns undefined. Each adapter keeps them in one member, as a list or an object. */
export function headersProblem(message: unknown): string | undefined {
  for (const member of Object.values(Object(message) as object)) {
    if (typeof member !== 'object' || member === null || ArrayBuffer.isView(member)) continue
    const { length } = Array.isArray(member) ? member : Object.keys(member as object)
    if (length > mostHeaders) return `It has too many headers: ${length}, and the limit is ${mostHeaders}`
  }
  return undefined
}
