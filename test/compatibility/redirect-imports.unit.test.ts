import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { redirectImports, removedPartIn } from './redirect-imports.ts'

const redirected = (names: string): string =>
  redirectImports('packages/a/test/a.test.ts', `import { ${names} } from '../src/old.ts'`, {
    today: new Map([
      ['packages/other/src/split.ts', 'export const left = 1'],
      ['packages/a/src/split.ts', 'export const left = 1\nexport const stayed = 2'],
      ['packages/a/src/new.ts', 'export function stayed() {}'],
    ]),
    renamed: new Map([['packages/a/src/old.ts', 'packages/a/src/new.ts']]),
    publicNames: new Set(['promised']),
  })

test.each([
  ['follows the rename of its file', 'stayed as kept', 'new'],
  ['finds a name that has left its file', 'left', 'split'],
  ['does not excuse a missing public name', 'promised', 'new'],
])('a released import %s', (_, name, file) => {
  expect(redirected(`type Gone,\n${name},`)).toBe(`import { ${name} } from './../src/${file}.ts';`)
})

test.each(['gone()', 'new gone()', 'gone.text', 'gone + 1'])(
  'a removed inner part is named when a test runs %s',
  (use) => {
    const message: unknown = runInNewContext(`${redirected('gone')} try { ${use} } catch (error) { error.message }`)
    expect(removedPartIn(String(message))).toBe('gone')
  },
)
