import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { expect, onTestFinished, test } from 'vitest'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** Packages whose README is a page of the site and needs only the dependencies of this folder. */
const packages = [
  'relay-kafka',
  'relay-sqs-fifo',
  'relay-rabbitmq',
  'relay-redis-streams',
  'relay-http',
  'relay-memory',
  'telemetry',
  'conformance',
]

/** Values from earlier samples, or from the reader's own program. */
const brought = `import type { ConformanceSubject } from '@inorder/conformance'
import type { Outbox, Publisher } from '@inorder/core'
import type pg from 'pg'

declare global {
  const pool: pg.Pool
  const outbox: Outbox<pg.ClientBase, pg.Pool>
  const publisher: Publisher
  const subject: ConformanceSubject
  const receiverSubject: import('@inorder/conformance').ReceiverSubject
  const lastGoodMoment: Date
  const promotion: Date
}
`

/** Each in its own file, next to its imports and outside the files that the repository checks. */
function write(files: ReadonlyMap<string, string>): string[] {
  const folder = join(root, 'test/.cache', `readme-samples-${process.pid}`)
  mkdirSync(folder, { recursive: true })
  onTestFinished(() => {
    rmSync(folder, { recursive: true })
  })
  return [...files].map(([name, code]) => {
    const file = join(folder, `${name}.ts`)
    writeFileSync(file, code)
    return file
  })
}

/** The compiler's errors for each file, under the strict settings of the repository. */
function problemsOf(files: readonly string[]): string[] {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), (path) => ts.sys.readFile(path)) as {
    config: object
  }
  const { options } = ts.parseJsonConfigFileContent({ ...config, include: [], files }, ts.sys, root)
  return ts
    .getPreEmitDiagnostics(ts.createProgram(files, options))
    .map(({ file, messageText }) => `${file?.fileName ?? ''}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}`)
}

test('every sample in the READMEs of adapters and tools compiles', { timeout: 300_000 }, () => {
  const files = new Map([['brought', brought]])
  for (const name of packages) {
    const readme = readFileSync(join(root, 'packages', name, 'README.md'), 'utf8')
    const samples = [...readme.matchAll(/^```ts\n([^]*?)^```$/gm)].map(([, code = '']) => code)
    expect(samples, name).not.toEqual([])
    for (const [index, code] of samples.entries()) files.set(`${name}-${index}`, `${code}export {}\n`)
  }
  // This one must not compile. It proves that the compiler reads the samples.
  files.set('wrong', 'outbox.relay({ publisher: 7 })\nexport {}\n')
  const problems = problemsOf(write(files))
  expect(problems.filter((problem) => !problem.includes('/wrong.ts: '))).toEqual([])
  expect(problems.join('\n')).toContain("'number' is not assignable to type 'Publisher'")
})
