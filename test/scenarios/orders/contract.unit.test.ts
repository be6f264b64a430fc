import { readFileSync } from 'node:fs'
import type { RelayOptions } from '@inorder/core'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { describe, expect, test } from 'vitest'
import { contract } from '../../../examples/orders/src/contract.ts'
import { events } from '../../../examples/orders/src/events.ts'
import { createOrdersRelay } from '../../../examples/orders/src/orders-relay.ts'
import { catalogue } from './catalogue.ts'

const readme = readFileSync(new URL('../../../examples/orders/README.md', import.meta.url), 'utf8')

/** The cells of each row of the table whose head begins with this cell. */
function tableOf(head: string): string[][] {
  const lines = readme.split('\n')
  const from = lines.findIndex((line) => line.startsWith(`| ${head} |`)) + 2
  const rows = lines.slice(from, from + lines.slice(from).findIndex((line) => !line.startsWith('|')))
  return rows.map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  )
}

/** The options of the relay, by name. */
function givenOptions(): Record<string, unknown> {
  let given: RelayOptions | undefined
  const outbox = {
    relay(options: RelayOptions) {
      given = options
      throw new Error('no relay is needed')
    },
  }
  expect(() => createOrdersRelay(outbox, memoryPublisher(memoryBroker()))).toThrow('no relay is needed')
  return { ...given }
}

describe('the numbers of the orders example', () => {
  test('match the documented limits', () => {
    expect(contract).toEqual({
      pollMs: 200,
      batch: 100,
      publishTimeoutMs: 5_000,
      firstBackoffMs: 1_000,
      longestBackoffMs: 60_000,
      attempts: 10,
      takeoverMs: 10_000,
      retentionMs: 604_800_000,
      p99Ms: 2_000,
      alertMs: 60_000,
    })
  })

  test('match the options of the relay', () => {
    const { publisher: _, onFailed, onSignal, ...numbers } = givenOptions()
    expect([typeof onFailed, typeof onSignal]).toEqual(['function', 'function'])
    expect(numbers).toEqual({
      pollMaxMs: 200,
      pollLimit: 100,
      batchSize: 100,
      publishTimeoutMs: 5_000,
      backoffMinMs: 1_000,
      backoffMaxMs: 60_000,
      maxAttempts: 10,
      onExhausted: 'skip',
      leaseMs: 10_000,
      retainPublishedMs: 604_800_000,
    })
  })

  test('match the table in the README, with their options', () => {
    const units: Record<string, number> = { ms: 1, s: 1_000, days: 86_400_000 }
    const options = givenOptions()
    const agreed = Object.values<number>(contract)
    const rows = tableOf('What')
    expect(rows).toHaveLength(agreed.length)
    for (const [index, [what = '', value = '', names = '']] of rows.entries()) {
      const [, number = '', unit = ''] = /(\d+) ?(ms|s|days)?\b/.exec(value.replace('p99', '')) ?? []
      const said = Number(number) * (units[unit] ?? 1)
      expect(said, what).toBe(agreed[index])
      for (const [, name = ''] of names.matchAll(/`(\w+)`/g)) expect(options[name], name).toBe(said)
    }
    expect(rows.flatMap(([, , names = '']) => [...names.matchAll(/`(\w+)`/g)])).toHaveLength(9)
  })
})

describe('the fault table of the README', () => {
  test('has a row for each scenario, with the same text', () => {
    const rows = tableOf('Situation').map(([situation, , command]) => [situation, command])
    expect(rows).toEqual(catalogue.map(({ name, fault }) => [fault, `\`npm run nightly -- orders ${name}\``]))
  })
})

test('a consumer reads an order whose lines have a field that only a newer producer knows', async () => {
  const line = { sku: 'mug', quantity: 1, unitCents: 900 }
  const order = { orderId: crypto.randomUUID(), customer: 'ann@example.com', totalCents: 900 }
  const payload = Buffer.from(JSON.stringify({ ...order, lines: [{ ...line, colour: 'blue' }] }))
  const event = await events.decode({ topic: 'orders', type: 'order.placed', payload })
  expect(event.payload).toEqual({ ...order, lines: [line] })
})
