import { Option } from 'commander'
import { withoutPassword } from './command-line.ts'
import type { Context } from './command.ts'
import { connect, type Connection } from './connection.ts'
import { cleaned, environmentValue } from './environment.ts'
import { saysSchemaMissing } from './explain-error.ts'
import { isInbox } from './inboxes.ts'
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

/**
 * The consumers of `--consumer`, else of `INORDER_CONSUMERS`, else of the configuration. The last two describe the outbox, so a
 * command for an inbox leaves them out.
 */
export async function namedConsumers(context: Context, flags: readonly string[]): Promise<NamedConsumer[]> {
  const { schema } = context
  // An outbox that is down must leave the answer of its consumers.
  if (await isInbox(context).catch(() => false)) {
    if (flags.length === 0) return []
    throw new CliError(
      `--consumer follows the events of an outbox, and the schema "${schema}" is an inbox. Leave out --schema.`,
      exitCodes.usage,
    )
  }
  const readSettings = async (): Promise<NamedConsumer[]> =>
    (await configuredConsumers(context)).map((each) => ({ ...each, isConfigured: true }))
  if (flags.length === 0) return readSettings()
  const given = parseConsumers('--consumer', flags.map(cleaned))
  // The flag replaces the settings, so a mistake in the settings must not stop the command.
  const configured = await readSettings().catch(() => [])
  return Promise.all(given.map((each) => completed(context, each, configured)))
}

/** The settings supply a password that an address lacks, or the address of a consumer that is not in the outbox's database. */
async function completed(
  { client, reading }: Context,
  given: NamedConsumer,
  configured: readonly NamedConsumer[],
): Promise<NamedConsumer> {
  const known = configured.find(({ name }) => name === given.name)
  if (known?.url === undefined) return given
  if (given.url !== undefined) return withoutPassword(known.url) === given.url ? known : given
  const { overview } = await import('@inorder/core/watch')
  const isElsewhere = await overview({ client, schema: `inbox_${given.name}` }, reading).then(
    () => false,
    saysSchemaMissing,
  )
  return isElsewhere ? known : given
}

async function configuredConsumers({ io, options, config }: Context): Promise<NamedConsumer[]> {
  const listed = environmentValue(io.env, 'INORDER_CONSUMERS')
  if (listed !== undefined) return parseConsumers('INORDER_CONSUMERS', listed.split(/,?\s+|,(?=[\w-]+(?:=|,|$))/))
  // As in `connect`, the file is only run when it is needed.
  const { consumers = [] } = options.url !== undefined && options.schema !== undefined ? {} : await config()
  return parseConsumers('consumers of the configuration', consumers)
}

/** Each is `NAME=URL` or `NAME`. An error shows no text that could be an address. */
function parseConsumers(source: string, given: readonly string[]): NamedConsumer[] {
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

/** Calls `work` with the inbox of each consumer, and closes their connections. */
export async function withInboxes<T>(
  context: Context,
  consumers: readonly NamedConsumer[],
  work: (inboxes: readonly Pick<Connection, 'client' | 'schema'>[]) => Promise<T>,
): Promise<T> {
  const opened: Connection[] = []
  try {
    const inboxes = []
    for (const { name, url } of consumers) {
      const schema = `inbox_${name}`
      const options = { ...context.options, schema, urlSource: `the consumer ${name}` }
      const own =
        url === undefined ? undefined : await connect({ ...options, url }, context.io, context.config, 'looking')
      if (own !== undefined) opened.push(own)
      inboxes.push({ client: (own ?? context).client, schema })
    }
    return await work(inboxes)
  } finally {
    await Promise.all(opened.map((each) => each[Symbol.asyncDispose]()))
  }
}
