import { Option } from 'commander'
import type { SettingsContext } from './local-context.ts'
import { environmentValue } from './environment.ts'
import { CliError, exitCodes } from './io.ts'

/** A consumer as people name it. */
export interface NamedConsumer {
  readonly name: string
  /** Tells the inboxes of a sharded consumer apart: `eu` in `billing/eu`. */
  readonly label?: string | undefined
  /** The address of its database. It is undefined for the default database. */
  readonly url: string | undefined
  /** Whether the address comes from `INORDER_CONSUMERS` or the configuration. */
  readonly isConfigured?: boolean
}

export function consumerOption(about: string, count: 'one' | 'several' = 'several'): Option {
  const format =
    "Write `billing=postgres://…`, or only `billing` if its address is configured or it uses the outbox's database"
  const repeat =
    count === 'several'
      ? '. Repeat the flag for more consumers, or for each inbox of a sharded consumer: `billing/eu=postgres://…`'
      : ''
  return new Option('--consumer <name=url>', `${about}. ${format}${repeat}`).argParser(
    (one: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), one],
  )
}

/** What flags and texts call an inbox: `billing`, or `billing/eu`. */
export const inboxName = ({ name, label }: Pick<NamedConsumer, 'name' | 'label'>): string =>
  label === undefined ? name : `${name}/${label}`

/** Whether a text such as `billing` or `billing/eu` means this inbox. */
export const isMeant = (inbox: NamedConsumer, text: string): boolean => text === inbox.name || text === inboxName(inbox)

/** Not the advice to migrate, which would create an inbox for a mistyped name. */
export const noSuchInbox = (schema: string): string =>
  `its database has no inbox "${schema}". Check the name of the consumer, and its address.`

/** The consumers of `INORDER_CONSUMERS`, or else of the configuration. */
export async function configuredConsumers(context: SettingsContext): Promise<NamedConsumer[]> {
  return (await readSettings(context)).map((each) => ({ ...each, isConfigured: true }))
}

async function readSettings({ io, options, config }: SettingsContext): Promise<NamedConsumer[]> {
  const listed = environmentValue(io.env, 'INORDER_CONSUMERS')
  if (listed !== undefined) return parseConsumers('INORDER_CONSUMERS', listed.split(/,?\s+|,(?=[\w/-]+(?:=|,|$))/))
  // As in `connect`, the file is only run when it is needed.
  const { consumers = [] } = options.url !== undefined && options.schema !== undefined ? {} : await config()
  return parseConsumers('consumers of the configuration', consumers)
}

/** Each is `NAME=URL` or `NAME`, and the name may end with `/LABEL`. An error shows no text that could be an address. */
export function parseConsumers(source: string, given: readonly string[]): NamedConsumer[] {
  const refuse = (problem: string): never => {
    throw new CliError(`${source} ${problem}`, exitCodes.usage)
  }
  const consumers = given.map((text) => {
    const [, name, label, url] = /^([a-z0-9_-]{1,57})(?:\/([a-z0-9_-]{1,63}))?(?:=(.*))?$/s.exec(text) ?? []
    if (name === undefined)
      return refuse('must begin with the name of a consumer, in lower case: billing=postgres://…, or billing alone.')
    if (url === '') refuse(`has no address after ${name}=. For the database of the outbox, give ${name} alone.`)
    return { name, label, url }
  })
  const labelled = consumers.map((consumer) => {
    const siblings = consumers.filter(({ name }) => name === consumer.name)
    if (siblings.length === 1 || consumer.label !== undefined) return consumer
    if (consumer.url === undefined)
      refuse(
        `names ${consumer.name} twice. If it has several inboxes, give each a label, as in ${consumer.name}/eu=postgres://….`,
      )
    return { ...consumer, label: String(siblings.indexOf(consumer) + 1) }
  })
  const twice = labelled.map(inboxName).find((name, index, names) => names.indexOf(name) !== index)
  return twice === undefined ? labelled : refuse(`names ${twice} twice. Give each inbox its own label.`)
}
