import {
  type ClientOptionTable,
  credentialsError,
  type Problem,
  sortClientOptions,
  type SortedClientOptions,
} from '@inorder/core'
import type { KafkaConfig, Mechanism, OauthbearerProviderResponse } from 'kafkajs'
import type { Access } from '../failure.ts'
import { decidedHere } from '../options.ts'

const table: ClientOptionTable<keyof KafkaConfig> = {
  authenticationTimeout: 'passed',
  brokers: 'passed',
  clientId: 'passed',
  connectionTimeout: 'passed',
  logCreator: 'passed',
  logLevel: 'passed',
  reauthenticationThreshold: 'passed',
  sasl: 'passed',
  socketFactory: 'passed',
  ssl: 'passed',
  enforceRequestTimeout: decidedHere,
  requestTimeout: decidedHere,
  retry: decidedHere,
}

export function sortedConfig(config: KafkaConfig): SortedClientOptions<KafkaConfig> {
  return sortClientOptions('config.', config, table)
}

interface Providers {
  oauthBearerProvider?: () => Promise<OauthbearerProviderResponse>
  authenticationProvider?: Mechanism['authenticationProvider']
}

/** kafkajs passes on the error of a function for credentials as if the connection had failed. */
export function saslOf({ sasl }: KafkaConfig): Pick<KafkaConfig, 'sasl'> {
  const { oauthBearerProvider: token, authenticationProvider: custom } = Object(sasl) as Providers
  const option = token === undefined ? 'authenticationProvider' : 'oauthBearerProvider'
  const named: Providers = {}
  if (typeof token === 'function') named.oauthBearerProvider = naming(option, () => token.call(sasl))
  // kafkajs prefers this one, and adds it to an object that a client of the application has used.
  if (typeof custom === 'function')
    named.authenticationProvider = (args) => ({
      authenticate: naming(option, () => custom.call(sasl, args).authenticate()),
    })
  return sasl === undefined || Object.keys(named).length === 0 ? {} : { sasl: { ...sasl, ...named } }
}

function naming<T>(option: string, call: () => Promise<T>): () => Promise<T> {
  return async () => {
    try {
      return await call()
    } catch (error) {
      // An answer of the broker, or a broken connection.
      if (error instanceof Error && error.name.startsWith('KafkaJS')) throw error
      throw credentialsError(`config.sasl.${option}`, error)
    }
  }
}

/** Problems of the configuration, apart from its type. */
export function configProblems(config: KafkaConfig | undefined): Problem[] {
  if (typeof config !== 'object' || (config as unknown) === null) return []
  const problems = [...sortedConfig(config).problems]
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
