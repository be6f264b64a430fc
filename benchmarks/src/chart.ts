import { rounded } from './figure.ts'

/** A chart with one bar for each compared program. */
export interface Chart {
  readonly title: string
  readonly unit: string
  readonly bars: readonly { readonly label: string; readonly value: number }[]
}

/** Returns the chart as a Mermaid block, which GitHub draws. */
export function formatChart({ title, unit, bars }: Chart): string {
  const values = bars.map(({ value }) => Number(rounded(value).replaceAll(',', '')))
  return [
    '```mermaid',
    'xychart-beta horizontal',
    `  title "${title}"`,
    // The labels repeat the values, because the shortest bars are too small to read from the axis.
    `  x-axis [${bars.map(({ label, value }) => `"${label}: ${rounded(value)}"`).join(', ')}]`,
    // Without a range, Mermaid starts the axis at the smallest value, which exaggerates the differences.
    `  y-axis "${unit}" 0 --> ${Math.max(...values)}`,
    `  bar [${values.join(', ')}]`,
    '```',
  ].join('\n')
}
