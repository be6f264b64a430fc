import { rm } from 'node:fs/promises'
import { extractCommit } from '@inorder/harness'
import { expect, test } from 'vitest'
import { hasReleasedCores, numberedReleases } from '../chaos/released-core.ts'
import { brokenTypes } from './exceptions.ts'
import { root } from './release-copy.ts'
import { readReports, typeBreaks } from './released-types.ts'

test.skipIf(!hasReleasedCores()).each(numberedReleases)(
  "the types of %s fit today's types in both directions",
  async (commit) => {
    const folder = await extractCommit(commit, 'api')
    const released = readReports(folder)
    await rm(folder, { recursive: true })
    expect(released.get('core')).toContain('export function createOutbox')
    expect(typeBreaks(released, readReports(root)), 'released-types.ts lists the additions that are allowed.').toEqual(
      (brokenTypes[commit] ?? []).toSorted(),
    )
  },
)

/** Each row has a released declaration, today's declaration, and the breaks between them. */
const changes: readonly (readonly [string, string, ...string[]])[] = [
  ['interface X { a: 1 }', 'interface X { a: 1; b?: 2 }'],
  ["interface X { a: 'a' | 'b' }", "interface X { a: 'a' | 'b' | 'c' }"],
  ['type X = { is: 1 } | { is: 2 }', 'type X = { is: 1 } | { is: 2 } | { is: 3 }'],
  ['function X(a: string): void', 'function X(a: string | number, b?: 1): void'],
  ['interface X { a: Old }; interface Old { b: 1 }', 'interface X { a: New }; interface New { b: 1 }'],
  ['interface X { a: Old }; interface Old { b?: 1 }', 'interface X { a: {} }', 'reading X.a'],
  ["const X: readonly ['a']", "const X: readonly ['a', 'b']"],
  ["const X: readonly ['a', 'b']", "const X: readonly ['b']", 'reading X'],
  ['const X: 1', 'const other: 1', 'importing X from X'],
  ['interface X { a: 1 }', 'interface X { a: 1; b: 2 }', 'providing X.b'],
  ['interface X { a: 1 }', 'interface X { a?: 1 }', 'reading X.a'],
  ['interface X { a?: 1 }', 'interface X { a: 1 }', 'providing X.a'],
  ['interface X { a?: 1 }', 'interface X {}', 'reading X.a'],
  ['interface X { a: Date }', 'interface X { a: Date | Date[] }', 'reading X.a'],
  ["type X = 'a' | 'b'", "type X = 'a'", 'providing X'],
  ["type X = 'a' | 'b'", "type X = 'a' | 'b' | null", 'reading X'],
  ['type X = { is: 1; a?: 1 } | { is: 2 }', 'type X = { is: 1 } | { is: 2 }', 'reading X'],
  ['interface X { a(b: 1 | 2): void }', 'interface X { a(b: 1): void }', 'reading X.a'],
  ['interface X { a(b: 1, c: 2): void }', 'interface X { a(c: 2): void; a(b: 1, c: 2): void }', 'providing X.a'],
  ['function X(a?: 1): void', 'function X(a: 1): void', 'reading X'],
  ['function X(a: 1, b?: 2): void', 'function X(a: 1): void', 'reading X'],
  ['class X { static a(): 1 }', 'class X {}', 'reading X', 'reading X.a'],
  ['interface X<A = 1> { a: A }', 'interface X<A> { a: A }', 'reading X'],
  ['interface X<A, B extends A> { a: B }', 'interface X<A, B extends A> { a: A }', 'reading X.a'],
]

test('the comparison of types allows additions, and names every other change', () => {
  const numbered = changes.map((row, index) => row.map((text) => text.replaceAll('X', `Row${index}`)))
  const column = (at: number) => new Map(numbered.map((row, index) => [`Row${index}`, `export ${row[at] ?? ''}`]))
  expect(typeBreaks(column(0), column(1))).toEqual(numbered.flatMap((row) => row.slice(2)).sort())
})
