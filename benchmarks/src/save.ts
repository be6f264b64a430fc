import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { availableParallelism, cpus, totalmem } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type BenchmarkResult, formatEnvironment } from './benchmark.ts'
import { repository } from './build-packages.ts'
import { formatChart } from './chart.ts'
import { formatTable } from './table.ts'

const folder = join(dirname(dirname(fileURLToPath(import.meta.url))), 'results')

/** Writes the charts and the tables of a result to `benchmarks/results`. */
export async function save(
  name: string,
  commit: string | undefined,
  { charts = [], tables, environment }: BenchmarkResult,
): Promise<void> {
  await mkdir(folder, { recursive: true })
  const { version } = JSON.parse(await readFile(join(repository, 'packages/core/package.json'), 'utf8')) as {
    version: string
  }
  const origin = commit === undefined ? 'an unknown commit' : `commit \`${commit}\``
  const machine = `${availableParallelism()} cores of the processor "${cpus()[0]?.model ?? 'unknown'}", and ${Math.round(totalmem() / 2 ** 30)} GB of memory`
  const blocks = [
    `\`npm run bench -- ${process.argv.slice(2).join(' ')}\` measured version ${version} at ${origin}.\nThe machine had ${machine}.`,
    ...charts.map(formatChart),
    ...tables.filter(({ isUnsaved }) => isUnsaved !== true).map(formatTable),
    `Versions and settings: ${formatEnvironment(environment)}.`,
  ]
  await writeFile(join(folder, `${name}.md`), `${blocks.join('\n\n')}\n`)
}
