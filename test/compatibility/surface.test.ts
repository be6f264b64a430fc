import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { freshDatabase } from '@inorder/harness'
import { expect, test } from 'vitest'
import { hasReleasedCores, latestRelease } from '../chaos/released-core.ts'
import { documentedDefaults } from './documented-defaults.ts'
import { exceptionsOf } from './exceptions.ts'
import { excuse } from './excuse.ts'
import { copyRelease, root } from './release-copy.ts'
import { differences, fieldsOf, type Surface } from './surface.ts'

async function surfaceOf(folder: string): Promise<Surface> {
  const program = ['--conditions=@inorder/source', '--import', 'tsx', join(import.meta.dirname, 'surface-process.ts')]
  const { stdout } = await promisify(execFile)(process.execPath, [...program, folder, await freshDatabase()], {
    cwd: root,
  })
  return { ...Object.fromEntries(documentedDefaults(folder)), ...(JSON.parse(stdout) as Surface) }
}

test.skipIf(!hasReleasedCores())(
  'the surface of the latest release has only additions and listed exceptions',
  { timeout: 300_000 },
  async () => {
    await using release = await copyRelease(latestRelease)
    const [released, today] = await Promise.all([surfaceOf(release.folder), surfaceOf(root)])
    // A kind that is no longer read would let every change pass.
    for (const kind of ['default', 'setting', 'flag', 'route', 'JSON', 'exit code', 'label', 'column'])
      expect(Object.keys(released).filter((name) => name.startsWith(kind)).length, kind).toBeGreaterThan(10)
    const names = Object.keys(released)
    const unasked = names
      .flatMap((name) => /^command (.+) as /.exec(name)?.[1] ?? [])
      .filter((command) => !names.some((name) => name.startsWith(`exit code of ${command}`)))
    // The demo starts its own servers, and completion prints a script for a shell.
    expect(unasked, 'Add these commands to test/compatibility/samples.ts.').toEqual([
      'inorder demo',
      'inorder completion',
    ])
    const { breaks, unused } = excuse(differences(released, today), exceptionsOf(latestRelease, 'surface'))
    expect(
      breaks,
      'Keep what was released, and add the new behaviour next to it. For a wrong result or a security fix, see test/compatibility/exceptions.ts.',
    ).toEqual([])
    expect(unused, 'These exceptions excuse nothing. Remove them from test/compatibility/exceptions.ts.').toEqual([])
  },
)

test.each<[string, unknown, string[]]>([
  ['a new field is no difference', { rows: [{ id: 1, key: 'a' }], more: true }, []],
  ['a renamed field is a difference', { rows: [{ rowId: 1 }] }, ['.rows[].id', '.rows[].id as number']],
  ['another type is a difference', { rows: [{ id: '1' }] }, ['.rows[].id as number']],
])('%s', (_, today, names) => {
  const surface = (value: unknown): Surface => Object.fromEntries(fieldsOf(value, ''))
  expect(differences(surface({ rows: [{ id: 1 }] }), surface(today)).map(({ name }) => name)).toEqual(names)
})
