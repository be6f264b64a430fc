import { type InorderConfig, readConfig } from '../config.ts'
import { environmentValue } from '../environment.ts'
import type { Io } from '../io.ts'
import { isIn, listOf, optionsOf, relayVariables, type Variables } from './variables.ts'

/** The configuration file, and the variables for the parts that it leaves out. */
export interface Configuration extends InorderConfig {
  /** Names or patterns of the outboxes to relay. */
  readonly schemas?: readonly string[]
  /** Whether variables define the relay. */
  readonly isFromVariables: boolean
  /** A sentence for each variable that has no effect. */
  readonly unused: readonly string[]
}

/** @throws CliError when the file cannot be read. */
export async function readConfiguration({ cwd, env }: Io): Promise<Configuration> {
  return withVariables(await readConfig(cwd), env)
}

/**
 * Never throws: commands without a relay, and relays of a file, must start whatever variables exist. A file may read
 * `INORDER_BROKER_URL` itself, so the file wins.
 */
function withVariables(file: InorderConfig, env: Io['env']): Configuration {
  const variables = relayVariables(env)
  const unused = Object.keys(variables).flatMap((name) => whyUnused(name, file, env) ?? [])
  const http = file.http ?? httpOf(variables)
  const shared = { ...file, ...(http === undefined ? {} : { http }), unused }
  if (file.relay !== undefined || !hasBroker(env)) return { ...shared, isFromVariables: false }
  const publisher = async () => (await import('./environment-publisher.ts')).publisherOf(variables)
  const { INORDER_SCHEMAS: schemas } = variables
  return {
    ...shared,
    relay: { ...optionsOf('RELAY', variables), publisher },
    ...(schemas === undefined ? {} : { schemas: listOf(schemas) }),
    isFromVariables: true,
  }
}

function hasBroker(env: Io['env']): boolean {
  return ['INORDER_BROKER_URL', 'INORDER_BROKER_URL_FILE'].some((name) => environmentValue(env, name) !== undefined)
}

function httpOf({ INORDER_HTTP_PORT: port, INORDER_HTTP_HOST: host }: Variables): InorderConfig['http'] {
  return isPort(port) ? { port: Number(port), ...(host === undefined ? {} : { host }) } : undefined
}

function isPort(text = ''): boolean {
  return /^\d+$/.test(text) && Number(text) <= 65_535
}

/** Shows no value of an unknown variable, which may be a password. */
function whyUnused(name: string, file: InorderConfig, env: Io['env']): string | undefined {
  const inFile = (part: string): string => `Inorder does not read ${name}, because the configuration file has ${part}.`
  if (name === 'INORDER_HTTP_PORT' || name === 'INORDER_HTTP_HOST') {
    if (file.http !== undefined) return inFile('http')
    const port = environmentValue(env, 'INORDER_HTTP_PORT')
    if (isPort(port)) return undefined
    return name === 'INORDER_HTTP_PORT'
      ? `${name} must be a whole number from 0 to 65535, got '${String(port)}'.`
      : `${name} needs INORDER_HTTP_PORT.`
  }
  if (!(isIn('BROKER', name) || isIn('RELAY', name) || name === 'INORDER_SCHEMAS'))
    return `${name} is not a variable of Inorder. A relay reads INORDER_ with DATABASE_URL, SCHEMA, SCHEMAS, HTTP_PORT, HTTP_HOST, DASHBOARD_SECRET, DASHBOARD_HOST, BROKER_* or RELAY_*.`
  if (file.relay !== undefined) return inFile('relay')
  if (!hasBroker(env)) return `${name} needs INORDER_BROKER_URL.`
  if (name === 'INORDER_RELAY_PUBLISHER') return `${name} cannot be set: INORDER_BROKER_URL decides it.`
  if (name === 'INORDER_SCHEMAS' && environmentValue(env, 'INORDER_SCHEMA') !== undefined)
    return 'INORDER_SCHEMAS and INORDER_SCHEMA are both set. Remove one.'
  return undefined
}
