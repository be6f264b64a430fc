import { Option } from 'commander'
import type { SettingsContext } from './local-context.ts'
import { environmentValue } from './environment.ts'
import { CliError, exitCodes } from './io.ts'

/** A consumer as people name it. */
export interface NamedConsumer {
  readonly name: string
  /** Of its database. Undefined for that of the outbox. */
  readonly url: string | undefined
  /** Whether the address comes from `INORDER_CONSUMERS` or the configuration. */
  readonly isConfigured?: boolean
}

export function consumerOption(about: string, count: 'one' | 'several' = 'several'): Option {
  const format =
    "Write `billing=postgres://…`, or only `billing` if its address is configured or it uses the outbox's database"
  const repeat = count === 'several' ? '. Repeat the flag for more consumers' : ''
  return new Option('--consumer <name=url>', `${about}. ${format}${repeat}`).argParser(
    (one: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), one],
  )
}

export const consumerOf = (schema: string): string => schema.replace(/^inbox_/, '')

/** Not the advice to migrate, which would create an inbox for a mistyped name. */
export const noSuchInbox = (schema: string): string =>
  `its database has no inbox "${schema}". Check the name of the consumer, and its address.`

/** The consumers of `INORDER_CONSUMERS`, or else of the configuration. */
export async function configuredConsumers(context: SettingsContext): Promise<NamedConsumer[]> {
  return (await readSettings(context)).map((each) => ({ ...each, isConfigured: true }))
}

async function readSettings({ io, options, config }: SettingsContext): Promise<NamedConsumer[]> {
  const listed = environmentValue(io.env, 'INORDER_CONSUMERS')
  if (listed !== undefined) return parseConsumers('INORDER_CONSUMERS', listed.split(/,?\s+|,(?=[\w-]+(?:=|,|$))/))
  // As in `connect`, the file is only run when it is needed.
  const { consumers = [] } = options.url !== undefined && options.schema !== undefined ? {} : await config()
  return parseConsumers('consumers of the configuration', consumers)
}

/** Each is `NAME=URL` or `NAME`. An error shows no text that could be an address. */
export function parseConsumers(source: string, given: readonly string[]): NamedConsumer[] {
  const refuse = (problem: string): never => {
    throw new CliError(`${source} ${problem}`, exitCodes.usage)
  }
  const consumers = given.map((text) => {
    const [, name, url] = /^([a-z0-9_-]{1,57})(?:=(.*))?$/s.exec(text) ?? []
    if (name === undefined)
      return refuse('must begin with the name of a consumer, in lower case: billing=postgres://…, or billing alone.')
    if (url === '') refuse(`has no address after ${name}=. For the database of the outbox, give ${name} alone.`)
    return { name, url }
  })
  const twice = consumers.find(({ name }, index) => consumers.findIndex((each) => each.name === name) !== index)
  return twice === undefined ? consumers : refuse(`names ${twice.name} twice. Name each consumer once.`)
}
