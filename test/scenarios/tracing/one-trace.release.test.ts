import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { available, freshDatabase } from '@inorder/harness'
import { describe, expect, it } from 'vitest'
import type { BrokerName, TracedOrders, TracedReport } from './traced-program.ts'

/** Runs the program with the SDK and the instrumentations loaded before it. */
async function traced(broker: BrokerName, wrapped: boolean): Promise<TracedReport> {
  const orders: TracedOrders = { url: await freshDatabase(), broker, wrapped }
  const program = fileURLToPath(new URL('traced-program.ts', import.meta.url))
  const child = fork(program, [JSON.stringify(orders)], {
    // JSON would leave out what is undefined.
    serialization: 'advanced',
    execArgv: [
      '--conditions=@inorder/source',
      '--require',
      fileURLToPath(new URL('instrument.cjs', import.meta.url)),
      '--import',
      'tsx',
    ],
  })
  return new Promise((resolve, reject) => {
    let report: TracedReport | undefined
    child.once('message', (message) => {
      report = message as TracedReport
    })
    child.once('exit', (code) => {
      if (report !== undefined && code === 0) resolve(report)
      else reject(new Error(`the program ended with ${String(code)} and ${report === undefined ? 'no' : 'a'} report`))
    })
  })
}

const brokers: readonly [BrokerName, boolean][] = [
  ['kafka', available('kafka')],
  ['rabbitmq', available('rabbitmq')],
  ['sqs', available('elasticmq')],
  ['redis', available('redis', { own: true })],
]

describe.each(brokers)('one trace over %s', (broker, present) => {
  it.skipIf(!present)(
    'leads from each transaction of a batch to the consumer of its event, with all instrumentations on',
    { timeout: 120_000 },
    async () => {
      const { transactions, received, consumed, links } = await traced(broker, true)
      for (const [payload, { traceId, spanId }] of Object.entries(transactions)) {
        expect(received[payload], payload).toBe(`00-${traceId}-${spanId}-01`)
        expect(consumed, payload).toContainEqual({ traceId, parent: spanId })
      }
      expect(Object.keys(received).sort()).toEqual(['paid', 'placed', 'shipped', 'untraced'])
      expect(received.untraced).toBeUndefined()
      expect(consumed.filter(({ parent }) => parent === undefined)).toHaveLength(1)
      expect(links.flat().sort()).toEqual(
        Object.values(transactions)
          .map(({ spanId }) => spanId)
          .sort(),
      )
    },
  )
})

describe.each<[BrokerName, boolean]>([...brokers, ['webhooks', true]])('a bare publisher to %s', (broker, present) => {
  it.skipIf(!present)('sends the trace of each transaction, with all instrumentations on', async () => {
    const { transactions, received } = await traced(broker, false)
    for (const [payload, { traceId, spanId }] of Object.entries(transactions))
      expect(received[payload], payload).toBe(`00-${traceId}-${spanId}-01`)
    // Where each event has its own request, an event without a stored trace is still instrumented.
    if (broker === 'rabbitmq' || broker === 'webhooks') expect(received.untraced).toBeDefined()
  })
})

it("a webhook of a wrapped publisher is a span in its transaction's trace", async () => {
  const { transactions, received } = await traced('webhooks', true)
  for (const [payload, { traceId, spanId }] of Object.entries(transactions)) {
    expect(received[payload], payload).toContain(traceId)
    expect(received[payload], payload).not.toContain(spanId)
  }
})
