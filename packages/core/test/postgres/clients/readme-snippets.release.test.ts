import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { PrismaPg } from '@prisma/adapter-pg'
import ts from 'typescript'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { fromPg, fromPrisma } from '../../../src/index.ts'
import { consumerFixture, message, type Options } from '../../support/consumer-fixture.ts'
import { contestedOrder } from '../../support/contested-order.ts'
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
const prisma = await generatePrisma(
  'model orders {\n id Int @id\n status String\n}\nmodel effects {\n position BigInt @id @default(autoincrement())\n label String\n}',
)
writeFileSync(
  join(folder, 'contract.ts'),
  readFileSync(new URL('prisma-8-contract.ts', import.meta.url), 'utf8').replace(
    'field.column(type.BigInt()).id()',
    'field.column(type.Int()).id(), status: field.column(type.String())',
  ),
)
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
      .replace('./prisma/contract.ts', './contract.ts'),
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

/** How a program closes each library that does not use the sample's `pool`. */
const closers: Readonly<Record<string, string>> = {
  'postgres.js': 'sql.end()',
  Knex: 'knex.destroy()',
  TypeORM: 'dataSource.destroy()',
  MikroORM: 'orm.close()',
  Sequelize: 'sequelize.close()',
}

describe.each([...snippets])('the sample for %s', (library, code) => {
  it.each([
    ['two requests change one order', 'placed'],
    ['a repeated request, which seems to change nothing, meets another change', 'paid'],
  ])("leaves the consumer with the order's status if %s", async (_, before) => {
    const order = await contestedOrder(before)
    const program = `${code.replace('process.env.DATABASE_URL', `String(${JSON.stringify(order.url)})`)}
      export const close = () => outbox.close().then(() => ${closers[library] ?? 'pool.end()'})`
    const { setStatus, close } = (await import(write(`${library} ${before}`, program))) as {
      setStatus: (id: number, status: string) => Promise<void>
      close: () => Promise<void>
    }
    onTestFinished(close)
    await order.contest(
      () => setStatus(7, 'cancelled'),
      () => setStatus(7, 'paid'),
    )
    await expect(setStatus(8, 'paid')).rejects.toThrow()
    const [row, effects] = [await order.status(), await order.consume()]
    expect({ row, effects }).toEqual({ row: 'paid', effects: ['cancelled', 'paid'] })
  })
})

it("with the page's statement for tenants, a handler on Prisma that fails once takes effect once, as its tenant", async () => {
  await using billing = await consumerFixture()
  await billing.pool.query(`alter table effects add tenant text default current_setting('app.tenant', true)`)
  const { orders } = (await import(
    write(
      'tenants',
      `export async function orders({ key: tenant, attempt }, { tx }) {
        ${/^await .*set_config.*/m.exec(page)?.[0] ?? ''}
        await tx.effects.create({ data: { label: tenant } })
        if (attempt === 1) throw new Error('The tax service is down')
      }`,
    )
  )) as { orders: () => Promise<void> }
  const db = prisma.open({ adapter: new PrismaPg(billing.pool) })
  const options = { client: fromPrisma(db, fromPg(billing.pool)), db, handlers: { orders }, backoffMinMs: 0 }
  const consumer = await billing.started(options as unknown as Options)
  await consumer.store([message('a1'), message('b1')])
  await billing.when(() => consumer.counts().handled === 2)
  expect((await billing.pool.query('select label, tenant from effects order by label')).rows).toEqual([
    { label: 'a', tenant: 'a' },
    { label: 'b', tenant: 'b' },
  ])
})
