/** The value that `share` of the values do not exceed. NaN without values. */
export function percentile(values: readonly number[], share: number): number {
  if (values.length === 0) return Number.NaN
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.max(0, Math.ceil(share * sorted.length) - 1))] ?? Number.NaN
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = Math.floor(sorted.length / 2)
  const upper = sorted[middle] ?? Number.NaN
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2
}

/** The median of the ratios per repetition. Other work on the machine slows down both sides of a ratio. */
export function medianRatio(of: readonly number[], to: readonly number[]): number {
  return median(of.map((value, repetition) => value / (to[repetition] ?? Number.NaN)))
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

/** The geometric mean of the ratios per round, and twice its standard error. */
export function meanRatio(of: readonly number[], to: readonly number[]): { ratio: number; error: number } {
  const logs = of.map((value, round) => Math.log(value / (to[round] ?? Number.NaN)))
  const middle = mean(logs)
  const variance = mean(logs.map((log) => (log - middle) ** 2)) / (logs.length - 1)
  return { ratio: Math.exp(middle), error: 2 * Math.sqrt(variance) * Math.exp(middle) }
}

export interface Spread {
  readonly median: number
  readonly least: number
  readonly most: number
}

export function spreadOf(values: readonly number[]): Spread {
  return { median: median(values), least: Math.min(...values), most: Math.max(...values) }
}
