import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ownFiles } from '../../tools/text-checks.mjs'
import { latestRelease } from '../chaos/released-core.ts'
import { exceptionsOf } from './exceptions.ts'
import { redirectImports, type Sources } from './redirect-imports.ts'
import { root } from './release-copy.ts'
import { readReports } from './released-types.ts'

/** These tests of the release cannot say whether a user's program still works. */
const leftOut = [
  // Their subject is the release's own repository, harness or tools.
  /^test\/(architecture|harness|install|compatibility)\//,
  // Their subject is an inner statement or the inner state of a relay.
  /^packages\/core\/.*\/(plans|statements|random-scripts)\//,
]

const isSource = (path: string): boolean => /^packages\/[^/]+\/src\//.test(path)

function sourcesSince(releaseFolder: string): Sources {
  const diff = ['diff', '--find-renames=30%', '-l0', '--name-status', latestRelease, '--', 'packages/*/src/*']
  const renames = execFileSync('git', diff, { cwd: root, encoding: 'utf8' }).matchAll(/^R\d+\t(.+)\t(.+)$/gm)
  const reports = [...readReports(releaseFolder).values()].join('\n')
  return {
    today: new Map(
      ownFiles(root)
        .filter(isSource)
        .map((path) => [path, readFileSync(join(root, path), 'utf8')]),
    ),
    renamed: new Map([...renames].map(([, from = '', to = '']) => [from, to])),
    publicNames: new Set(reports.match(/(?<=^export (function|const|class) )\w+/gm)),
  }
}

/** Lets the tests of a file go on after a failed expectation, if an exception excuses a changed text in that file. */
function goingOnAfterTexts(path: string, content: string): string {
  const names = exceptionsOf(latestRelease, 'tests').flatMap((each) => (each.kind === 'wording' ? each.names : []))
  if (!names.some((name) => name.startsWith(`${path}: `))) return content
  const changed = content
    .replaceAll(/\bexpect\(/g, 'expectAndGoOn(')
    .replaceAll(/(?<![.\w]|function )(eventually|until)\(/g, 'waitAndGoOn($1, ')
  return `import { expectAndGoOn, waitAndGoOn } from '${import.meta.resolve('./going-on.ts')}'; ${changed}`
}

/** Puts today's sources under the tests in this copy of the latest release. */
export async function prepareReleasedTests(folder: string): Promise<void> {
  const sources = sourcesSince(folder)
  for (const path of ownFiles(folder).filter((each) => each.endsWith('.ts') && !isSource(each))) {
    const file = join(folder, path)
    if (path.endsWith('.test.ts') && leftOut.some((pattern) => pattern.test(path))) await rm(file)
    else {
      const redirected = redirectImports(path, await readFile(file, 'utf8'), sources)
      await writeFile(file, goingOnAfterTexts(path, redirected))
    }
  }
  for (const name of await readdir(join(folder, 'packages'))) {
    await rm(join(folder, 'packages', name, 'src'), { recursive: true })
    for (const part of ['src', 'package.json'])
      await cp(join(root, 'packages', name, part), join(folder, 'packages', name, part), { recursive: true })
  }
}
