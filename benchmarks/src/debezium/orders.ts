import { monotonicTime } from '@inorder/harness'

// This file has the data that every contender writes, and the messages between the benchmark and the writers' process.

export interface WriterOrders {
  readonly tool: 'inorder' | 'debezium'
  /** Whether an event's row stays in its table. Otherwise Inorder's relay deletes it, or Debezium's writer does. */
  readonly keepsRows: boolean
  readonly checkout: string
  readonly url: string
  readonly topic: string
}

export interface Load {
  readonly seconds: number
  /** Without a rate, eight writers commit as fast as they can. */
  readonly perSecond?: number
  /** The last step of each key, by the key's number. */
  readonly steps: readonly number[]
}

/** A transaction that has committed. Its times are from `nowMs`. */
export interface Committed {
  readonly key: number
  readonly step: number
  /** The time just before COMMIT was sent. */
  readonly at: number
  readonly commitMs: number
}

export interface Written {
  readonly commits: readonly Committed[]
  readonly seconds: number
  readonly cpuSeconds: number
}

/** On Linux, this clock is the same in every process, and is also Java's `System.nanoTime`. */
export const nowMs = (): number => monotonicTime() / 1000

export const keyOf = (number: number): string => `key-${number}`

/** With its `step`, a payload has about 500 bytes. */
export const order = {
  status: 'placed',
  total: { cents: 12_950, currency: 'EUR' },
  customer: { id: 'customer-20417', email: 'customer-20417@shop.example', language: 'en' },
  delivery: { method: 'standard', street: 'Harbour Road 7', postcode: '20457', country: 'DE' },
  lines: ['desk lamp', 'cotton shirt', 'steel mug'].map((name, index) => ({
    sku: `SKU-40${index}-black`,
    name,
    quantity: index + 1,
    cents: 2150,
    warehouse: 'north',
  })),
}

export const ordersSql =
  'create table orders (id bigint generated always as identity primary key, customer text not null, cents int not null, created_at timestamptz not null default now())'

/** Returns the insert of the business row. `key` is SQL. */
export const insertOrderSql = (key: string): string => `insert into orders (customer, cents) values (${key}, 12950)`

/** Returns SQL for the text of a payload. Both arguments are SQL. */
export function payloadSql(step: string, moreFields = "''"): string {
  return `('{"step":' || ${step} || ',' || ${moreFields} || '${JSON.stringify(order).slice(1)}')`
}
