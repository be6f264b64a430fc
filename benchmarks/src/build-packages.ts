import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BenchmarkContext } from './benchmark.ts'

export const repository: string = fileURLToPath(new URL('../..', import.meta.url))

export function buildPackages({ say }: Pick<BenchmarkContext, 'say'>): void {
  say('building the packages')
  execFileSync('npx', ['turbo', 'run', 'build', '--output-logs=errors-only'], {
    cwd: repository,
    stdio: ['ignore', 2, 2],
  })
}

/** Returns the folder that `--also` names, and throws if its packages are not built. */
export function otherCheckout({ also }: BenchmarkContext): string | undefined {
  const other = also === undefined ? undefined : resolve(process.env.INIT_CWD ?? '', also)
  if (other !== undefined && !existsSync(join(other, 'packages/core/dist')))
    throw new Error(`--also: ${other} has no built packages. Run npm run build there.`)
  return other
}
