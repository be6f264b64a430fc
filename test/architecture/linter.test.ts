import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createServerFolder, startCommand } from '@inorder/harness'
import { beforeAll, expect, test } from 'vitest'
import { root } from '../../tools/run-tool.mjs'

const [source, testFile] = ['packages/core/src/NAME.ts', 'packages/core/test/NAME.test.ts']
const floating = 'declare const store: { save(): Promise<void> }\nstore.save()'

/** Each row has a fault, the kind of file that it is in, its code, and the rule that must report it. */
const faults: readonly (readonly [string, string, string, string])[] = [
  ['a floating promise in a source', source, floating, 'no-floating-promises'],
  ['a floating promise in a test', testFile, floating, 'no-floating-promises'],
  ['a type error in a source', source, "export const count: number = '1'", 'TS2322'],
  ['a type error in a test', testFile, "export const count: number = '1'", 'TS2322'],
  [
    'a promise as a condition',
    source,
    'export const is = (p: Promise<1>): 1 | 2 => (p ? 1 : 2)',
    'no-misused-promises',
  ],
  ['a value of unknown shape', source, "export const id: string = JSON.parse('1')", 'no-unsafe-assignment'],
  ['a missing case', source, 'declare const n: 1 | 2\nswitch (n) { case 1: }', 'switch-exhaustiveness-check'],
  ['a timer in core', source, 'setTimeout(() => undefined, 1)', 'no-restricted-globals'],
  ['a timer of globalThis in core', source, 'globalThis.setInterval(() => undefined, 1)', 'no-restricted-properties'],
  ['an imported timer in core', source, "export { setTimeout } from 'node:timers/promises'", 'no-restricted-imports'],
  ['a plain process warning in core', source, "process.emitWarning('lost')", 'no-restricted-properties'],
  [
    'a plain process warning elsewhere',
    'packages/cli/src/NAME.ts',
    "process.emitWarning('lost')",
    'no-restricted-properties',
  ],
  ['a default export', source, 'export default 1', 'no-default-export'],
  ['a mock', testFile, "import { vi } from 'vitest'\nvi.mock('pg')", 'no-restricted-properties'],
  ['an unknown name in a script', 'tools/NAME.mjs', 'console.log(missing)', 'no-undef'],
]
const pathOf = (fault: string, file: string): string => file.replace('NAME', fault.replaceAll(' ', '-'))

let found: { filename: string; code?: string }[]
let exitCode: unknown

beforeAll(async () => {
  const folder = createServerFolder('linter')
  for (const file of ['.oxlintrc.jsonc', 'package.json', 'tsconfig.json', 'tsconfig.base.json'])
    cpSync(join(root, file), join(folder.path, file))
  symlinkSync(join(root, 'node_modules'), join(folder.path, 'node_modules'))
  for (const [fault, file, code] of faults) {
    const path = join(folder.path, pathOf(fault, file))
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, code)
  }
  const command = ['npm', 'exec', '--no', '--', 'oxlint', '--format=json', 'packages', 'tools']
  const { how, stdout } = await startCommand(command, {}, { cwd: folder.path }).end
  exitCode = how
  found = (JSON.parse(stdout) as { diagnostics: typeof found }).diagnostics
  return () => folder.remove()
})

test.each(faults)('the linter fails on %s', (fault, file, _, rule) => {
  const codes = found.filter(({ filename }) => filename === pathOf(fault, file)).map(({ code }) => code)
  expect(codes).toContainEqual(expect.stringContaining(`(${rule})`))
  expect(exitCode).toBe(1)
})
