import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { type ImportRule, mayImport } from './import-rules.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const page = readFileSync(join(root, 'docs/contributing/architecture.md'), 'utf8')
const { forbidden } = createRequire(import.meta.url)(join(root, '.dependency-cruiser.cjs')) as {
  forbidden: ImportRule[]
}

interface Row {
  readonly name: string
  readonly mayImport: readonly string[]
}

/** The rows of the table below a heading. */
function rowsBelow(heading: string): Row[] {
  const section = page.split(`\n## ${heading}\n`)[1]?.split('\n## ')[0] ?? ''
  return [...section.matchAll(/^\| `(.+?)` \|[^|]+\|(.*)$/gm)].map(([, name = '', imports = '']) => ({
    name,
    mayImport: [...imports.matchAll(/`(.+?)`/g)].map(([, other = '']) => other),
  }))
}

/** Our own files in a folder. */
function entriesOf(path: string, only: (entry: { name: string; isDirectory(): boolean }) => boolean): string[] {
  return readdirSync(join(root, path), { withFileTypes: true })
    .filter((entry) => only(entry) && !/^(\.|node_modules$|dist$|coverage$)/.test(entry.name))
    .map(({ name }) => name)
    .sort()
}

const names = (rows: readonly Row[]): string[] => rows.map(({ name }) => name).sort()
const inCore = (name: string): string => `packages/core/src/${name.endsWith('.ts') ? name : `${name}/a-file.ts`}`

test('the map contains every module of core, every package and every top-level folder', () => {
  expect(names(rowsBelow('Inside core'))).toEqual(entriesOf('packages/core/src', () => true))
  expect(names(rowsBelow('Packages'))).toEqual(entriesOf('packages', (entry) => entry.isDirectory()))
  const workshop = entriesOf('.', (entry) => entry.isDirectory() && entry.name !== 'packages')
  expect(names(rowsBelow('The workshop'))).toEqual(workshop)
})

test('the map and the import rules agree inside core', () => {
  const rows = rowsBelow('Inside core')
  const modules = rows.map(({ name }) => name)
  // A single file of a module, for importers that may not use the rest of it.
  const files = new Set(rows.flatMap((row) => row.mayImport).filter((name) => name.includes('/')))
  for (const { name, mayImport: mapped } of rows) {
    const others = [...modules.filter((other) => other !== name), ...files]
    const allowed = others.filter((other) => mayImport(forbidden, inCore(name), inCore(other)))
    const meant = others.filter((other) => mapped.includes(other) || mapped.includes(other.split('/')[0] ?? ''))
    const own = others.filter((other) => other.startsWith(`${name}/`))
    expect({ name, allowed: allowed.sort() }).toEqual({ name, allowed: [...new Set([...meant, ...own])].sort() })
  }
})

test('packages import only what the map allows: by their index, and as peers or dependencies', () => {
  const rows = rowsBelow('Packages')
  for (const { name, mayImport: mapped } of rows) {
    const manifest = JSON.parse(readFileSync(join(root, 'packages', name, 'package.json'), 'utf8')) as {
      peerDependencies?: Readonly<Record<string, string>>
      dependencies?: Readonly<Record<string, string>>
    }
    const declared = { ...manifest.peerDependencies, ...manifest.dependencies }
    const allowed = names(rows).filter(
      (other) =>
        Object.hasOwn(declared, `@inorder/${other}`) &&
        mayImport(forbidden, `packages/${name}/src/a-file.ts`, `packages/${other}/src/index.ts`),
    )
    expect({ name, allowed }).toEqual({ name, allowed: mapped })
  }
  expect(mayImport(forbidden, 'packages/relay-kafka/src/a-file.ts', inCore('contract'))).toBe(false)
  expect(mayImport(forbidden, 'packages/relay-kafka/src/a-file.ts', 'packages/relay-memory/src/index.ts')).toBe(false)
})

test('no package imports tests or tools', () => {
  const folders = names(rowsBelow('The workshop'))
  const open = folders.filter((name) => mayImport(forbidden, inCore('relay'), `${name}/a-file.ts`))
  expect(open).toEqual([])
})
