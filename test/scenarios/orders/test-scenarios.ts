import { lastJson, startProgram } from '@inorder/harness'
import { canStartBroker } from '@inorder/harness-brokers'
import { describe, expect, test } from 'vitest'
import { catalogue } from './catalogue.ts'
import { type OrdersBroker, ordersBrokers } from './orders-fixture.ts'

export const program = 'test/scenarios/orders/scenario.ts'

/** Redis plays every scenario, because it starts soonest. The other brokers play those in which the broker is the subject. */
const played: Record<OrdersBroker, readonly string[]> = {
  redis: catalogue.map(({ name }) => name),
  kafka: ['broker-down', 'relay-dies-after-ack'],
  rabbitmq: ['no-fault', 'broker-down'],
  sqs: ['no-fault', 'broker-down'],
}

/** These scenarios measure no time, so they can run next to other tests. */
const outages = ['broker-down', 'relay-dies-after-ack', 'postgres-down']

/** Declares a test for each scenario of this kind on each of its brokers. */
export function testScenarios(kind: 'outages' | 'timed'): void {
  const ofKind = catalogue.filter(({ name }) => outages.includes(name) === (kind === 'outages'))
  for (const broker of Object.keys(played) as OrdersBroker[])
    for (const { name, fault, outcome } of ofKind.filter((plan) => played[broker].includes(plan.name)))
      describe.skipIf(!canStartBroker(ordersBrokers[broker]))(`the orders system on ${broker}`, () => {
        test(`${fault}: ${outcome}`, { timeout: 400_000 }, async () => {
          const end = await startProgram(program, [name, '--broker', broker, '--json']).end
          expect(end.how, end.stderr).toBe(0)
          expect(lastJson(end)).toMatchObject({ ok: true, scenarios: [{ scenario: name, broker, ok: true }] })
        })
      })
}
