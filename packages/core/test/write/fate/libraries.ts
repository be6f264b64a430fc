import { onTestFinished } from 'vitest'
import * as drizzle from '../../postgres/clients/drizzle-libraries.ts'
import { generatePrisma } from '../../postgres/clients/generated-prisma.ts'
import * as knex from '../../postgres/clients/knex-library.ts'
import { kyselyLibrary, kyselyVersions } from '../../postgres/clients/kysely-library.ts'
import type { Features, OpenLibrary } from '../../postgres/clients/library.ts'
import * as mikroOrm from '../../postgres/clients/mikro-orm-library.ts'
import * as pg from '../../postgres/clients/pg-library.ts'
import * as postgresJs from '../../postgres/clients/postgres-js-library.ts'
import * as prisma8 from '../../postgres/clients/prisma-8-library.ts'
import * as prisma from '../../postgres/clients/prisma-library.ts'
import * as sequelize from '../../postgres/clients/sequelize-library.ts'
import * as typeOrm from '../../postgres/clients/typeorm-library.ts'

export interface Subject extends Pick<Features, 'savepoints' | 'withHook'> {
  readonly open: OpenLibrary
}

type Entry = readonly [name: string, load: () => Subject | Promise<Subject>]

async function prisma7(): Promise<Subject> {
  const generated = await generatePrisma()
  onTestFinished(async () => generated[Symbol.asyncDispose]())
  return { ...prisma.prismaLibrary(generated), savepoints: prisma.savepoints }
}

/** The nine libraries, in every version that has tests. */
export const libraries: readonly Entry[] = [
  ['pg', () => pg],
  ['Sequelize', () => sequelize],
  ['TypeORM', () => typeOrm],
  ['Knex', () => knex],
  ['Drizzle on pg', () => ({ open: drizzle.drizzleOnPg, savepoints: drizzle.savepoints })],
  ...postgresJs.postgresJsMajors.flatMap(([name, postgres]): Entry[] => [
    [name, () => ({ open: postgresJs.postgresJsLibrary(postgres), savepoints: postgresJs.savepoints })],
    [`Drizzle on ${name}`, () => ({ open: drizzle.drizzleOnPostgresJs(postgres), savepoints: drizzle.savepoints })],
  ]),
  ...kyselyVersions.map(([name, kysely]): Entry => [name, () => ({ open: kyselyLibrary(kysely) })]),
  ...mikroOrm.mikroOrmVersions.map(
    ([name, version]): Entry => [
      name,
      () => ({ open: mikroOrm.mikroOrmLibrary(version).open, savepoints: mikroOrm.savepoints }),
    ],
  ),
  ['Prisma 7', prisma7],
  ['Prisma 8', () => ({ open: prisma8.opener(), savepoints: prisma8.savepoints, withHook: prisma8.withHook })],
]
