import { execFileSync } from 'node:child_process'

/** Saving one result must not mark the next one as dirty. */
const notCode = [':!benchmarks/results', ':!*.md']

/** The commit that a saved result names. Ends with `-dirty` if the working tree has other code. */
export function currentCommit(): string {
  const git = (...args: string[]): string =>
    execFileSync('git', args, { cwd: new URL('../../..', import.meta.url), encoding: 'utf8' }).trim()
  const commit = git('rev-parse', '--short', 'HEAD')
  return git('status', '--porcelain', '--', ...notCode) === '' ? commit : `${commit}-dirty`
}
