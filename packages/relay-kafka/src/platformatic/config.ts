import type { Problem } from '@inorder/core'
// Our declarations are CommonJS, the client is an ES module.
import type { BaseOptions } from '@platformatic/kafka' with { 'resolution-mode': 'import' }
import type { Access } from '../failure.ts'
import { decidedHere, onlyListed } from '../options.ts'
import { shuffled } from '../session.ts'

const ownSettings = [
  'autocreateTopics',
  'maxInflights',
  'metadataMaxAge',
  'requestTimeout',
  'retries',
  'retryDelay',
  'strict',
  'timeout',
] as const

/** The options that get to the client: the rest of its `BaseOptions` in versions 1.35 and 2.15. */
export const connectionSettings: ReadonlySet<string> = new Set([
  'bootstrapBrokers',
  'clientId',
  'clientRack',
  'connectionsMaxIdle',
  'connectTimeout',
  'context',
  'handleBackPressure',
  'keepAlive',
  'knownBrokersMaxAge',
  'maxAbsentKnownBrokers',
  'metrics',
  'ownerId',
  'sasl',
  'ssl',
  'tls',
  'tlsServerName',
])

/** With a serializer for strings, the client sends null in place of bytes. */
const serializing = ['beforeSerialization', 'registry', 'serializers']

/** What `new Producer` of @platformatic/kafka accepts to reach a cluster: brokers, TLS, SASL, client id. */
export type KafkaConfig = Omit<BaseOptions, (typeof ownSettings)[number] | 'clientId'> & {
  /** Default `inorder`. */
  readonly clientId?: string
}

/** Problems of the configuration, apart from its type. */
export function configProblems(config: KafkaConfig | undefined): Problem[] {
  if (typeof config !== 'object' || (config as unknown) === null) return []
  const problems = decidedHere(config, new Set(ownSettings))
  const brokers: unknown = config.bootstrapBrokers
  if (!Array.isArray(brokers) || brokers.length === 0)
    problems.push({ path: 'config.bootstrapBrokers', message: 'must be a list of host:port' })
  return problems
}

/** A publisher that ignored these options would write another format than consumers expect. */
export function serializerProblems(config: KafkaConfig | undefined): Problem[] {
  const message = 'must be left out, because key and payload are sent unchanged. Serialize the payload before enqueue'
  return Object.entries<unknown>(config ?? {})
    .filter(([name, value]) => serializing.includes(name) && value !== undefined && value !== null)
    .map(([name]) => ({ path: `config.${name}`, message }))
}

export function accessOf(config: KafkaConfig): Access {
  return {
    addresses: addressesOf(config).join(', '),
    encrypted: (config.tls ?? config.ssl) !== undefined,
    brokersSetting: 'config.bootstrapBrokers',
    tlsSetting: 'config.tls',
  }
}

export function addressesOf({ bootstrapBrokers }: KafkaConfig): string[] {
  return bootstrapBrokers.map((broker) => (typeof broker === 'string' ? broker : `${broker.host}:${broker.port}`))
}

/** The options that all clients of a session have in common. */
export function clientOptions(config: KafkaConfig, requestTimeoutMs: number): BaseOptions {
  const bootstrapBrokers = addressesOf(config)
  const named = bootstrapBrokers.every((address) => !/^[\d.]+(:\d+)?$/.test(address))
  return {
    clientId: 'inorder',
    connectTimeout: 3000,
    // Before version 2 the client does not name the host, which shared addresses need. An IP address is not allowed.
    ...(named ? { tlsServerName: true } : {}),
    ...onlyListed(config, connectionSettings),
    bootstrapBrokers: shuffled(bootstrapBrokers),
    requestTimeout: requestTimeoutMs,
    timeout: Math.max(1, requestTimeoutMs - 500),
    autocreateTopics: false,
  }
}
