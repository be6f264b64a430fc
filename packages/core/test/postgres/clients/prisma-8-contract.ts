import { defineContract, postgres18, postgresDriver } from '@prisma/orm-postgres/contract-builder'

/** Prisma 8 accepts a contract that is written in TypeScript, so the tests generate nothing. */
export const contract = defineContract(
  { requiredCapabilities: [...postgres18, ...postgresDriver] },
  ({ field, model, type }) => ({
    models: { Order: model('Order', { fields: { id: field.column(type.BigInt()).id() } }).sql({ table: 'orders' }) },
  }),
)
