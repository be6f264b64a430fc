import type { Chart } from './chart.ts'
import type { Figure } from './figure.ts'
import type { Table } from './table.ts'

/** One benchmark: what `npm run bench -- NAME` runs. */
export interface Benchmark {
  readonly name: string
  /** One line for the list of benchmarks. */
  readonly about: string
  /** Its default for `--seconds`, in place of 20. */
  readonly seconds?: number
  /** Its default for `--repetitions`, in place of 3. */
  readonly repetitions?: number
  /** Lists the names that `--only` can select. A benchmark without this list always runs as a whole. */
  parts?(options: BenchmarkOptions): readonly string[]
  run(context: BenchmarkContext): Promise<BenchmarkResult>
}

export interface BenchmarkContext extends BenchmarkOptions {
  /** Prints progress to stderr. */
  readonly say: (line: string) => void
}

export interface BenchmarkOptions {
  /** Size of the benchmark; each has its own default. */
  readonly rows: number | undefined
  readonly keys: number | undefined
  /** The folder of another built checkout to compare with. */
  readonly also: string | undefined
  readonly repetitions: number
  readonly seconds: number
  /** How long a new relay may take to read past a backlog, in seconds. */
  readonly deadlineSeconds: number
  /** Names of the parts to run; undefined is all of them. */
  readonly only: readonly string[] | undefined
}

export interface BenchmarkResult {
  readonly tables: readonly Table[]
  readonly figures: readonly Figure[]
  /** Versions and settings that the figures were measured with. */
  readonly environment: Readonly<Record<string, string>>
  /** Broken promises, such as a lost event. Each fails the run, whatever the figures are. */
  readonly broken: readonly string[]
  /** The charts appear only in the saved result, because a terminal cannot draw them. */
  readonly charts?: readonly Chart[]
}

export function wanted(only: readonly string[] | undefined, part: string): boolean {
  return only === undefined || only.some((name) => part.startsWith(name))
}

export function formatEnvironment(environment: BenchmarkResult['environment']): string {
  return Object.entries(environment)
    .map(([key, value]) => `${key} ${value}`)
    .join(', ')
}
