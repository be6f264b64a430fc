import { join } from 'node:path'
import { freshDatabase, runCommand } from '@inorder/harness'
import pg from 'pg'
import { beforeAll, describe, expect, test } from 'vitest'
import type { stacks } from './stacks.ts'

const faults = [
  'fails after its write',
  'times out after its write',
  'times out before it calls the service',
  'times out inside the service',
  'fails beside a running call',
  'never ends',
]
const keysOf = (fault: string): string[] => [1, 2, 3, 4].map((number) => `${fault} ${number}`)

describe.each<keyof typeof stacks>([
  'nestjs-cls with TypeORM',
  'nestjs-cls with Prisma 7',
  'typeorm-transactional with cls-hooked',
  'typeorm-transactional with AsyncLocalStorage',
])('with the recipe for %s', (name) => {
  let rows: { place: string; key: string }[]
  const keysIn = (place: string, start: string): string[] =>
    rows.filter((row) => row.place === place && row.key.startsWith(start)).map(({ key }) => key)

  beforeAll(async () => {
    const url = await freshDatabase('create table charges (id serial primary key, key text)')
    const program = ['--conditions=@inorder/source', '--import', 'tsx', join(import.meta.dirname, 'billing-program.ts')]
    const cwd = join(import.meta.dirname, '../../../..')
    await runCommand(process.execPath, [...program, name, url, ...faults.flatMap(keysOf)], { cwd })
    const pool = new pg.Pool({ connectionString: url })
    const written = `select 'charges' place, key from charges union all select 'outbox', key from outbox.events where topic = 'charges' order by key`
    rows = (await pool.query<(typeof rows)[number]>(written)).rows
    await pool.end()
  })

  test.each(faults)('an event has one charge and one follow-up event, although its first attempt %s', (fault) => {
    expect([keysIn('charges', fault), keysIn('outbox', fault)]).toEqual([keysOf(fault), keysOf(fault)])
  })

  test('deliver with rollBack leaves a charge only if the option db is missing', () => {
    expect(keysIn('charges', 'test')).toEqual(['test without db'])
  })
})
