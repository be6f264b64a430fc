import { createMigrator, fromKnex } from '@inorder/core'
import type { Knex } from 'knex'

export const config = { transaction: false }
export const up = (knex: Knex) => createMigrator({ client: fromKnex(knex), schema: 'outbox', kind: 'outbox' }).migrate()
export const down = () => Promise.resolve()
