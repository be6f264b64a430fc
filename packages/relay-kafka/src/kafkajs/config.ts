import type { Problem } from '@inorder/core'
import type { KafkaConfig } from 'kafkajs'
import type { Access } from '../failure.ts'
import { decidedHere } from '../options.ts'

const ownSettings: ReadonlySet<string> = new Set(['retry', 'requestTimeout', 'enforceRequestTimeout'])

/** The options that get to the client. */
export const connectionSettings: ReadonlySet<string> = new Set([
  'authenticationTimeout',
  'brokers',
  'clientId',
  'connectionTimeout',
  'logCreator',
  'logLevel',
  'reauthenticationThreshold',
  'sasl',
  'socketFactory',
  'ssl',
])

/** Problems of the configuration, apart from its type. */
export function configProblems(config: KafkaConfig | undefined): Problem[] {
  if (typeof config !== 'object' || (config as unknown) === null) return []
  const problems = decidedHere(config, ownSettings)
  const { brokers } = config
  if (typeof brokers !== 'function' && !(Array.isArray(brokers) && brokers.length > 0))
    problems.push({ path: 'config.brokers', message: 'must be a list of host:port, or a function that gives one' })
  return problems
}

export function accessOf({ brokers, ssl }: KafkaConfig): Access {
  return {
    addresses: Array.isArray(brokers) ? brokers.join(', ') : 'the addresses that config.brokers gives',
    encrypted: ssl !== undefined && ssl !== false,
    brokersSetting: 'config.brokers',
    tlsSetting: 'config.ssl',
  }
}
