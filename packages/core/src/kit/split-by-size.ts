/** The most bytes that one statement carries, unless a single item is larger. */
export const mostBatchBytes: number = 8 * 1024 * 1024

/** Splits a list into batches for one statement each, and keeps its order. */
export function splitBySize<T>(
  items: readonly T[],
  mostItems: number,
  sizeOf: (item: T) => number,
  batchBytes: number = mostBatchBytes,
): T[][] {
  const batches: T[][] = []
  let bytes = 0
  for (const item of items) {
    const size = sizeOf(item)
    const last = batches.at(-1)
    bytes += size
    if (last !== undefined && last.length < mostItems && bytes <= batchBytes) last.push(item)
    else {
      batches.push([item])
      bytes = size
    }
  }
  return batches
}
