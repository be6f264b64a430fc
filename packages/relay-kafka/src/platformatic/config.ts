import { isIP } from 'node:net'
import { type ClientOptionTable, type Problem, sortClientOptions, type SortedClientOptions } from '@inorder/core'
// Our declarations are CommonJS, the client is an ES module.
import type { BaseOptions } from '@platformatic/kafka' with { 'resolution-mode': 'import' }
import type { Access } from '../failure.ts'
import { decidedHere } from '../options.ts'
import { shuffled } from '../session.ts'

type OwnSetting =
  | 'autocreateTopics'
  | 'maxInflights'
  | 'metadataMaxAge'
  | 'requestTimeout'
  | 'retries'
  | 'retryDelay'
  | 'strict'
  | 'timeout'

/** The `BaseOptions` of the client in versions 1.35 and 2.15. */
const table: ClientOptionTable<keyof BaseOptions> = {
  bootstrapBrokers: 'passed',
  clientId: 'passed',
  clientRack: 'passed',
  connectionsMaxIdle: 'passed',
  connectTimeout: 'passed',
  context: 'passed',
  handleBackPressure: 'passed',
  keepAlive: 'passed',
  knownBrokersMaxAge: 'passed',
  maxAbsentKnownBrokers: 'passed',
  metrics: 'passed',
  ownerId: 'passed',
  sasl: 'passed',
  ssl: 'passed',
  tls: 'passed',
  tlsServerName: 'passed',
  autocreateTopics: decidedHere,
  maxInflights: decidedHere,
  metadataMaxAge: decidedHere,
  requestTimeout: decidedHere,
  retries: decidedHere,
  retryDelay: decidedHere,
  strict: decidedHere,
  timeout: decidedHere,
}

/** With a serializer for strings, the client sends null in place of bytes. */
const serializing = ['beforeSerialization', 'registry', 'serializers']

/** What `new Producer` of @platformatic/kafka accepts to reach a cluster: brokers, TLS, SASL, client id. */
export type KafkaConfig = Omit<BaseOptions, OwnSetting | 'clientId'> & {
  /** Default `inorder`. */
  readonly clientId?: string
}

export function sortedConfig(config: KafkaConfig): SortedClientOptions<KafkaConfig> {
  return sortClientOptions('config.', config, table)
}

/** Problems of the configuration, apart from its type. */
export function configProblems(config: KafkaConfig | undefined): Problem[] {
  if (typeof config !== 'object' || (config as unknown) === null) return []
  const problems = [...sortedConfig(config).problems]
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
  const brokers: readonly BaseOptions['bootstrapBrokers'][number][] = config.bootstrapBrokers
  const named = brokers.every(
    (broker) => isIP(typeof broker === 'string' ? broker.replace(/:\d+$/, '') : broker.host) === 0,
  )
  // Before version 2 the client does not name the host, which shared addresses need. An IP address is not allowed.
  // There `true` also replaces the name in `tls`.
  const tlsServerName = (config.tls ?? config.ssl)?.servername ?? (named ? true : undefined)
  return {
    clientId: 'inorder',
    connectTimeout: 3000,
    ...(tlsServerName === undefined ? {} : { tlsServerName }),
    ...sortedConfig(config).passed(),
    // Objects stay objects: the client cannot read an IPv6 address from text.
    bootstrapBrokers: shuffled(brokers) as BaseOptions['bootstrapBrokers'],
    requestTimeout: requestTimeoutMs,
    timeout: Math.max(1, requestTimeoutMs - 500),
    autocreateTopics: false,
  }
}
