import { freshDatabase } from '@inorder/harness'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createConsumer } from '../../../src/entries/consumer.ts'
import { createInbox, createMigrator, createOutbox, fromMikroOrm } from '../../../src/index.ts'
import { handReceiver } from '../../support/consumer-fixture.ts'
import { collectWarnings } from '../../support/process-warnings.ts'
import { mikroOrmLibrary, mikroOrmVersions } from './mikro-orm-library.ts'

describe.each(mikroOrmVersions)('%s: migrate', (_, version) => {
  const { MikroORM, orders } = mikroOrmLibrary(version)

  async function openApplication(clientUrl: string, ignoreSchema?: string[]) {
    const orm = await MikroORM.init({
      clientUrl,
      entities: [orders],
      ...(ignoreSchema && { schemaGenerator: { ignoreSchema } }),
    })
    onTestFinished(() => orm.close())
    const client = fromMikroOrm(orm.em)
    const errors: string[] = []
    const logger = { warn: () => undefined, error: (line: string) => errors.push(line) }
    const handlers = { orders: () => undefined }
    return {
      orm,
      client,
      errors,
      outbox: createOutbox({ client, logger }),
      consumer: createConsumer({ name: 'billing', client, receiver: handReceiver(), handlers, logger }),
    }
  }

  const line = (list: string): unknown => expect.stringContaining(`\nschemaGenerator: { ignoreSchema: [${list}] }`)

  it('refuses to create a schema that ignoreSchema lacks, and prints the line to add', async () => {
    const { orm, client, outbox, consumer } = await openApplication(await freshDatabase())
    const migrator = createMigrator({ client, schema: 'outbox', kind: 'outbox' })
    for (const each of [outbox, createInbox({ client }), migrator])
      await expect(each.migrate()).rejects.toMatchObject({ code: 'OPTIONS_INVALID', message: line("'outbox'") })
    await expect(consumer.migrate()).rejects.toMatchObject({ message: line("'inbox_billing'") })
    expect(await orm.em.execute(`select from pg_namespace where nspname ~ 'outbox|inbox'`)).toEqual([])
  })

  it('keeps the listed schemas in the printed line, and a schema update with that line drops nothing', async () => {
    const url = await freshDatabase()
    const before = await openApplication(url, ['outbox'])
    await before.outbox.migrate()
    await expect(before.consumer.migrate()).rejects.toMatchObject({ message: line("'outbox', 'inbox_billing'") })
    const { orm, outbox, consumer, errors } = await openApplication(url, ['outbox', 'inbox_billing'])
    await outbox.migrate()
    await consumer.migrate()
    expect(await orm.schema.getUpdateSchemaSQL()).not.toMatch(/outbox|inbox/)
    expect([...before.errors, ...errors]).toEqual([])
  })

  it('logs the line as an error and continues if the schema exists already', async () => {
    const url = await freshDatabase()
    const listed = await openApplication(url, ['outbox', 'inbox_billing'])
    await listed.outbox.migrate()
    await listed.consumer.migrate()
    const { orm, client, outbox, consumer, errors } = await openApplication(url)
    expect(await orm.schema.getUpdateSchemaSQL()).toMatch(/drop table if exists "outbox"."events"/)
    await outbox.migrate()
    await consumer.migrate()
    expect(errors).toEqual([line("'outbox'"), line("'inbox_billing'")])

    // Tests that empty every table leave such a schema behind.
    await orm.em.execute('truncate outbox.migrations, outbox.settings')
    const warnings = collectWarnings()
    expect((await createOutbox({ client }).migrate()).applied).not.toEqual([])
    await expect.poll(() => warnings).toEqual([line("'outbox'")])
  })

  it('does not advise MikroORM to ignore the schema of its own entities', async () => {
    const { client } = await openApplication(await freshDatabase())
    const migrated = createOutbox({ client, schema: 'public' }).migrate()
    await expect(migrated).rejects.toThrow('Choose another schema')
    await expect(migrated).rejects.not.toThrow('ignoreSchema')
  })
})
