import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ownFiles } from '../../tools/text-checks.mjs'
import { type LocatedMutant, type Mutant, type NamedTest, usualControl } from './mutant.ts'

/** The content of each file, by its path in the repository. */
export type Files = ReadonlyMap<string, string>

/** These folders have the sources that mutants change, their tests, and the mutants themselves. */
export const searchedFolders = ['packages/core', 'test/mutants'] as const

export function readFiles(root: string): Files {
  const paths = searchedFolders.flatMap((folder) => ownFiles(root, join(root, folder)))
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]))
}

/** Finds the source and the tests of a mutant. It throws if one of them is missing or ambiguous. */
export function locate(mutant: Mutant, files: Files): LocatedMutant {
  function only(text: string, paths: string[]): string {
    if (paths[0] !== undefined && paths.length === 1) return paths[0]
    throw new Error(
      `${mutant.name}: ${JSON.stringify(text)} must occur once, but is in ${paths.join(', ') || 'no file'}.`,
    )
  }
  function findTest(title: string, fileName?: string): NamedTest {
    const paths = [...files.keys()]
      .filter((path) => /^packages\/.*\.test\.ts$/.test(path) && files.get(path)?.includes(title) === true)
      .filter((path) => fileName === undefined || basename(path) === fileName)
    return { file: only(title, paths), title }
  }
  const occurrences = [...files]
    .filter(([path]) => path.startsWith('packages/core/src/'))
    .flatMap(([path, content]) => content.split(mutant.text).slice(1).fill(path))
  const test = findTest(mutant.test, mutant.testFile)
  const control = test.file.endsWith('.unit.test.ts') ? undefined : findTest(mutant.control ?? usualControl)
  return { ...mutant, file: only(mutant.text, occurrences), test, control }
}

/**
 * Keeps the mutants that are new, or whose source or test differs from every file of the release. Files are compared without
 * their paths and imports, so a move is no change.
 */
export function changedSince(released: Files, today: Files, mutants: readonly LocatedMutant[]): LocatedMutant[] {
  const withoutImports = (content = ''): string => content.replaceAll(/^import [^']*'.*\n/gm, '').trim()
  const contents = [...released.values()].map(withoutImports)
  return mutants.filter(
    ({ name, file, test }) =>
      !contents.some((content) => content.includes(`name: '${name}'`)) ||
      [file, test.file].some((path) => !contents.includes(withoutImports(today.get(path)))),
  )
}
