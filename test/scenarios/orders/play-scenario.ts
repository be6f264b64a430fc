import { createAccount, type Finding } from './account.ts'
import type { ScenarioPlan } from './scenario-plan.ts'
import { type OrdersBroker, withOrdersFixture } from './orders-fixture.ts'

export interface PlayedScenario {
  readonly scenario: string
  readonly broker: OrdersBroker
  readonly fault: string
  readonly findings: readonly Finding[]
  readonly ok: boolean
  readonly seconds: number
}

/** Runs a scenario. An error that stops it counts as a finding. */
export async function playScenario(
  plan: ScenarioPlan,
  broker: OrdersBroker,
  print: (line: string) => void,
): Promise<PlayedScenario> {
  const { name, fault } = plan
  const began = performance.now()
  const account = createAccount(print)
  account.say(`${name} on ${broker}: ${fault}`)
  try {
    await withOrdersFixture(broker, account, (fixture) => plan.play(fixture))
  } catch (error) {
    account.find('the scenario is played to its end', error instanceof Error ? error.message : String(error), false)
  }
  const { findings } = account
  return {
    scenario: name,
    broker,
    fault,
    findings,
    ok: findings.length > 0 && findings.every(({ held }) => held),
    seconds: Math.round((performance.now() - began) / 100) / 10,
  }
}
