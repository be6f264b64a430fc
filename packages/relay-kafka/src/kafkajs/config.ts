import type { Problem } from '@inorder/core'
import { notify, syncFunctionOption, syncResult, withDeadline } from '@inorder/core/adapter'
import {
  type ClientOptionTable,
  credentialsError,
  noop,
  sortClientOptions,
  type SortedClientOptions,
  warnOnce,
  withFallback,
} from '@inorder/core/internal/kit'
import type { KafkaConfig, logCreator, Mechanism, OauthbearerProviderResponse } from 'kafkajs'
import type { Access } from '../failure.ts'
import {
  brokerProblems,
  copyOf,
  fixedValues,
  guardedTls,
  isAddress,
  saslProblems,
  tlsProblems,
  withPassword,
} from '../login.ts'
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
  const sorted = sortClientOptions('config.', config, table)
  const passed = (): Partial<KafkaConfig> => {
    const values = sorted.passed()
    const { ssl, logCreator } = values
    if (ssl && ssl !== true) values.ssl = guardedTls('config.ssl', ssl)
    if (logCreator) values.logCreator = guardedLog(logCreator)
    return values
  }
  return { ...sorted, passed }
}

/** kafkajs logs from events of its sockets, where an error would end the process. */
function guardedLog(create: logCreator): logCreator {
  return (level) => {
    const log = withFallback('config.logCreator', () => create(level), noop)()
    const warn = warnOnce('config.logCreator')
    return (entry) => notify(() => log(entry), warn)
  }
}

interface Providers {
  oauthBearerProvider?: () => Promise<OauthbearerProviderResponse>
  authenticationProvider?: Mechanism['authenticationProvider']
}

/** kafkajs passes on the error of a function for credentials as if the connection had failed. */
export function saslOf(config: KafkaConfig, connectMs = 0): Pick<KafkaConfig, 'sasl'> {
  const { sasl } = config
  const { oauthBearerProvider: token, authenticationProvider: custom } = Object(sasl) as Providers
  const option = token === undefined ? 'authenticationProvider' : 'oauthBearerProvider'
  const named: Providers = {}
  if (typeof token === 'function')
    named.oauthBearerProvider = naming(option, () => inTime(config, connectMs, () => token.call(sasl)))
  // kafkajs prefers this one, and adds it to an object that a client of the application has used.
  if (typeof custom === 'function')
    named.authenticationProvider = (args) => ({
      authenticate: naming(option, () =>
        inTime(config, connectMs, () => syncResult('it', custom.call(sasl, args)).authenticate()),
      ),
    })
  return sasl === undefined || Object.keys(named).length === 0 ? {} : { sasl: { ...copyOf(sasl), ...named } }
}

/**
 * kafkajs waits forever for a function of the user, and a session cannot end, or be replaced, while its client waits. The deadline is
 * never shorter than `connectMs`, the time that the caller allows for connecting, so it fails no function that answers within that time.
 */
export function inTime<T>(config: KafkaConfig, connectMs: number, call: () => T | Promise<T>): Promise<T> {
  const ms = Math.max(config.authenticationTimeout ?? 10_000, connectMs)
  const message = `it did not answer within ${ms} ms. If it needs longer, raise config.authenticationTimeout`
  return withDeadline({ ms, message }, async () => call())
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
  const { sasl, ssl, socketFactory } = fixedValues(config)
  // A function for sockets may give host and port another meaning.
  const fits = (broker: unknown): boolean =>
    typeof broker === 'string' &&
    (Boolean(config.socketFactory) || isAddress(...(broker.split(':') as [string, string])))
  if (Array.isArray(brokers)) problems.push(...brokerProblems('config.brokers', brokers, fits))
  const message = socketFactory ? syncFunctionOption().check(socketFactory) : undefined
  if (typeof message === 'string') problems.push({ path: 'config.socketFactory', message })
  if (sasl && !('authenticationProvider' in Object(sasl))) {
    const { mechanism } = fixedValues(sasl)
    problems.push(
      ...saslProblems(sasl, typeof mechanism === 'string' ? mechanism.toUpperCase() : mechanism, mechanisms),
    )
  }
  return [...problems, ...tlsProblems('config.ssl', ssl)]
}

const mechanisms = { ...withPassword, OAUTHBEARER: ['oauthBearerProvider'], AWS: [] }

export function accessOf({ brokers, ssl, socketFactory }: KafkaConfig): Access {
  return {
    addresses: Array.isArray(brokers) ? brokers.join(', ') : 'the addresses that config.brokers gives',
    encrypted: Boolean(ssl),
    brokersSetting: 'config.brokers',
    tlsSetting: 'config.ssl',
    ...(socketFactory && { socketSetting: 'config.socketFactory' }),
  }
}
