/** A text of a sample, and what a reader writes in its place. `$&` stands for the text itself. */
export type Edit = readonly [string | RegExp, string]

/** Throws if an edit finds nothing, because a test would otherwise pass without playing its case. */
export function edited(sample: string, ...edits: readonly Edit[]): string {
  return edits.reduce((code, [text, replacement]) => {
    const result = code.replace(text, replacement)
    if (result === code) throw new Error(`The sample has no ${String(text)}:\n${code}`)
    return result
  }, sample)
}

/** The code that a reader adds to a sample of page 6 for an order with lines. None of it takes a lock. */
export interface WithLines {
  /** Runs the SQL `text` in the transaction `tx`, and gives its rows. */
  readonly rows: string
  /** Closes the library, if it does not use the sample's `pool`. */
  readonly close?: string
  /** A library without this part has no relations, and reads and writes the lines with SQL. */
  readonly orm?: {
    /** Gives the order a relation that is loaded together with the order. */
    readonly relation: readonly Edit[]
    /** Adds the line `item` instead of changing the status. */
    readonly addLine: Edit
    /** Gives the lines that the ORM has loaded. */
    readonly lines: string
  }
}

export const withLines: Readonly<Record<string, WithLines>> = {
  pg: { rows: '(await tx.query(text)).rows' },
  'postgres.js': { rows: 'tx.unsafe(text)', close: 'sql.end()' },
  'Prisma 8': {
    rows: `tx.query(tx.raw.sql(Object.assign([text], { raw: [text] })).returnsRow({ id: 'pg/int4@1' }).build())`,
    orm: {
      relation: [],
      addLine: [/update\w*\(\{ status \}\)/, 'updateFirst({ lines: (lines) => lines.create([{ item }]) })'],
      lines: `(await tx.orm.public.Order.where({ id }).include('lines').first()).lines`,
    },
  },
  'Prisma 6 and 7': {
    rows: 'tx.$queryRawUnsafe(text)',
    orm: {
      relation: [['await tx.orders.update({', 'const order = $& include: { lines: true },']],
      addLine: ['data: { status }', 'data: { lines: { create: { item } } }'],
      lines: 'order.lines',
    },
  },
  Drizzle: { rows: '(await tx.execute(text)).rows' },
  Kysely: { rows: `(await (await import('kysely')).sql.raw(text).execute(tx)).rows` },
  Knex: { rows: '(await tx.raw(text)).rows', close: 'knex.destroy()' },
  TypeORM: {
    rows: 'tx.query(text)',
    close: 'dataSource.destroy()',
    orm: {
      relation: [
        [
          'columns:',
          `relations: { lines: { type: 'one-to-many', target: 'lines', inverseSide: 'order', eager: true, cascade: true } }, $&`,
        ],
        [
          'entities: [Order',
          `$&, new EntitySchema({
            name: 'lines',
            columns: { id: { type: 'int', primary: true, generated: true }, item: { type: 'text' } },
            relations: { order: { type: 'many-to-one', target: 'orders', joinColumn: { name: 'order_id' } } },
          })`,
        ],
      ],
      addLine: ['order.status = status', 'order.lines.push({ item })'],
      lines: 'order.lines',
    },
  },
  MikroORM: {
    rows: 'tx.execute(text)',
    close: 'orm.close()',
    orm: {
      relation: [
        ['properties: {', `$& lines: { kind: '1:m', entity: () => Line, mappedBy: 'order', eager: true },`],
        [
          'const orm =',
          `const Line = new EntitySchema({
            name: 'lines',
            properties: { id: { type: 'number', primary: true }, item: { type: 'string' }, order: { kind: 'm:1', entity: () => Order } },
          })
          $&`,
        ],
        ['entities: [Order', '$&, Line'],
        // The request has read the order before its transaction, so the identity map has the old status and the old lines.
        [
          'await outbox.transaction(orm.em.fork()',
          'const used = orm.em.fork(); await used.findOne(Order, id); await outbox.transaction(used',
        ],
      ],
      addLine: ['order.status = status', 'order.lines.add(em.create(Line, { order, item }))'],
      lines: 'order.lines.getItems()',
    },
  },
  Sequelize: {
    rows: `sequelize.query(text, { transaction: tx, type: 'SELECT' })`,
    close: 'sequelize.close()',
    orm: {
      relation: [
        [
          'const outbox =',
          `const Line = sequelize.define('line', { item: DataTypes.TEXT }, { timestamps: false })
          Order.hasMany(Line, { foreignKey: 'order_id' })
          Order.addScope('defaultScope', { include: [Line] }, { override: true })
          $&`,
        ],
      ],
      addLine: [/await order.update.*/, 'order.lines.push(await order.createLine({ item }, { transaction }))'],
      lines: 'order.lines',
    },
  },
}

export const prismaModels = `model orders {
  id     Int     @id @default(autoincrement())
  status String
  lines  lines[]
}
model lines {
  id       Int    @id @default(autoincrement())
  item     String
  order_id Int
  order    orders @relation(fields: [order_id], references: [id])
}
model effects {
  position BigInt @id @default(autoincrement())
  label    String
}`

export const prisma8Contract = `
import { autoincrement, defineContract, postgres18, postgresDriver, rel } from '@prisma/orm-postgres/contract-builder'

export const contract = defineContract({ requiredCapabilities: [...postgres18, ...postgresDriver] }, ({ field, model, type }) => {
  const id = field.column(type.Int()).default(autoincrement()).id()
  const Line = model('Line', { fields: { id, item: field.column(type.String()), order_id: field.column(type.Int()) } })
  const Order = model('Order', {
    fields: { id, status: field.column(type.String()) },
    relations: { lines: rel.hasMany(Line, { by: 'order_id' }) },
  })
  return { models: { Order: Order.sql({ table: 'orders' }), Line: Line.sql({ table: 'lines' }) } }
})`
