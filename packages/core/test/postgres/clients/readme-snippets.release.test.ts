import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { afterAll, describe, expect, it } from 'vitest'
import { generatePrisma } from './generated-prisma.ts'

const root = fileURLToPath(new URL('../../../../../', import.meta.url))
const page = readFileSync(join(root, 'docs/manual/6-your-database-library.md'), 'utf8')
const snippets = new Map(
  [...page.matchAll(/## (.+)\n\n```ts\n([^]*?)```/g)].map(([, library = '', code = '']) => [library, code]),
)
const libraries = [...page.matchAll(/\[([\w. ]+)\]\(#/g)].map(([, library = '']) => library)

/** Next to the libraries that they import, and outside the files that the repository checks. */
const folder = join(root, 'packages/core/test/.cache', `snippets-${String(process.pid)}`)
mkdirSync(folder, { recursive: true })
const prisma = await generatePrisma()
afterAll(async () => {
  rmSync(folder, { recursive: true })
  await prisma[Symbol.asyncDispose]()
})

function write(library: string, code: string): string {
  const file = join(folder, `${library}.ts`)
  writeFileSync(
    file,
    code
      .replace("'./generated/prisma/client.ts'", JSON.stringify(prisma.file))
      .replace('./prisma/contract.ts', '../../postgres/clients/prisma-8-contract.ts'),
  )
  return file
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

describe('the page about libraries', () => {
  it('has a snippet for each of the nine libraries that it lists, and a second snippet for Prisma', () => {
    expect(libraries).toHaveLength(10)
    expect([...snippets.keys()]).toEqual(libraries)
  })

  it('has snippets that compile with the libraries under test', { timeout: 300_000 }, () => {
    const good = [...snippets].map(([library, code]) => write(library, code))
    // This one must not compile. It proves that the compiler reads the samples.
    const bad = write('wrong', (snippets.get('Drizzle') ?? '').replace("topic: 'orders'", 'topic: 7'))
    const problems = problemsOf([...good, bad])
    expect(problems.filter((problem) => !problem.startsWith(bad))).toEqual([])
    expect(problems.join('\n')).toContain("'number' is not assignable to type 'string'")
  })
})
