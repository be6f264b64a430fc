import { join } from 'node:path'
import { available } from '@inorder/harness'
import ts from 'typescript'
import { expect, test } from 'vitest'
import { examples, expectProgramsToWork, root, writeExamples } from './readme-programs.ts'
import { startProgram } from './run-program.ts'

function compilerProblems(files: string[]): string[] {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), (path) => ts.sys.readFile(path)) as {
    config: object
  }
  const { options } = ts.parseJsonConfigFileContent({ ...config, include: [], files }, ts.sys, root)
  return (
    ts
      // The libraries' own declarations are checked with the rest of the repository.
      .getPreEmitDiagnostics(ts.createProgram(files, { ...options, skipLibCheck: true }))
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
  )
}

test('the sample of the README fits on a screen', () => {
  expect(examples).toHaveLength(1)
  expect(examples.flatMap((code) => code.split('\n')).filter((line) => line !== '').length).toBeLessThanOrEqual(20)
})

test('it compiles with the strict settings of the repository', { timeout: 300_000 }, () => {
  expect(compilerProblems(writeExamples('ts'))).toEqual([])
})

test.skipIf(!available('redis', { own: true }))(
  'two copies bill each order once, hold an invalid one, and end on SIGTERM',
  { timeout: 300_000 },
  () => expectProgramsToWork(startProgram),
)
