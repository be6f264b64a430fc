import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BenchmarkResult } from './benchmark.ts'
import { formatChart } from './chart.ts'
import { formatTable } from './table.ts'

const folder = join(dirname(dirname(fileURLToPath(import.meta.url))), 'results')

/** Writes the charts and the tables of a result to `benchmarks/results`. */
export async function save(
  name: string,
  commit: string | undefined,
  { charts = [], tables }: BenchmarkResult,
): Promise<void> {
  await mkdir(folder, { recursive: true })
  const origin = commit === undefined ? 'an unknown commit' : `commit \`${commit}\``
  const blocks = [`Measured at ${origin}.`, ...charts.map(formatChart), ...tables.map(formatTable)]
  await writeFile(join(folder, `${name}.md`), `${blocks.join('\n\n')}\n`)
}
