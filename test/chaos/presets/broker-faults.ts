import { deal } from '@inorder/harness'
import { type Broker, type BrokerName, brokerPlans } from '@inorder/harness-brokers'
import type { Preset } from '../preset.ts'
import type { Fixture } from '../fixture.ts'
import { lasting, repeatedly } from '../tempo.ts'
import { breakConnections, waysOfNetworks } from './network.ts'

export const redis: Preset = brokerCampaign('redis-streams', 'redis')
export const kafka: Preset = brokerCampaign('kafka', 'kafka')
export const kafkaCluster: Preset = brokerCampaign('kafka-cluster', 'kafka-cluster')
export const rabbitMq: Preset = brokerCampaign('rabbitmq', 'rabbitmq')
export const sqs: Preset = brokerCampaign('sqs-fifo', 'sqs')

/** The broker and its network fail in every way. The broker keeps all acknowledged events. */
function brokerCampaign(name: string, broker: BrokerName): Preset {
  const { title } = brokerPlans[broker]
  return {
    name,
    about: `${title} fails in every way it can, and so does the network to it`,
    fixture: { broker, rejected: 0 },
    async injectFaults(fixture, until) {
      const acts = everyWay(fixture, until)
      const inTurn = deal(fixture.random, acts)
      await repeatedly({ random: fixture.random, minMs: 300, maxMs: 1500 }, until, () => inTurn()())
    },
  }
}

/** Each way in which the broker or the network to it can fail. */
function everyWay(fixture: Fixture, until: AbortSignal): (() => Promise<void>)[] {
  const { realBroker } = fixture
  if (realBroker === undefined) return []
  const { proxy, faults } = realBroker
  const cuts =
    proxy === undefined ? [] : waysOfNetworks.map((way) => () => breakConnections(proxy, way, 'broker', fixture, until))
  return [...Object.keys(faults).map((way) => () => breakIn(way, realBroker, fixture, until)), ...cuts]
}

/** Breaks the broker itself in some way, and repairs it. */
export async function breakBroker(fixture: Fixture, until: AbortSignal): Promise<void> {
  const { realBroker, random } = fixture
  if (realBroker !== undefined) await breakIn(random.pick(Object.keys(realBroker.faults)), realBroker, fixture, until)
}

async function breakIn(
  way: string,
  broker: Broker,
  { random, faults, say }: Fixture,
  until: AbortSignal,
): Promise<void> {
  const ms = 100 + random.below(3500)
  say(`${broker.title}: ${way}, ${ms} ms`)
  const end = faults.begin(way)
  await broker.faults[way]?.(() => lasting(ms, until))
  end()
}
