import { lastJson, startProgram } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { catalogue } from './catalogue.ts'
import { type OrdersBroker, ordersBrokers } from './orders-fixture.ts'

const program = 'test/scenarios/orders/scenario.ts'

/** The failed expectations of each scenario. */
async function play(name: string, broker: OrdersBroker): Promise<unknown> {
  const end = await startProgram(program, [name, '--broker', broker, '--json']).end
  expect(end.how, end.stderr).toBe(0)
  return lastJson(end)
}

/**
 * Redis has all scenarios, because it starts soonest. On the other brokers, one scenario shows that the example is wired correctly.
 * Their faults are played by chaos/effects/brokers.release.test.ts and brokers/outage.release.test.ts.
 */
const inShort: Partial<Record<OrdersBroker, readonly string[]>> = {
  redis: catalogue.map(({ name }) => name),
  kafka: ['no-fault'],
  rabbitmq: ['no-fault'],
  sqs: ['no-fault'],
}

for (const [broker, names = []] of Object.entries(inShort) as [OrdersBroker, readonly string[]][]) {
  describe.skipIf(!canStartBroker(ordersBrokers[broker]))(`the orders system on ${broker}`, () => {
    for (const { name, fault, outcome } of catalogue.filter((plan) => names.includes(plan.name))) {
      test(`${fault}: ${outcome}`, { timeout: 180_000 }, async () => {
        expect(await play(name, broker)).toMatchObject({ ok: true, scenarios: [{ scenario: name, broker, ok: true }] })
      })
    }
  })
}

describe('npm run nightly -- orders', () => {
  test.each([[[]], [['nonsense']], [['broker-down', '--broker', 'nonsense']], [['all', '--nonsense']]])(
    'with %j lists the scenarios, and runs none',
    async (args) => {
      const end = await startProgram(program, args).end
      expect(end.how).toBe(2)
      expect(end.stderr).toContain('npm run nightly -- orders NAME')
      expect(end.stdout).toBe('')
    },
  )
})
