/** Other producers can put any number into an id, such as microseconds. */
const latestTimeMs = Date.UTC(9999, 0)

/** An id that Redis chooses begins with its clock, in ms. */
export function timeOf(id: string): Date | undefined {
  const timeMs = Number.parseInt(id, 10)
  return timeMs < latestTimeMs ? new Date(timeMs) : undefined
}

/** Joins the two 64-bit halves of an id to one number, which has the same order. */
export function positionOf(id: string): bigint {
  const [time = '0', sequence = '0'] = id.split('-')
  return (BigInt(time) << 64n) + BigInt(sequence)
}

export function idAt(position: bigint): string {
  return `${position >> 64n}-${BigInt.asUintN(64, position)}`
}
